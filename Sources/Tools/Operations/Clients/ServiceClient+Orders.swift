import Curl
package import OrderEvents
import ServiceKit

extension ServiceClient {
    /// The response to `POST /orders`.
    package enum Placement {
        /// `ignored` has the members of the request that had no effect.
        case placed(JSONObject, isRepeated: Bool, ignored: [String])
        /// Only this order is at fault. The reason is the error's message in one line.
        case invalid(reason: String, CommandError)
    }

    package func placeOrder(_ body: [UInt8], key: String) async throws(CommandError) -> Placement {
        let response = try await post(body, "/orders", key: key)
        if response.status == 201, let json = (try? JSONValue(response.body))?.object, let order = json["order"]?.object
        {
            let ignored: [String] = json["ignored"]?.array?.compactMap(\.string) ?? []
            return .placed(order, isRepeated: response.header("Idempotent-Replay") == "true", ignored: ignored)
        }
        let error = Self.error(response, from: OrderEvents.orderService)
        guard [400, 413, 422].contains(response.status) else { throw error }
        let (summary, fields) = Self.problem(in: response)
        return .invalid(reason: fields.isEmpty ? summary : fields.joined(separator: "; "), error)
    }

    /// Uses a new idempotency key, and also throws if the order is invalid.
    package func placeOrder(_ body: [UInt8]) async throws(CommandError) -> JSONValue {
        switch try await placeOrder(body, key: UUIDv7.next().description) {
        case .placed(let order, _, _): return .object(order)
        case .invalid(_, let error): throw error
        }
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
    package func shipOrder(
        _ id: UUIDv7,
        carrier: String?,
        trackingNumber: String?,
        trackingURL: String?,
        notify: Bool
    ) async throws(CommandError) -> OrderResponse {
        let body = JSONWriter.object { writer in
            writer.member("carrier", carrier)
            writer.member("tracking_number", trackingNumber)
            writer.member("tracking_url", trackingURL)
            writer.member("notify", notify ? nil : false)
        }
        return OrderResponse(json: try await changeOrder(body, "/orders/\(id)/ship"))
    }

    /// Describes a refund that has, or may have, returned the whole payment. Like shipping, it needs only the scope `orders:write`.
    package func refund(ofReservedOrder id: UUIDv7) async throws(CommandError) -> String? {
        guard let state = try await jsonIfFound("/orders/\(id)/state")?.object,
            state["status"]?.string == OrderStatus.reserved.rawValue
        else { return nil }
        if state["has_unclear_refund"] == .bool(true) { return "it has a refund of an unknown amount" }
        let isRefunded: Bool = state["payment"]?.object?["status"]?.string == OrderPayment.Status.refunded.rawValue
        return isRefunded ? "its payment was refunded" : nil
    }

    private func changeOrder(_ body: [UInt8], _ path: String) async throws(CommandError) -> JSONValue {
        let response = try await post(body, path)
        guard try await !isNotFound(response, from: OrderEvents.orderService), response.status == 200,
            let order = try? JSONValue(response.body)
        else {
            throw Self.error(response, from: OrderEvents.orderService)
        }
        return order
    }

    /// Unlike `GET /event-types`, this needs only the scope `orders:read`.
    package func countsPayments() async throws(CommandError) -> Bool {
        let response = try await send("GET", "/orders?limit=1&payment=refund_due")
        guard [200, 422].contains(response.status) else { throw Self.error(response, from: OrderEvents.orderService) }
        return response.status == 200
    }

    /// Nil if the order does not exist.
    package func order(
        _ id: some CustomStringConvertible,
        withPersonalData: Bool = false
    ) async throws(CommandError) -> OrderResponse? {
        let path = "/orders/\(id.description.percentEncoded)\(withPersonalData ? "?personal=true" : "")"
        return try await jsonIfFound(path).map(OrderResponse.init)
    }

    /// The URL of an order's journey as server-sent events.
    package func journeyStream(ofOrder id: String) -> String { "\(location.orderService)/orders/\(id)/events" }

    /// The newest orders with a reference. The order service would take an empty one for no filter.
    func orders(
        withReference text: String,
        withJourneys: Bool = false,
        limit: Int
    ) async throws(CommandError) -> ListedOrder.Page {
        let reference: String = text.withoutOuterSpaces
        guard reference.isOneLine(limit: String.maxIdentifierLength) else {
            return ListedOrder.Page(orders: [], next: nil)
        }
        return try await orders([.reference: reference], withJourneys: withJourneys, limit: limit)
    }

    /// Reads a page of orders, newest first.
    package func orders(
        _ filters: OrderFilter.Values,
        withJourneys: Bool = false,
        after id: String? = nil,
        limit: Int
    ) async throws(CommandError) -> ListedOrder.Page {
        let after = id.map { "&after=\($0.percentEncoded)" } ?? ""
        let path = "/orders?limit=\(limit)\(withJourneys ? "&journey=true" : "")\(Self.parameters(filters))\(after)"
        guard let page = try await json(path).object, let orders = page["orders"]?.array else {
            throw .unavailable("The response to /orders is not a list of orders. Is ORDER_SERVICE_URL correct?")
        }
        return ListedOrder.Page(orders: try orders.map(ListedOrder.init), next: page["next"]?.string)
    }

    func orderPages(_ filters: OrderFilter.Values, withJourneys: Bool = false) -> Pages<ListedOrder.Page> {
        Pages { id throws(CommandError) in try await orders(filters, withJourneys: withJourneys, after: id, limit: 500)
        }
    }

    static func parameters(_ filters: OrderFilter.Values) -> String {
        filters.compactMap { name, value in value.map { "&\(name.rawValue)=\($0.percentEncoded)" } }.sorted().joined()
    }

    /// The references for which a payment was refused this week, because several orders have them.
    func referencesOfAmbiguousPayments(timeout: Duration) async throws(CommandError) -> [String] {
        struct List: Decodable { var references: [String] }
        return try await get(List.self, "/payments/ambiguous", from: OrderEvents.orderService, timeout: timeout)
            .references
    }
}
