import OrderEvents
package import ProductCatalog
import ServiceKit

/// What `orderctl stock --import` has changed, or would change.
package struct StockImport: Codable {
    package struct Change: Codable {
        package var sku: String
        package var name: String
        /// Nil if the product is unlimited.
        package var stock: Int64?
        /// Nil for a new product.
        package var previousName: String?
        package var previousStock: Int64?

        /// An unlimited stock is `null`, not missing.
        package func encode(to encoder: any Encoder) throws {
            var container = encoder.container(keyedBy: CodingKeys.self)
            try container.encode(sku, forKey: .sku)
            try container.encode(name, forKey: .name)
            try container.encode(stock, forKey: .stock)
            guard let previousName else { return }
            try container.encode(previousName, forKey: .previousName)
            try container.encode(previousStock, forKey: .previousStock)
        }
    }

    /// A count from the shelf of a product with open orders.
    package struct Subtraction: Codable {
        package var sku: String
        package var onHand: Int64
        package var reserved: Int64

        package init(sku: String, onHand: Int64, reserved: Int64) {
            (self.sku, self.onHand, self.reserved) = (sku, onHand, reserved)
        }
    }

    /// The limits of `POST /stock`, which applies a file in one transaction.
    private static let maxProducts: Int = 200_000
    private static let maxBodySize: Int = 32 << 20

    package var dryRun: Bool
    package var added: Int
    package var changed: Int
    package var unchanged: Int
    /// The first 100, or all in a dry run.
    package var changes: [Change]
    /// Only for counts from the shelf.
    package var subtracted: [Subtraction]?
    package var warnings: [String]?
    /// The invalid rows that were left out.
    package var skipped: [String]?
    /// The headers that were read, by the name of the column.
    package var columns: [String: String]?

    package static func run(
        _ path: String,
        options: CatalogFile.Options,
        dryRun: Bool,
        _ client: ServiceClient
    ) async throws(CommandError) -> StockImport {
        let file: CatalogFile
        do {
            file = try CatalogFile(path: path, setting: "--import", options: options)
        } catch {
            throw .negativeResult((["Nothing was imported:"] + error.problems).joined(separator: "\n  "))
        }
        guard !file.lacksSKUs else {
            throw .negativeResult(
                "Nothing was imported: no row has a SKU in the column \"\(file.columns["sku"] ?? "")\". Give the products "
                    + "SKUs in the shop, or name another column with --columns."
            )
        }
        if let (name, header) = file.unchosenShelfColumn(options) {
            throw .negativeResult(
                """
                Nothing was imported: the column "\(header)" includes the items that are reserved but not shipped, which would be \
                sold twice. Add one of these:
                  --on-hand  subtracts those items
                  --columns \("stock=\(header)".shellQuoted)  takes the counts as they are
                  --columns \(name)=  does not read that column
                """
            )
        }
        var warnings: [String] = file.warnings
        let mayHaveUnreadCounts: Bool = !file.hasCounts && file.columnAdvice != nil
        if mayHaveUnreadCounts {
            let effect: String = options.isEmptyStockUnlimited ? "are unlimited" : "have a stock of 0"
            warnings.append("No count was read, so new products \(effect); \(file.columnAdvice ?? "")")
        }
        warnings += try await replacedNames(in: file, client)
        for warning in warnings { Progress.note("Warning: \(warning)") }
        for problem in file.skipped { Progress.note("Skipped: \(problem)") }
        var products: [CatalogProduct] = file.products
        if !file.limited.isEmpty {
            // An earlier import may have made them unlimited. A count that was entered by hand stays.
            let counted: Set<ExactText> = Set(
                try await client.stock().filter { $0.stock != nil }.map { ExactText($0.sku) }
            )
            for index in file.limited where !counted.contains(ExactText(products[index].sku)) {
                products[index].stock = 0
            }
        }
        let body = JSONWriter.object { json in
            json.member("dry_run", dryRun)
            if options.isOnHand { json.member("on_hand", true) }
            // A file without counts says nothing about the stock of existing products.
            if options.isEmptyStockUnlimited, !file.hasCounts {
                json.member("initial_stock", stock: CatalogProduct.unlimited)
            } else if mayHaveUnreadCounts {
                json.member("initial_stock", stock: 0)
            }
            json.member("products", objects: products) { json, product in
                json.member("sku", product.sku)
                json.member("name", product.name)
                json.member("stock", stock: product.stock)
                json.member("written_sku", product.writtenSKU)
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
        var result = try ServiceClient.decode(
            StockImport.self,
            response,
            to: "/stock",
            from: StandardService.inventory.name
        )
        for warning in result.warnings ?? [] { Progress.note("Warning: \(warning)") }
        result.columns = file.columns
        result.warnings = warnings + (result.warnings ?? [])
        result.skipped = options.skipsBadRows ? file.skipped : nil
        return result
    }

    /// Reads the stock, because the response to an import lists only the first changes.
    private static func replacedNames(
        in file: CatalogFile,
        _ client: ServiceClient
    ) async throws(CommandError) -> [String] {
        guard !file.namedAfterRowAbove.isEmpty else { return [] }
        try await client.checkLiveness(of: StandardService.inventory.name)
        let names = Dictionary(try await client.stock().map { (ExactText($0.sku), $0.name) }) { $1 }
        let skus: [String] = file.namedAfterRowAbove.map { file.products[$0] }
            .filter { product in
                // A product without a name has its SKU as its name.
                guard let name = names[ExactText(product.sku)], name != product.sku else { return false }
                return Catalog.nameInFile(name) != product.name
            }
            .map(\.sku)
        guard !skus.isEmpty else { return [] }
        return [
            "Variants without a name take the title of the row above, which replaces their names. If the file was sorted, "
                + "give each row a name or a \(file.columns["handle"] == nil ? "slug" : "handle"): \(InventoryMessage.list(skus, maxBytes: 200))"
        ]
    }
}
