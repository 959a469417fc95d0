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
    var parcel = Parcel()
    /// False while `order.created` is in the outbox.
    var isPublished: Bool = false

    var id: String { order.id }
}

extension StoredOrder {
    /// An order that is not stored yet, with the `order.created` that its row refers to.
    typealias NewOrder = (order: Order, event: StoredEvent)
    typealias Column<Source> = (name: String, value: @Sendable (Source) -> any SQLConvertible)

    /// The columns with text from the client. An erasure searches and rewrites these.
    static let textColumns: [Column<Order>] = [
        ("customer_id", { $0.customerID }),
        ("reference", { $0.reference }),
        ("name", { $0.name }),
        ("email", { $0.email }),
        ("phone", { $0.phone }),
        ("language", { $0.language }),
        ("metadata", { $0.metadata.map { String(decoding: JSONValue.object($0).bytes, as: UTF8.self) } }),
        ("items", { String(decoding: Order.Item.json($0.items), as: UTF8.self) }),
    ]

    private static let otherColumns: [Column<NewOrder>] = [
        ("id", { $0.order.id }),
        ("status", { _ in OrderStatus.accepted.rawValue }),
        ("event_id", { $0.event.id }),
        ("event_version", { $0.event.version }),
        ("accepted_ms", { $0.event.at }),
        ("traceparent", { $0.event.traceparent }),
        ("currency", { $0.order.currency }),
        ("shipping_minor", { $0.order.shipping }),
        ("tax_minor", { $0.order.tax }),
        ("is_tax_included", { $0.order.isTaxIncluded }),
        ("discount_minor", { $0.order.discount }),
        ("total_minor", { $0.order.total }),
    ]

    /// The columns that a new row has.
    private static let columnNames: [String] = otherColumns.map(\.name) + textColumns.map(\.name)

    static let select: SQLStatement = """
        SELECT \(unescaped: columnNames.map { "orders.\($0) AS \($0)" }.joined(separator: ", ")),
            status_reason, is_erased, carrier, tracking_number, tracking_url, outbox.event_id AS unpublished,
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

    static func insert(_ orders: [NewOrder], in tx: Transaction) throws {
        let rows: [[any SQLConvertible]] = orders.map { new in
            otherColumns.map { $0.value(new) } + textColumns.map { $0.value(new.order) }
        }
        try tx.enqueueInsert(
            sql: "INSERT INTO orders (\(unescaped: columnNames.joined(separator: ", "))) \(rows: rows)"
        )
    }

    /// Stores an order that an erasure has changed.
    static func update(_ order: Order, statusReason: String?, parcel: Parcel, in tx: Transaction) throws {
        let texts: [SQLStatement] = textColumns.map { "\(unescaped: $0.name) = \($0.value(order))" }
        try tx.enqueue(
            sql: """
                UPDATE orders SET \(sql: texts.joined(separator: ", ")), status_reason = \(statusReason),
                    is_erased = \(order.isErased), \(sql: parcel.assignments)
                WHERE id = \(order.id)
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
            parcel: try Parcel(row: row),
            isPublished: try row.textIfPresent("unpublished") == nil
        )
    }
}
