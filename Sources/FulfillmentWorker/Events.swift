import OrderEvents
import ServiceKit

/// Only its subject matters.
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
}

/// The carrier's response. The parcel is booked, so a member that cannot be read counts as missing.
struct Parcel: Decodable {
    let number: String?
    let link: String?

    init(from decoder: any Decoder) throws {
        let members = try decoder.container(keyedBy: Shipment.CodingKeys.self)
        let digits = try? members.decode(Int64.self, forKey: .number)
        let text = try? members.decode(String.self, forKey: .number)
        number = digits.map { String($0) } ?? (text?.allSatisfy(\.isWhitespace) == false ? text : nil)
        link = try? members.decode(String.self, forKey: .link)
    }
}
