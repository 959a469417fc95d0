import Curl
import OrderEvents
import ProductCatalog
import ServiceKit

/// A product as inventory returns it.
package struct StockedProduct: Codable, Sendable {
    package var sku: String
    /// Only if the SKU is such a number.
    var productId: Int64?
    package var name: String
    /// Nil if the product is unlimited.
    package var stock: Int64?
    /// The stock plus the units that orders have reserved.
    package var delivered: Int64?
    /// What a count from the shelf has subtracted.
    package var reserved: Int64?

    /// The stock of an unlimited product is `null`, not missing.
    package func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(sku, forKey: .sku)
        try container.encodeIfPresent(productId, forKey: .productId)
        try container.encode(name, forKey: .name)
        try container.encode(stock, forKey: .stock)
        try container.encodeIfPresent(delivered, forKey: .delivered)
        try container.encodeIfPresent(reserved, forKey: .reserved)
    }
}

extension JSONWriter {
    /// Writes a count for inventory, which can be `CatalogProduct.unlimited`.
    mutating func member(_ name: String, stock: Int64?) {
        if stock == CatalogProduct.unlimited { member(name, CatalogProduct.unlimitedName) } else { member(name, stock) }
    }
}

extension ServiceClient {
    /// For requests that read or write a whole catalog, or read all open orders.
    static let catalogTimeout: Duration = .seconds(120)
    private static let stockPageSize: Int = 2_000

    /// All products, or the one with this SKU.
    package func stock(of sku: String? = nil) async throws(CommandError) -> [StockedProduct] {
        let path = sku.map { "/stock?sku=\($0.percentEncoded)" } ?? "/stock"
        let timeout = sku == nil ? Self.catalogTimeout : Self.timeout
        return try await products(path, timeout: timeout)
    }

    /// The counted products with less stock.
    package func stock(below limit: Int64) async throws(CommandError) -> [StockedProduct] {
        try await products("/stock?below=\(limit)")
    }

    /// Reads all products page by page, or the counted ones with less stock. There is at least one page.
    ///
    /// - Parameter receive: Returns false to stop.
    package func stockPages(
        below limit: Int64?,
        _ receive: ([StockedProduct]) throws(CommandError) -> Bool
    ) async throws(CommandError) {
        let path = "/stock?limit=\(Self.stockPageSize)&below=\(limit.map { String($0) } ?? "")&after="
        var after = ""
        while true {
            let page = try await products(path + after)
            guard try receive(page), page.count == Self.stockPageSize, let last = page.last else { return }
            after = last.sku.percentEncoded
        }
    }

    private func products(
        _ path: String,
        timeout: Duration = Self.catalogTimeout
    ) async throws(CommandError) -> [StockedProduct] {
        let service: String = StandardService.inventory.name
        let response: HTTPResponse = try await send("GET", path, to: service, timeout: timeout)
        if response.status == 404 { try await checkAddress(of: service) }
        return try Self.decode([StockedProduct].self, response, to: path, from: service)
    }

    /// Changes or creates a product; returns nil if it does not exist and has no name.
    package func changeStock(
        of sku: String,
        add: Int64?,
        set: Int64? = nil,
        isOnHand: Bool = false,
        name: String?
    ) async throws(CommandError) -> StockedProduct? {
        let body = JSONWriter.object { json in
            json.member("add", add)
            json.member(isOnHand ? "on_hand" : "set", stock: set)
            json.member("name", name)
        }
        // libcurl would remove the segments `.` and `..`.
        let path = "/stock/\(sku.percentEncoded.replacing(".", with: "%2E"))"
        let timeout = isOnHand ? Self.catalogTimeout : Self.timeout
        let response = try await post(body, path, to: StandardService.inventory.name, timeout: timeout)
        guard try await !isNotFound(response, from: StandardService.inventory.name) else { return nil }
        return try Self.decode(StockedProduct.self, response, to: path, from: StandardService.inventory.name)
    }
}
