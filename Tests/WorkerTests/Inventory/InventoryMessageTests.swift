import ProductCatalog
import TestSupport
import Testing

@Suite("The texts of inventory", .withoutDatabase)
struct InventoryMessageTests {
    @Test(
        "each text stays as released, and is read back",
        arguments: [
            (InventoryMessage(.outOfStock, skus: ["21"]), "Out of stock: 21"),
            (InventoryMessage(.outOfStock, skus: ["A", "B", "C"], maxBytes: 4), "Out of stock: A, B and 1 more"),
            (InventoryMessage(.unknownProduct, skus: ["A, large"]), "unknown product A, large"),
            (InventoryMessage(.unknownProduct, skus: ["LONG", "B"], maxBytes: 1), "unknown products LONG and 1 more"),
        ]
    )
    func roundTrip(message: InventoryMessage, text: String) {
        #expect(message.text == text && InventoryMessage(text) == message)
    }

    @Test("counts and parts of a SKU are not SKUs")
    func others() throws {
        #expect(InventoryMessage(InventoryMessage.shortage(ordered: 3, left: 1)) == nil)
        let message = try #require(InventoryMessage("Out of stock: RED MUG, A, large"))
        #expect(["RED MUG", "MUG", "A, large"].map(message.names) == [true, false, true])
    }
}
