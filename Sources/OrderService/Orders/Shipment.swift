import OrderEvents
import ServiceKit

/// The body of `POST /orders/{id}/ship`.
struct Shipment: Sendable {
    private let carrier: String?
    private let trackingNumber: String?
    private let trackingURL: String?
    private let notify: Bool?

    init(_ reader: inout FieldReader) {
        carrier = reader.identifier("carrier", limit: String.maxIdentifierLength)
        trackingNumber = reader.identifier("tracking_number", limit: String.maxIdentifierLength)
        // Messages to the customer contain it as a link.
        let rule = "must be an http or https URL of at most 2000 characters, without spaces"
        trackingURL = reader.text("tracking_url", rule) {
            $0.isOneLine(limit: 2_000) && $0.wholeMatch(of: /(?i)https?:\/\/[^\s\/?#]\S*/) != nil
        }
        notify = reader.boolean("notify")
    }

    /// The names of the given members that differ from the event of an earlier shipment.
    func differences(from earlier: JSONObject?) -> [String] {
        let texts: [(String, String?)] = [
            ("carrier", carrier), ("tracking_number", trackingNumber), ("tracking_url", trackingURL),
        ]
        return texts.filter { $1 != nil && $1 != earlier?[$0]?.string }.map(\.0)
            + (notify == (earlier?["notify"] == .bool(false)) ? ["notify"] : [])
    }

    func event(for stored: StoredOrder, at time: Timestamp) -> Order.Shipped {
        var event = Order.Shipped(stored.order, createdEventID: stored.eventID, shippedAt: time)
        (event.carrier, event.notify) = (carrier, notify ?? true)
        // The carrier's page would show the address that was erased.
        if !stored.order.isErased { (event.trackingNumber, event.trackingURL) = (trackingNumber, trackingURL) }
        return event
    }
}
