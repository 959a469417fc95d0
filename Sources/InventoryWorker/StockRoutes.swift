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

    /// `below` selects counted products. With `limit`, the list is a page in the database's order of SKUs.
    private func list(_ request: Request) async throws -> Response {
        var query = QueryReader(request, plusIsSpace: true)
        let sku = query.text("sku").map { Catalog.sku($0) ?? $0 }
        let below = query.integer("below", in: 0...Int(Self.maxCount), default: -1)
        let limit = query.integer("limit", in: 1...10_000, default: 0)
        let after = query.text("after") ?? ""
        try query.finish()
        let products = try await database.read(timeout: Self.timeout) { tx in
            let one: SQLStatement = sku.map { "AND sku = \($0)" } ?? ""
            let low: SQLStatement = below < 0 ? "" : "AND stock < \(below)"
            let page: SQLStatement = limit == 0 ? "" : "ORDER BY sku LIMIT \(limit)"
            return try Product.all(where: "sku > \(after) \(sql: one) \(sql: low) \(sql: page)", in: tx)
        }
        let ordered = limit == 0 ? products.sorted(by: Product.isOrdered) : products
        var json = JSONWriter()
        json.array { json in for product in ordered { json.object(product.write) } }
        return Response.json(json.bytes)
    }

    /// `{"add":10}`, `{"add":-1}`, `{"set":7}`, `{"set":"unlimited"}`, `{"on_hand":9}` or `{"name":"Desk Lamp"}`. A new
    /// product needs a name, unless it is unlimited.
    private func change(_ sku: String, _ request: Request, body: [UInt8]) async throws -> Response {
        var reader = try FieldReader(requestBody: body)
        let delivered = reader.integer("add", in: -Self.maxCount...Self.maxCount)
        if delivered == 0 { reader.reject("add", "must not be 0") }
        let isSubtraction = delivered ?? 0 < 0
        let available = Self.stock("set", &reader)
        let onHand = reader.integer("on_hand", in: 0...Self.maxCount)
        let counted = available ?? onHand
        let name = reader.text("name", Catalog.nameRule, Catalog.isValidName)
        if delivered != nil, available != nil { reader.reject("set", "cannot be combined with add") }
        if onHand != nil, delivered != nil || available != nil {
            reader.reject("on_hand", "cannot be combined with add or set")
        }
        if delivered == nil, counted == nil, name == nil, !reader.hasErrors {
            reader.reject("add", "is missing; provide add, set, on_hand or name")
        }
        let key = try reader.finish(requiringIdempotencyKeyOf: request)
        let amount = onHand.map { "on_hand=\($0)" } ?? available.map { "=\($0)" } ?? "\(delivered ?? 0)"
        let description = "\(sku) \(amount) \(name ?? "")"
        let product: Product? = try await database.write(timeout: Self.timeout) { tx in
            let old = try Stock.levels(of: [sku], in: tx)[0]
            if old == nil, isSubtraction { return nil }
            guard old != nil || name != nil || counted == CatalogProduct.unlimited else { return nil }
            let new = CatalogProduct(sku: sku, name: name, stock: counted ?? (old?.stock ?? 0) + (delivered ?? 0))
            let plan = try ImportPlan([new], isOnHand: onHand != nil, isFile: false, in: tx)
            if try Self.record(key, for: description, in: tx) {
                if delivered != nil, let old, old.count == nil {
                    throw HTTPProblem(.conflict, "Product \(sku) is unlimited. To count it, set its stock.")
                }
                if isSubtraction, let old, old.stock + (delivered ?? 0) < 0 {
                    throw HTTPProblem(.conflict, "Too few of product \(sku) are left: its stock is \(old.stock).")
                }
                try plan.apply(in: tx)
            }
            var product = try Product.all(where: "sku = \(sku)", in: tx).first
            product?.reserved = plan.shelf.map { $0.subtractions.first?.reserved ?? 0 }
            return product
        }
        guard let product else {
            let advice = isSubtraction ? "" : " Provide a name to create it."
            throw HTTPProblem(.notFound, "Product \(sku) does not exist.\(advice)")
        }
        return Response.json(object: product.write)
    }

    /// `{"products":[{"sku":"LAMP-2","name":"Desk Lamp","stock":7}],"dry_run":false}`, in one transaction. The optional
    /// members `on_hand` and `initial_stock` are the parameters of ``ImportPlan``.
    private func importProducts(_ request: Request, body: [UInt8]) async throws -> Response {
        var reader = try FieldReader(requestBody: body)
        var skus: Set<[UInt8]> = []
        let products: [CatalogProduct] = reader.objects("products", count: 0...Self.maxImportProducts) { row in
            let sku = row.identifier("sku", isRequired: true, limit: 64)
            if let sku, !skus.insert(Array(sku.utf8)).inserted { row.reject("sku", "is that of an earlier product") }
            let name = row.text("name", Catalog.nameRule, Catalog.isValidName)
            let stock = Self.stock("stock", &row)
            let written = row.identifier("written_sku", limit: 65)
            row.rejectUnknownMembers()
            return sku.map { CatalogProduct(sku: $0, name: name, stock: stock, writtenSKU: written) }
        }
        let (isDryRun, isOnHand) = (Self.flag("dry_run", &reader), Self.flag("on_hand", &reader))
        let initialStock = Self.stock("initial_stock", &reader)
        reader.rejectUnknownMembers()
        let key = try reader.finish(requiringIdempotencyKeyOf: request)
        let digest = Hex.text(Digest.sha256(body))
        let makePlan: @Sendable (Transaction) throws -> ImportPlan = {
            try ImportPlan(products, isOnHand: isOnHand, initialStock: initialStock, in: $0)
        }
        let plan: ImportPlan? =
            if isDryRun {
                try await database.read(timeout: Self.timeout) { try makePlan($0) }
            } else {
                try await database.write(timeout: Self.timeout) { tx -> ImportPlan? in
                    guard try Self.record(key, for: digest, in: tx) else { return nil }
                    let plan = try makePlan(tx)
                    try plan.apply(in: tx)
                    return plan
                }
            }
        let changes = plan?.changes ?? []
        return Response.json { json in
            json.member("dry_run", isDryRun)
            json.member("added", changes.count { $0.old == nil })
            json.member("changed", changes.count { $0.old != nil })
            json.member("unchanged", products.count - changes.count)
            let listed = isDryRun ? changes : Array(changes.prefix(Self.maxListedChanges))
            json.member("changes", objects: listed) { json, change in
                json.member("sku", change.new.sku)
                json.member("name", change.new.name)
                json.member("stock", change.new.countJSON)
                json.member("previous_name", change.old?.name)
                json.member("previous_stock", change.old?.countJSON)
            }
            json.member("warnings", JSONValue.array((plan?.warnings ?? []).map { .string($0) }))
            guard let shelf = plan?.shelf else { return }
            json.member("subtracted", objects: shelf.subtractions) { json, subtraction in
                json.member("sku", subtraction.sku)
                json.member("on_hand", subtraction.onHand)
                json.member("reserved", subtraction.reserved)
            }
        }
    }

    private static func stock(_ name: String, _ reader: inout FieldReader) -> Int64? {
        let isUnlimited: Bool? = reader.value(name, "") { $0 == .string(CatalogProduct.unlimitedName) }
        guard let isUnlimited else { return nil }
        return isUnlimited ? CatalogProduct.unlimited : reader.integer(name, in: 0...maxCount)
    }

    private static func flag(_ name: String, _ reader: inout FieldReader) -> Bool {
        let flag: Bool? = reader.value(name, "must be true or false") {
            if case .bool(let flag) = $0 { flag } else { nil }
        }
        return flag == true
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
    /// What a count from the shelf has subtracted.
    var reserved: Int64?

    static func all(where condition: SQLStatement, in tx: Transaction) throws -> [Product] {
        try tx.query(
            sql: """
                SELECT sku, name, stock,
                    (SELECT SUM(quantity) FROM deliveries WHERE deliveries.sku = stock.sku) AS delivered
                FROM stock WHERE \(sql: condition)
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
        json.member("stock", level.countJSON)
        // For an unlimited product, these are the units that orders have taken.
        json.member("delivered", level.count == nil ? delivered - level.stock : delivered)
        json.member("reserved", reserved)
    }
}

extension Stock.Level {
    fileprivate var countJSON: JSONValue { count.map { .number(String($0)) } ?? .null }
}
