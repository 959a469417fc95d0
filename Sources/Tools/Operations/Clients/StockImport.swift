import OrderEvents
import ProductCatalog
import ServiceKit

/// What `orderctl stock --import` has changed, or would change.
struct StockImport: Codable {
    struct Change: Codable {
        var sku: String
        var name: String
        var stock: Int64
        var previousName: String?
        var previousStock: Int64?
    }

    /// The limits of `POST /stock`, which applies a file in one transaction.
    private static let maxProducts: Int = 200_000
    private static let maxBodySize: Int = 32 << 20

    var dryRun: Bool
    var added: Int
    var changed: Int
    var unchanged: Int
    /// The first 100.
    var changes: [Change]

    static func run(_ path: String, dryRun: Bool, _ client: ServiceClient) async throws(CommandError) -> StockImport {
        let products: [CatalogProduct]
        do {
            products = try Catalog.load(path, setting: "--import") { Console.error("Warning: \($0)") }
        } catch {
            throw .negativeResult((["Nothing was imported:"] + error.problems).joined(separator: "\n  "))
        }
        let body = JSONWriter.object { json in
            json.member("dry_run", dryRun)
            json.member("products", objects: products) { json, product in
                json.member("sku", product.sku)
                json.member("name", product.name)
                json.member("stock", product.stock)
            }
        }
        guard products.count <= maxProducts, body.count <= maxBodySize else {
            throw .negativeResult(
                "Nothing was imported: \(path) exceeds \(maxProducts) products or \(maxBodySize >> 20) MiB as JSON. "
                    + "Split the file."
            )
        }
        try await client.checkLiveness(of: "inventory")
        let response = try await client.post(body, "/stock", to: "inventory", timeout: ServiceClient.catalogTimeout)
        return try ServiceClient.decode(StockImport.self, response, to: "/stock", from: "inventory")
    }

    var text: String {
        var table = Table("PRODUCT", "NAME", "STOCK", "BEFORE")
        for change in changes {
            let name = change.previousName.flatMap { $0 == change.name ? nil : "name \($0)" }
            let stock = change.previousStock.flatMap { $0 == change.stock ? nil : "stock \($0)" }
            let isNew = change.previousName == nil && change.previousStock == nil
            let before = isNew ? "(new)" : [stock, name].compactMap { $0 }.joined(separator: ", ")
            table.add(change.sku, change.name, "\(change.stock)", before)
        }
        var lines = changes.isEmpty ? [] : [table.text]
        if added + changed > changes.count { lines.append("… and \(added + changed - changes.count) more") }
        let result = dryRun ? "Dry run: \(counted(added, "product")) would be" : counted(added, "product")
        lines.append("\(result) added, \(changed) changed, \(unchanged) unchanged.")
        return lines.joined(separator: "\n")
    }
}
