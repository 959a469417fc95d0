import ServiceKit

/// One line of the catalog: `product_id,name,stock`.
struct CatalogProduct: Hashable, Sendable {
    var id: Int64
    var name: String
    /// The stock when the product is added.
    var stock: Int64
}

/// Reads the file that the setting `catalog.file` names.
enum Catalog {
    static let nameRule = "must be one line of 1 to 200 bytes"

    static func isValidName(_ name: String) -> Bool {
        (1...200).contains(name.utf8.count) && name.utf8.allSatisfy { $0 >= 0x20 }
    }

    static func load(_ path: String) throws(SettingsError) -> [CatalogProduct] {
        try CSVReader.table(
            at: path,
            setting: "catalog.file",
            columns: ["product_id", "name", "stock"],
            parse: product
        )
    }

    private static func product(_ id: Int64, _ fields: [String]) throws(InvalidValue) -> CatalogProduct {
        let name = fields[1]
        guard isValidName(name) else { throw InvalidValue("name \(nameRule)") }
        guard let stock = Int64(fields[2]), (0...1_000_000_000).contains(stock) else {
            throw InvalidValue("stock must be an integer from 0 to 1000000000")
        }
        return CatalogProduct(id: id, name: name, stock: stock)
    }
}
