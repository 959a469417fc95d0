import DataFiles
public import ServiceKit

/// The products in a table, as people and shop systems write it.
public struct CatalogFile: Sendable {
    public struct Options: Sendable {
        public var skipsBadRows: Bool = false
        /// Prefers the count on the shelf to the available one.
        public var isOnHand: Bool = false
        /// Reads an empty count as WooCommerce does.
        public var isEmptyStockUnlimited: Bool = false

        public init() {}
    }

    /// In the order of the file. No SKU occurs twice.
    public let products: [CatalogProduct]
    public let warnings: [String]
    /// The invalid rows, with `skipsBadRows`.
    public let skipped: [String]
    /// Whether the file has a column with counts.
    public let hasCounts: Bool

    /// - Parameter setting: The setting or flag that names the file.
    public init(path: String, setting: String, options: Options = Options()) throws(SettingsError) {
        var reader = RowReader(options: options)
        let table = try Table<Variant>(
            path: path,
            setting: setting,
            layout: RowReader.layout,
            skipsBadRows: options.skipsBadRows,
            parse: { row throws(InvalidValue) in try reader.variant(&row) },
            include: { reader.include(&$0) }
        )
        self.init(table, reader)
    }

    init(_ file: TextFile, path: String) throws(SettingsError) {
        let reader = RowReader(options: Options())
        self.init(try Table(file, path: path, layout: RowReader.layout, parse: reader.variant), reader)
    }

    private init(_ table: Table<Variant>, _ reader: RowReader) {
        products = table.values.map { $0.named(titles: reader.titles) }
        (skipped, hasCounts) = (table.skipped, reader.hasCounts)
        let untitled = zip(table.values, products).filter { $0.handle != nil && $1.name == nil }.map(\.1.sku)
        var warnings = table.warnings
        if !untitled.isEmpty, !reader.titles.isEmpty {
            let list = untitled.prefix(10).joined(separator: ", ") + (untitled.count > 10 ? ", …" : "")
            warnings.append("Variants get no name, because no row with their handle has a title: \(list)")
        }
        self.warnings = warnings
    }
}

/// A product whose title may be in another row with the same handle.
private struct Variant: Sendable {
    let product: CatalogProduct
    let handle: String?
    let options: [String]

    /// `Shirt - M / Blue`, cut to the length of a name.
    func named(titles: [String: String]) -> CatalogProduct {
        guard let title = product.name ?? handle.flatMap({ titles[$0] }) else { return product }
        let options = options.filter { $0 != title }
        var name = options.isEmpty ? title : "\(title) - \(options.joined(separator: " / "))"
        while name.utf8.count > 200 { name.unicodeScalars.removeLast() }
        var product = product
        product.name = name
        return product
    }
}

private struct RowReader {
    typealias Row = Table<Variant>.Row

    /// The positions in the layout.
    private enum Column {
        static let name: Int = 0
        static let stock: Int = 1
        static let onHand: Int = 2
        static let newOnHand: Int = 3
        static let isInStock: Int = 4
        static let handle: Int = 5
        static let options: ClosedRange<Int> = 6...8
    }

    static let layout: TableLayout = TableLayout(
        key: ["sku", "Variant SKU", "StockCode", "product_id", "Internal Reference", "Reference"],
        numericKey: "product_id",
        maxKeyLength: 64,
        columns: [
            ["name", "ProductName", "Title"],
            [
                "stock", "UnitsInStock", "Variant Inventory Qty", "Quantity", "Qty", "Inventory quantity", "Available",
                "Available (not editable)",
            ],
        ],
        extras: [
            .init("On hand", "On hand (current)", "Quantity On Hand", replacing: "stock"), .init("On hand (new)"),
            .init("In stock?"), .init("Handle", "URL handle"), .init("Option1 Value"), .init("Option2 Value"),
            .init("Option3 Value"),
        ]
    )
    private static let totalLabels: Set<String> = ["total", "totals", "subtotal", "grand total", "sum"]

    private let options: CatalogFile.Options
    /// The first title of each handle.
    private(set) var titles: [String: String] = [:]
    private(set) var hasCounts: Bool = false
    private var lastTitle: String?

    init(options: CatalogFile.Options) {
        self.options = options
    }

    /// A row without a SKU is not a product, but can have the title of its variants.
    mutating func include(_ row: inout Row) -> Bool {
        hasCounts = row.has(Column.stock) || row.has(Column.onHand)
        if let title = row[Column.name] {
            lastTitle = Catalog.isValidName(title) ? title : nil
            if let handle = row[Column.handle]?.lowercased(), titles[handle] == nil { titles[handle] = lastTitle }
        }
        guard row.key.isEmpty else { return true }
        // Shops export further images of a product in rows of their own.
        if [Column.name, Column.stock, Column.onHand, Column.options.lowerBound].contains(where: { row[$0] != nil }) {
            row.warnSeparately("the row has no SKU, and is skipped")
        }
        return false
    }

    func variant(_ row: inout Row) throws(InvalidValue) -> Variant {
        let values = Column.options.compactMap { row[$0] }.filter { $0 != "Default Title" }
        let handle = row[Column.handle]?.lowercased()
        let name = row[Column.name] ?? (handle == nil && !values.isEmpty ? lastTitle : nil)
        guard (values + [name].compactMap(\.self)).allSatisfy(Catalog.isValidName) else {
            throw InvalidValue("name \(Catalog.nameRule)")
        }
        if name == nil, Self.totalLabels.contains(row.key.lowercased().filter { $0 != ":" }) {
            row.warn("looks like a row of totals, but was read as a product")
        }
        let product = CatalogProduct(sku: row.key, name: name, stock: try stock(&row), writtenSKU: row.protectedKey)
        return Variant(product: product, handle: handle, options: values)
    }

    private func stock(_ row: inout Row) throws(InvalidValue) -> Int64? {
        let column =
            row.has(Column.onHand) && (options.isOnHand || !row.has(Column.stock)) ? Column.onHand : Column.stock
        let recount = row[Column.newOnHand]
        if recount != nil, !options.isOnHand { row.warn("the column \"On hand (new)\" is read only with --on-hand") }
        guard let text = (options.isOnHand ? recount : nil) ?? row[column] else {
            guard options.isEmptyStockUnlimited, row.has(column) else { return nil }
            return row[Column.isInStock] == "0" ? 0 : CatalogProduct.unlimited
        }
        switch text.lowercased() {
        case CatalogProduct.unlimitedName: return CatalogProduct.unlimited
        case "not stocked": return 0
        case "yes", "no", "true", "false":
            // A column `Available` can be a flag.
            row.warn("a value such as yes or no is not a count, and is ignored")
            return nil
        case "parent":
            row.warnSeparately("a count that variants share with their parent is not supported, and is ignored")
            return nil
        default: break
        }
        let isNegative = text.hasPrefix("-") || text.hasPrefix("\u{2212}")
        switch SpreadsheetNumber(isNegative ? String(text.dropFirst()) : text) {
        case .whole(1...) where isNegative, .ambiguous where isNegative:
            row.warnSeparately("the count is negative, and is read as 0")
            return 0
        case .whole(let units) where (0...1_000_000_000).contains(units): return units
        case .ambiguous:
            throw InvalidValue("stock \"\(text)\" is ambiguous; write it without a thousands separator or decimals")
        case .whole, .other: throw InvalidValue("stock must be an integer from 0 to 1000000000, or unlimited")
        }
    }
}
