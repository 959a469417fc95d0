import Curl
import OrderEvents

/// A product as inventory returns it.
package struct StockedProduct: Codable {
    package var sku: String
    /// Only if the SKU is such a number.
    var productId: Int64?
    package var name: String
    package var stock: Int64
    /// The stock plus the units that orders have reserved.
    package var delivered: Int64?
}

extension ServiceClient {
    /// For requests that read or write a whole catalog.
    static let catalogTimeout: Duration = .seconds(120)

    /// All products, or the one with this SKU.
    package func stock(of sku: String? = nil) async throws(CommandError) -> [StockedProduct] {
        let path = sku.map { "/stock?sku=\($0.percentEncoded)" } ?? "/stock"
        let timeout = sku == nil ? Self.catalogTimeout : Self.timeout
        return try await get([StockedProduct].self, path, from: StandardService.inventory.name, timeout: timeout)
    }

    /// Changes or creates a product; returns nil if it does not exist and has no name.
    package func changeStock(
        of sku: String,
        add: Int64?,
        set: Int64? = nil,
        name: String?
    ) async throws(CommandError) -> StockedProduct? {
        let body = JSONWriter.object { json in
            json.member("add", add)
            json.member("set", set)
            json.member("name", name)
        }
        // libcurl would remove the segments `.` and `..`.
        let path = "/stock/\(sku.percentEncoded.replacing(".", with: "%2E"))"
        let response = try await post(body, path, to: StandardService.inventory.name)
        guard response.status != 404 else { return nil }
        return try Self.decode(StockedProduct.self, response, to: path, from: StandardService.inventory.name)
    }
}
