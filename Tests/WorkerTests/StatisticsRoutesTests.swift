import Logging
import OrderEvents
import ServiceKitTesting
import TestSupport
import Testing

@testable import AnalyticsWorker
@testable import ServiceKit

@Suite("The routes of the analytics worker")
struct StatisticsRoutesTests {
    private let directory: TemporaryDirectory
    private let worker: TestWorker

    /// Four orders, with 1, 2, 4 and 8 units.
    init() async throws {
        directory = try TemporaryDirectory("statistics")
        worker = try await TestWorker(
            WorkerProgram(service: "analytics", summary: "", migrations: Totals.migrations) { worker in
                StatisticsRoutes(database: worker.database).add(to: worker.routes)
                AnalyticsWorker.countOrders(worker)
            },
            settings: [:],
            repeatsWrites: false,
            location: TestDatabase.location(directory.text(of: "worker.db")),
            logger: Screen().logger
        )
        for (index, time) in ["09:59:59.999", "10:00:00.000", "10:59:59.999", "11:00:00.000"].enumerated() {
            var order = order(id: "\(index)", product: Int64(index + 1), quantity: 1 << index)
            order.createdAt = "2026-01-02T\(time)Z"
            _ = try await worker.deliver(order)
        }
    }

    private func get(_ path: String) async throws -> JSONObject {
        let response = try await worker.request(path)
        #expect(response.status == 200, "\(response.body)")
        return try #require(JSONValue(Array(response.body.utf8)).object)
    }

    private func units(in rows: JSONValue?) -> Int64 {
        (rows?.array ?? []).reduce(0) { $0 + ($1.object?["units"]?.integer ?? 0) }
    }

    @Test("a period includes its start but not its end, and both are rounded down to the minute")
    func period() async throws {
        for (query, expected) in [
            ("since=2026-01-02T10:00:00Z&until=2026-01-02T11:00:00Z", 6), ("until=2026-01-02T10:00:00Z", 1),
            ("since=2026-01-02T10:00:30Z&until=2026-01-02T12:00:30+01:00", 6), ("since=2026-01-02T11:00:00Z", 8),
            ("since=2026-01-02T11:00:00Z&until=2026-01-02T10:00:00Z", 0), ("until=9999-12-31&top=all", 15),
            ("since=2026-01-01&until=2026-01-03", 15), ("until=1970-01-01T00:00:00Z", 0),
        ] as [(String, Int64)] {
            let answer = try await get("/stats?\(query)")
            for member in ["totals", "cohorts", "products", "series"] {
                #expect(units(in: answer[member]) == expected, "\(member) of \(query)")
            }
        }
        let hour = try await get("/stats?since=2026-01-02T10:00:00Z&until=2026-01-02T11:00:30Z")
        #expect(hour["until"]?.string == "2026-01-02T11:00:00.000Z" && hour["bucket_seconds"]?.integer == 60)
    }

    @Test("a misspelled or invalid parameter gives 422, and other unknown ones are listed")
    func parameters() async throws {
        for (path, hint) in [
            ("/stats?untill=1h", "did you mean until?"), ("/stats?Since=1h", "did you mean since?"),
            ("/stats?to=1h", "did you mean until?"), ("/stats?until=tomorrow", "must be a time"),
            ("/stats?top=1001", "from 1 to 1000"), ("/stats/periods", "boundaries"),
            ("/stats/periods?boundaries=2026-01-02T00:00:00Z,2026-01-01T00:00:00Z", "ascending"),
            ("/stats/periods?boundaries=2026-01-02T00:00:00Z,x", "ascending"),
        ] {
            let response = try await worker.request(path)
            #expect(response.status == 422 && response.body.contains(hint), "\(path): \(response.body)")
        }
        #expect(try await get("/stats?currency=EUR&top=1")["ignored"] == .array([.string("currency")]))
        #expect(try await get("/stats?top=1")["ignored"] == nil)
    }

    @Test("adjacent periods count each order once, and the response names the minute of the next order")
    func periods() async throws {
        let times = ["08:00", "09:00", "10:00", "11:00"].map { "2026-01-02T\($0):00Z" }
        let answer = try await get("/stats/periods?boundaries=\(times.joined(separator: ","))")
        #expect(answer["periods"]?.array?.map { units(in: $0.object?["totals"]) } == [0, 1, 6])
        #expect(answer["next"]?.string == "2026-01-02T11:00:00.000Z")
        #expect(try await get("/stats/periods?boundaries=2026-01-01T00:00:00Z,2026-01-04T00:00:00Z")["next"] == .null)
    }
}
