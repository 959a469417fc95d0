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
    /// A reservation can have 2,000 products.
    private static let pageSize: Int = 500

    let status: Status
    /// The line for the order's journey.
    let detail: String
    /// What is currently taken out of the stock.
    var products: [Order.Product] = []
    /// The products that were unlimited, or were those of the sample. If one is counted now, a cancellation does not add to its stock.
    var uncounted: [Order.Product] = []

    /// The result of the order's `order.created`.
    var result: HandlerResult { status == .rejected ? .rejected(detail) : .done(detail) }

    static func select(_ orderIDs: [String]) -> SQLStatement {
        "SELECT \(sql: columns) FROM reservations WHERE order_id \(in: orderIDs)"
    }

    /// Visits the orders that are reserved and not shipped.
    static func forEachOpen(in tx: Transaction, _ body: (_ orderID: String, Reservation) throws -> Void) throws {
        var last = ""
        while case let rows = try tx.query(sql: selectOpen(after: last)), !rows.isEmpty {
            for row in rows {
                last = try row.text("order_id")
                try body(last, Reservation(row))
            }
        }
    }

    private static func selectOpen(after orderID: String) -> SQLStatement {
        """
        SELECT \(sql: columns) FROM reservations WHERE order_id > \(orderID) AND status = 'reserved'
            AND NOT EXISTS (SELECT 1 FROM shipments WHERE shipments.order_id = reservations.order_id)
        ORDER BY order_id LIMIT \(unescaped: String(pageSize))
        """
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
