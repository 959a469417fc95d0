import OrderEvents
import ServiceKit
import Synchronization
import TestSupport
import Testing

@Suite("Handlers with a key")
struct KeyedHandlerTests {
    private static let counters = Migration(
        "counters-1",
        sql: """
            CREATE TABLE counters (product BIGINT PRIMARY KEY, count BIGINT NOT NULL);
            INSERT INTO counters VALUES (1, 0), (2, 0), (3, 0)
            """
    )

    /// Reads and then writes, so that it loses updates if two handlers of a product run at the same time.
    @Sendable private static func count(_ order: ShortOrderCreated, in tx: Transaction) throws -> HandlerResult {
        let product = SQLValue.integer(order.productID)
        let count = try tx.query(unsafeSQL: "SELECT count FROM counters WHERE product = $1", [product])[0]
            .integer("count")
        try tx.execute(unsafeSQL: "UPDATE counters SET count = $2 WHERE product = $1", [product, .integer(count + 1)])
        return .done
    }

    private func instance(
        beside other: WorkerFixture? = nil,
        setUp: @escaping @Sendable (WorkerSetup) -> Void
    ) async throws -> WorkerFixture {
        try await WorkerFixture(
            "counters",
            migrations: [Self.counters],
            in: other?.directory,
            repeatsWrites: false,
            setUp: setUp
        )
    }

    @Test("events with one key wait for each other, in all instances, and for an instance that uses no keys")
    func sameKey() async throws {
        let first = try await instance { $0.on(ShortOrderCreated.self, key: { "\($0.productID)" }, Self.count) }
        let second = try await instance(beside: first) {
            $0.on(ShortOrderCreated.self, key: { "\($0.productID)" }, Self.count)
        }
        let withoutKeys = try await instance(beside: first) { $0.on(ShortOrderCreated.self, Self.count) }
        try await withThrowingTaskGroup(of: HandlerResult.self) { group in
            for number in 0..<180 {
                let worker = [first, second, withoutKeys][number / 3 % 3]
                group.addTask { try await worker.handle(order(product: Int64(number % 3 + 1)), id: "e\(number)") }
            }
            for try await result in group { #expect(result == .done) }
        }
        #expect(try await first.number("SELECT COUNT(*) FROM counters WHERE count = 60") == 3)
    }

    @Test("an event that several instances receive takes effect once, whatever its key", arguments: [nil, "a\0b"])
    func sameEvent(key: String?) async throws {
        let first = try await instance { $0.on(ShortOrderCreated.self, key: { _ in nil }, Self.count) }
        let second = try await instance(beside: first) { $0.on(ShortOrderCreated.self, key: { _ in key }, Self.count) }
        try await withThrowingTaskGroup(of: HandlerResult.self) { group in
            for worker in (0..<20).flatMap({ _ in [first, second] }) {
                group.addTask { try await worker.handle(order(), id: "e1") }
            }
            for try await result in group { #expect(result == .done) }
        }
        #expect(try await first.number("SELECT SUM(count) FROM counters") == 1)
    }

    @Test(
        "events with different keys run at the same time, also if they publish",
        .enabled(if: TestDatabase.isPostgreSQL)
    )
    func differentKeys() async throws {
        let latch = Latch()
        let isWaiting = Atomic(false)
        let worker = try await instance { worker in
            worker.on(ShortOrderCreated.self, key: { "\($0.productID)" }) { order, tx in
                try tx.publish(ShortOrderRejected(order, productName: "Laptop", remaining: 0, rejectedAt: .now))
                let result = try Self.count(order, in: tx)
                if order.productID == 1 {
                    isWaiting.store(true, ordering: .relaxed)
                    latch.wait()
                }
                return result
            }
        }
        #expect(try await worker.handle(order(product: 3), id: "e3") == .done)
        async let slow = worker.handle(order(product: 1), id: "e1")
        try await eventually("the first handler waits") { isWaiting.load(ordering: .relaxed) }
        #expect(try await worker.handle(order(product: 2), id: "e2") == .done)
        #expect(try await worker.number("SELECT count FROM counters WHERE product = 1") == 0)
        latch.open()
        #expect(try await slow == .done)
    }
}
