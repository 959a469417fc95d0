public import DataFiles
public import ServiceKit

/// The products in a table, as people and shop systems write it.
public struct CatalogFile: Sendable {
    public struct Options: Sendable {
        public var skipsBadRows: Bool = false
        /// Prefers the count on the shelf to the available one.
        public var isOnHand: Bool = false
        /// Reads an empty count as WooCommerce does.
        public var isEmptyStockUnlimited: Bool = false
        public var columns: ColumnNames = ColumnNames()
        /// The flag that sets `skipsBadRows`. An error names it if at least half of the rows are valid.
        package var skipFlag: String?
        /// Whether the file overwrites existing products, so that a misread id would change the wrong one.
        package var isImport: Bool = false

        public init() {}

        /// Reads the setting `catalog.columns`.
        public init(reading reader: inout SettingsReader) {
            columns = ColumnNames(reading: &reader, key: "catalog.columns", for: CatalogFile.layout)
        }
    }

    public static let layout: TableLayout = CatalogColumn.layout

    /// In the order of the file. No SKU occurs twice.
    public private(set) var products: [CatalogProduct]
    public private(set) var warnings: [String]
    /// The invalid rows, with `skipsBadRows`.
    public let skipped: [String]
    /// The headers that were read, by the name of the column.
    public private(set) var columns: [String: String]
    /// Lists the file's columns, and says how to choose among them; nil if all were read.
    public let columnAdvice: String?
    /// Whether the file has rows, but none with a SKU.
    public let lacksSKUs: Bool
    /// The positions of products without a count of their own that must not be unlimited.
    public private(set) var limited: [Int] = []

    /// The positions of the variants that have the title of the row above, which is wrong if the file was sorted.
    package private(set) var namedAfterRowAbove: [Int] = []

    /// Whether the file has a column with counts.
    public var hasCounts: Bool { ["stock", "on_hand", "stock_on_hand"].contains { columns[$0] != nil } }

    /// The column that has supplied the counts, if it has those on the shelf and the options have not chosen it.
    package func unchosenShelfColumn(_ options: Options) -> (name: String, header: String)? {
        guard !options.isOnHand, columns["stock"] == nil else { return nil }
        for (name, column) in [("on_hand", CatalogColumn.onHand), ("stock_on_hand", .stockOnHand)] {
            if let header = columns[name] { return options.columns.contains(column.rawValue) ? nil : (name, header) }
        }
        return nil
    }

    /// - Parameter setting: The setting or flag that names the file.
    public init(path: String, setting: String, options: Options = Options()) throws(SettingsError) {
        let file: TextFile = try TextFile(table: path, setting: setting)
        var reader: CatalogRowReader = CatalogRowReader(options: options)
        var names: ColumnNames = options.columns
        if names.contains(CatalogColumn.stock.rawValue), !options.isOnHand {
            names.ignore(CatalogColumn.stockOnHand.rawValue)
        }
        var layout: TableLayout = Self.layout
        layout.refusesLeadingZeros = options.isImport
        func read(skipsBadRows: Bool) -> Result<Table<CatalogRow>, SettingsError> {
            reader = CatalogRowReader(options: options, seenMarks: reader.seenMarks)
            return Result { () throws(SettingsError) in
                try Table<CatalogRow>(
                    file,
                    path: path,
                    layout: layout.with(names),
                    skipsBadRows: skipsBadRows,
                    parse: { row throws(InvalidValue) in try reader.read(&row) },
                    include: { reader.include(&$0) },
                    merge: { earlier, row throws(InvalidValue) in try reader.merge(earlier, &row) }
                )
            }
        }
        var table: Result<Table<CatalogRow>, SettingsError> = read(skipsBadRows: options.skipsBadRows)
        // Only the whole column shows what `12.000` means.
        if reader.hasAmbiguousCounts { table = read(skipsBadRows: options.skipsBadRows) }
        if case .failure(let error) = table, let flag = options.skipFlag,
            let rest = try? read(skipsBadRows: true).get(),
            rest.values.count >= rest.skipped.count
        {
            throw SettingsError(problems: error.problems + ["To import the other rows, add \(flag)."])
        }
        try self.init(table.get(), reader)
    }

    init(_ file: TextFile, path: String) throws(SettingsError) {
        let reader = CatalogRowReader(options: Options())
        try self.init(Table(file, path: path, layout: Self.layout, parse: reader.read), reader)
    }

    private init(_ table: Table<CatalogRow>, _ reader: CatalogRowReader) throws(SettingsError) {
        products = table.values.map { $0.named(titles: reader.titles) }
        (skipped, warnings, columnAdvice) = (table.skipped, table.warnings, table.columnAdvice)
        columns = Dictionary(uniqueKeysWithValues: table.columns.map { ($0.name, $0.header) })
        if columns["stock"] != nil || columns["on_hand"] != nil { columns["stock_on_hand"] = nil }
        lacksSKUs = table.values.isEmpty && table.skipped.isEmpty && reader.hasRows
        namedAfterRowAbove = table.values.indices.filter { index in
            let row = table.values[index]
            return row.lacksTitle && row.product.name != nil && row.titleOfSlug(in: reader.titles) == nil
        }
        let untitled: [Int] = products.indices.filter { table.values[$0].handle != nil && products[$0].name == nil }
        if !reader.titles.isEmpty {
            warn("Variants get no name, because no row with their handle has a title", untitled)
        }
        if let columnAdvice, columns["option1"] == nil {
            let variants: [Int] = products.indices.filter { table.values[$0].handle != nil && products[$0].name != nil }
            let groups: [[String?]: [Int]] = Dictionary(grouping: variants) {
                [table.values[$0].handle, products[$0].name]
            }
            let advice: String =
                "Variants share a name. Name the columns of their options, as in option1=Header; \(columnAdvice). They are"
            warn(advice, groups.values.filter { $0.count > 1 }.joined().sorted())
        }
        try clearUncertainStock(table, reader)
    }

    /// Only the whole file shows whether a variant without a count shares that of its parent.
    private mutating func clearUncertainStock(
        _ table: Table<CatalogRow>,
        _ reader: CatalogRowReader
    ) throws(SettingsError) {
        var (shared, unclear): ([Int], [Int]) = ([], [])
        for (index, row) in table.values.enumerated() where row.count != CatalogProduct.unlimited {
            let isUnlimited: Bool = row.product.stock == CatalogProduct.unlimited
            if let parent = row.parent, isUnlimited || row.product.stock == nil, !reader.uncounted.contains(parent) {
                shared.append(index)
            } else if isUnlimited, row.isUnclear || row.possibleParents.contains(where: { table[$0]?.count != nil }) {
                unclear.append(index)
            }
        }
        let advice: String =
            "Products without a count may be sold out or share their parent's count. Name the columns that say so, as in "
            + "in_stock=Header,parent=Header (leave the header empty if the column does not exist); \(columnAdvice ?? "")"
        if !unclear.isEmpty, !reader.options.columns.isEmpty { throw SettingsError(problems: [advice]) }
        warn("\(advice). These are not unlimited", unclear)
        warn("Variants get no count and are not unlimited, because their parent has the count, or is missing", shared)
        limited = (shared + unclear).filter { products[$0].stock != nil }
        for index in limited { products[index].stock = nil }
    }

    private mutating func warn(_ text: String, _ positions: [Int]) {
        guard !positions.isEmpty else { return }
        let list: String = positions.prefix(10).map { products[$0].sku }.joined(separator: ", ")
        warnings.append("\(text): \(list)\(positions.count > 10 ? ", …" : "")")
    }
}
