import OrderEvents
import ProductCatalog
import TestSupport
import Testing

@testable import InventoryWorker
@testable import ServiceKit

@Suite("The retention of workers")
struct RetentionTests {
    private static let day: Int64 = 86_400_000

    /// The id of something on a day after 1970.
    private func id(day: Int64, _ name: String) -> String {
        let first = UUIDv7(firstAt: Timestamp(milliseconds: day * Self.day))
        return UUIDv7(derivedFrom: first.description, for: name).description
    }

    @discardableResult
    private func prune(_ worker: WorkerFixture, beforeDay day: Int64) async throws -> Int {
        try await DataRetention(
            worker.database,
            tables: worker.expiringTables,
            period: nil,
            metrics: PrometheusRegistry(),
            logger: .silent
        )
        .prune(before: Timestamp(milliseconds: day * Self.day))
    }

    private func counter(in directory: TemporaryDirectory? = nil) async throws -> WorkerFixture {
        let table = Migration("counter-1", sql: "CREATE TABLE effects (order_id TEXT)")
        return try await WorkerFixture("counter", migrations: [table], in: directory) { worker in
            worker.on(ShortOrderCreated.self, key: \.id) { order, tx in
                try tx.execute(unsafeSQL: "INSERT INTO effects VALUES ($1)", [.text(order.id)])
                return .done
            }
        }
    }

    @Test("an event that is older than the receipts is a dead letter in every instance; other ids are kept")
    func expiry() async throws {
        let worker = try await counter()
        let expiring = [id(day: 10, "a"), id(day: 11, "b").uppercased()]
        let kept = [
            id(day: 20, "c"), "00000000-ffff-4000-8000-000000000000", "00000000-0001-7zzz-8000-000000000000", "0",
            UUIDv7(derivedFrom: "text", for: "d").description,
        ]
        for id in expiring + kept { #expect(try await worker.handle(order(), id: id) == .done) }
        #expect(try await prune(worker, beforeDay: 15) == expiring.count)
        // A longer retention does not move the horizon back.
        #expect(try await prune(worker, beforeDay: 5) == 0)

        let other = try await counter(in: worker.directory)
        for id in expiring + [UUIDv7(derivedFrom: expiring[0], for: "e").description] {
            #expect(try await other.handle(order(), id: id) == EventReceipts.expired)
        }
        for id in kept { #expect(try await other.handle(order(), id: id) == .done) }
        #expect(try await worker.number("SELECT COUNT(*) FROM effects") == Int64(expiring.count + kept.count))
        // No receipt of that day was deleted. The order is older, but the service has no rows about it that expire.
        #expect(try await other.handle(order(id: id(day: 1, "o")), id: id(day: 14, "f")) == .done)
    }

    @Test("more rows than one batch are deleted, also by two instances at the same time")
    func batches() async throws {
        let worker = try await counter()
        let other = try await counter(in: worker.directory)
        let ids = (0..<1_200).map { id(day: 10, "\($0)") } + [id(day: 20, "new")]
        try await worker.database.write { tx in for id in ids { try EventReceipts.insert(id, .done, in: tx) } }
        let retentions = [worker, other]
            .map {
                DataRetention(
                    $0.database,
                    tables: $0.expiringTables,
                    period: nil,
                    metrics: PrometheusRegistry(),
                    logger: .silent
                )
            }
        _ = try await together(retentions, waitingFor: []) {
            try await $0.prune(before: Timestamp(milliseconds: 15 * Self.day))
        }
        #expect(try await worker.number("SELECT COUNT(*) FROM event_receipts") == 1)
    }

    @Test("the cancellation of an order whose reservation was deleted is a dead letter, and the stock stays")
    func lateCancellation() async throws {
        let worker = try await WorkerFixture("inventory", migrations: Stock.migrations) { worker in
            _ = try await Stock.add([CatalogProduct(sku: "1", name: "Laptop", stock: 50)], to: worker.database)
            InventoryWorker.handleOrders(worker)
        }
        var results: [HandlerResult] = []
        for day: Int64 in [10, 20] {
            let (order, created) = (order(id: id(day: day, "order")), id(day: day, "created"))
            _ = try await worker.handle(order, id: created)
            try await prune(worker, beforeDay: 15)
            let canceled = Order.Canceled(Order(order), createdEventID: created, canceledAt: .now)
            results.append(try await worker.handle(canceled, id: id(day: day + 11, "canceled")))
        }
        #expect(results == [EventReceipts.expired, .done("Units returned to the stock: 2")])
        #expect(try await worker.number("SELECT stock FROM stock") == 48)
    }
}
