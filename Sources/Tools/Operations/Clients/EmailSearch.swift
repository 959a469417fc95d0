package import OrderEvents
import ServiceKit

/// Finds the orders that have an email address, with the part of the erasure's search that reads the orders.
///
/// The address is only in the bodies of requests, because URLs appear in logs.
package struct EmailSearch {
    private let address: String
    private let client: ServiceClient

    package init(for address: String, _ client: ServiceClient) {
        self.address = address.lowercased()
        self.client = client.waitingForRateLimit()
    }

    /// All matches as one page, newest first.
    package func orders(
        _ filters: OrderFilter.Values,
        since: Timestamp?,
        until: Timestamp?,
        limit: Int
    ) async throws(CommandError) -> ListedOrder.Page {
        var orders: [ListedOrder] = []
        let candidates: Set<String> = try await ErasureClient(client: client).searchOrders(withAddress: address)
        for id in candidates.sorted(by: >) where orders.count < limit {
            guard let time = try await time(ofOrder: id), since ?? time <= time, until.map({ time < $0 }) ?? true else {
                continue
            }
            // The list applies the filters, and has no personal data.
            let narrowed = filters.merging([.since: time.text, .until: (time + .milliseconds(1)).text]) { $1 }
            for try await page in client.orderPages(narrowed) { orders += page.orders.filter { $0.order.id == id } }
        }
        return ListedOrder.Page(orders: orders, next: nil)
    }

    /// Nil unless the order still has the address.
    private func time(ofOrder id: String) async throws(CommandError) -> Timestamp? {
        guard let order = try await client.order(id, withPersonalData: true)?.json.object,
            ["email", "customer_id"].contains(where: { order[$0]?.string?.lowercased() == address })
        else { return nil }
        return order["created_at"]?.string.flatMap { Timestamp($0) }
    }
}
