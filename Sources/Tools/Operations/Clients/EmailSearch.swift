import Curl
package import OrderEvents
import ServiceKit

/// Finds the orders that have an email address, with the part of the erasure's search that reads the orders.
///
/// The address is only in the bodies of requests, because URLs appear in logs.
package struct EmailSearch {
    private let address: String
    private var client: ServiceClient

    package init(for address: String, _ client: ServiceClient) {
        self.address = address.lowercased()
        self.client = client
        self.client.waitsForRateLimit = true
    }

    /// Newest first.
    ///
    /// - Parameter filters: Further parameters of `GET /orders`, each after a `&`, without `since` and `until`.
    package func orders(
        since: Timestamp?,
        until: Timestamp?,
        filters: String,
        limit: Int
    ) async throws(CommandError) -> [ListedOrder] {
        var orders: [ListedOrder] = []
        for id in try await candidates().sorted(by: >) where orders.count < limit {
            guard let time = try await time(ofOrder: id), since ?? time <= time, until.map({ time < $0 }) ?? true else {
                continue
            }
            // The list applies the filters, and has no personal data.
            let query = "limit=500&since=\(time.text)&until=\((time + .milliseconds(1)).text)\(filters)"
            var next: String?
            repeat {
                let page = try await client.orders(query, after: next)
                orders += page.orders.filter { $0.order.id == id }
                next = page.next
            } while next != nil
        }
        return orders
    }

    /// Includes the orders whose erasure is pending.
    private func candidates() async throws(CommandError) -> Set<String> {
        struct Step: Decodable {
            var orders: [String]
            var next: String?
        }
        let path = "/erasures/search"
        var ids: Set<String> = []
        var next: String?
        repeat {
            let body: [UInt8] = JSONWriter.object { json in
                json.member("email", address)
                json.member("after", next)
            }
            let response: HTTPResponse = try await client.send("POST", path, body: body, timeout: .seconds(90))
            let step: Step = try ServiceClient.decode(Step.self, response, to: path, from: OrderEvents.orderService)
            ids.formUnion(step.orders)
            next = step.next
        } while next?.hasPrefix("orders:") == true
        return ids
    }

    /// Nil unless the order still has the address.
    private func time(ofOrder id: String) async throws(CommandError) -> Timestamp? {
        guard let order = try await client.json("/orders/\(id)?personal=true")?.object,
            ["email", "customer_id"].contains(where: { order[$0]?.string?.lowercased() == address })
        else { return nil }
        return order["created_at"]?.string.flatMap { Timestamp($0) }
    }
}
