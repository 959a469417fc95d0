import OrderEvents
import RabbitMQ
import ServiceKit

/// What inventory has done with an order. Its events can arrive in any order, and an edited event has a new id, so the
/// receipts of the events are not sufficient.
struct Reservation: Sendable {
    enum Status: String, SQLConvertible {
        case reserved, rejected, canceled
    }

    static let columns: SQLStatement = "order_id, status, detail, products, uncounted"

    let status: Status
    /// The line for the order's journey.
    let detail: String
    /// What is currently taken out of the stock.
    var products: [Order.Product] = []
    /// The products that were unlimited. If one is counted now, a cancellation does not add to its stock.
    var uncounted: [Order.Product] = []

    /// The result of the order's `order.created`.
    var result: HandlerResult { status == .rejected ? .rejected(detail) : .done(detail) }

    static func select(_ orderIDs: [String]) -> SQLStatement {
        "SELECT \(sql: columns) FROM reservations WHERE order_id \(in: orderIDs)"
    }

    static func store(_ reservations: [ExactText: Reservation], in tx: Transaction) throws {
        let json = Order.Product.json
        try tx.enqueue(
            sql: """
                INSERT INTO reservations (\(sql: columns))
                \(rows: reservations.map { [$0.text, $1.status, $1.detail, json($1.products), json($1.uncounted)] })
                ON CONFLICT (order_id) DO UPDATE SET status = excluded.status, detail = excluded.detail,
                    products = excluded.products, uncounted = excluded.uncounted
                """
        )
    }
}

extension Reservation {
    init(_ row: Row) throws {
        self.init(
            status: try row.value("status", as: Status.self),
            detail: try row.text("detail"),
            products: try Order.Product.list(json: row.text("products")),
            uncounted: try Order.Product.list(json: row.text("uncounted"))
        )
    }
}

extension EventContext {
    /// The status that the order service has stored, on an `order.created` that is sent again after inventory has lost
    /// data. Nil if inventory has to decide.
    var storedDecision: Reservation.Status? {
        envelope.properties.headers["order-status"]?.text.flatMap(Reservation.Status.init)
    }
}
