import OrderEvents
import ServiceKit

/// One row of the table `orders`.
struct StoredOrder: Equatable, Sendable {
    let order: Order
    /// The id of its `order.created`, the same however often that is published.
    let eventID: String
    var payment: OrderPayment
    var status: OrderStatus = .accepted
    var statusReason: String?
    /// False while `order.created` is in the outbox.
    var isPublished: Bool = false

    var id: String { order.id }
}

extension StoredOrder {
    static let select: SQLStatement = """
        SELECT orders.id AS id, status, status_reason, orders.event_id AS event_id, event_version, accepted_ms,
            customer_id, reference, currency, shipping_minor, tax_minor, discount_minor, total_minor, name, email,
            phone, language, metadata, items, is_erased, is_tax_included, outbox.event_id AS unpublished,
            paid_minor, refunded_minor, \(unescaped: Payments.status) AS payment
        FROM orders LEFT JOIN outbox ON outbox.event_id = orders.event_id
        """

    static func find(_ id: String, in tx: Transaction) throws -> StoredOrder? {
        try tx.queryOne(sql: "\(sql: select) WHERE orders.id = \(id)").map(StoredOrder.init(row:))
    }

    /// Those of the orders that exist, by id.
    static func find(_ ids: [String], in tx: Transaction) throws -> [ExactText: StoredOrder] {
        guard !ids.isEmpty else { return [:] }
        return try tx.query(sql: "\(sql: select) WHERE orders.id \(in: ids)").keyed(by: "id", StoredOrder.init)
    }

    /// - Parameter orders: New orders, each with the `order.created` that its row refers to.
    static func insert(_ orders: [(Order, StoredEvent)], in tx: Transaction) throws {
        let rows: [[any SQLConvertible]] = orders.map { order, event in
            [
                order.id, OrderStatus.accepted.rawValue, event.id, event.version, event.at, event.traceparent,
                order.customerID, order.reference, order.name, order.email, order.phone, order.language,
                order.currency, order.shipping, order.tax, order.isTaxIncluded, order.discount, order.total,
                order.storedMetadata, order.storedItems,
            ]
        }
        try tx.enqueueInsert(
            sql: """
                INSERT INTO orders (id, status, event_id, event_version, accepted_ms, traceparent,
                    customer_id, reference, name, email, phone, language,
                    currency, shipping_minor, tax_minor, is_tax_included, discount_minor, total_minor,
                    metadata, items) \(rows: rows)
                """
        )
    }

    /// Reads a row of ``select``.
    init(row: Row) throws {
        var order = Order(
            id: try row.text("id"),
            customerID: try row.textIfPresent("customer_id"),
            items: try Order.Item.list(row.json("items")),
            total: Money(minorUnits: try row.integer("total_minor")),
            currency: try row.text("currency"),
            createdAt: Timestamp(milliseconds: try row.integer("accepted_ms")).text
        )
        order.isShort = try row.integer("event_version") == 1
        order.reference = try row.textIfPresent("reference")
        order.shipping = Money(minorUnits: try row.integer("shipping_minor"))
        order.tax = Money(minorUnits: try row.integer("tax_minor"))
        order.isTaxIncluded = try row.integerIfPresent("is_tax_included") == 1
        order.discount = Money(minorUnits: try row.integer("discount_minor"))
        order.name = try row.textIfPresent("name")
        order.email = try row.textIfPresent("email")
        order.phone = try row.textIfPresent("phone")
        order.language = try row.textIfPresent("language")
        order.metadata = try row.json("metadata")?.object
        order.isErased = try row.integerIfPresent("is_erased") == 1
        self.init(
            order: order,
            eventID: try row.text("event_id"),
            payment: try OrderPayment(.init(rawValue: row.text("payment")) ?? .unpaid, PaymentEvent.Sums(row: row)),
            status: OrderStatus(rawValue: try row.text("status")) ?? .unknown,
            statusReason: try row.textIfPresent("status_reason"),
            isPublished: try row.textIfPresent("unpublished") == nil
        )
    }
}

extension Order {
    var storedItems: String { String(decoding: Item.json(items), as: UTF8.self) }
    var storedMetadata: String? { metadata.map { String(decoding: JSONValue.object($0).bytes, as: UTF8.self) } }
}
