extension Order {
    /// Inventory has reserved an order: the body of `order.reserved`. The order service publishes it only if
    /// `event.types` lists it. It can arrive before the order's `order.created`.
    @dynamicMemberLookup
    public struct Reserved: EventPayload, Equatable {
        /// The CloudEvents type.
        public static let eventType: String = "order.reserved"

        /// The whole order.
        public var order: Order
        /// The id of the order's event `order.created`.
        public var createdEventID: String
        /// The time at which the status changed, as RFC 3339 in UTC with milliseconds.
        public var reservedAt: String

        /// Creates the event for an order.
        public init(_ order: Order, createdEventID: String, reservedAt: Timestamp) {
            self.order = order
            self.createdEventID = createdEventID
            self.reservedAt = reservedAt.text
        }

        /// A property of the order, such as `items` or `total`.
        public subscript<Value>(dynamicMember property: KeyPath<Order, Value>) -> Value { order[keyPath: property] }

        /// The id of the order.
        public var subject: String { order.id }

        /// Reads the body of an event; unknown members are ignored.
        public init(json body: [UInt8], version: Int) throws {
            let fields = try JSONObject(body: body)
            order = try Order(fields)
            createdEventID = try fields.string("created_event_id")
            reservedAt = try fields.string("reserved_at")
        }

        /// The body of the event; the same reservation always gives the same bytes.
        public func json() -> [UInt8] {
            JSONWriter.object { writer in
                order.write(to: &writer)
                writer.member("order_id", order.id)
                writer.member("created_event_id", createdEventID)
                writer.member("reserved_at", reservedAt)
            }
        }
    }
}
