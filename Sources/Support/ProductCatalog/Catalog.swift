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
        return try CatalogFile(file, path: sampleName).products
    }

    /// The text without its outer spaces; nil if it breaks ``skuRule``.
    public static func sku(_ text: String) -> String? {
        text.withoutOuterSpaces.isSKU ? text.withoutOuterSpaces : nil
    }

    /// The name as it is read back from a file.
    public static func nameInFile(_ name: String) -> String { name.withoutOuterSpaces }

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
        options: CatalogFile.Options = CatalogFile.Options(),
        warn: (String) -> Void = { _ in }
    ) throws(SettingsError) -> [CatalogProduct] {
        let file = try CatalogFile(path: path, setting: setting, options: options)
        file.warnings.forEach(warn)
        return file.products
    }
}
