import OrderEvents
import ProductCatalog
import ServiceKit

/// What a list of products, each with another SKU, changes in the stock.
struct ImportPlan: Sendable {
    private(set) var changes: [Stock.Change] = []
    private(set) var warnings: [String] = []
    private(set) var shelf: ShelfCount?

    /// - Parameters:
    ///   - isOnHand: Whether the counts include the units that are reserved and not shipped.
    ///   - initialStock: For new products without a count. Nil is 0, with a warning.
    ///   - isFile: A file cannot have spaces around a name, so such a difference is not a change.
    init(
        _ catalog: [CatalogProduct],
        isOnHand: Bool = false,
        initialStock: Int64? = nil,
        isFile: Bool = true,
        in tx: Transaction
    ) throws {
        var products = try keepingStoredApostrophes(of: catalog, in: tx)
        if isOnHand { shelf = try ShelfCount(subtractingFrom: &products, in: tx) }
        let levels = try Stock.levels(of: products.map(\.sku), in: tx)
        for (index, level) in levels.enumerated() where isFile {
            if let level, products[index].name == Catalog.nameInFile(level.name) { products[index].name = nil }
        }
        let compared = zip(levels, products)
        changes = compared.map { Stock.Change(from: $0, to: $1, initialStock: initialStock ?? 0) }
            .filter { $0.old != $0.new }
        warn(
            "New products without a name have their SKU as their name",
            about: compared.filter { $0 == nil && $1.name == nil }.map(\.1.sku)
        )
        guard initialStock == nil else { return }
        warn(
            "New products without a count have a stock of 0, so their orders are rejected. If they are not counted, "
                + "use orderctl stock SKU --set unlimited, or import empty counts with --empty-stock unlimited",
            about: compared.filter { $0 == nil && $1.stock == nil }.map(\.1.sku)
        )
    }

    func apply(in tx: Transaction) throws {
        try Stock.apply(changes, in: tx)
        try shelf?.store(in: tx)
    }

    /// A row with `'7` means a stored product `'7`, unless another row has that SKU, as in an export of both products.
    private mutating func keepingStoredApostrophes(
        of catalog: [CatalogProduct],
        in tx: Transaction
    ) throws -> [CatalogProduct] {
        var products = catalog
        let protected = catalog.indices.filter { catalog[$0].writtenSKU != nil }
        var taken = Set(catalog.map { ExactText($0.sku) })
        var kept: [String] = []
        for (index, level) in zip(protected, try Stock.levels(of: catalog.compactMap(\.writtenSKU), in: tx)) {
            guard let sku = level?.sku, taken.insert(ExactText(sku)).inserted else { continue }
            products[index].sku = sku
            kept.append(sku)
        }
        warn("Stored SKUs begin with an apostrophe, so their rows keep it, and orders need it", about: kept)
        return products
    }

    private mutating func warn(_ text: String, about skus: [String]) {
        if !skus.isEmpty { warnings.append("\(text): \(InventoryMessage.list(skus, maxBytes: 200))") }
    }
}
