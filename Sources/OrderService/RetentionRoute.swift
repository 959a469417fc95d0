import Hummingbird
import OrderEvents
import ServiceKit

/// `GET /retention`: the times before which events and orders were deleted, for `orderctl audit`.
struct RetentionRoute: Sendable {
    let database: Database

    func add(to router: Router<ServiceRequestContext>) {
        router.get("/retention") { _, _ in
            let (orders, events) = try await database.read(timeout: .seconds(10)) { tx in
                (
                    try RetentionHorizon(in: tx).time,
                    [try RetentionHorizon(.events, in: tx).time, try Self.logStart(tx)]
                )
            }
            return Response.json { writer in
                writer.member("deleted_before", (events + [orders]).compactMap(\.self).max())
                writer.member("orders_deleted_before", orders)
            }
        }
    }

    /// Earlier releases deleted events without storing a horizon, but kept the orders.
    private static func logStart(_ tx: Transaction) throws -> Timestamp? {
        let first: String? = try tx.queryOne(
            sql: "SELECT subject FROM events WHERE type = 'order.created' ORDER BY id LIMIT 1",
            as: String.self
        )
        // "z" sorts after every id.
        let sql: SQLStatement = "SELECT event_id FROM orders WHERE id < \(first ?? "z") ORDER BY id DESC LIMIT 1"
        let deleted = try tx.queryOne(sql: sql, as: String.self).flatMap { UUIDv7($0) }
        return deleted.map { Timestamp(milliseconds: $0.timestamp.milliseconds + 1) }
    }
}
