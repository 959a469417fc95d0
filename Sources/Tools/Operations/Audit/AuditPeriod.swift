import OrderEvents
import RabbitMQ
import ServiceKit

/// The time for which no service has deleted events, orders or receipts.
struct AuditPeriod {
    /// Nil if nothing was deleted.
    private(set) var start: Timestamp?
    let end: Timestamp = .now
    private var orders: RetentionHorizon = RetentionHorizon(nil)

    /// The id after which the period begins.
    var firstID: String? { start.map { UUIDv7(firstAt: $0).description } }
    /// The first id after the period.
    var endID: String { UUIDv7(firstAt: Timestamp(milliseconds: end.milliseconds + 1)).description }

    func isBefore(_ id: String) -> Bool { RetentionHorizon(start).covers(id) }

    func hasDeleted(order id: String) -> Bool { orders.covers(id) }

    /// Reads how far each service has deleted. They continue during the audit, so the start can move.
    mutating func update(_ client: ServiceClient, _ services: [String]) async throws {
        for service in [OrderEvents.orderService] + services {
            let retention = try await client.retention(of: service)
            if service == OrderEvents.orderService { orders = RetentionHorizon(retention?.ordersDeletedBefore) }
            start = [start, retention?.deletedBefore].compactMap(\.self).max()
        }
    }
}
