import OrderEvents
import ProductCatalog
import ServiceKit

/// The stock of each product. It is always read from the table, because other instances and operators change it.
///
/// Only one transaction writes at a time, so a level that it has read is still valid when it stores the new one.
///
/// An unlimited product is stored with a very large stock, from which orders take as usual. So the audit has no special case.
enum Stock {
    struct Level: Equatable, Sendable {
        let sku: String
        var name: String
        var stock: Int64

        /// Nil if the product is unlimited.
        var count: Int64? { stock < Stock.firstUnlimited ? stock : nil }
        var text: String { count.map { String($0) } ?? CatalogProduct.unlimitedName }
    }

    /// A delivery, a count or a new name.
    struct Change: Sendable {
        /// Nil for a new product.
        let old: Level?
        let new: Level

        /// A name or stock that the product lacks stays as it is.
        init(from old: Level?, to product: CatalogProduct, initialStock: Int64 = 0) {
            self.old = old
            let name = product.name ?? old?.name ?? product.sku
            let staysUnlimited = product.stock == CatalogProduct.unlimited && old != nil && old?.count == nil
            let stock = staysUnlimited ? nil : product.stock
            new = Level(sku: product.sku, name: name, stock: stock ?? old?.stock ?? initialStock)
        }

        var difference: Int64 { new.stock - (old?.stock ?? 0) }
    }

    /// A stock at or above this value is unlimited.
    static let firstUnlimited: Int64 = CatalogProduct.unlimited / 2
    /// Products per statement. PostgreSQL ends a transaction that sends nothing for 5 s.
    private static let batchSize: Int = 5_000

    static func select(_ skus: [String]) -> SQLStatement { "SELECT sku, name, stock FROM stock WHERE sku \(in: skus)" }

    /// The level of each SKU, in the same order; nil if the product does not exist.
    static func levels(of skus: [String], in tx: Transaction) throws -> [Level?] {
        try batches(skus)
            .flatMap { (batch: [String]) -> [Level?] in
                let levels = try tx.query(sql: select(batch)).keyed(by: "sku", Level.init)
                return batch.map { levels[$0] }
            }
    }

    static func store(_ levels: [Level], in tx: Transaction) throws {
        try tx.enqueue(sql: upsert(levels))
    }

    private static func upsert(_ levels: [Level]) -> SQLStatement {
        """
        INSERT INTO stock (sku, name, stock) \(rows: levels.map { [$0.sku, $0.name, $0.stock] })
        ON CONFLICT (sku) DO UPDATE SET name = excluded.name, stock = excluded.stock
        """
    }

    /// Adds the products that the table does not have, and returns how many.
    static func add(
        _ catalog: [CatalogProduct],
        to database: Database,
        warn: (String) -> Void = { _ in }
    ) async throws -> Int {
        let plan = try await database.read(timeout: .seconds(600)) { try ImportPlan(catalog, in: $0) }
        plan.warnings.forEach(warn)
        var added = 0
        for batch in batches(plan.changes.filter { $0.old == nil }) {
            added += try await database.write { tx in
                // Another instance may have added them since.
                let new = zip(batch, try levels(of: batch.map(\.new.sku), in: tx)).filter { $1 == nil }.map(\.0)
                try apply(new, in: tx)
                return new.count
            }
        }
        return added
    }

    /// Records each difference as a delivery, which is negative if a count has found fewer units. The deliveries minus
    /// the stock are then the reserved units; `orderctl audit` compares them with the orders.
    static func apply(_ changes: [Change], in tx: Transaction) throws {
        for batch in batches(changes) {
            try tx.execute(sql: upsert(batch.map(\.new)))
            try recordDeliveries(batch.map { ($0.new.sku, $0.difference) }, in: tx)
        }
    }

    static func recordDeliveries(_ deliveries: [(sku: String, quantity: Int64)], in tx: Transaction) throws {
        let now = Timestamp.now.text
        let rows: SQLStatement = "\(rows: deliveries.filter { $0.quantity != 0 }.map { [$0.sku, $0.quantity, now] })"
        try tx.execute(sql: "INSERT INTO deliveries (sku, quantity, delivered_at) \(sql: rows)")
    }

    private static func batches<Element>(_ elements: [Element]) -> [[Element]] {
        stride(from: 0, to: elements.count, by: batchSize).map { Array(elements[$0...].prefix(batchSize)) }
    }
}

extension Stock.Level {
    init(_ row: Row) throws {
        self.init(sku: try row.text("sku"), name: try row.text("name"), stock: try row.integer("stock"))
    }
}
