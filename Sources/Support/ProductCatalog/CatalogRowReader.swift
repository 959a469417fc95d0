import DataFiles
import OrderEvents
import ServiceKit

/// Reads the rows of a catalog. A product is unlimited only if the file says that it is not counted; in doubt, never.
struct CatalogRowReader {
    typealias Row = Table<CatalogRow>.Row

    private static let totalLabels: Set<String> = ["total", "totals", "subtotal", "grand total", "sum"]

    let options: CatalogFile.Options
    /// The first title of each handle or, in a file without handles, of each slug.
    private(set) var titles: [String: String] = [:]
    /// The possible parents without a count, as their variants name them.
    private(set) var uncounted: Set<String> = []
    private(set) var hasRows: Bool = false
    /// The decimal marks that the counts in each column reveal.
    private(set) var seenMarks: [CatalogColumn: Set<Character>] = [:]
    private(set) var hasAmbiguousCounts: Bool = false
    private let marks: [CatalogColumn: Character]
    private var lastTitle: String?
    private var slugOfLastTitle: String?

    /// - Parameter seenMarks: Those of an earlier pass over the file.
    init(options: CatalogFile.Options, seenMarks: [CatalogColumn: Set<Character>] = [:]) {
        self.options = options
        marks = seenMarks.compactMapValues { $0.count == 1 ? $0.first : nil }
    }

    /// A row without a SKU is not a product, but can have the title or the count of its variants.
    mutating func include(_ row: inout Row) -> Bool {
        hasRows = true
        for column in [countColumn(row), .newOnHand] {
            guard let field = row[column], field.utf8.contains(where: ".,".utf8.contains) else { continue }
            let text: String = String(field.drop { $0 == "-" })
            if let mark = SpreadsheetNumber.decimalMark(of: text) { seenMarks[column, default: []].insert(mark) }
            if SpreadsheetNumber(text) == .ambiguous { hasAmbiguousCounts = true }
        }
        if let title = row[.name]?.withoutLineBreaks {
            lastTitle = Catalog.isValidName(title) ? title : nil
            slugOfLastTitle = Self.slug(row)
            if let group = row[.handle]?.lowercased() ?? Self.slug(row), titles[group] == nil {
                titles[group] = lastTitle
            }
        }
        if row.has(.parent), [nil, CatalogProduct.unlimitedName].contains(row[countColumn(row)]?.word) {
            uncounted.formUnion([row.usualKey ?? row.key, row.key, "id:\(row[.id] ?? "")"])
        }
        guard row.key.isEmpty else { return true }
        // Shops export further images of a product in rows of their own.
        if [CatalogColumn.name, .stock, .onHand, .stockOnHand, .option1].contains(where: { row[$0] != nil }) {
            row.warnSeparately("the row has no SKU, and is skipped")
        }
        return false
    }

    func read(_ row: inout Row) throws(InvalidValue) -> CatalogRow {
        let values: [String] = [CatalogColumn.option1, .option2, .option3].compactMap { row[$0]?.withoutLineBreaks }
            .filter { $0 != "Default Title" }
        let handle: String? = row[.handle]?.lowercased()
        let lacksTitle = row[.name] == nil && handle == nil && !values.isEmpty
        let name: String? = lacksTitle ? lastTitle : row[.name]?.withoutLineBreaks
        guard (values + [name].compactMap(\.self)).allSatisfy(Catalog.isValidName) else {
            throw InvalidValue("name \(Catalog.nameRule)")
        }
        if name == nil, Self.totalLabels.contains(row.key.lowercased().filter { $0 != ":" }) {
            row.warn("looks like a row of totals, but was read as a product")
        }
        if row.key.utf8.contains(where: ",;|".utf8.contains),
            row.key.wholeMatch(of: /[\w .\/-]+([,;|][\w .\/-]+)+/) != nil
        {
            row.warnSeparately("the SKU looks like a list, but was read as one product")
        }
        let isCounted: Bool? = Self.isCounted(row)
        let count: Int64? = isCounted == false ? nil : try count(&row)
        let isEmpty: Bool = count == nil && row.has(countColumn(row)) && row[countColumn(row)] == nil
        let isAssumed: Bool = isCounted == nil && isEmpty && options.isEmptyStockUnlimited
        let isInStock: Bool =
            row[.inStock]
            .map {
                ["1", "y", "yes", "true", "instock", "backorder"].contains($0.word)
                    || SpreadsheetNumber($0) == .whole(1)
            } ?? true
        let stock: Int64? = isCounted == false || isAssumed ? (isInStock ? CatalogProduct.unlimited : 0) : count
        if stock != CatalogProduct.unlimited, row.isNo(.backorders) == false || row[.inStock] == "backorder" {
            row.warn("backorders are not supported, so orders beyond the count are rejected")
        }
        var result: CatalogRow = CatalogRow(
            product: CatalogProduct(sku: row.key, name: name, stock: stock, writtenSKU: row.protectedKey),
            count: count,
            handle: handle,
            options: values,
            parent: row[.parent].flatMap { $0 == "0" ? nil : $0 },
            location: row[.location]
        )
        result.slug = Self.slug(row)
        // Several products can share a slug, such as that of their category.
        result.lacksTitle = lacksTitle && (result.slug == nil || result.slug != slugOfLastTitle)
        if isAssumed { markIfUnclear(&result, from: row) }
        return result
    }

    /// Shops repeat a product for each language or category. Different counts or locations would have to be added up.
    func merge(_ earlier: CatalogRow, _ row: inout Row) throws(InvalidValue) -> CatalogRow? {
        var later: CatalogRow = try read(&row)
        guard earlier.location == later.location || later.location == nil else { return nil }
        row.warn("a row that repeats a SKU is read as the same product, and counts are not added up")
        guard later.count != nil || (later.product.stock == 0 && earlier.count == nil),
            later.product.stock != earlier.product.stock
        else { return earlier }
        later.product.name = later.product.name ?? earlier.product.name
        return earlier.count == nil ? later : nil
    }

    private static func slug(_ row: Row) -> String? { row.has(.handle) ? nil : row[.slug]?.lowercased() }

    /// Nil if no column says so.
    private static func isCounted(_ row: Row) -> Bool? {
        if row.has(.tracker) { return row[.tracker] != nil }
        // The shop's default is not in the file.
        if row.isNo(.usesDefault) == false { return true }
        return row.isNo(.counted).map(!)
    }

    /// WooCommerce translates its headers, but not its values.
    private func markIfUnclear(_ result: inout CatalogRow, from row: Row) {
        func lacks(_ column: CatalogColumn) -> Bool { !row.has(column) && !options.columns.contains(column.rawValue) }
        let others: [String] = row.otherFields
        let types: Set<Substring> = Set(others.map { $0.prefix { $0 != "," && $0 != ":" } })
        let isTranslated: Bool =
            !options.columns.isEmpty || !types.isDisjoint(with: ["simple", "variable", "variation"])
        guard isTranslated else { return }
        result.isUnclear =
            (lacks(.inStock) && others.contains("0"))
            || (lacks(.parent) && !types.isDisjoint(with: ["variation", "id"]))
        if lacks(.parent) { result.possibleParents = others }
    }

    private func countColumn(_ row: Row) -> CatalogColumn {
        if row.has(.onHand), options.isOnHand || !row.has(.stock) { return .onHand }
        return row.has(.stockOnHand) && !row.has(.stock) ? .stockOnHand : .stock
    }

    private func count(_ row: inout Row) throws(InvalidValue) -> Int64? {
        let recount: String? = row[.newOnHand]
        if recount != nil, !options.isOnHand, recount != row[countColumn(row)] {
            row.warn("the column \"On hand (new)\" is read only with --on-hand")
        }
        let column: CatalogColumn = options.isOnHand && recount != nil ? .newOnHand : countColumn(row)
        guard let text = row[column] else { return nil }
        switch text.word {
        case CatalogProduct.unlimitedName, "instock": return CatalogProduct.unlimited
        case "notstocked", "outofstock": return 0
        case "yes", "no", "true", "false":
            // A column `Available` can be a flag.
            row.warn("a value such as yes or no is not a count, and is ignored")
            return nil
        case "parent":
            row.warnSeparately("a count that variants share with their parent is not supported, and is ignored")
            return nil
        default: break
        }
        let isNegative: Bool = text.hasPrefix("-") || text.hasPrefix("\u{2212}")
        switch SpreadsheetNumber(
            isNegative ? String(text.dropFirst()) : text,
            decimalMark: isNegative ? nil : marks[column]
        ) {
        case .whole(1...) where isNegative, .ambiguous where isNegative:
            row.warnSeparately("the count is negative, and is read as 0")
            return 0
        case .whole(let units) where (0...1_000_000_000).contains(units): return units
        case .ambiguous:
            throw InvalidValue("stock \"\(text)\" is ambiguous; write it without a thousands separator or decimals")
        case .whole, .other:
            let shown: String = LogText.escaped(String(text.unicodeScalars.prefix(40)))
            throw InvalidValue("stock must be an integer from 0 to 1000000000, or unlimited, but is \"\(shown)\"")
        }
    }
}
