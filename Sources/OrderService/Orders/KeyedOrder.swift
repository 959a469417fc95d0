import OrderEvents
import ServiceKit

/// An order that was placed with an idempotency key.
struct KeyedOrder {
    let stored: StoredOrder
    /// Empty if the request named none. Nil if the key is from a release that ignored `currency`.
    let requestedCurrency: String?

    /// Finds orders by their keys. The same round trip reads the newest id that any instance has assigned.
    static func find(_ keys: [String], in tx: Transaction) throws -> (orders: [ExactText: KeyedOrder], newest: UUIDv7?)
    {
        let newest: SQLStatement = "SELECT event_id FROM orders ORDER BY id DESC LIMIT 1"
        let select: SQLStatement =
            "SELECT key, order_id, requested_currency FROM idempotency_keys WHERE key \(in: keys)"
        let results = try tx.query(together: keys.isEmpty ? [newest] : [newest, select])
        let rows = results.dropFirst().first ?? []
        let orders = try StoredOrder.find(rows.map { try $0.text("order_id") }, in: tx)
        let keyed = try rows.keyed(by: "key") { row in
            try orders[row.text("order_id")]
                .map { KeyedOrder(stored: $0, requestedCurrency: try row.textIfPresent("requested_currency")) }
        }
        return (keyed.compactMapValues(\.self), try results[0].first.flatMap { UUIDv7(try $0.text("event_id")) })
    }

    static func insert(
        _ stored: StoredOrder,
        key: IdempotencyKey,
        of draft: OrderDraft,
        in tx: Transaction
    ) throws -> KeyedOrder {
        let currency = draft.requestedCurrency ?? ""
        try tx.enqueueInsert(
            sql: """
                INSERT INTO idempotency_keys (key, order_id, requested_currency)
                \(rows: [[key.text, stored.id, currency]])
                """
        )
        return KeyedOrder(stored: stored, requestedCurrency: currency)
    }

    /// The result of another request with the same key.
    func placement(of draft: OrderDraft) -> OrderStore.Placement {
        var repeated = draft.order
        (repeated.id, repeated.createdAt) = (stored.id, stored.order.createdAt)
        // The same request can mean another currency today, for example if `order.currency` has changed.
        if requestedCurrency == nil || requestedCurrency == draft.requestedCurrency ?? "" {
            repeated.currency = stored.order.currency
        }
        if stored.order.isErased {
            repeated = (try? Erasure(customerID: nil, email: nil).applied(to: repeated, isOwn: true)) ?? repeated
        }
        // Clients that serialize a hash table do not keep the order of its members.
        let metadata = [repeated, stored.order].map { $0.metadata.map { JSONValue.object($0).normalized } }
        if metadata[0] == metadata[1] { repeated.metadata = stored.order.metadata }
        return Order.Created(repeated).json() == Order.Created(stored.order).json() ? .replayed(stored) : .keyTaken
    }
}
