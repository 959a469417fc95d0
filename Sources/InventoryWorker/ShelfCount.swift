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

    /// A reservation can have 2,000 products.
    private static let pageSize: Int = 500

    /// Only the products with open orders.
    private(set) var subtractions: [Subtraction] = []
    /// Orders from the time when a product was unlimited. Their units are taken now, so a cancellation returns them.
    private var updated: [ExactText: Reservation] = [:]

    init(subtractingFrom products: inout [CatalogProduct], in tx: Transaction) throws {
        var reserved: [ExactText: Int64] = [:]
        for product in products where product.stock != nil && product.stock != CatalogProduct.unlimited {
            reserved[product.sku] = 0
        }
        var last = ""
        while case let rows = try tx.query(sql: Self.openReservations(after: last)), !rows.isEmpty {
            for row in rows {
                var reservation = try Reservation(row)
                last = try row.text("order_id")
                for product in reservation.products { reserved[product.sku]? += Int64(product.quantity) }
                guard reservation.uncounted.contains(where: { reserved[$0.sku] != nil }) else { continue }
                reservation.uncounted.removeAll { reserved[$0.sku] != nil }
                updated[last] = reservation
            }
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

    private static func openReservations(after orderID: String) -> SQLStatement {
        """
        SELECT \(sql: Reservation.columns) FROM reservations WHERE order_id > \(orderID) AND status = 'reserved'
            AND NOT EXISTS (SELECT 1 FROM shipments WHERE shipments.order_id = reservations.order_id)
        ORDER BY order_id LIMIT \(unescaped: String(pageSize))
        """
    }
}
