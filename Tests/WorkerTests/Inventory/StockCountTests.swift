import OrderEvents
import ProductCatalog
import TestSupport
import Testing

@testable import InventoryWorker
@testable import ServiceKit

@Suite("Unlimited products and counts from the shelf")
struct StockCountTests {
    private let worker: WorkerFixture

    init() async throws {
        worker = try await WorkerFixture("inventory", migrations: Stock.migrations) { InventoryWorker.handleOrders($0) }
    }

    @discardableResult
    private func enter(_ products: CatalogProduct..., isOnHand: Bool = false) async throws -> ImportPlan {
        try await worker.database.write { tx in
            let plan = try ImportPlan(products, isOnHand: isOnHand, in: tx)
            try plan.apply(in: tx)
            return plan
        }
    }

    private func product(_ stock: Int64?, sku: String = "1", written: String? = nil) -> CatalogProduct {
        CatalogProduct(sku: sku, name: nil, stock: stock, writtenSKU: written)
    }

    @discardableResult
    private func send(_ type: String, _ id: String, quantity: Int = 1) async throws -> HandlerResult {
        let placed = try Order.Created(json: order(id: id, quantity: quantity).json(), version: 1).order
        let eventID = UUIDv7.next().description
        switch type {
        case "created": return try await worker.handle(Order.Created(placed), id: eventID)
        case "shipped":
            return try await worker.handle(Order.Shipped(placed, createdEventID: "e", shippedAt: .now), id: eventID)
        default:
            return try await worker.handle(Order.Canceled(placed, createdEventID: "e", canceledAt: .now), id: eventID)
        }
    }

    private func stock(_ sku: String = "1") async throws -> String? {
        try await worker.database.read { try Stock.levels(of: [sku], in: $0)[0]?.text }
    }

    /// What the audit compares with the orders.
    private func taken() async throws -> Int64? {
        try await worker.number("SELECT SUM(quantity) - (SELECT stock FROM stock) FROM deliveries")
    }

    @Test("an unlimited product can always be ordered, and stays unlimited")
    func unlimited() async throws {
        try await enter(product(CatalogProduct.unlimited))
        #expect(try await send("created", "a", quantity: 900_000) == .done("Remaining stock: unlimited"))
        try await send("created", "b", quantity: 2)
        try await send("canceled", "a", quantity: 900_000)
        #expect(try await stock() == "unlimited")
        #expect(try await taken() == 2)
        #expect(try await enter(product(CatalogProduct.unlimited), isOnHand: true).changes.isEmpty)
    }

    @Test(
        "after a change to counted, a cancellation returns only units that were subtracted",
        arguments: [false, true]
    )
    func becomesCounted(isOnHand: Bool) async throws {
        try await enter(product(CatalogProduct.unlimited))
        try await send("created", "a", quantity: 3)
        try await enter(product(10), isOnHand: isOnHand)
        #expect(try await stock() == (isOnHand ? "7" : "10"))
        #expect(try await taken() == 3)
        for _ in 1...2 { try await send("canceled", "a", quantity: 3) }
        #expect(try await stock() == "10")
        #expect(try await taken() == 0)
    }

    @Test("a cancellation after a change to unlimited leaves the product unlimited")
    func becomesUnlimited() async throws {
        try await enter(product(5))
        try await send("created", "a", quantity: 3)
        try await enter(product(CatalogProduct.unlimited))
        try await send("canceled", "a", quantity: 3)
        #expect(try await stock() == "unlimited")
        #expect(try await taken() == 0)
    }

    @Test(
        "a count from the shelf subtracts only open orders, in any order of the events and with repeats",
        arguments: [
            ("created", 7), ("created created", 7), ("created shipped", 10), ("shipped created", 10),
            ("created shipped shipped created", 10), ("created canceled", 10), ("canceled created", 10),
        ]
    )
    func shelf(events: String, expected: Int) async throws {
        try await enter(product(4))
        try await send("created", "rejected", quantity: 5)
        for event in events.split(separator: " ") { try await send(String(event), "a", quantity: 3) }
        for _ in 1...2 { try await enter(product(10), isOnHand: true) }
        #expect(try await stock() == "\(expected)")
    }

    @Test("all open orders count, and the stock does not become negative")
    func manyOrders() async throws {
        try await enter(product(0))
        try await worker.database.write { tx in
            let products = try Order.Product.list(json: #"[["1",2,0]]"#)
            let reservation = Reservation(status: .reserved, detail: "", products: products)
            let all = (1...1_100).map { (ExactText("o\($0)"), reservation) }
            try Reservation.store(Dictionary(uniqueKeysWithValues: all), in: tx)
        }
        #expect(try await enter(product(2_000), isOnHand: true).shelf?.subtractions.map(\.reserved) == [2_200])
        #expect(try await stock() == "0")
    }

    @Test("a row still means a stored SKU with an apostrophe, also in the catalog at the start")
    func storedApostrophe() async throws {
        try await enter(product(1, sku: "'55"))
        let row = product(8, sku: "55", written: "'55")
        var warnings: [String] = []
        #expect(try await Stock.add([row], to: worker.database) { warnings.append($0) } == 0)
        #expect(warnings.count == 1)
        #expect(try await enter(row).warnings.map { $0.hasSuffix(": '55") } == [true])
        #expect(try await [stock("'55"), stock("55")] == ["8", nil])
        try await enter(row, product(2, sku: "'55", written: "''55"))
        #expect(try await [stock("'55"), stock("55")] == ["2", "8"])
    }

    @Test("only a new product without a name or a count gives a warning")
    func withoutCount() async throws {
        #expect(try await enter(product(nil)).warnings.map { $0.contains("--empty-stock") } == [false, true])
        #expect(try await enter(product(nil)).warnings.isEmpty)
    }
}
