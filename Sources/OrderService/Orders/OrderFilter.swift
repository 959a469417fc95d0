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
    /// `+ 0` hide all indexes but the most selective one: that of the reference, the customer, the time, or the statuses.
    func query(after id: String?, count: Int, in tx: Transaction) throws -> SQLStatement {
        let isByTime = (since ?? until) != nil && reference == nil && customerID == nil && !isFailing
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
        if let deadLetteredType {
            conditions.append("orders.id IN (\(sql: JourneyStore.orders(withDeadLetterOf: deadLetteredType)))")
        }
        var hasIndex = isByTime || deadLetteredType != nil
        let columns = [("reference", reference), ("customer_id", customerID), ("status", status?.rawValue)]
        for case (let column, let value?) in columns {
            conditions.append("\(unescaped: column)\(sql: hasIndex ? " || ''" : "") = \(value)")
            hasIndex = true
        }
        if isFailing { conditions.append("orders.id IN (\(sql: JourneyStore.failingOrders))") }
        return """
            \(sql: StoredOrder.select) WHERE \(sql: conditions.joined(separator: " AND "))
            ORDER BY \(sql: isByTime ? "accepted_ms DESC, " : "")orders.id DESC LIMIT \(count)
            """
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
