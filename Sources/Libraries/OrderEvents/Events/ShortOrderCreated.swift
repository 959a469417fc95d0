/// A customer placed a short order: version 1 of `order.created`. ``Order/Created`` also reads baskets.
public struct ShortOrderCreated: EventPayload, Hashable {
    /// The CloudEvents type.
    public static let eventType = "order.created"

    /// The id of the order, a UUIDv7 in lower case; the event has an id of its own.
    public var id: String
    /// The customer, at least 1.
    public var userID: Int64
    /// The product, at least 1.
    public var productID: Int64
    /// 1 to 10,000.
    public var quantity: Int
    /// The price of one item.
    public var price: Money
    /// ``price`` times ``quantity``.
    public var total: Money
    /// ISO 4217.
    public var currency: String
    /// The time at which the order was accepted, as RFC 3339 in UTC with milliseconds.
    public var createdAt: String
    /// The customer's email address, if given; personal data, never logged.
    public var email: String?
    /// The customer's telephone number, if given; personal data, never logged.
    public var phone: String?
    /// See ``Order/isErased``.
    package var isErased: Bool = false

    /// Creates the event of an order.
    public init(
        id: String,
        userID: Int64,
        productID: Int64,
        quantity: Int,
        price: Money,
        total: Money,
        currency: String = "USD",
        createdAt: String,
        email: String? = nil,
        phone: String? = nil
    ) {
        self.id = id
        self.userID = userID
        self.productID = productID
        self.quantity = quantity
        self.price = price
        self.total = total
        self.currency = currency
        self.createdAt = createdAt
        self.email = email
        self.phone = phone
    }

    /// The id of the order.
    public var subject: String { id }

    /// Reads the body of an event; unknown members are ignored.
    public init(json body: [UInt8], version: Int) throws {
        try self.init(JSONObject(body: body))
    }

    package init(_ fields: JSONObject) throws {
        id = try fields.string("id")
        userID = try fields.integer("user_id")
        productID = try fields.integer("product_id")
        quantity = Int(try fields.integer("quantity"))
        price = try fields.money("price")
        total = try fields.money("total")
        currency = try fields.string("currency")
        createdAt = try fields.string("created_at")
        email = try fields.optionalString("email")
        phone = try fields.optionalString("phone")
        isErased = fields["erased"] == .bool(true)
    }

    /// The body of the event; the same order always gives the same bytes.
    public func json() -> [UInt8] {
        JSONWriter.object { writer in
            writer.member("id", id)
            writeDetails(to: &writer)
            writer.member("email", email)
            writer.member("phone", phone)
            if isErased { writer.member("erased", true) }
        }
    }

    /// The order as one line of the log, without its id and personal data: `{"user_id": 123, "product_id": 1, …}`.
    public var summary: String {
        var writer = JSONWriter(spaced: true)
        writer.object { writeDetails(to: &$0) }
        return String(decoding: writer.bytes, as: UTF8.self)
    }

    /// These members are also logged and returned to HTTP clients, so personal data belongs in `json()`.
    package func writeDetails(to writer: inout JSONWriter) {
        writer.member("user_id", userID)
        writer.member("product_id", productID)
        writer.member("quantity", quantity)
        writer.member("price", price)
        writer.member("total", total)
        writer.member("currency", currency)
        writer.member("created_at", createdAt)
    }
}
