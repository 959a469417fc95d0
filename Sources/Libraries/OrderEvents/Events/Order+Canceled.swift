extension Order {
    /// The shop canceled an order: the body of `order.canceled`. It can arrive before the order's `order.created`.
    @dynamicMemberLookup
    public struct Canceled: EventPayload, Equatable {
        /// The CloudEvents type.
        public static let eventType: String = "order.canceled"

        /// The whole order.
        public var order: Order
        /// The id of the order's event `order.created`.
        public var createdEventID: String
        /// The shop's reason, if given. It is free text, so it is never logged.
        public var reason: String?
        /// The time of the cancellation, as RFC 3339 in UTC with milliseconds.
        public var canceledAt: String
        /// Whether the customer gets a message. The body has this member only if it is false.
        public var notify: Bool = true

        /// Creates the event for an order.
        public init(_ order: Order, createdEventID: String, reason: String? = nil, canceledAt: Timestamp) {
            self.order = order
            self.createdEventID = createdEventID
            self.reason = reason
            self.canceledAt = canceledAt.text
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
            reason = try fields.optionalString("reason")
            canceledAt = try fields.string("canceled_at")
            notify = fields["notify"] != .bool(false)
        }

        /// The body of the event; the same cancellation always gives the same bytes.
        public func json() -> [UInt8] {
            JSONWriter.object { writer in
                order.write(to: &writer)
                writer.member("order_id", order.id)
                writer.member("created_event_id", createdEventID)
                writer.member("reason", reason)
                writer.member("notify", notify ? nil : false)
                writer.member("canceled_at", canceledAt)
            }
        }
    }
}
