import OrderEvents
import TestSupport
import Testing

@testable import AnalyticsWorker
@testable import ServiceKit

@Suite("The analytics worker")
struct AnalyticsWorkerTests {
    /// 2026-01-02T04:00:00Z.
    private let now = Timestamp(milliseconds: 1_767_326_400_000)

    private func worker(in directory: TemporaryDirectory? = nil) async throws -> WorkerFixture {
        try await WorkerFixture("analytics", migrations: Totals.migrations, in: directory) { worker in
            AnalyticsWorker.countOrders(worker)
        }
    }

    private func statistics(_ worker: WorkerFixture, since: Timestamp? = nil) async throws -> Statistics {
        try await worker.database.read { [now] in try Statistics(since: since, top: 1_000, now: now, in: $0) }
    }

    @Test("statistics are exact, and have the documented members")
    func json() async throws {
        let worker = try await worker()
        #expect(try await worker.handle(order(id: "1"), id: "e1") == .done("Counted: the user's first order"))
        #expect(try await worker.handle(order(id: "2", quantity: 1), id: "e2") == .done("Counted: a repeat order"))
        #expect(try await worker.handle(order(id: "1"), id: "e1") == .done("Counted: the user's first order"))
        var json = JSONWriter()
        var all = try await statistics(worker)
        #expect(try #require(all.rejectionsSince) > now)
        all.rejectionsSince = nil
        all.write(to: &json)
        let first = #""currency":"USD","orders":1,"units":2,"revenue":1999.98,"average_basket":1999.98"#
        let second = #""currency":"USD","orders":1,"units":1,"revenue":999.99,"average_basket":999.99"#
        let both = #""currency":"USD","orders":2,"units":3,"revenue":2999.97"#
        #expect(
            String(decoding: json.bytes, as: UTF8.self)
                == #"{"since":null,"until":"2026-01-02T04:00:00.000Z","bucket_seconds":60,"#
                + #""totals":[{\#(both),"average_basket":1499.99,"rejected":0,"canceled":0}],"#
                + #""cohorts":[{"cohort":"first",\#(first)},{"cohort":"repeat",\#(second)}],"#
                + #""products":[{"sku":"1","product_id":1,\#(both),"average_basket":1499.99}],"#
                + #""series":[{"at":"2026-01-02T03:04:00.000Z",\#(both)}]}"#
        )
        #expect(
            try await statistics(worker, since: Timestamp(milliseconds: now.milliseconds - 3_300_000)).totals.isEmpty
        )
    }

    @Test(
        "whatever the order of arrival, with repeats and two instances, the figures equal a recount",
        arguments: 0..<6
    )
    func anyOrder(seed: UInt64) async throws {
        var random = SeededGenerator(seed: seed)
        let orders = (0..<200)
            .map { number in
                var order = order(
                    id: "order-\(1_000 + number)",
                    product: .random(in: 1...5, using: &random),
                    currency: Bool.random(using: &random) ? "USD" : "EUR"
                )
                order.userID = .random(in: 1...40, using: &random)
                let minute = Int64.random(in: 0...50, using: &random)
                order.createdAt = Timestamp(milliseconds: now.milliseconds - minute * 60_000 - 1).text
                return order
            }
        let first = try await worker()
        let second = try await worker(in: first.directory)
        for (index, order) in (orders + orders.prefix(50)).shuffled(using: &random).enumerated() {
            _ = try await (index.isMultiple(of: 2) ? first : second).handle(order, id: "e\(order.id)")
        }
        for since in [nil, Timestamp(milliseconds: now.milliseconds - 1_200_000)] {
            let found = try await statistics(second, since: since)
            let counted = orders.filter { since == nil || $0.createdAt >= since?.text ?? "" }
            func recount(_ key: (ShortOrderCreated) -> String) -> [String: [Int64]] {
                Dictionary(grouping: counted, by: key)
                    .mapValues { orders in
                        let units = orders.map(\.quantity).reduce(0, +)
                        return [Int64(orders.count), Int64(units), orders.map(\.total.minorUnits).reduce(0, +)]
                    }
            }
            func isFirst(_ order: ShortOrderCreated) -> Bool {
                orders.filter { $0.userID == order.userID }.min { ($0.createdAt, $0.id) < ($1.createdAt, $1.id) }
                    == order
            }
            #expect(byKey(found.totals.map { ($0.currency, $0) }) == recount(\.currency))
            #expect(
                byKey(found.categories.map { ("\($0.category) \($0.figures.currency)", $0.figures) })
                    == recount { "\(isFirst($0) ? "first" : "repeat") \($0.currency)" }
            )
            #expect(
                byKey(found.products.map { ("\($0.sku) \($0.figures.currency)", $0.figures) })
                    == recount { "\($0.productID) \($0.currency)" }
            )
            #expect(
                byKey(found.series.map { ("\($0.start.text) \($0.figures.currency)", $0.figures) })
                    == recount { "\($0.createdAt.prefix(16)):00.000Z \($0.currency)" }
            )
        }
    }

    private func byKey(_ rows: [(String, Statistics.Figures)]) -> [String: [Int64]] {
        Dictionary(uniqueKeysWithValues: rows.map { ($0, [$1.orders, $1.units, $1.revenue]) })
    }

    @Test("an implausible order is a dead letter that names the field, and is not counted")
    func implausible() async throws {
        let worker = try await worker()
        let changes: [(String, (inout ShortOrderCreated) -> Void)] = [
            ("created_at", { $0.createdAt = "yesterday" }), ("created_at", { $0.createdAt = "9999-01-01T00:00:00Z" }),
            ("created_at", { $0.createdAt = "1999-12-31T23:59:59Z" }), ("currency", { $0.currency = "usd" }),
            ("quantity", { $0.quantity = -1 }), ("total", { $0.total = Money(minorUnits: .max) }),
        ]
        for (field, change) in changes {
            var order = order()
            change(&order)
            guard case .deadLetter(let error) = try await worker.handle(order, id: "e1") else {
                Issue.record("\(field) was accepted")
                continue
            }
            #expect(error.hasPrefix(field))
        }
        #expect(try await statistics(worker).totals.isEmpty)
    }

    @Test("an order that would exceed 64 bits in the totals is a dead letter")
    func overflow() async throws {
        let worker = try await worker()
        // The second and third order of a user are counted together.
        for number in 1...2 { _ = try await worker.handle(order(id: "\(number)"), id: "e\(number)") }
        _ = try await worker.database.write {
            try $0.execute(sql: "UPDATE product_totals SET revenue = 3000000000000000000")
        }
        guard case .deadLetter = try await worker.handle(order(id: "3"), id: "e3") else {
            Issue.record("the order was counted")
            return
        }
        #expect(try await statistics(worker).totals.map(\.orders) == [2])
    }

    @Test("the average basket is rounded half up, also for the largest sums")
    func averages() {
        for (orders, revenue, average) in [
            (0, 5, 0), (1, 7, 7), (2, 5, 3), (3, 4, 1), (3, 5, 2), (4, 6, 2), (2, .max, .max / 2 + 1), (.max, .max, 1),
        ] as [(Int64, Int64, Int64)] {
            let figures = Statistics.Figures(currency: "USD", orders: orders, units: orders, revenue: revenue)
            #expect(figures.averageBasket == average, "\(revenue) / \(orders)")
        }
    }

    @Test("a series has at most 1,440 intervals")
    func intervals() {
        let day: Int64 = 1_440
        #expect(Statistics.intervalMinutes(from: 100, to: 100 + day - 1) == 1)
        #expect(Statistics.intervalMinutes(from: 100, to: 100 + day) == 60)
        #expect(Statistics.intervalMinutes(from: 0, to: 60 * day) == day)
        for days in [1_439, 1_440, 1_441, 2_879, 5_000, 100_000] as [Int64] {
            for first in [0, 1, day - 1, 12_345] {
                let last = first + days * day
                let length = Statistics.intervalMinutes(from: first, to: last)
                #expect(length.isMultiple(of: day) && last / length - first / length < day)
            }
        }
    }

    @Test("since is a duration or an RFC 3339 time")
    func since() {
        #expect(Timestamp("1h", before: now)?.text == "2026-01-02T03:00:00.000Z")
        #expect(Timestamp("2d", before: now)?.text == "2025-12-31T04:00:00.000Z")
        #expect(Timestamp("2026-01-02T04:04:59.999+01:00", before: now)?.text == "2026-01-02T03:04:59.999Z")
        for text in ["1", "h", "-1h", "yesterday", "2026-02-30", "2026-02-30T00:00:00Z"] {
            #expect(Timestamp(text, before: now) == nil, "\(text)")
        }
    }
}
