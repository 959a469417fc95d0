/// A short order exceeds the stock: version 1 of `inventory.rejected`. ``Order/Rejected`` also reads baskets.
///
/// It contains the customer's address, so that a consumer can notify the customer without the order itself.
public struct ShortOrderRejected: EventPayload, Hashable {
    /// The CloudEvents type.
    public static let eventType = "inventory.rejected"

    /// The id of the order.
    public var orderID: String
    /// The customer.
    public var userID: Int64
    /// The product.
    public var productID: Int64
    /// The name of the product.
    public var productName: String
    /// The quantity ordered.
    public var quantity: Int
    /// The stock at that time.
    public var remaining: Int64
    /// The price of the whole order.
    public var total: Money
    /// ISO 4217.
    public var currency: String
    /// The time of the rejection, as RFC 3339 in UTC with milliseconds.
    public var rejectedAt: String
    /// The customer's email address, if given; personal data, never logged.
    public var email: String?
    /// The customer's telephone number, if given; personal data, never logged.
    public var phone: String?
    /// See ``Order/isErased``.
    package var isErased: Bool = false

    /// Creates the event for an order.
    public init(_ order: ShortOrderCreated, productName: String, remaining: Int64, rejectedAt: Timestamp) {
        orderID = order.id
        userID = order.userID
        productID = order.productID
        self.productName = productName
        quantity = order.quantity
        self.remaining = remaining
        total = order.total
        currency = order.currency
        self.rejectedAt = rejectedAt.text
        email = order.email
        phone = order.phone
        isErased = order.isErased
    }

    /// The id of the order.
    public var subject: String { orderID }

    /// Reads the body of an event; unknown members are ignored.
    public init(json body: [UInt8], version: Int) throws {
        let fields = try JSONObject(body: body)
        orderID = try fields.string("order_id")
        userID = try fields.integer("user_id")
        productID = try fields.integer("product_id")
        productName = try fields.string("product_name")
        quantity = Int(try fields.integer("quantity"))
        remaining = try fields.integer("remaining")
        total = try fields.money("total")
        currency = try fields.string("currency")
        rejectedAt = try fields.string("rejected_at")
        email = try fields.optionalString("email")
        phone = try fields.optionalString("phone")
        isErased = fields["erased"] == .bool(true)
    }

    /// The body of the event; the same rejection always gives the same bytes.
    public func json() -> [UInt8] {
        JSONWriter.object { writer in
            writer.member("order_id", orderID)
            writer.member("user_id", userID)
            writer.member("product_id", productID)
            writer.member("product_name", productName)
            writer.member("quantity", quantity)
            writer.member("remaining", remaining)
            writer.member("total", total)
            writer.member("currency", currency)
            writer.member("rejected_at", rejectedAt)
            writer.member("email", email)
            writer.member("phone", phone)
            if isErased { writer.member("erased", true) }
        }
    }
}
