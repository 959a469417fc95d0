import Logging
import OrderEvents
import ServiceKit

/// Keeps the sums of each order's payments and refunds, in the transaction that stores the event.
///
/// The status is an indexed expression instead of a column, so a cancellation or a rejection cannot leave it outdated.
enum Payments {
    /// `OrderPayment.Status`. This text and ``isIndexed`` are part of the migration: a change needs new indexes.
    static let status: String = """
        (CASE WHEN COALESCE(paid_minor, 0) - COALESCE(refunded_minor, 0)
                > CASE WHEN status = 'canceled' OR status = 'rejected' THEN 0 ELSE total_minor END THEN 'refund_due'
            WHEN total_minor = 0 OR paid_minor - COALESCE(refunded_minor, 0) = total_minor THEN 'paid'
            WHEN paid_minor IS NULL THEN 'unpaid'
            WHEN refunded_minor >= paid_minor THEN 'refunded'
            ELSE 'partial' END)
        """
    /// All but the unpaid orders, so that the indexes cost a shop without payments nothing.
    private static let isIndexed: String = "(paid_minor IS NOT NULL OR total_minor = 0)"

    static let migration: Migration = Migration(
        "payments-1",
        sql: """
            ALTER TABLE orders ADD COLUMN paid_minor BIGINT;
            ALTER TABLE orders ADD COLUMN refunded_minor BIGINT;
            CREATE INDEX orders_payment ON orders (\(status), id) WHERE \(isIndexed);
            CREATE INDEX orders_payment_status ON orders (\(status), status, id) WHERE \(isIndexed);
            CREATE TABLE expired_payments (
                order_id TEXT NOT NULL,
                event_id TEXT NOT NULL,
                key TEXT,
                PRIMARY KEY (order_id, event_id)
            ) WITHOUT ROWID;
            CREATE TABLE last_start (at_ms BIGINT NOT NULL);
            INSERT INTO last_start VALUES (0);
            CREATE TABLE uncounted_orders (order_id TEXT PRIMARY KEY) WITHOUT ROWID;
            INSERT INTO uncounted_orders SELECT id FROM orders WHERE id IN (
                SELECT subject FROM events WHERE type IN ('payment.completed', 'payment.refunded')
                UNION SELECT order_id FROM expired_events WHERE type IN ('payment.completed', 'payment.refunded')
            );
            """
    )

    static func condition(_ value: OrderPayment.Status, usingIndex: Bool = true) -> SQLStatement {
        let index: String = usingIndex && value != .unpaid ? " AND \(isIndexed)" : ""
        return "\(unescaped: status) = \(value.rawValue)\(unescaped: index)"
    }

    /// Adds events that are new in the log to the sums. Needs the exclusive lock.
    ///
    /// - Returns: By the id of each event that has added nothing, the reason.
    static func count(_ events: [StoredEvent], in tx: Transaction) throws -> [String: String] {
        let events: [StoredEvent] = events.filter { PaymentEvent.types.contains($0.type) }
        guard !events.isEmpty else { return [:] }
        // The log no longer recognizes a repeat after `event.retention`.
        let expired: SQLStatement = """
            SELECT id FROM events LEFT JOIN event_keys AS posted ON posted.event_id = id
            JOIN expired_payments AS old ON order_id = subject AND (old.event_id = id OR old.key = posted.key)
            WHERE id \(in: events.map(\.id))
            """
        let repeats: Set<String> = Set(try tx.query(sql: expired, as: String.self))
        let new: [Entry] = try events.filter { !repeats.contains($0.id) }
            .map { ($0.id, $0.subject, PaymentEvent(type: $0.type, data: try JSONValue($0.body))) }
        return try add(new, in: tx).merging(repeats.map { ($0, "it is a repeat") }) { $1 }
    }

    private typealias Entry = (id: String, order: String, event: PaymentEvent?)

    private static func add(_ entries: [Entry], in tx: Transaction) throws -> [String: String] {
        let byOrder: [String: [Entry]] = Dictionary(grouping: entries, by: \.order)
        let select: SQLStatement =
            "SELECT id, total_minor, currency, paid_minor, refunded_minor FROM orders WHERE id \(in: Array(byOrder.keys))"
        var problems: [String: String] = [:]
        for row in try tx.query(sql: select) {
            let (order, total): (String, Money) = (try row.text("id"), try row.value("total_minor", as: Money.self))
            var sums: PaymentEvent.Sums = try PaymentEvent.Sums(row: row)
            for case (let id, _, let event?) in byOrder[order] ?? [] {
                let problem: PaymentEvent.Problem? = sums.add(event, total: total, currency: try row.text("currency"))
                problems[id] = problem?.reason
                if !event.isLenient { try UnclearPayments.record(event, id: id, order: order, problem, in: tx) }
            }
            try tx.enqueue(
                sql:
                    "UPDATE orders SET paid_minor = \(sums.paid), refunded_minor = \(sums.refunded) WHERE id = \(order)"
            )
        }
        return problems
    }

    /// Counts the payments that an earlier release has stored, and records the start for the deadlines. Each instance
    /// finishes this before it accepts requests.
    static func start(_ database: Database, logger: Logger) async throws {
        let log: OutageLog = OutageLog(
            began: "Counting payments failed; retrying",
            ended: "Counting payments again",
            logger: logger
        )
        var (isFinished, failures): (Bool, Int) = (false, 0)
        while !isFinished {
            do {
                isFinished = try await database.write(timeout: .seconds(30)) { try recountBatch(in: $0) }
                failures = 0
                log.succeeded()
            } catch let error as DatabaseError where error.isOutage && failures < 60 {
                failures += 1
                log.failed(["error": "\(error)"])
                try await Task.sleep(for: .seconds(1))
            }
        }
    }

    private static func recountBatch(in tx: Transaction) throws -> Bool {
        let ids: [String] = try tx.query(
            sql: "SELECT order_id FROM uncounted_orders ORDER BY 1 LIMIT 200",
            as: String.self
        )
        try tx.enqueue(sql: "UPDATE last_start SET at_ms = \(Timestamp.now)")
        guard !ids.isEmpty else { return true }
        // An expired event has no amount, and comes first.
        let select: SQLStatement = """
            SELECT 0 AS at_ms, '' AS id, type, order_id, '{}' AS body FROM expired_events WHERE order_id \(in: ids)
            UNION ALL SELECT at_ms, id, type, subject, body FROM events
            WHERE subject \(in: ids) AND type \(in: PaymentEvent.types) ORDER BY 1, 2, 3
            """
        let entries: [Entry] = try tx.query(sql: select)
            .map {
                try (
                    $0.text("id"), $0.text("order_id"),
                    PaymentEvent(type: $0.text("type"), data: $0.json("body"), isLenient: true)
                )
            }
        try tx.enqueue(sql: "UPDATE orders SET paid_minor = NULL, refunded_minor = NULL WHERE id \(in: ids)")
        _ = try add(entries, in: tx)
        try tx.enqueue(sql: "DELETE FROM uncounted_orders WHERE order_id \(in: ids)")
        return false
    }
}

extension PaymentEvent.Sums {
    init(row: Row) throws {
        self.init(paid: try row.integerIfPresent("paid_minor"), refunded: try row.integerIfPresent("refunded_minor"))
    }
}
