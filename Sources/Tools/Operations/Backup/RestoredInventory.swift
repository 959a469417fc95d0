import OrderEvents
import ProductCatalog
import ServiceKit

/// What a restore reads from inventory's database to create a lost `inventory.rejected` again.
struct RestoredInventory: Sendable {
    let database: Database

    func isInOutbox(_ eventID: UUIDv7) async throws -> Bool {
        try await database.read { try !$0.query(sql: "SELECT 1 FROM outbox WHERE event_id = \(eventID)").isEmpty }
    }

    /// The stock at the time of the rejection is unknown, but it was too low.
    func shortages(of order: Order, reason: String) async throws -> [Order.Shortage] {
        let products: [Order.Product] = Self.products(of: order, namedIn: reason)
        let select: SQLStatement = "SELECT sku, name, stock FROM stock WHERE sku \(in: products.map(\.sku))"
        let rows: [ExactText: Row] = try await database.read { try $0.query(sql: select) }.keyed(by: "sku") { $0 }
        return try products.map { product in
            Order.Shortage(
                sku: product.sku,
                name: try rows[product.sku]?.text("name") ?? product.sku,
                quantity: product.quantity,
                remaining: min(try rows[product.sku]?.integer("stock") ?? 0, Int64(product.quantity - 1))
            )
        }
    }

    /// The text of `Inventory.reject`, such as `Out of stock: A-1, B-2`, is a backup's only record of these products:
    /// the stock may have changed, and inventory's snapshot may lack the order. If it names none, all are returned.
    static func products(of order: Order, namedIn reason: String) -> [Order.Product] {
        let message: InventoryMessage? = InventoryMessage(reason)
        let named: [Order.Product] = order.products.filter { message?.names($0.sku) == true }
        return named.isEmpty ? order.products : named
    }
}
