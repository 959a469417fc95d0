extension Order {
    /// An order exceeds the stock: the body of `inventory.rejected`, in version 1 (a short order) or 2 (a basket).
    @dynamicMemberLookup
    public struct Rejected: EventPayload, Equatable {
        /// The CloudEvents type.
        public static let eventType: String = ShortOrderRejected.eventType
        /// The newest version that this type reads.
        public static let eventVersion: Int = 2

        /// The whole order. Version 1 does not contain `created_at`, so that is the time in the order's id.
        public var order: Order
        /// The products with too little stock; at least one.
        public var shortages: [Shortage]
        /// The time of the rejection, as RFC 3339 in UTC with milliseconds.
        public var rejectedAt: String

        /// Creates the event for an order.
        public init(_ order: Order, shortages: [Shortage], rejectedAt: Timestamp) {
            self.order = order
            self.shortages = shortages
            self.rejectedAt = rejectedAt.text
        }

        /// A property of the order, such as `items` or `total`.
        public subscript<Value>(dynamicMember property: KeyPath<Order, Value>) -> Value { order[keyPath: property] }

        /// The id of the order.
        public var subject: String { order.id }

        /// 1 for a short order, otherwise 2.
        public var encodedEventVersion: Int { shortForm == nil ? 2 : 1 }

        /// Reads the body of an event; unknown members are ignored.
        public init(json body: [UInt8], version: Int) throws {
            guard version > 1 else {
                self.init(try ShortOrderRejected(json: body, version: version))
                return
            }
            try self.init(JSONObject(body: body))
        }

        /// The body of the event; the same rejection always gives the same bytes.
        public func json() -> [UInt8] {
            if let shortForm { return shortForm.json() }
            return JSONWriter.object { writer in
                order.write(to: &writer)
                writer.member("order_id", order.id)
                writer.member("shortages", objects: shortages) { writer, shortage in
                    writer.member("sku", shortage.sku)
                    writer.member("name", shortage.name)
                    writer.member("quantity", shortage.quantity)
                    writer.member("remaining", shortage.remaining)
                }
                writer.member("rejected_at", rejectedAt)
            }
        }

        private init(_ fields: JSONObject) throws {
            order = try Order(fields)
            rejectedAt = try fields.string("rejected_at")
            shortages = try (fields["shortages"]?.array ?? [])
                .map { element in
                    let fields = element.object ?? JSONObject()
                    return Shortage(
                        sku: try fields.string("sku"),
                        name: try fields.string("name"),
                        quantity: Int(try fields.integer("quantity")),
                        remaining: try fields.integer("remaining")
                    )
                }
            if shortages.isEmpty { throw UndecodableEvent("shortages is missing or empty") }
        }

        private init(_ short: ShortOrderRejected) {
            order = Order(
                ShortOrderCreated(
                    id: short.orderID,
                    userID: short.userID,
                    productID: short.productID,
                    quantity: short.quantity,
                    price: Money(minorUnits: short.total.minorUnits / Int64(max(1, short.quantity))),
                    total: short.total,
                    currency: short.currency,
                    createdAt: UUIDv7(short.orderID)?.timestamp.text ?? short.rejectedAt,
                    email: short.email,
                    phone: short.phone
                )
            )
            order.isErased = short.isErased
            let sku = String(short.productID)
            shortages = [
                Shortage(sku: sku, name: short.productName, quantity: short.quantity, remaining: short.remaining)
            ]
            rejectedAt = short.rejectedAt
        }

        private var shortForm: ShortOrderRejected? {
            guard let order = order.shortForm, let shortage = shortages.first, let time = Timestamp(rejectedAt) else {
                return nil
            }
            return ShortOrderRejected(
                order,
                productName: shortage.name,
                remaining: shortage.remaining,
                rejectedAt: time
            )
        }
    }

    /// A product of which an order needs more than is in stock.
    public struct Shortage: Codable, Hashable, Sendable {
        /// The product.
        public var sku: String
        /// Its name in the catalog.
        public var name: String
        /// The quantity ordered, in all lines together.
        public var quantity: Int
        /// The stock at that time.
        public var remaining: Int64

        /// Describes a shortage.
        public init(sku: String, name: String, quantity: Int, remaining: Int64) {
            self.sku = sku
            self.name = name
            self.quantity = quantity
            self.remaining = remaining
        }
    }
}
