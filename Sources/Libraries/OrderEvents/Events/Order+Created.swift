extension Order {
    /// A customer placed an order: the body of `order.created`, in version 1 (a short order) or 2 (a basket).
    @dynamicMemberLookup
    public struct Created: EventPayload, Equatable {
        /// The CloudEvents type.
        public static let eventType: String = ShortOrderCreated.eventType
        /// The newest version that this type reads.
        public static let eventVersion: Int = 2

        /// The order.
        public var order: Order

        /// Creates the event of an order.
        public init(_ order: Order) {
            self.order = order
        }

        /// A property of the order, such as `items` or `total`.
        @inlinable
        public subscript<Value>(dynamicMember property: KeyPath<Order, Value>) -> Value { order[keyPath: property] }

        /// The id of the order.
        public var subject: String { order.id }

        /// 1 for a short order, otherwise 2.
        public var encodedEventVersion: Int { order.shortForm == nil ? 2 : 1 }

        /// Reads the body of an event; unknown members are ignored.
        public init(json body: [UInt8], version: Int) throws {
            order = try version == 1 ? Order(ShortOrderCreated(json: body, version: 1)) : Order(JSONObject(body: body))
        }

        /// The body of the event; the same order always gives the same bytes.
        public func json() -> [UInt8] {
            order.shortForm?.json() ?? JSONWriter.object(order.write)
        }
    }
}
