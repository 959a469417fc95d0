import DataFiles
import DefaultFiles
import FoundationEssentials
import OrderEvents
public import ServiceKit

/// Reads a list of products, for the setting `catalog.file` and for `orderctl stock --import`.
public enum Catalog {
    /// The default of `catalog.file`, and the only file that may be missing.
    public static let defaultFile: String = "Config/catalog.csv"
    /// The value of `catalog.file` that selects the built-in catalog.
    public static let sampleName: String = "sample"
    public static let skuRule: String = .skuRule
    public static let nameRule: String = "must be one line of 1 to 200 bytes"

    private static let totalLabels: Set<String> = ["total", "totals", "subtotal", "grand total", "sum"]
    private static let layout: TableLayout = TableLayout(
        key: ["sku", "Variant SKU", "StockCode"],
        numericKey: "product_id",
        maxKeyLength: 64,
        columns: [
            ["name", "ProductName", "Title"],
            ["stock", "UnitsInStock", "Variant Inventory Qty", "Quantity", "Qty"],
        ]
    )

    /// Reads the setting `catalog.file`.
    public static func file(reading reader: inout SettingsReader) -> String {
        reader.configurationPath("catalog.file", default: defaultFile, "the products to start with, or \(sampleName)")
    }

    /// The content of the built-in catalog; empty if the checkout had none.
    public static var sampleText: [UInt8] { Array(DefaultFiles.all["catalog.csv"] ?? Data()) }

    public static func sample() throws(SettingsError) -> [CatalogProduct] {
        guard !sampleText.isEmpty, let file = try? TextFile(decoding: sampleText) else {
            throw SettingsError(problems: ["catalog.file: this program was built without a sample catalog"])
        }
        return try Table(file, path: sampleName, layout: layout, parse: product).values
    }

    /// The text without its outer spaces; nil if it breaks ``skuRule``.
    public static func sku(_ text: String) -> String? {
        text.withoutOuterSpaces.isSKU ? text.withoutOuterSpaces : nil
    }

    public static func isValidName(_ name: String) -> Bool {
        (1...200).contains(name.utf8.count) && name.utf8.allSatisfy { $0 >= 0x20 }
    }

    /// Returns the products in the order of the file. No SKU occurs twice.
    ///
    /// - Parameters:
    ///   - setting: The setting or flag that names the file.
    ///   - warn: Receives each warning, for example about a column that is missing.
    public static func load(
        _ path: String,
        setting: String = "catalog.file",
        warn: (String) -> Void = { _ in }
    ) throws(SettingsError) -> [CatalogProduct] {
        let table = try Table(path: path, setting: setting, layout: layout, parse: product)
        table.warnings.forEach(warn)
        return table.values
    }

    private static func product(_ row: inout Table<CatalogProduct>.Row) throws(InvalidValue) -> CatalogProduct {
        let (name, stock) = (row[0], row[1])
        if let name, !isValidName(name) { throw InvalidValue("name \(nameRule)") }
        if name == nil, totalLabels.contains(row.key.lowercased().filter { $0 != ":" }) {
            row.warn("looks like a row of totals, but was read as a product")
        }
        return CatalogProduct(sku: row.key, name: name, stock: try stock.map(units))
    }

    private static func units(_ text: String) throws(InvalidValue) -> Int64 {
        switch SpreadsheetNumber(text) {
        case .whole(let units) where (0...1_000_000_000).contains(units): return units
        case .ambiguous:
            throw InvalidValue("stock \"\(text)\" is ambiguous; write it without a thousands separator or decimals")
        case .whole, .other: throw InvalidValue("stock must be an integer from 0 to 1000000000")
        }
    }
}
