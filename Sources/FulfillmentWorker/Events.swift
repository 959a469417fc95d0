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

struct Shipment: EventPayload, Codable {
    static let eventType: String = "fulfillment.shipment"
    var orderID: String
    var parcel: Parcel?
}

/// The carrier's response.
struct Parcel: Codable {
    enum CodingKeys: String, CodingKey {
        case number = "tracking_number"
        case link = "tracking_url"
    }

    var number: String?
    var link: String?
}
