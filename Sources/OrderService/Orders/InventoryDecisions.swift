import OrderEvents
import ProductCatalog
import ServiceKit

/// Sets the status of orders from what inventory reports. Reports can arrive in any order and any number of times: the
/// first decision stays, and none replaces `canceled` or `shipped`.
enum InventoryDecisions {
    // `NOT IN` keeps the database from searching the index on the status instead of the primary key.
    private static let undecided: SQLStatement = "status NOT IN ('reserved', 'rejected', 'canceled', 'shipped')"

    /// - Parameter outbox: Publishes `order.reserved`; nil if that type is not listed.
    static func record(_ batch: OutcomeBatch, announcingIn outbox: Outbox? = nil, in tx: Transaction) throws {
        guard batch.service == "inventory" else { return }
        var orders: [OrderStatus: [String]] = [:]
        var rejections: [(id: String, detail: String?)] = []
        for outcome in batch.outcomes where outcome.eventType == Order.Created.eventType {
            guard let id = outcome.subject, UUIDv7(id) != nil else { continue }
            switch outcome.state {
            case .done: orders[.reserved, default: []].append(id)
            case .rejected: rejections.append((id, outcome.detail))
            // This changes only orders whose status is unknown.
            default: orders[.accepted, default: []].append(id)
            }
        }
        let rejected = try StoredOrder.find(rejections.map(\.id), in: tx)
        for (id, detail) in rejections {
            guard let order = rejected[id]?.order else { continue }
            // The detail of a short order does not name the product.
            try set(.rejected, reason: order.isShort ? reason(order.items.map(\.sku)) : detail, of: [id], in: tx)
        }
        if let outbox, let ids = orders[.reserved] { try reserve(ids, announcingIn: outbox, in: tx) }
        for (status, ids) in orders { try set(status, reason: nil, of: ids, in: tx) }
    }

    /// Changes `accepted` to `reserved`. The events ignore the limit of the outbox, because the stock is already taken.
    private static func reserve(_ ids: [String], announcingIn outbox: Outbox, in tx: Transaction) throws {
        // `|| ''` hides the index on the status.
        let changed = try tx.query(
            sql: """
                UPDATE orders SET status = 'reserved' WHERE id \(in: ids) AND status || '' = 'accepted'
                RETURNING id, traceparent
                """
        )
        // An order can have a megabyte.
        for start in stride(from: 0, to: changed.count, by: 32) {
            let rows = changed[start...].prefix(32)
            let orders = try StoredOrder.find(rows.map { try $0.text("id") }, in: tx)
            for row in rows {
                guard let stored = orders[try row.text("id")] else { continue }
                let now = Timestamp.now
                // If a restore repeats the change, receivers recognize the event.
                let id = UUIDv7(derivedFrom: stored.eventID, for: Order.Reserved.eventType)
                let event = try StoredEvent(
                    Order.Reserved(stored.order, createdEventID: stored.eventID, reservedAt: now),
                    // The last position in its millisecond, so that the log lists it after `order.created`.
                    id: UUIDv7(high: id.high | 0xFFF, low: id.low),
                    at: now,
                    traceParent: row.textIfPresent("traceparent")
                )
                try outbox.append(event, in: tx)
            }
        }
    }

    /// The event names all SKUs, so it replaces the reason from an outcome, which has at most 256 bytes.
    static func record(_ rejection: Order.Rejected, in tx: Transaction) throws {
        try tx.enqueue(
            sql: """
                UPDATE orders SET status = 'rejected', status_reason = \(reason(rejection.shortages.map(\.sku)))
                WHERE id = \(rejection.id) AND status NOT IN ('reserved', 'canceled', 'shipped')
                """
        )
    }

    private static func set(_ status: OrderStatus, reason: String?, of ids: [String], in tx: Transaction) throws {
        try tx.enqueue(
            sql: """
                UPDATE orders SET status = \(status.rawValue), status_reason = \(reason)
                WHERE id \(in: ids) AND \(sql: undecided)
                """
        )
    }

    private static func reason(_ skus: [String]) -> String { InventoryMessage(.outOfStock, skus: skus).text }
}
