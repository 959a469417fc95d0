import ArgumentParser

struct StockCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stock",
        abstract: "Shows the stock, or adds a delivery of goods.",
        discussion: """
            To create a product, give it a name: orderctl stock 99 --add 10 --name "Desk Lamp"
            """
    )

    @Argument(help: "The product's id. The default is all products.") var product: Int64?
    @Option(help: "Number of items delivered.") var add: Int64?
    @Option(help: "The name of a new product.") var name: String?
    @OptionGroup var location: LocationOptions

    private struct Product: Codable {
        var productId: Int64
        var name: String
        var stock: Int64
    }

    func validate() throws {
        if let product, product < 1 { throw ValidationError("<product> must be a positive integer") }
        try check("--add", add, in: 1...1_000_000_000)
        if add != nil, product == nil { throw ValidationError("--add requires a product") }
        if let name {
            guard add != nil else { throw ValidationError("--name requires --add") }
            guard !name.isEmpty, name.count <= 200, !name.contains(where: \.isNewline) else {
                throw ValidationError("--name must be one line of at most 200 characters")
            }
        }
    }

    func run() async throws {
        let client = ServiceClient(try await location.locate())
        if let product, let add {
            try await client.checkLiveness(of: "inventory")
            guard try await client.addStock(add, of: product, name: name) else {
                throw CommandError.negativeResult("Product \(product) does not exist. To create it, add --name.")
            }
        }
        let stock = try await client.get([Product].self, "/stock", from: "inventory")
        let products = stock.filter { product == nil || $0.productId == product }
        if let product, products.isEmpty { throw CommandError.negativeResult("Product \(product) does not exist.") }
        guard !location.json else { return try Console.json(products) }
        var table = Table("PRODUCT", "NAME", "STOCK")
        for product in products { table.add("\(product.productId)", product.name, "\(product.stock)") }
        Console.line(table.text)
    }
}
