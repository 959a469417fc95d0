import ArgumentParser
import Operations
import OrderEvents
import ProductCatalog
import ServiceKit

struct StockCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stock",
        abstract: "Shows or changes the stock, or imports a catalog.",
        discussion: """
            To create a product, give it a name: orderctl stock LAMP-2 --add 10 --name "Desk Lamp"

            The stock is what new orders can take: it does not include items that are reserved but not shipped yet.
            """
    )

    @Argument(help: "The product's SKU. The default is all products.", transform: textArgument) var product: String?
    @Option(help: "Number of items delivered.") var add: Int64?
    @Option(help: "Number of items counted; replaces the stock.") var set: Int64?
    @Option(help: "The name of a new product, or a new name.") var name: String?
    @Option(
        name: .customLong("import"),
        help: ArgumentHelp(
            "CSV file: add its products, and set their names and counts. If a row is bad, nothing changes.",
            valueName: "file"
        )
    )
    var catalog: String?
    @Flag(help: "Dry run: list what --import would change.") var dryRun: Bool = false
    @OptionGroup var location: LocationOptions

    private var changesProduct: Bool { add != nil || self.set != nil || name != nil }

    func validate() throws {
        if let product, !product.withoutOuterSpaces.isSKU { throw ValidationError("<product> \(String.skuRule)") }
        try check("--add", add, in: 1...1_000_000_000)
        try check("--set", set, in: 0...1_000_000_000)
        if let name, !Catalog.isValidName(name) { throw ValidationError("--name \(Catalog.nameRule)") }
        if add != nil, set != nil { throw ValidationError("--add cannot be combined with --set") }
        if catalog != nil, product != nil || changesProduct {
            throw ValidationError("--import cannot be combined with a product, --add, --set or --name")
        }
        if changesProduct, product == nil { throw ValidationError("--add, --set and --name require a product") }
        if dryRun, catalog == nil { throw ValidationError("--dry-run requires --import") }
    }

    func run() async throws {
        let client = ServiceClient(try await location.locate())
        if let catalog {
            let result = try await StockImport.run(catalog, dryRun: dryRun, client)
            return location.json ? try Console.json(result) : Console.line(result.text)
        }
        var products = try await products(client)
        guard !location.json else {
            // Only the audit needs this sum.
            for index in products.indices { products[index].delivered = nil }
            return try Console.json(products)
        }
        var table = Table("PRODUCT", "NAME", "STOCK")
        for product in products { table.add(product.sku, product.name, "\(product.stock)") }
        Console.line(table.text)
    }

    /// Applies the change, if there is one, and returns the products to print.
    private func products(_ client: ServiceClient) async throws(CommandError) -> [StockedProduct] {
        guard let sku = product?.withoutOuterSpaces else { return try await client.stock() }
        guard changesProduct else {
            let products = try await client.stock(of: sku)
            if products.isEmpty { throw .negativeResult("Product \(sku) does not exist.") }
            return products
        }
        try await client.checkLiveness(of: StandardService.inventory.name)
        guard let changed = try await client.changeStock(of: sku, add: add, set: set, name: name) else {
            throw .negativeResult("Product \(sku) does not exist. To create it, add --name.")
        }
        return [changed]
    }
}
