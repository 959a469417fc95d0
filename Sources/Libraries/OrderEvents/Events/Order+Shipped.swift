extension Order {
    /// The shop shipped an order: the body of `order.shipped`. It can arrive before the order's other events.
    @dynamicMemberLookup
    public struct Shipped: EventPayload, Equatable {
        /// The CloudEvents type.
        public static let eventType: String = "order.shipped"

        /// The whole order.
        public var order: Order
        /// The id of the order's event `order.created`.
        public var createdEventID: String
        /// The time at which the status changed, as RFC 3339 in UTC with milliseconds.
        public var shippedAt: String
        /// The carrier's name, if given.
        public var carrier: String?
        /// The parcel's number, if given; personal data, never logged.
        public var trackingNumber: String?
        /// An `http` or `https` URL, if given; personal data, never logged.
        public var trackingURL: String?
        /// Whether the customer gets a message.
        public var notify: Bool = true

        /// Creates the event for an order. Set the optional properties afterwards.
        public init(_ order: Order, createdEventID: String, shippedAt: Timestamp) {
            self.order = order
            self.createdEventID = createdEventID
            self.shippedAt = shippedAt.text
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
            shippedAt = try fields.string("shipped_at")
            carrier = try fields.optionalString("carrier")
            trackingNumber = try fields.optionalString("tracking_number")
            trackingURL = try fields.optionalString("tracking_url")
            notify = fields["notify"] != .bool(false)
        }

        /// The body of the event; the same shipment always gives the same bytes.
        public func json() -> [UInt8] {
            JSONWriter.object { writer in
                order.write(to: &writer)
                writer.member("order_id", order.id)
                writer.member("created_event_id", createdEventID)
                writer.member("carrier", carrier)
                writer.member("tracking_number", trackingNumber)
                writer.member("tracking_url", trackingURL)
                writer.member("notify", notify)
                writer.member("shipped_at", shippedAt)
            }
        }
    }
}
