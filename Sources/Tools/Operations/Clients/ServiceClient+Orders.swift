import Curl
package import OrderEvents
import ServiceKit

extension ServiceClient {
    package func placeOrder(_ body: [UInt8]) async throws(CommandError) -> JSONValue {
        let response = try await post(body, "/orders")
        guard response.status == 201, let order = (try? JSONValue(response.body))?.object?["order"] else {
            throw Self.error(response, from: OrderEvents.orderService)
        }
        return order
    }

    /// Returns the canceled order.
    package func cancelOrder(
        _ id: UUIDv7,
        reason: String?,
        unless: String? = nil,
        notify: Bool = true
    ) async throws(CommandError) -> JSONValue {
        let body = JSONWriter.object { writer in
            writer.member("reason", reason == "" ? nil : reason)
            writer.member("unless", unless)
            writer.member("notify", notify ? nil : false)
        }
        return try await changeOrder(body, "/orders/\(id)/cancel")
    }

    /// Returns the shipped order.
    package func shipOrder(_ id: UUIDv7, body: [UInt8]) async throws(CommandError) -> JSONValue {
        try await changeOrder(body, "/orders/\(id)/ship")
    }

    private func changeOrder(_ body: [UInt8], _ path: String) async throws(CommandError) -> JSONValue {
        let response = try await post(body, path)
        guard response.status == 200, let order = try? JSONValue(response.body) else {
            throw Self.error(response, from: OrderEvents.orderService)
        }
        return order
    }

    /// Unlike `GET /event-types`, this needs only the scope `orders:read`.
    package func countsPayments() async throws(CommandError) -> Bool {
        try await json("/orders?limit=1&payment=refund_due")?.object?["ignored"] == nil
    }

    /// Reads a page of orders, newest first. A page with large orders is shorter than its limit, so only a missing
    /// `next` marks the last one.
    package func orders(
        _ query: String,
        after id: String? = nil
    ) async throws(CommandError) -> (orders: [ListedOrder], next: String?) {
        let after = id.map { "&after=\($0.percentEncoded)" } ?? ""
        let page = try await json("/orders?\(query)\(after)")?.object
        return (try (page?["orders"]?.array ?? []).map(ListedOrder.init), page?["next"]?.string)
    }
}
