// An order and its events have the same JSON with `Codable` as in a message. Workers do not use these conformances,
// because `JSONDecoder` is too slow.

extension Order: Codable {
    /// Reads an order with `items`, as in `order.canceled`.
    public init(from decoder: any Decoder) throws { try self.init(JSONObject(from: decoder)) }

    /// Writes all members, including the personal data.
    public func encode(to encoder: any Encoder) throws { try JSONValue(JSONWriter.object(write)).encode(to: encoder) }
}

extension Order.Created: Codable {
    /// Reads the body of the event, in either version.
    public init(from decoder: any Decoder) throws { self = try decoder.event(inVersion2: "items") }

    /// Writes the body of the event.
    public func encode(to encoder: any Encoder) throws { try JSONValue(json()).encode(to: encoder) }
}

extension Order.Rejected: Codable {
    /// Reads the body of the event, in either version.
    public init(from decoder: any Decoder) throws { self = try decoder.event(inVersion2: "shortages") }

    /// Writes the body of the event.
    public func encode(to encoder: any Encoder) throws { try JSONValue(json()).encode(to: encoder) }
}

extension Order.Canceled: Codable {
    /// Reads the body of the event.
    public init(from decoder: any Decoder) throws { self = try decoder.event() }

    /// Writes the body of the event.
    public func encode(to encoder: any Encoder) throws { try JSONValue(json()).encode(to: encoder) }
}

extension Order.Reserved: Codable {
    /// Reads the body of the event.
    public init(from decoder: any Decoder) throws { self = try decoder.event() }

    /// Writes the body of the event.
    public func encode(to encoder: any Encoder) throws { try JSONValue(json()).encode(to: encoder) }
}

extension Order.Shipped: Codable {
    /// Reads the body of the event.
    public init(from decoder: any Decoder) throws { self = try decoder.event() }

    /// Writes the body of the event.
    public func encode(to encoder: any Encoder) throws { try JSONValue(json()).encode(to: encoder) }
}

extension ShortOrderCreated: Codable {
    /// Reads the body of the event.
    public init(from decoder: any Decoder) throws { self = try decoder.event() }

    /// Writes the body of the event.
    public func encode(to encoder: any Encoder) throws { try JSONValue(json()).encode(to: encoder) }
}

extension ShortOrderRejected: Codable {
    /// Reads the body of the event.
    public init(from decoder: any Decoder) throws { self = try decoder.event() }

    /// Writes the body of the event.
    public func encode(to encoder: any Encoder) throws { try JSONValue(json()).encode(to: encoder) }
}

extension Decoder {
    /// - Parameter member: A member that only version 2 has.
    fileprivate func event<Event: EventPayload>(inVersion2 member: String? = nil) throws -> Event {
        let fields = try JSONObject(from: self)
        var writer = JSONWriter()
        writer.value(JSONValue.object(fields))
        return try Event(json: writer.bytes, version: member.flatMap { fields[$0] } == nil ? 1 : 2)
    }
}
