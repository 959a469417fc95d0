/// An order with one or more lines. Each of its events, such as ``Created``, contains the whole order.
public struct Order: Equatable, Sendable {
    /// One line of an order. Several lines can have the same SKU.
    public struct Item: Codable, Hashable, Sendable {
        /// The product, 1 to 64 characters. `product_id` 1 of a short order is `"1"`.
        public var sku: String
        /// The name that the customer saw, if given.
        public var name: String?
        /// At least 1.
        public var quantity: Int
        /// The price of one unit.
        public var price: Money

        /// Creates a line.
        public init(sku: String, name: String? = nil, quantity: Int, price: Money) {
            self.sku = sku
            self.name = name
            self.quantity = quantity
            self.price = price
        }

        /// ``price`` times ``quantity``. It is exact for every order that the order service accepts.
        public var total: Money { price.times(quantity) ?? Money(minorUnits: .max) }
    }

    /// A UUIDv7 in lower case; each event has an id of its own.
    public var id: String
    /// The shop's own order number, if given. It need not be unique.
    public var reference: String?
    /// Nil for a guest. `user_id` 123 of a short order is `"123"`.
    public var customerID: String?
    /// 1 to 2,000 lines.
    public var items: [Item]
    /// The shipping charge.
    public var shipping: Money = Money(minorUnits: 0)
    /// The tax. The prices do not include it, unless ``isTaxIncluded`` is true.
    public var tax: Money = Money(minorUnits: 0)
    /// Whether the prices and the shipping charge include ``tax``, so that ``total`` does not add it.
    public var isTaxIncluded: Bool = false
    /// The discount on the whole order, as a positive amount.
    public var discount: Money = Money(minorUnits: 0)
    /// The lines plus shipping and any tax that they do not include, minus the discount. It is what the customer pays, so
    /// the shop's rounding can make it differ from that sum, by up to 100 of the currency's smallest unit.
    public var total: Money
    /// ISO 4217, in upper case.
    public var currency: String
    /// The time at which the order was accepted, as RFC 3339 in UTC with milliseconds.
    public var createdAt: String
    /// The customer's name, if given; personal data, never logged.
    public var name: String?
    /// The customer's email address, if given; personal data, never logged.
    public var email: String?
    /// The customer's telephone number, if given; personal data, never logged.
    public var phone: String?
    /// The customer's language, such as `en-GB`, if given.
    public var language: String?
    /// The shop's own data, unchanged; personal data, never logged.
    public var metadata: JSONObject?
    /// Whether `orderctl erase` has removed the personal data. Do not contact the customer about such an order.
    public var isErased: Bool = false
    /// Whether it was placed with a top-level `product_id`. This affects only how it is written.
    public package(set) var isShort: Bool = false

    /// Creates an order. Set the optional properties afterwards.
    public init(id: String, customerID: String?, items: [Item], total: Money, currency: String, createdAt: String) {
        self.id = id
        self.customerID = customerID
        self.items = items
        self.total = total
        self.currency = currency
        self.createdAt = createdAt
    }

    /// The sum of the quantities, at most 1,000,000.
    public var units: Int { items.reduce(0) { $0 + $1.quantity } }
}

extension Order {
    package static let maxLines: Int = 2_000
    /// The most ``units`` that the order service accepts. Other publishers may exceed this limit.
    public static let maxUnits: Int = 1_000_000
    /// The limit of each price, and of shipping, tax and discount.
    package static let maxAmount: Money = Money(minorUnits: 100_000_000_000)
    /// The largest ``total`` that the order service accepts.
    public static let maxTotal: Money = Money(minorUnits: 1_000_000_000_000)
}
