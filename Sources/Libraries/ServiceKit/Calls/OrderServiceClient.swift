internal import Curl
public import OrderEvents

/// Reads, ships and cancels orders over HTTP, for an external handler. Repeating a call is safe.
///
/// Each change returns the handler's result: `done`, also for a repetition; `rejected` if the order's status or the
/// condition prevents the change; `deadLetter` if the order is unknown or the request invalid. It throws
/// ``ServerUnavailable`` for all other responses, so the event waits.
public struct OrderServiceClient: Sendable {
    /// What the order service has stored about an order.
    public struct State: Sendable {
        /// The order without personal data.
        public let order: Order
        /// For example `reserved`.
        public let status: String
        /// Nil unless `event.types` lists `payment.completed`.
        public let payment: OrderPayment?
        /// True if the request named an event that the order service has not stored, so that `payment` lacks it.
        public let lacksEvent: Bool
        /// True if the amount of a refund is unknown, so that `payment` lacks it until it is posted again.
        public let hasUnclearRefund: Bool
        /// The latest start of an instance of the order service; nil if `payment` is.
        public let serviceStartedAt: Timestamp?
    }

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

    /// Calls `GET /orders/{id}/state`, and returns nil if the order does not exist.
    ///
    /// An event from the broker can reach a worker before the order service. Pass its id to find out.
    public func state(of orderID: String, after eventID: String? = nil) async throws(ServerUnavailable) -> State? {
        guard let id = UUIDv7(orderID) else { return nil }
        let query: String = eventID.map { "?event=\($0.percentEncoded)" } ?? ""
        var request: HTTPClient.Request = HTTPClient.Request(
            "GET",
            "\(url)/orders/\(id)/state\(query)",
            headers: authorization
        )
        request.timeoutSource = nil
        let response: HTTPClient.Response = try await send(request, accepting: [404])
        do {
            let fields: JSONObject = try JSONObject(body: response.body)
            if fields["code"] == .string("unknown_order") { return nil }
            return State(
                order: try Order(fields),
                status: try fields.string("status"),
                payment: try fields["payment"].map { try OrderPayment($0) },
                lacksEvent: fields["has_event"] == .bool(false),
                hasUnclearRefund: fields["has_unclear_refund"] == .bool(true),
                serviceStartedAt: fields["service_started_at"]?.string.flatMap { Timestamp($0) }
            )
        } catch {
            throw ServerUnavailable("order.service.url is not the address of an order service", usesAttempt: false)
        }
    }

    private var authorization: [(String, String)] { key.map { [("Authorization", "Bearer \($0)")] } ?? [] }

    private func send(
        _ request: HTTPClient.Request,
        accepting statuses: [Int]
    ) async throws(ServerUnavailable) -> HTTPClient.Response {
        let response: HTTPClient.Response = try await client.send(request, accepting: statuses + [401, 403])
        guard [401, 403].contains(response.status) else { return response }
        throw ServerUnavailable(
            "the server returned \(response.status): it needs an API key with the scope orders:write; "
                + "correct order.service.key (ORDER_SERVICE_KEY)",
            retryAfter: response.retryAfter,
            usesAttempt: false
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
        let headers = [("Content-Type", "application/json")] + authorization
        var request = HTTPClient.Request("POST", "\(url)/orders/\(id)/\(action)", headers: headers, body: body)
        request.timeoutSource = nil
        let response = try await send(request, accepting: [404, 409, 422])
        if response.status < 300 { return .done(success) }
        // The problem document names fields and rules, but no values.
        let problem = try? JSONObject(body: response.body)
        let rule = problem?["errors"]?.array?.first?.object?.members.compactMap(\.value.string).joined(separator: " ")
        let detail = rule ?? problem?["detail"]?.string ?? "Status \(response.status)."
        return response.status == 409 ? .rejected(detail) : .deadLetter("cannot \(action): \(detail)")
    }
}
