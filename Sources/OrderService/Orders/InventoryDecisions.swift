import OrderEvents
import ServiceKit

/// Sets the status of orders from what inventory reports. Reports can arrive in any order and any number of times: the
/// first decision stays, and none replaces `canceled`.
enum InventoryDecisions {
    // `NOT IN` keeps the database from searching the index on the status instead of the primary key.
    private static let undecided: String = "status NOT IN ('reserved', 'rejected', 'canceled')"

    static func record(_ batch: OutcomeBatch, in tx: Transaction) throws {
        guard batch.service == "inventory" else { return }
        var orders: [OrderStatus: [String]] = [:]
        var rejections: [(id: String, detail: String?)] = []
        for outcome in batch.outcomes where outcome.eventType == Order.Created.eventType {
            guard let id = outcome.subject, UUIDv7(id) != nil else { continue }
            switch outcome.state {
            case .done: orders[.reserved, default: []].append(id)
            // This changes only orders whose status is unknown.
            case .retrying, .deadLettered, .skipped: orders[.accepted, default: []].append(id)
            case .rejected: rejections.append((id, outcome.detail))
            }
        }
        let rejected = try StoredOrder.find(rejections.map(\.id), in: tx)
        for (id, detail) in rejections {
            guard let order = rejected[id]?.order else { continue }
            // The detail of a short order does not name the product.
            try set(.rejected, reason: order.isShort ? reason(order.items.map(\.sku)) : detail, of: [id], in: tx)
        }
        for (status, ids) in orders { try set(status, reason: nil, of: ids, in: tx) }
    }

    /// The event names all SKUs, so it replaces the reason from an outcome, which has at most 256 bytes.
    static func record(_ rejection: Order.Rejected, in tx: Transaction) throws {
        try tx.enqueue(
            """
            UPDATE orders SET status = 'rejected', status_reason = $2
            WHERE id = $1 AND status NOT IN ('reserved', 'canceled')
            """,
            [.text(rejection.id), .text(reason(rejection.shortages.map(\.sku)))]
        )
    }

    private static func set(_ status: OrderStatus, reason: String?, of ids: [String], in tx: Transaction) throws {
        try tx.enqueue(
            sql: """
                UPDATE orders SET status = \(status.rawValue), status_reason = \(reason)
                WHERE id \(in: ids) AND \(unescaped: undecided)
                """
        )
    }

    private static func reason(_ skus: [String]) -> String { "Out of stock: \(skus.joined(separator: ", "))" }
}
