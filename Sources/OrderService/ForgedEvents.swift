import OrderEvents
import RabbitMQ
import ServiceKit

/// Refuses events, such as payments, that a worker's login has published to an exchange that is meant for outcomes.
///
/// Every worker's login can write to the outcomes exchange, also through an exchange of its own that it binds to it.
struct ForgedEvents: Sendable {
    private static let trustedExchanges: [String] = [
        "", OrderEvents.exchange, ServiceTopology(OrderEvents.orderService).failures,
    ]

    let database: Database

    var check: OriginCheck {
        OriginCheck { type, exchange in
            type != OutcomeBatch.eventType && !Self.trustedExchanges.contains(exchange)
        } refusal: { type, exchange in
            guard try await belongsToWorker(exchange) else { return nil }
            return "\(type) was not published to \(OrderEvents.exchange), but to \(exchange), which belongs "
                + "to workers and carries only outcomes; it may be forged, so check its origin before you replay it"
        }
    }

    /// Tries 30 times while the database is unavailable, because each error costs the event one of its redeliveries.
    private func belongsToWorker(_ exchange: String) async throws -> Bool {
        let service: String = String(exchange.prefix { $0 != "." })
        if exchange == OrderEvents.outcomesExchange || OrderEvents.shippedServices.contains(service) { return true }
        func isAnnounced() async throws -> Bool {
            try await database.read(timeout: .seconds(10)) {
                try $0.queryOne(sql: "SELECT 1 FROM services WHERE name = \(service)") != nil
            }
        }
        for _ in 1..<30 {
            if let result = try? await isAnnounced() { return result }
            try await Task.sleep(for: .seconds(2))
        }
        return try await isAnnounced()
    }
}
