import OrderEvents
import ServiceKit

/// Selects the orders that meet all conditions.
struct OrderFilter: Sendable {
    var status: OrderStatus?
    var payment: OrderPayment.Status?
    /// Only orders with an event that failed and has not been handled since.
    var isFailing: Bool = false
    /// Only orders whose journey has a dead letter of this event type.
    var deadLetteredType: String?
    var customerID: String?
    var reference: String?
    /// Only orders that were accepted at or after this time.
    var since: Timestamp?
    /// Only orders that were accepted before this time.
    var until: Timestamp?

    /// The query for the next rows, newest first.
    ///
    /// It reads one index in its order, so no page sorts the rest of the result. SQLite has no statistics, so `|| ''` and
    /// `+ 0` hide all indexes but the most selective one: that of the failures, the reference, the customer, the time, or the statuses.
    func query(after id: String?, count: Int, in tx: Transaction) throws -> SQLStatement {
        let failures: [SQLStatement] =
            [isFailing ? JourneyStore.isOpenFailure : nil, deadLetteredType.map(JourneyStore.isDeadLetter)]
            .compactMap(\.self)
        let isByTime =
            try (since ?? until) != nil && reference == nil && customerID == nil && failures.isEmpty
            && !hasRareStatus(in: tx)
        var conditions: [SQLStatement] = []
        if isByTime {
            let end = try position(after: id, in: tx)
            conditions.append("(accepted_ms, orders.id) < (\(end.time), \(end.id))")
            if let since { conditions.append("accepted_ms >= \(since)") }
        } else {
            // "z" sorts after every id.
            conditions.append("orders.id < \(id ?? "z")")
            if let since { conditions.append("accepted_ms + 0 >= \(since)") }
            if let until { conditions.append("accepted_ms + 0 < \(until)") }
        }
        if let payment {
            conditions.append(Payments.condition(payment, usingIndex: !isByTime && (reference ?? customerID) == nil))
        }
        var hasIndex = isByTime || !failures.isEmpty
        let columns = [("reference", reference), ("customer_id", customerID), ("status", status?.rawValue)]
        for case (let column, let value?) in columns {
            conditions.append("\(unescaped: column)\(sql: hasIndex ? " || ''" : "") = \(value)")
            hasIndex = true
        }
        if let failure = failures.first {
            conditions += failures.dropFirst()
                .map { "EXISTS (SELECT 1 FROM journey WHERE order_id = orders.id AND \(sql: $0))" }
            // Without the limit in the subquery, each page would read all failures.
            let ids: SQLStatement = """
                SELECT DISTINCT order_id FROM journey CROSS JOIN orders
                WHERE \(sql: failure) AND order_id < \(id ?? "z") AND orders.id = order_id
                    AND \(sql: conditions.joined(separator: " AND "))
                ORDER BY order_id DESC LIMIT \(count)
                """
            conditions = ["orders.id IN (\(sql: ids))"]
        }
        return """
            \(sql: StoredOrder.select) WHERE \(sql: conditions.joined(separator: " AND "))
            ORDER BY \(sql: isByTime ? "accepted_ms DESC, " : "")orders.id DESC LIMIT \(count)
            """
    }

    /// Whether so few orders have the statuses that it is faster to check their times. Otherwise, a search for the refunds of a
    /// year would read a million orders, and time out.
    private func hasRareStatus(in tx: Transaction) throws -> Bool {
        let conditions: [SQLStatement?] = [
            status.map { "status = \($0.rawValue)" },
            // Unpaid orders have no index.
            payment.flatMap { $0 == .unpaid ? nil : Payments.condition($0) },
        ]
        guard case let indexed = conditions.compactMap(\.self), !indexed.isEmpty else { return false }
        let many: SQLStatement =
            "SELECT 1 FROM orders WHERE \(sql: indexed.joined(separator: " AND ")) LIMIT 1 OFFSET 10000"
        return try tx.queryOne(sql: many) == nil
    }

    /// The upper bound of the next page in the index of times.
    private func position(after id: String?, in tx: Transaction) throws -> (time: Int64, id: String) {
        let end: (time: Int64, id: String) = (until?.milliseconds ?? .max, "")
        guard let id else { return end }
        let stored = try tx.queryOne(sql: "SELECT accepted_ms FROM orders WHERE id = \(id)", as: Int64.self)
        // Retention may have deleted the order since the previous page.
        guard let time = stored ?? UUIDv7(id)?.timestamp.milliseconds, time < end.time else { return end }
        return (time, id)
    }
}
