import Hummingbird
import OrderEvents
import TestSupport
import Testing

@testable import OrderService
@testable import ServiceKit

@Suite("The parameters of GET /orders")
struct OrderPeriodTests {
    private static let period = "since=2026-05-04T12:00:10%2B02:00&until=2026-05-04T10:00:40Z"

    /// Stores three orders per second from 10:00 UTC on. Their ids are from today, as after a wrong clock.
    private func fill(_ rig: OrderRig) async throws -> [String] {
        let ids = try await rig.place(150).map(\.id)
        let start = try #require(Timestamp("2026-05-04T10:00:00Z")).milliseconds
        try await rig.database.write { tx in
            for (index, id) in ids.enumerated() {
                let (time, status) = (start + Int64(index / 3) * 1_000, index % 2 == 0 ? "reserved" : "accepted")
                _ = try tx.execute(
                    unsafeSQL:
                        "UPDATE orders SET accepted_ms = $2, status = $3, customer_id = $4, reference = $5 WHERE id = $1",
                    [.text(id), .integer(time), .text(status), .text("\(index % 5 + 1)"), .text("R\(index % 7)")]
                )
            }
        }
        return ids
    }

    private func page(_ query: String, _ rig: OrderRig) async throws -> (ids: [String], next: String?) {
        let body = try JSONObject(body: Array(await rig.send(.get, "/orders?\(query)").body.utf8))
        let orders = try #require(body["orders"]?.array)
        return (orders.compactMap { $0.object?["id"]?.string }, body["next"]?.string)
    }

    private func allPages(_ query: String, _ rig: OrderRig) async throws -> [String] {
        var (listed, next): ([String], String?) = ([], nil)
        repeat {
            let result = try await page("\(query)&after=\(next ?? "")", rig)
            listed += result.ids
            next = result.next
        } while next != nil && listed.count <= 150
        return listed
    }

    @Test("since is inclusive and until exclusive, with each other filter and across pages")
    func periods() async throws {
        let rig = try await OrderRig()
        let ids = try await fill(rig)
        let cases: [(query: String, numbers: [Int])] = [
            (Self.period, Array(30..<120)),
            ("since=2026-05-04T12:00:45+02:00", Array(135..<150)),
            ("until=2026-05-04T10:00:02Z", Array(0..<6)),
            ("since=2026-05-02&until=2026-05-06", Array(0..<150)),
            ("since=2026-05-06&until=2026-05-02", []),
            ("\(Self.period)&status=reserved", Array(stride(from: 30, to: 120, by: 2))),
            ("\(Self.period)&customer_id=1", Array(stride(from: 30, to: 120, by: 5))),
            ("\(Self.period)&reference=R0&status=reserved", Array(stride(from: 42, to: 120, by: 14))),
            ("\(Self.period)&status=failing", []),
        ]
        for (query, numbers) in cases {
            for limit in [4, 500] {
                let listed = try await allPages("\(query)&limit=\(limit)", rig)
                #expect(listed == numbers.reversed().map { ids[$0] }, "\(query)")
            }
        }
        #expect(try await page("\(Self.period)&limit=1&after=\(ids[149])", rig).ids == [ids[119]])
        let deleted = UUIDv7(at: try #require(Timestamp("2026-05-04T10:00:19.5Z")))
        #expect(try await page("\(Self.period)&limit=1&after=\(deleted)", rig).ids == [ids[59]])
    }

    @Test("each order with failures is listed once, with each other filter and across pages")
    func failures() async throws {
        let rig = try await OrderRig()
        let ids = try await fill(rig)
        var outcomes: [Outcome] = []
        for (index, id) in ids.enumerated() {
            let states: [ReportedState] =
                [.retrying, .retrying] + (index % 3 == 0 ? [.deadLettered] : []) + (index % 4 == 0 ? [.done] : [])
            outcomes += states.enumerated()
                .map {
                    Outcome(eventID: id, eventType: "order.created", subject: id, state: $1, attempt: $0 + 1, at: .now)
                }
        }
        let batch = OutcomeBatch(service: "inventory", outcomes: outcomes)
        _ = try await rig.database.write { try rig.journeys.record([batch], in: $0) }
        let cases: [(query: String, isListed: (Int) -> Bool)] = [
            ("status=failing", { $0 % 4 != 0 }),
            ("status=failing&customer_id=1", { $0 % 4 != 0 && $0 % 5 == 0 }),
            ("status=failing&dead_lettered=order.created", { $0 % 4 != 0 && $0 % 3 == 0 }),
            ("status=reserved&dead_lettered=order.created", { $0 % 6 == 0 }),
            ("\(Self.period)&dead_lettered=order.created", { $0 % 3 == 0 && (30..<120).contains($0) }),
            ("dead_lettered=order.canceled", { _ in false }),
        ]
        for (query, isListed) in cases {
            for limit in [4, 500] {
                let listed = try await allPages("\(query)&limit=\(limit)", rig)
                #expect(listed == ids.indices.filter(isListed).reversed().map { ids[$0] }, "\(query)")
            }
        }
    }

    @Test("a period is read from its index, or from that of a rare status, without sorting")
    func plan() async throws {
        let rig = try await OrderRig()
        let isPostgreSQL = TestDatabase.isPostgreSQL
        _ = try await rig.database.write {
            try $0.execute(
                sql: """
                    WITH RECURSIVE numbers (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM numbers WHERE n < 10000)
                    INSERT INTO orders (id, status, event_id, event_version, accepted_ms, currency, total_minor, items)
                    SELECT 'order-' || n, 'reserved', 'event-' || n, 1, n, 'USD', 1, '[]' FROM numbers
                    """
            )
        }
        for (status, index) in [(nil, "accepted"), (OrderStatus.reserved, "accepted"), (.canceled, "status")] {
            let filter = OrderFilter(status: status, since: .now, until: .now + .seconds(60))
            // In a write, PostgreSQL uses indexes even for an empty table.
            let plan = try await rig.database.write { tx in
                let query = try filter.query(after: nil, count: 64, in: tx)
                if isPostgreSQL { _ = try tx.execute(sql: "SET LOCAL enable_bitmapscan = off") }
                let rows = try tx.query(sql: "EXPLAIN \(sql: isPostgreSQL ? "" : "QUERY PLAN") \(sql: query)")
                return "\(rows.map(\.values))"
            }
            #expect(plan.contains("orders_\(index)"), "\(plan)")
            #expect(!plan.contains("Sort") && !plan.contains("B-TREE"), "\(plan)")
        }
    }

    @Test("an unknown or empty parameter is an error, which names the intended one if it is misspelled")
    func unknownParameters() async throws {
        let rig = try await OrderRig()
        let mistakes = [
            "refrence": "reference", "Status": "status", "sinec": "since", "untill": "until", "limt": "limit",
            "customerId": "customer_id", "customer": "customer_id",
        ]
        for (name, known) in mistakes {
            let response = try await rig.send(.get, "/orders?\(name)=1")
            #expect(response.status == 422 && response.body.contains("did you mean \(known)?"), "\(name)")
        }
        let response = try await rig.send(.get, "/orders?_=17&page=2&page=3&limit=5&since=")
        let fields = response["errors"]?.array?.compactMap { $0.object?["field"]?.string }
        #expect(response.status == 422 && fields?.sorted() == ["_", "page", "since"])
        for query in ["since=2026-02-30", "until=04.05.2026", "since=2026-05-04T10:00:00"] {
            #expect(try await rig.send(.get, "/orders?\(query)").status == 422, "\(query)")
        }
    }
}
