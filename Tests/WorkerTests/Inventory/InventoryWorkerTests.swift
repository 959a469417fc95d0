import OrderEvents
import ProductCatalog
import TestSupport
import Testing

@testable import InventoryWorker
@testable import ServiceKit

@Suite("The inventory worker")
struct InventoryWorkerTests {
    private func worker(stock: Int64 = 50, in directory: TemporaryDirectory? = nil) async throws -> WorkerFixture {
        try await WorkerFixture("inventory", migrations: Stock.migrations, in: directory) { worker in
            _ = try await Stock.add([CatalogProduct(sku: "1", name: "Laptop", stock: stock)], to: worker.database)
            InventoryWorker.handleOrders(worker)
        }
    }

    @Test("a sale is shown as documented, once")
    func sale() async throws {
        let worker = try await worker()
        for _ in 0..<3 { #expect(try await worker.handle(order(), id: "e1") == .done("Remaining stock: 48")) }
        #expect(
            worker.screen.shown == [
                """
                📦 INVENTORY: Updated product 1
                   Product: Laptop
                   Quantity sold: 2
                   Remaining stock: 48

                """
            ]
        )
        #expect(worker.metrics.text().contains("inventory_orders_total{outcome=\"sold\"} 1"))
    }

    @Test(
        "an order that exceeds the stock is rejected once, even if it is repeated after a delivery"
    )
    func rejected() async throws {
        let worker = try await worker()
        let rejected = HandlerResult.rejected("Out of stock: 51 ordered, 50 left")
        #expect(try await worker.handle(order(quantity: 51), id: "e1") == rejected)
        #expect(worker.screen.shown.first?.hasPrefix("📦 INVENTORY: Not enough stock for product 1\n") == true)
        try await worker.database.write { try Stock.store([Stock.Level(sku: "1", name: "Laptop", stock: 150)], in: $0) }
        #expect(try await worker.handle(order(quantity: 51), id: "e1") == rejected)
        let events = try await worker.published()
        #expect(events.map(\.type) == ["inventory.rejected"] && events[0].subject == order().id)
        let event = try ShortOrderRejected(json: events[0].body, version: 1)
        #expect(event.quantity == 51 && event.remaining == 50 && event.productName == "Laptop")
        #expect(try await worker.number("SELECT stock FROM stock") == 150)
    }

    @Test("a replayed order that was sold is not rejected, but asks for a recount")
    func soldWithoutStock() async throws {
        let worker = try await worker(stock: 1)
        guard case .retry(let error, _) = try await worker.handle(order(), id: "e1", status: "reserved") else {
            throw TestFailure(description: "the first attempt is not retried")
        }
        #expect(error.contains("recount"))
        #expect(try await worker.handle(order(), id: "e1", attempt: 2, status: "reserved") == .deadLetter(error))
        #expect(try await worker.published().isEmpty)
        try await worker.database.write { try Stock.store([Stock.Level(sku: "1", name: "Laptop", stock: 5)], in: $0) }
        #expect(try await worker.handle(order(), id: "e1", status: "reserved") == .done("Remaining stock: 3"))
    }

    @Test("a replayed order that was rejected or canceled takes no stock", arguments: ["rejected", "canceled"])
    func storedDecision(status: String) async throws {
        let worker = try await worker()
        let detail = "Already \(status): no stock taken"
        let result = try await worker.handle(order(), id: "e1", status: status)
        #expect(result == (status == "rejected" ? .rejected(detail) : .done(detail)))
        #expect(try await worker.number("SELECT stock FROM stock") == 50)
        #expect(try await worker.published().isEmpty)
    }

    @Test("50 orders, handled by two instances, sell exactly the 10 items in stock")
    func neverNegative() async throws {
        let first = try await worker(stock: 10)
        let second = try await worker(stock: 10, in: first.directory)
        let sold = try await withThrowingTaskGroup(of: Bool.self) { group in
            for index in 0..<50 {
                group.addTask {
                    let result = try await (index.isMultiple(of: 2) ? first : second)
                        .handle(order(id: "\(index)", quantity: 1), id: "e\(index)")
                    return if case .done = result { true } else { false }
                }
            }
            return try await group.reduce(0) { $0 + ($1 ? 1 : 0) }
        }
        #expect(sold == 10)
        #expect(try await first.number("SELECT stock FROM stock") == 0)
    }

    @Test("an order for an unknown product is a dead letter until the product exists")
    func unknownProduct() async throws {
        let worker = try await worker()
        #expect(try await worker.handle(order(product: 99), id: "e1") == .deadLetter("unknown product 99"))
        #expect(try await Stock.add([CatalogProduct(sku: "99", name: "Lamp", stock: 5)], to: worker.database) == 1)
        #expect(try await worker.handle(order(product: 99), id: "e1") == .done("Remaining stock: 3"))
    }

    @Test("no quantity can increase the stock", arguments: [0, -1, .min, .max])
    func quantity(quantity: Int) async throws {
        let worker = try await worker()
        var invalid = order(quantity: 1)
        invalid.quantity = quantity
        _ = try await worker.handle(invalid, id: "e1")
        #expect(try await worker.number("SELECT stock FROM stock") == 50)
    }

    @Test("the initial stock of a product is recorded as one delivery, however often the catalog is loaded")
    func deliveries() async throws {
        let worker = try await worker()
        for _ in 0..<2 {
            _ = try await Stock.add([CatalogProduct(sku: "1", name: "Laptop", stock: 50)], to: worker.database)
        }
        #expect(try await worker.number("SELECT SUM(quantity) FROM deliveries") == 50)
    }

    @Test("receipts of earlier versions are kept, except for rejections that were not published")
    func migration() async throws {
        let directory = try TemporaryDirectory("inventory")
        let location = TestDatabase.location(directory.text(of: "worker.db"))
        let older = try Database.open(
            location,
            migrations: Array(EventReceipts.migrations.prefix(1)) + Stock.migrations.prefix(3)
        )
        _ = try await older.write { tx in
            try tx.execute(sql: "INSERT INTO stock VALUES (1, 'Laptop', 48)")
            for (id, outcome) in [("sold", "sold"), ("published", "rejected"), ("pending", "rejected")] {
                try tx.execute(
                    unsafeSQL: "INSERT INTO handled_events VALUES ($1, 'o', 1, 2, $2, 48, '2026-01-02T03:04:05.678Z')",
                    [.text(id), .text(outcome)]
                )
            }
            return try tx.execute(sql: "INSERT INTO due_rejections VALUES ('pending', 'r', 'Laptop', 48, 1)")
        }
        older.close()
        let worker = try await worker(in: directory)
        #expect(try await worker.handle(order(), id: "sold") == .done("Remaining stock: 48"))
        #expect(try await worker.handle(order(), id: "published") == .rejected("Out of stock: 2 ordered, 48 left"))
        #expect(try await worker.number("SELECT COUNT(*) FROM event_receipts") == 2)
        #expect(
            try await worker.handle(order(quantity: 60), id: "pending")
                == .rejected("Out of stock: 60 ordered, 48 left")
        )
        #expect(try await worker.published().count == 1)
    }
}
