import OrderEvents
import ProductCatalog
import ServiceKit

/// Lets a user's catalog replace the products that the quick start has left in the database.
enum SampleProducts {
    /// The rows of the shipped `Config/catalog.csv`. The built-in catalog cannot serve for the comparison, because users edit
    /// that file in place, and the next build copies their changes into the program.
    private static let shipped: [String: (name: String, stock: Int64)] = [
        "1": ("Laptop", 50),
        "2": ("Mouse", 500),
        "3": ("Keyboard", 300),
        "4": ("Monitor", 120),
        "5": ("Headphones", 250),
        "6": ("Webcam", 180),
        "7": ("Docking Station", 75),
        "8": ("Cable, USB-C, 2 m", 1_000),
        "9": ("External SSD 1 TB", 150),
        "10": ("Desk Lamp", 90),
        "11": ("Office Chair", 40),
        "12": ("Café-au-Lait Mug", 400),
    ]

    /// Replaces each sample product that has another name in the catalog, and returns their SKUs.
    static func replace(with catalog: [CatalogProduct], in database: Database) async throws -> [String] {
        let renamed = catalog.filter { product in
            guard let name = product.name, let sample = shipped[product.sku] else { return false }
            return name != sample.name
        }
        guard !renamed.isEmpty else { return [] }
        return try await database.write(timeout: .seconds(600)) { tx in
            var changes: [Stock.Change] = []
            for case (var product, let level?) in zip(renamed, try Stock.levels(of: renamed.map(\.sku), in: tx))
            where try isSample(level, in: tx) {
                product.stock = product.stock ?? 0
                changes.append(Stock.Change(from: level, to: product))
            }
            let skus = changes.map(\.new.sku)
            guard !skus.isEmpty else { return [] }
            try Stock.apply(changes, in: tx)
            try markAsUncounted(skus, in: tx)
            return skus
        }
    }

    /// A product that an operator has renamed, counted or restocked is no longer the sample's. Orders do not change that.
    private static func isSample(_ level: Stock.Level, in tx: Transaction) throws -> Bool {
        guard let sample = shipped[level.sku], level.name == sample.name else { return false }
        let deliveries = try tx.query(
            sql: "SELECT quantity FROM deliveries WHERE sku = \(level.sku) LIMIT 2",
            as: Int64.self
        )
        return deliveries == [sample.stock]
    }

    /// Canceling an order for a sample product must not add to the stock of the product that has replaced it.
    private static func markAsUncounted(_ skus: [String], in tx: Transaction) throws {
        try Reservation.forEachOpen(in: tx) { orderID, reservation in
            var reservation = reservation
            let replaced = reservation.products.filter { skus.contains($0.sku) }
            guard !replaced.isEmpty else { return }
            reservation.uncounted += replaced
            try Reservation.store([ExactText(orderID): reservation], in: tx)
        }
    }
}
