internal import Curl
internal import OrderEvents

/// Ships and cancels orders over HTTP, for an external handler. Repeating a call is safe.
///
/// Each method returns the handler's result: `done`, also for a repetition; `rejected` if the order's status or the
/// condition prevents the change; `deadLetter` if the order is unknown or the request invalid. It throws
/// ``ServerUnavailable`` for all other responses, so the event waits.
public struct OrderServiceClient: Sendable {
    private let url: String
    private let key: String?
    private let client: HTTPClient = HTTPClient(connections: 16)

    /// Reads `order.service.url` and `order.service.key`, which `orderctl up` sets. The key needs `orders:write`.
    public init(reading settings: inout SettingsReader) {
        let standard = "http://127.0.0.1:8001"
        url = settings.value(
            "order.service.url",
            default: standard,
            shownAs: standard,
            isSecret: true,
            "address of the order service"
        ) { text throws(InvalidValue) in
            _ = try WebAddress(text)
            return text.replacing(/\/+$/, with: "")
        }
        key = settings.optional(
            "order.service.key",
            isSecret: true,
            "API key for the order service, with the scope orders:write",
            parse: SettingsReader.line
        )
    }

    /// Calls `POST /orders/{id}/ship`.
    public func ship(
        _ orderID: String,
        carrier: String? = nil,
        trackingNumber: String? = nil,
        trackingURL: String? = nil
    ) async throws(ServerUnavailable) -> HandlerResult {
        let members = ["carrier": carrier, "tracking_number": trackingNumber, "tracking_url": trackingURL]
        return try await post(members, to: "ship", of: orderID, success: "Shipped")
    }

    /// Calls `POST /orders/{id}/cancel`.
    ///
    /// If the order has an event of `type`, which must be in `event.types`, it is not canceled.
    public func cancel(
        _ orderID: String,
        reason: String? = nil,
        unless type: String? = nil
    ) async throws(ServerUnavailable) -> HandlerResult {
        try await post(["reason": reason, "unless": type], to: "cancel", of: orderID, success: "Canceled")
    }

    private func post(
        _ members: [String: String?],
        to action: String,
        of orderID: String,
        success: String
    ) async throws(ServerUnavailable) -> HandlerResult {
        guard let id = UUIDv7(orderID) else { return .deadLetter("cannot \(action): not the id of an order") }
        let body = JSONWriter.object { json in for (name, value) in members { json.member(name, value) } }
        var headers = [("Content-Type", "application/json")]
        if let key { headers.append(("Authorization", "Bearer \(key)")) }
        let request = HTTPClient.Request("POST", "\(url)/orders/\(id)/\(action)", headers: headers, body: body)
        let response = try await client.send(request, accepting: [404, 409, 422])
        if response.status < 300 { return .done(success) }
        // The problem document names fields and rules, but no values.
        let problem = try? JSONObject(body: response.body)
        let rule = problem?["errors"]?.array?.first?.object?.members.compactMap(\.value.string).joined(separator: " ")
        let detail = rule ?? problem?["detail"]?.string ?? "Status \(response.status)."
        return response.status == 409 ? .rejected(detail) : .deadLetter("cannot \(action): \(detail)")
    }
}
