import OrderEvents
import TestSupport
import Testing

@testable import Operations

@Suite("The shortages of a rejection that a restore creates again", .withoutDatabase)
struct RestoredInventoryTests {
    @Test(
        "each product that the reason names is found",
        arguments: [("Out of stock: A, C", "AC"), ("Out of stock: A, B and 1 more", "AB"), ("Out of stock", "ABC")]
    )
    func named(reason: String, skus: String) {
        let price = Money(minorUnits: 0)
        let items = ["A", "B", "C"].map { Order.Item(sku: $0, quantity: 1, price: price) }
        let order = Order(id: "1", customerID: nil, items: items, total: price, currency: "USD", createdAt: "")
        #expect(RestoredInventory.products(of: order, namedIn: reason).map(\.sku).joined() == skus)
    }
}
