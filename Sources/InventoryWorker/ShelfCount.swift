import OrderEvents
import ProductCatalog
import ServiceKit

/// Turns counts from the shelf into stock, by subtracting the units that are reserved and not shipped.
struct ShelfCount: Sendable {
    struct Subtraction: Sendable {
        let sku: String
        let onHand: Int64
        let reserved: Int64
    }

    /// Only the products with open orders.
    private(set) var subtractions: [Subtraction] = []
    /// Orders from the time when a product was unlimited. Their units are taken now, so a cancellation returns them.
    private var updated: [ExactText: Reservation] = [:]

    init(subtractingFrom products: inout [CatalogProduct], in tx: Transaction) throws {
        var reserved: [ExactText: Int64] = [:]
        for product in products where product.stock != nil && product.stock != CatalogProduct.unlimited {
            reserved[product.sku] = 0
        }
        try Reservation.forEachOpen(in: tx) { orderID, reservation in
            var reservation = reservation
            for product in reservation.products { reserved[product.sku]? += Int64(product.quantity) }
            guard reservation.uncounted.contains(where: { reserved[$0.sku] != nil }) else { return }
            reservation.uncounted.removeAll { reserved[$0.sku] != nil }
            updated[orderID] = reservation
        }
        for (index, product) in products.enumerated() {
            guard let onHand = product.stock, let units = reserved[product.sku], units > 0 else { continue }
            products[index].stock = max(onHand - units, 0)
            subtractions.append(Subtraction(sku: product.sku, onHand: onHand, reserved: units))
        }
    }

    func store(in tx: Transaction) throws {
        try Reservation.store(updated, in: tx)
    }
}
