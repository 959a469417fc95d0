import OrderEvents
import RabbitMQ
import ServiceKit

/// Reads the order service's database while the service is stopped.
struct RestoredLog: Sendable {
    /// An event without its body.
    struct Entry: Sendable {
        let id: String
        let type: String
        let subject: String
        let at: Timestamp
        /// The order service publishes such an event to all services when it starts.
        let isInOutbox: Bool
        let status: OrderStatus?
        let statusReason: String?

        var isDecided: Bool { [.reserved, .rejected, .canceled].contains(status?.decision) }
    }

    let database: Database

    /// The next events in the order of their ids; empty at the end.
    func page(after id: String) async throws -> [Entry] {
        try await database.read { tx in
            try tx.query(unsafeSQL: SQL.page, [.text(id)])
                .map { row in
                    Entry(
                        id: try row.text("id"),
                        type: try row.text("type"),
                        subject: try row.text("subject"),
                        at: try row.value("at_ms", as: Timestamp.self),
                        isInOutbox: try row.textIfPresent("unpublished") != nil,
                        status: try row.textIfPresent("status").flatMap(OrderStatus.init),
                        statusReason: try row.textIfPresent("status_reason")
                    )
                }
        }
    }

    func events(_ ids: [String]) async throws -> [ExactText: StoredEvent] {
        try await database.read { tx in
            try tx.query(sql: "SELECT * FROM events WHERE id \(in: ids)").keyed(by: "id") { try StoredEvent(row: $0) }
        }
    }

    func containsAny(of ids: [String]) async throws -> Bool {
        try await database.read { try !$0.query(sql: "SELECT id FROM events WHERE id \(in: ids) LIMIT 1").isEmpty }
    }

    func ordersWithRejection(among orders: [String]) async throws -> Set<String> {
        let select: SQLStatement =
            "SELECT subject FROM events WHERE subject \(in: orders) AND type = \(Order.Rejected.eventType)"
        return try await database.read { Set(try $0.query(sql: select, as: String.self)) }
    }

    /// The last entry of a service in the journey, by event id.
    func lastReports(
        of service: String,
        about entries: [Entry]
    ) async throws -> [ExactText: (state: ReportedState?, at: Timestamp)] {
        let select: SQLStatement = """
            SELECT service, event_id, state, at_ms FROM journey WHERE order_id \(in: entries.map(\.subject))
            ORDER BY at_ms, number
            """
        return try await database.read { tx in
            try tx.query(sql: select).filter { try $0.text("service") == service }
                .keyed(by: "event_id") {
                    (ReportedState(outcome: try $0.text("state")), Timestamp(milliseconds: try $0.integer("at_ms")))
                }
        }
    }

    /// An operator may have replayed a dead letter of inventory between the snapshots. The decision from that replay
    /// also applies to the next one.
    func addingDecisions(to letters: [OutgoingMessage]) async throws -> [OutgoingMessage] {
        let queue = ServiceTopology(StandardService.inventory.name).deadLetters
        let orders = letters.map { $0.routingKey == queue ? $0.properties.subject : nil }
        let statuses = try await database.read { tx in
            try tx.query(sql: "SELECT id, status FROM orders WHERE id \(in: orders.compactMap(\.self))")
                .keyed(by: "id") { try $0.text("status") }
        }
        return zip(letters, orders)
            .map { letter, order in
                var letter = letter
                letter.addDecision(order.flatMap { statuses[$0] }.flatMap(OrderStatus.init))
                return letter
            }
    }

    private enum SQL {
        static let page: String = """
            SELECT events.id AS id, type, subject, events.at_ms AS at_ms, outbox.event_id AS unpublished, status, status_reason
            FROM events LEFT JOIN outbox ON outbox.event_id = events.id LEFT JOIN orders ON orders.id = subject
            WHERE events.id > $1 ORDER BY events.id LIMIT 1000
            """
    }
}
