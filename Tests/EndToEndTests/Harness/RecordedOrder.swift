import OrderEvents
import ServiceKit
import TestSupport

/// An order in the order service's database.
struct RecordedOrder: Hashable, Sendable {
    var facts: ShortOrderCreated
    var eventID: String
    var acceptedAt: Timestamp
}

extension OrderSystem {
    /// Every order in the order service's database.
    func recordedOrders() async throws -> [RecordedOrder] {
        let database = try database(of: "order-service")
        defer { database.close() }
        return try await database.read { transaction in
            try transaction.query(
                sql: """
                    SELECT id, customer_id, items, total_minor, currency, accepted_ms, event_id
                    FROM orders ORDER BY id LIMIT 100000
                    """
            )
            .map { row in
                let acceptedAt = Timestamp(milliseconds: try row.integer("accepted_ms"))
                let item = try Order.Item.list(row.json("items"))[0]
                return RecordedOrder(
                    facts: ShortOrderCreated(
                        id: try row.text("id"),
                        userID: Int64(try row.text("customer_id")) ?? 0,
                        productID: Int64(item.sku) ?? 0,
                        quantity: item.quantity,
                        price: item.price,
                        total: Money(minorUnits: try row.integer("total_minor")),
                        currency: try row.text("currency"),
                        createdAt: acceptedAt.text
                    ),
                    eventID: try row.text("event_id"),
                    acceptedAt: acceptedAt
                )
            }
        }
    }
}
