import OrderEvents
import ServiceKit

/// The order service counts its amount.
struct Payment: EventPayload, Codable {
    static let eventType: String = "payment.completed"
}

struct Refund: EventPayload, Codable {
    static let eventType: String = "payment.refunded"
}

// The service's timers.

struct Deadline: EventPayload, Codable {
    static let eventType: String = "fulfillment.deadline"
    var orderID: String
    /// Earlier than the timer's own time if `order.created` was handled after the deadline. Missing in release 1.1.0.
    var dueAt: Timestamp?
    var isExtended: Bool?
}

/// Asks the order service whether a parcel can be booked.
struct Check: EventPayload, Codable {
    static let eventType: String = "fulfillment.check"
    var orderID: String
    /// The payment or refund that the order service must have counted.
    var paymentID: String?
    var subject: String { orderID }

    /// A timer that is due at once: unlike a published event, it reaches only this service, and is in its backup.
    func schedule(in tx: Transaction) throws { try tx.schedule(self, at: .now, key: UUIDv7.next().description) }
}

struct Booking: EventPayload, Codable {
    static let eventType: String = "fulfillment.booking"
    var orderID: String
}

/// `orderctl erase` recognizes the names of the tracking data.
struct Shipment: EventPayload, Codable {
    enum CodingKeys: String, CodingKey {
        case orderID
        case number = "tracking_number"
        case link = "tracking_url"
    }

    static let eventType: String = "fulfillment.shipment"
    var orderID: String
    var number: String?
    var link: String?

    /// The link, if the order service accepts it.
    var validLink: String? { link.flatMap { $0.wholeMatch(of: /https?:\/\/\S+/) == nil ? nil : $0 } }
}

extension Shipment {
    /// Reads the body of the carrier's `2xx`. Some carriers report an error with that status, so this returns nil unless the
    /// body is empty, is an empty object, or has a tracking number or URL.
    init?(orderID: String, carrierReply body: [UInt8]) {
        self.init(orderID: orderID)
        if body.allSatisfy(" \t\r\n".utf8.contains) { return }
        guard case .object(let reply)? = try? JSONValue(body) else { return nil }
        switch reply[CodingKeys.number.rawValue] {
        case .string(let text) where !text.allSatisfy(\.isWhitespace): number = text
        case .number(let text) where text.wholeMatch(of: /[1-9][0-9]*/) != nil: number = text
        default: break
        }
        if case .string(let text) = reply[CodingKeys.link.rawValue] { link = text }
        guard reply.members.isEmpty || number != nil || validLink != nil else { return nil }
    }
}
