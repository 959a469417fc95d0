import Hummingbird
import OrderEvents
import ServiceKit

/// The payments and refunds that an operator has to post again, because their amount or their order is unknown.
enum UnclearPayments {
    static let migration: Migration = Migration(
        "payments-2",
        sql: """
            CREATE TABLE unclear_amounts (
                order_id TEXT NOT NULL,
                event_id TEXT NOT NULL,
                type TEXT NOT NULL,
                reason TEXT NOT NULL,
                is_replaced BIGINT NOT NULL,
                PRIMARY KEY (order_id, event_id)
            ) WITHOUT ROWID;
            CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
            """
    )

    /// A clear event replaces the order's unclear ones of the same type.
    static func record(
        _ event: PaymentEvent,
        id: String,
        order: String,
        _ problem: PaymentEvent.Problem?,
        in tx: Transaction
    ) throws {
        let type: String = event.isRefund ? PaymentEvent.refunded : PaymentEvent.completed
        guard let problem else {
            return try tx.enqueue(
                sql: "UPDATE unclear_amounts SET is_replaced = 1 WHERE order_id = \(order) AND type = \(type)"
            )
        }
        try tx.enqueue(
            sql:
                "INSERT INTO unclear_amounts VALUES (\(order), \(id), \(type), \(problem.reason), 0) ON CONFLICT DO NOTHING"
        )
    }

    /// The errors for the dead letters, by the id of the event.
    static func errors(of orders: [String], in tx: Transaction) throws -> [String: String] {
        let select: SQLStatement =
            "SELECT event_id, type, reason, is_replaced FROM unclear_amounts WHERE order_id \(in: orders)"
        return try tx.query(sql: select, as: (String, String, String, Bool).self)
            .reduce(into: [:]) { errors, row in
                errors[row.0] =
                    "this \(row.1) counts as 0, because \(row.2): \(row.3 ? "unless the order's later one has replaced it, " : "")"
                    + "post the amount again as a number in data.amount, in the order's currency and with a new key, and discard this dead letter"
            }
    }

    static func hasRefund(of order: String, in tx: Transaction) throws -> Bool {
        let select: SQLStatement = """
            SELECT 1 FROM unclear_amounts WHERE order_id = \(order) AND type = \(PaymentEvent.refunded) AND is_replaced = 0
            """
        return try tx.queryOne(sql: select) != nil
    }

    /// - Parameter order: One of those with the reference. The reference itself is not copied, because it can be erased.
    static func recordAmbiguous(order: String, in tx: Transaction) throws {
        try tx.enqueue(
            sql: """
                INSERT INTO ambiguous_payments VALUES (\(order), \(Timestamp.now))
                ON CONFLICT (order_id) DO UPDATE SET at_ms = excluded.at_ms
                """
        )
    }

    static func addRoute(to router: Router<ServiceRequestContext>, database: Database) {
        router.get("/payments/ambiguous") { _, _ in
            // With a plain join, SQLite would read the references of all orders in order to group them.
            let select: SQLStatement = """
                SELECT reference FROM ambiguous_payments CROSS JOIN orders
                WHERE id = order_id AND at_ms > \(Timestamp.now + .seconds(-7 * 86_400)) AND reference IS NOT NULL
                GROUP BY reference ORDER BY MAX(at_ms) DESC LIMIT 100
                """
            let references: [String] = try await database.read(timeout: .seconds(10)) {
                try $0.query(sql: select, as: String.self)
            }
            return Response.json { $0.member("references", JSONValue.array(references.map { .string($0) })) }
        }
    }
}
