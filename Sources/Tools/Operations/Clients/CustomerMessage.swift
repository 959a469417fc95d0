import Curl
package import OrderEvents
import ServiceKit

/// A message to a customer that notification renders or sends again.
package struct CustomerMessage {
    /// The raw value is the first part of the names of the templates.
    package enum Kind: String, CaseIterable, Sendable {
        case confirmation = "order-created"
        case rejection = "inventory-rejected"
        case cancellation = "order-canceled"
        case shipment = "order-shipped"

        fileprivate var eventType: String { rawValue.replacing("-", with: ".") }

        /// For example `confirmation`.
        package var name: String {
            switch self {
            case .confirmation: "confirmation"
            case .rejection: "rejection"
            case .cancellation: "cancellation"
            case .shipment: "shipping notice"
            }
        }

        /// The messages that notification has sent about an order, and would send again.
        package static func resendable(for listed: ListedOrder) -> [Kind] {
            guard !listed.order.isErased else { return [] }
            let isConfirmed: Bool = listed.status != .rejected && listed.status != .canceled
            // Only the text of a result shows whether a message was sent.
            let types: [String?] = listed.journey.entries
                .filter { $0.service == service && $0.state == .done }
                .filter { UnsentMessage(result: $0.detail) != .skipped && $0.detail != JobCancellation.detail }
                .map { $0.eventType == Order.Reserved.eventType ? Order.Created.eventType : $0.eventType }
            return allCases.filter { types.contains($0.eventType) && ($0 != .confirmation || isConfirmed) }
        }
    }

    static let service: String = StandardService.notification.name

    let kind: Kind
    let version: Int
    let data: [UInt8]
    var stored: LoggedEvent?
}

extension CustomerMessage {
    /// Reads the order's event from the log, because only that has the customer's name, address and metadata.
    package init(_ kind: Kind, about order: UUIDv7, _ client: ServiceClient) async throws(CommandError) {
        let query = EventQuery(type: kind.eventType, subject: order.description)
        guard let event = try await client.firstEvent(query) else {
            guard try await client.order(order) != nil else {
                throw .negativeResult("Order \(order) does not exist.")
            }
            throw .negativeResult("The log has no event \(kind.eventType) of order \(order), so there is no message.")
        }
        guard event.data.object?["erased"] != .bool(true) else {
            throw .negativeResult("The customer's data in order \(order) was erased, so there is no message.")
        }
        self.init(kind: kind, version: event.version, data: event.data.bytes, stored: event)
    }

    /// The response to `POST /messages`.
    package struct Resent {
        package let json: JSONValue

        private var id: String { json.object?["id"]?.string ?? "" }
        /// False if the same copy was sent before.
        package var isSent: Bool { json.object?["sent"] == .bool(true) }

        package var text: String {
            isSent
                ? "\(json.object?["detail"]?.string ?? "Sent"), with the id \(id)."
                : "Nothing was sent: message \(id) is already such a copy."
        }
    }

    package func resend(
        to email: String?,
        key: String?,
        _ client: ServiceClient
    ) async throws(CommandError) -> Resent {
        try await client.checkLiveness(of: Self.service)
        let body: [UInt8] = request(["channel": email.map { _ in "email" }, "email": email, "key": key])
        let response: HTTPResponse
        do {
            response = try await client.send("POST", "/messages", to: Self.service, body: body, timeout: .seconds(60))
        } catch {
            throw CommandError(.unknownOutcome, error.message)
                .adding("The message may have been sent. Repeat the command: it sends no second copy.")
        }
        guard response.status == 200, let result = try? JSONValue(response.body) else {
            let error: CommandError = ServiceClient.error(response, from: Self.service)
            throw response.status == 504 ? CommandError(.unknownOutcome, error.message) : error
        }
        return Resent(json: result)
    }

    /// The body of `POST /messages`, which is also the input of `notification-worker render`.
    func request(_ choices: [String: String?]) -> [UInt8] {
        JSONWriter.object { writer in
            for (name, value) in choices { writer.member(name, value) }
            writer.member("event_id", stored?.id)
            writer.member("order_status", stored?.orderStatus?.rawValue)
            writer.member("type", kind.eventType)
            writer.member("version", version)
            writer.member("data", json: data)
        }
    }
}
