import OrderEvents
import ProductCatalog
import RabbitMQ
import TestSupport
import Testing

@testable import AnalyticsWorker
@testable import InventoryWorker
@testable import OrderService
@testable import ServiceKit

@Suite("Stock, revenue and status")
struct OrderConsistencyTests {
    /// The last two are equal for Swift, but are different SKUs.
    private static let skus = ["1", "01", "a", "A", "a b", #"27"\"#, "\u{E9}", "e\u{301}"]
    private static let initialStock: Int64 = 25

    @Test(
        "baskets and cancellations give consistent results in any order and batches, and with repeats",
        arguments: 0..<8
    )
    func anyOrder(seed: UInt64) async throws {
        var random = SeededGenerator(seed: seed)
        let shop = try await Shop()
        var steps: [Step] = []
        for _ in 0..<60 {
            let stored = try await shop.place(Self.basket(&random))
            steps += try await shop.deliveries(of: "order.created", for: stored.id)
            if Int.random(in: 0..<3, using: &random) == 0 { steps.append(.cancel(stored.id)) }
        }
        while !steps.isEmpty {
            var batch: [Step] = []
            for _ in 0..<Int.random(in: 1...(1 << (seed % 4 * 2)), using: &random) where !steps.isEmpty {
                let index = Int.random(in: steps.indices, using: &random)
                let isRepeated = Int.random(in: 0..<4, using: &random) == 0
                batch.append(isRepeated ? steps[index] : steps.remove(at: index))
            }
            let databases = [shop.inventory.database, shop.analytics.database, shop.database]
            steps += try await together(batch, waitingFor: databases) { try await shop.run($0) }.joined()
        }

        let orders = try await shop.store.page(limit: 500, after: nil).elements
        #expect(Set(orders.map(\.status)) == [.reserved, .rejected, .canceled])
        let reserved = orders.filter { $0.status == .reserved }.map(\.order)
        func lines(_ sku: String, of orders: [Order]) -> [Order.Item] {
            orders.flatMap(\.items).filter { $0.sku.utf8.elementsEqual(sku.utf8) }
        }
        for sku in Self.skus {
            let sold = lines(sku, of: reserved).reduce(0) { $0 + Int64($1.quantity) }
            #expect(try await shop.stock(sku) == Self.initialStock - sold, "\(sku)")
        }
        func category(_ stored: StoredOrder) -> String {
            guard stored.status == .reserved else { return stored.status.rawValue }
            guard let customer = stored.order.customerID else { return "guest" }
            return orders.last { $0.order.customerID == customer } == stored ? "first" : "repeat"
        }
        let expected = Dictionary(grouping: orders) { "\(category($0)) \($0.order.currency)" }
            .mapValues { [Int64($0.count), $0.reduce(0) { $0 + $1.order.total.minorUnits }] }
        for since in [nil, Timestamp(milliseconds: 0)] {
            let found = try await shop.statistics(since: since)
            let categories = found.categories.map { ("\($0.rawValue) \($1.currency)", [$1.orders, $1.revenue]) }
            #expect(Dictionary(uniqueKeysWithValues: categories) == expected)
            for total in found.totals {
                let orders = reserved.filter { $0.currency == total.currency }
                #expect(total.revenue == orders.reduce(0) { $0 + $1.total.minorUnits })
                #expect(total.units == orders.reduce(0) { $0 + Int64($1.units) })
                for sku in Self.skus {
                    let row = found.products.first { $0.utf8.elementsEqual(sku.utf8) && $1.currency == total.currency }
                    let revenue = lines(sku, of: orders).reduce(0) { $0 + $1.total.minorUnits }
                    #expect(row?.figures.revenue ?? 0 == revenue)
                }
            }
            #expect(found.series.reduce(0) { $0 + Int($1.figures.orders) } == reserved.count)
        }
    }

    @Test("a basket takes all lines or none, and a dead letter names all unknown SKUs")
    func allOrNothing() async throws {
        let shop = try await Shop()
        func reserve(_ lines: (String, Int)...) async throws -> HandlerResult {
            try await shop.inventory.handle(Order.Created(Self.order(lines)), id: UUIDv7.next().description)
        }
        #expect(try await reserve(("a", 20), ("A", 1), ("a", 6), ("1", 26)) == .rejected("Out of stock: a, 1"))
        #expect(try await reserve(("x", 1), ("A", 1), ("001", 1)) == .deadLetter("unknown products x, 001"))
        #expect(try await shop.stock("A") == 25)
        #expect(try await reserve(("a", 20), ("A", 1), ("a", 5)) == .done("Reserved 26 units of 2 products"))
        #expect(try await shop.stock("a") == 0)
    }

    @Test("a cancellation undoes what an edited event did, and a replay of the original has no effect")
    func edited() async throws {
        let shop = try await Shop()
        let original = Self.order([("a", 2)])
        var edited = original
        edited.items[0].sku = "A"
        edited.total = Money(minorUnits: 7)
        for worker in [shop.inventory, shop.analytics] {
            _ = try await worker.handle(Order.Created(edited), id: "edited")
            _ = try await worker.handle(Order.Canceled(original, createdEventID: "original", canceledAt: .now), id: "c")
            _ = try await worker.handle(Order.Created(original), id: "original")
        }
        #expect(try await [shop.stock("a"), shop.stock("A")] == [25, 25])
        let statistics = try await shop.statistics(since: nil)
        #expect(statistics.totals.map(\.revenue) == [0] && statistics.products.isEmpty)
    }

    private static func order(_ lines: [(String, Int)]) -> Order {
        let items = lines.map { Order.Item(sku: $0, quantity: $1, price: Money(minorUnits: 0)) }
        let (id, total) = (UUIDv7.next().description, Money(minorUnits: 0))
        return Order(
            id: id,
            customerID: nil,
            items: items,
            total: total,
            currency: "GBP",
            createdAt: Timestamp.now.text
        )
    }

    private static func basket(_ random: inout SeededGenerator) -> Order {
        var order = order([])
        order.isShort = Int.random(in: 0..<5, using: &random) == 0
        for _ in 0..<(order.isShort ? 1 : Int.random(in: 1...4, using: &random)) {
            let sku = skus[order.isShort ? 0 : .random(in: skus.indices, using: &random)]
            let price = Money(minorUnits: .random(in: 1...9_999, using: &random))
            order.items.append(Order.Item(sku: sku, quantity: .random(in: 1...4, using: &random), price: price))
        }
        if order.isShort || Bool.random(using: &random) {
            order.customerID = "\(Int.random(in: 1...9, using: &random))"
        }
        if Bool.random(using: &random) { order.currency = "EUR" }
        if !order.isShort { order.shipping = Money(minorUnits: 495) }
        order.total = Money(minorUnits: order.items.reduce(order.shipping.minorUnits) { $0 + $1.total.minorUnits })
        return order
    }

    private enum Step {
        case cancel(String)
        case inventory(StoredEvent)
        case analytics(StoredEvent)
        case outcome(Outcome)
        case rejection(StoredEvent)
    }

    /// Three services on their databases. The test takes the place of the broker, to choose the order of delivery.
    private struct Shop {
        let inventory: WorkerFixture
        let analytics: WorkerFixture
        let database: Database
        let store: OrderStore

        init() async throws {
            inventory = try await WorkerFixture("inventory", migrations: Stock.migrations) { worker in
                let catalog = skus.map { CatalogProduct(sku: $0, name: nil, stock: initialStock) }
                _ = try await Stock.add(catalog, to: worker.database)
                InventoryWorker.handleOrders(worker)
            }
            analytics = try await WorkerFixture("analytics", migrations: Totals.migrations) {
                AnalyticsWorker.countOrders($0)
            }
            let location = TestDatabase.location(inventory.directory.text(of: "orders.db"))
            database = try Database.open(location, migrations: OrderSchema.migrations)
            let broker = BrokerSettings(endpoints: [Endpoint(host: "127.0.0.1", port: 1)], connectionName: "test")
            let logger = Screen().logger
            let outbox = Outbox(
                database,
                broker: broker,
                keepsHistory: true,
                metrics: PrometheusRegistry(),
                logger: logger
            )
            store = OrderStore(database, outbox: outbox, health: DatabaseHealth(logger: logger))
        }

        func place(_ order: Order) async throws -> StoredOrder {
            guard
                case .accepted(let stored) = try await store.place(OrderDraft(order: order), key: nil, traceParent: nil)
            else { throw TestFailure(description: "the order was not accepted") }
            return stored
        }

        func deliveries(of type: String, for order: String) async throws -> [Step] {
            let page = try await EventLog(database: database).events(EventLog.Query(type: type, subject: order))
            return page.elements.flatMap { [.inventory($0.event), .analytics($0.event)] }
        }

        /// Returns the deliveries that the step causes.
        func run(_ step: Step) async throws -> [Step] {
            switch step {
            case .cancel(let id):
                _ = try await store.cancel(#require(UUIDv7(id)), reason: nil, traceParent: nil)
                return try await deliveries(of: "order.canceled", for: id)
            case .inventory(let event):
                let (state, detail) = try await deliver(event, to: inventory)
                let outcome = Outcome(
                    eventID: event.id,
                    eventType: event.type,
                    subject: event.subject,
                    state: state,
                    attempt: 1,
                    at: .now,
                    detail: detail
                )
                let rejections = try await inventory.published().filter { $0.subject == event.subject }
                return [.outcome(outcome)] + rejections.flatMap { [Step.analytics($0), .rejection($0)] }
            case .analytics(let event): _ = try await deliver(event, to: analytics)
            case .outcome(let outcome):
                let batch = OutcomeBatch(service: "inventory", outcomes: [outcome])
                try await database.write { try InventoryDecisions.record(batch, in: $0) }
            case .rejection(let event):
                let rejection = try Order.Rejected(json: event.body, version: event.version)
                try await database.write { try InventoryDecisions.record(rejection, in: $0) }
            }
            return []
        }

        private func deliver(_ event: StoredEvent, to worker: WorkerFixture) async throws -> (ReportedState, String?) {
            let result = try await worker.handle(
                body: event.body,
                type: event.type,
                version: event.version,
                id: event.id
            )
            return try #require(result.finalOutcome, "\(result)")
        }

        func stock(_ sku: String) async throws -> Int64? {
            try await inventory.database.read { try Stock.levels(of: [sku], in: $0)[0]?.stock }
        }

        func statistics(since: Timestamp?) async throws -> Statistics {
            try await analytics.database.read { try Statistics(since: since, top: 1_000, now: .now, in: $0) }
        }
    }
}
