import ArgumentParser
import DataFiles
import Operations
import OrderEvents
import ProductCatalog
import ServiceKit

struct StockCommand: AsyncParsableCommand {
    enum EmptyStock: String, CaseIterable, ExpressibleByArgument {
        case unlimited
    }

    static let configuration = CommandConfiguration(
        commandName: "stock",
        abstract: "Shows or changes the stock, or imports a catalog.",
        discussion: """
            To create a product, give it a name: orderctl stock LAMP-2 --add 10 --name "Desk Lamp"

            The stock is what new orders can take: it does not include items that are reserved but not shipped yet. \
            For a count from the shelf, which includes them, add --on-hand.
            """
    )

    @Argument(help: "The product's SKU. The default is all products.", transform: textArgument) var product: String?
    @Option(help: "Number of items delivered. To subtract broken or lost ones, write --add=-1.") var add: Int64?
    @Option(
        help: "Replaces the stock: a number, or unlimited for a product that is not counted.",
        transform: Self.count
    )
    var set: Int64?
    @Flag(help: "Subtract what is reserved and not shipped from the counts of --set or --import.")
    var onHand: Bool = false
    @Option(help: "The name of a new product, or a new name.") var name: String?
    @Option(
        name: .customLong("import"),
        help: ArgumentHelp(
            "CSV file: add its products, and set their names and counts. If a row is bad, nothing changes.",
            valueName: "file"
        )
    )
    var catalog: String?
    @Option(help: "The headers of columns in --import, such as sku=Artikelnummer,stock=Bestand; repeatable.")
    var columns: [String] = []
    @Flag(help: "Dry run: list what --import would change.") var dryRun: Bool = false
    @Flag(help: "Import the other rows if some are bad, and list the bad ones.") var skipBadRows: Bool = false
    @Option(help: "What an empty count means in --import. By default, the stock stays as it is.")
    var emptyStock: EmptyStock?
    @Option(help: "List only the counted products with less stock than this.") var below: Int64?
    @Flag(help: "Print CSV, which --import can read.") var csv: Bool = false
    @OptionGroup var byteOrderMark: ByteOrderMark
    @OptionGroup var location: LocationOptions

    var changesProduct: Bool { add != nil || self.set != nil || name != nil }

    @Sendable private static func count(_ text: String) throws -> Int64 {
        if text.lowercased() == CatalogProduct.unlimitedName { return CatalogProduct.unlimited }
        guard let count = Int64(text), (0...1_000_000_000).contains(count) else {
            throw ValidationError("--set must be an integer from 0 to 1000000000, or unlimited")
        }
        return count
    }

    func validate() throws {
        if let product, !product.withoutOuterSpaces.isSKU { throw ValidationError("<product> \(String.skuRule)") }
        try check("--add", add, in: -1_000_000_000...1_000_000_000)
        if add == 0 { throw ValidationError("--add must not be 0") }
        try check("--below", below, in: 0...1_000_000_000)
        if let name, !Catalog.isValidName(name) { throw ValidationError("--name \(Catalog.nameRule)") }
        if add != nil, set != nil { throw ValidationError("--add cannot be combined with --set") }
        if catalog != nil, product != nil || changesProduct {
            throw ValidationError("--import cannot be combined with a product, --add, --set or --name")
        }
        if changesProduct, product == nil { throw ValidationError("--add, --set and --name require a product") }
        if try !columnNames().isEmpty, catalog == nil { throw ValidationError("--columns requires --import") }
        if dryRun, catalog == nil { throw ValidationError("--dry-run requires --import") }
        if skipBadRows || emptyStock != nil, catalog == nil {
            throw ValidationError("--skip-bad-rows and --empty-stock require --import")
        }
        if onHand, catalog == nil, set == nil || set == CatalogProduct.unlimited {
            throw ValidationError("--on-hand requires --import, or --set with a number")
        }
        if below != nil, product != nil || catalog != nil {
            throw ValidationError("--below cannot be combined with a product or --import")
        }
        if csv, location.json || catalog != nil || changesProduct {
            throw ValidationError("--csv cannot be combined with --json, --import, --add, --set or --name")
        }
    }

    private func columnNames() throws -> ColumnNames {
        guard !columns.isEmpty else { return ColumnNames() }
        do {
            return try ColumnNames(columns.joined(separator: ","), for: CatalogFile.layout)
        } catch {
            throw ValidationError("--columns \(error.rule)")
        }
    }

    func run() async throws {
        let client = ServiceClient(try await location.locate())
        try byteOrderMark.print(forCSV: csv)
        if let catalog { return try await importCatalog(catalog, client) }
        if csv { return try await printCSV(client) }
        var products = try await products(client)
        var subtracted: [StockImport.Subtraction] = []
        if let count = set, let reserved = products.first?.reserved {
            subtracted = [StockImport.Subtraction(sku: products[0].sku, onHand: count, reserved: reserved)]
        }
        subtracted.compactMap(\.warning).forEach(Console.error)
        guard !location.json else {
            // Only the audit needs this sum.
            for index in products.indices { products[index].delivered = nil }
            return try Console.json(products)
        }
        var table = Table("PRODUCT", "NAME", "STOCK")
        for product in products { table.add(product.sku, product.name, stockText(product.stock)) }
        Console.line(table.text)
        if onHand { Console.line(StockImport.text(of: subtracted)) }
    }

    private func importCatalog(_ path: String, _ client: ServiceClient) async throws {
        var options = CatalogFile.Options()
        options.skipsBadRows = skipBadRows
        options.skipFlag = "--skip-bad-rows"
        options.isImport = true
        options.isOnHand = onHand
        options.columns = try columnNames()
        options.isEmptyStockUnlimited = emptyStock == .unlimited
        let result = try await StockImport.run(path, options: options, dryRun: dryRun, client)
        result.subtracted?.compactMap(\.warning).forEach(Console.error)
        return location.json ? try Console.json(result) : Console.line(result.text)
    }

    private func printCSV(_ client: ServiceClient) async throws {
        var header = "sku,name,stock\n"
        func write(_ products: [StockedProduct]) throws(CommandError) -> Bool {
            let rows: [[CSVCell]] = products.map { [.text($0.sku), .text($0.name), .value(stockText($0.stock))] }
            defer { header = "" }
            return try Console.export(header + rows.map { CSVCell.record($0) + "\n" }.joined())
        }
        if product == nil {
            try await client.stockPages(below: below, write)
        } else {
            _ = try write(await products(client))
        }
    }

    /// Applies the change, if there is one, and returns the products to print.
    private func products(_ client: ServiceClient) async throws(CommandError) -> [StockedProduct] {
        if let below { return try await client.stock(below: below) }
        guard let sku = product?.withoutOuterSpaces else { return try await client.stock() }
        guard changesProduct else {
            let products = try await client.stock(of: sku)
            if products.isEmpty { throw .negativeResult("Product \(sku) does not exist.") }
            return products
        }
        try await client.checkLiveness(of: StandardService.inventory.name)
        guard let changed = try await client.changeStock(of: sku, add: add, set: set, isOnHand: onHand, name: name)
        else {
            let advice = add ?? 0 < 0 ? "" : " To create it, add --name."
            throw .negativeResult("Product \(sku) does not exist.\(advice)")
        }
        return [changed]
    }
}
