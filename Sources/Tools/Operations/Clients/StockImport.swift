import OrderEvents
import ProductCatalog
import ServiceKit

/// What `orderctl stock --import` has changed, or would change.
package struct StockImport: Codable {
    package struct Change: Codable {
        package var sku: String
        package var name: String
        package var stock: Int64
        package var previousName: String?
        package var previousStock: Int64?
    }

    /// The limits of `POST /stock`, which applies a file in one transaction.
    private static let maxProducts: Int = 200_000
    private static let maxBodySize: Int = 32 << 20

    package var dryRun: Bool
    package var added: Int
    package var changed: Int
    package var unchanged: Int
    /// The first 100.
    package var changes: [Change]

    package static func run(
        _ path: String,
        dryRun: Bool,
        _ client: ServiceClient
    ) async throws(CommandError) -> StockImport {
        let products: [CatalogProduct]
        do {
            products = try Catalog.load(path, setting: "--import") { Progress.note("Warning: \($0)") }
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
        try await client.checkLiveness(of: StandardService.inventory.name)
        let response = try await client.post(
            body,
            "/stock",
            to: StandardService.inventory.name,
            timeout: ServiceClient.catalogTimeout
        )
        return try ServiceClient.decode(StockImport.self, response, to: "/stock", from: StandardService.inventory.name)
    }
}
