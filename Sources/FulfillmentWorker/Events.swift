import OrderEvents

/// Only its subject matters.
struct Payment: EventPayload, Codable {
    static let eventType: String = "payment.completed"
}

// The service's timers.

struct Deadline: EventPayload, Codable {
    static let eventType: String = "fulfillment.deadline"
    var orderID: String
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
