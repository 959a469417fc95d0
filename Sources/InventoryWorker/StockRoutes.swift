import Hummingbird
import OrderEvents
import ProductCatalog
import ServiceKit

/// The stock over HTTP, for `orderctl stock`. A request with a repeated `Idempotency-Key` changes nothing.
struct StockRoutes: Sendable {
    private static let maxCount: Int64 = 1_000_000_000
    private static let maxImportBytes: Int = 32 << 20
    private static let maxImportProducts: Int = 200_000
    private static let maxListedChanges: Int = 100
    private static let timeout: Duration = .seconds(60)

    let database: Database

    func add(to router: Router<ServiceRequestContext>) {
        router.get("/stock") { request, _ in try await list(request) }
        router.post("/stock") { request, _ in
            try await request.withJSONBody(limit: Self.maxImportBytes) { try await importProducts(request, body: $0) }
        }
        router.post("/stock/{sku}") { request, context in
            guard let sku = (try? context.pathParameter("sku")).flatMap(Catalog.sku) else {
                throw HTTPProblem.invalid("sku", Catalog.skuRule)
            }
            return try await request.withJSONBody { try await change(sku, request, body: $0) }
        }
    }

    private func list(_ request: Request) async throws -> Response {
        var query = QueryReader(request, plusIsSpace: true)
        let sku = query.text("sku").map { Catalog.sku($0) ?? $0 }
        try query.finish()
        let products = try await database.read(timeout: Self.timeout) { tx in
            try Product.all(sku: sku.map { try Stock.resolve($0, in: tx) }, in: tx)
        }
        var json = JSONWriter()
        json.array { json in for product in products.sorted(by: Product.isOrdered) { json.object(product.write) } }
        return Response.json(json.bytes)
    }

    /// `{"add":10}`, `{"set":7}` or `{"name":"Desk Lamp"}`. A new product needs a name.
    private func change(_ sku: String, _ request: Request, body: [UInt8]) async throws -> Response {
        var reader = try FieldReader(requestBody: body)
        let delivered = reader.integer("add", in: 1...Self.maxCount)
        let counted = reader.integer("set", in: 0...Self.maxCount)
        let name = reader.text("name", Catalog.nameRule, Catalog.isValidName)
        if delivered != nil, counted != nil { reader.reject("set", "cannot be combined with add") }
        if delivered == nil, counted == nil, name == nil, !reader.hasErrors {
            reader.reject("add", "is missing; provide add, set or name")
        }
        let key = try reader.finish(requiringIdempotencyKeyOf: request)
        let description = "\(sku) \(counted.map { "=\($0)" } ?? "\(delivered ?? 0)") \(name ?? "")"
        let product: Product? = try await database.write(timeout: Self.timeout) { tx in
            let sku = try name == nil && counted == nil ? Stock.resolve(sku, in: tx) : sku
            let old = try Stock.levels(of: [sku], in: tx)[0]
            guard old != nil || name != nil else { return nil }
            if try Self.record(key, for: description, in: tx) {
                let stock = counted ?? (old?.stock ?? 0) + (delivered ?? 0)
                try Stock.apply(
                    [Stock.Change(from: old, to: CatalogProduct(sku: sku, name: name, stock: stock))],
                    in: tx
                )
            }
            return try Product.all(sku: sku, in: tx).first
        }
        guard let product else {
            throw HTTPProblem(.notFound, "Product \(sku) does not exist. Provide a name to create it.")
        }
        return Response.json(object: product.write)
    }

    /// `{"products":[{"sku":"LAMP-2","name":"Desk Lamp","stock":7}],"dry_run":false}`, in one transaction.
    private func importProducts(_ request: Request, body: [UInt8]) async throws -> Response {
        var reader = try FieldReader(requestBody: body)
        var skus: Set<[UInt8]> = []
        let products: [CatalogProduct] = reader.objects("products", count: 0...Self.maxImportProducts) { row in
            let sku = row.identifier("sku", isRequired: true, limit: 64)
            if let sku, !skus.insert(Array(sku.utf8)).inserted { row.reject("sku", "is that of an earlier product") }
            let name = row.text("name", Catalog.nameRule, Catalog.isValidName)
            let stock = row.integer("stock", in: 0...Self.maxCount)
            row.rejectUnknownMembers()
            return sku.map { CatalogProduct(sku: $0, name: name, stock: stock) }
        }
        let isDryRun: Bool? = reader.value("dry_run", "must be true or false") {
            if case .bool(let flag) = $0 { flag } else { nil }
        }
        reader.rejectUnknownMembers()
        let key = try reader.finish(requiringIdempotencyKeyOf: request)
        let digest = Hex.text(Digest.sha256(body))
        let changes: [Stock.Change] =
            if isDryRun == true {
                try await database.read(timeout: Self.timeout) { try Stock.changes(to: products, in: $0) }
            } else {
                try await database.write(timeout: Self.timeout) { tx in
                    guard try Self.record(key, for: digest, in: tx) else { return [] }
                    let changes = try Stock.changes(to: products, in: tx)
                    try Stock.apply(changes, in: tx)
                    return changes
                }
            }
        return Response.json { json in
            json.member("dry_run", isDryRun == true)
            json.member("added", changes.count { $0.old == nil })
            json.member("changed", changes.count { $0.old != nil })
            json.member("unchanged", products.count - changes.count)
            json.member("changes", objects: Array(changes.prefix(Self.maxListedChanges))) { json, change in
                json.member("sku", change.new.sku)
                json.member("name", change.new.name)
                json.member("stock", change.new.stock)
                json.member("previous_name", change.old?.name)
                json.member("previous_stock", change.old?.stock)
            }
        }
    }

    /// Returns false if the request was applied before.
    private static func record(_ key: String, for request: String, in tx: Transaction) throws -> Bool {
        let select: SQLStatement = "SELECT request FROM added_stock WHERE idempotency_key = \(key)"
        if let earlier = try tx.queryOne(sql: select, as: String.self) {
            if earlier == request { return false }
            throw HTTPProblem(.unprocessableContent, "The Idempotency-Key was already used for a different request.")
        }
        try tx.execute(sql: "INSERT INTO added_stock (idempotency_key, request) VALUES (\(key), \(request))")
        return true
    }
}

private struct Product {
    let level: Stock.Level
    let id: Int64?
    let delivered: Int64

    static func all(sku: String?, in tx: Transaction) throws -> [Product] {
        let condition: SQLStatement = sku == nil ? "" : "WHERE sku = \(sku)"
        return
            try tx.query(
                sql: """
                    SELECT sku, name, stock,
                        (SELECT SUM(quantity) FROM deliveries WHERE deliveries.sku = stock.sku) AS delivered
                    FROM stock \(sql: condition)
                    """
            )
            .map { row in
                let level = try Stock.Level(row)
                return Product(
                    level: level,
                    id: level.sku.numericID,
                    delivered: try row.integerIfPresent("delivered") ?? 0
                )
            }
    }

    /// Numbers come first, in numerical order.
    static func isOrdered(_ left: Product, _ right: Product) -> Bool {
        (left.id ?? .max, left.level.sku) < (right.id ?? .max, right.level.sku)
    }

    func write(to json: inout JSONWriter) {
        json.member("sku", level.sku)
        json.member("product_id", id)
        json.member("name", level.name)
        json.member("stock", level.stock)
        json.member("delivered", delivered)
    }
}
