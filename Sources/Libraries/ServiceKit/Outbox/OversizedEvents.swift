internal import Logging
internal import Metrics
internal import Synchronization

/// Reports the events in an ``Outbox`` that exceed the broker's `max_message_size`, in the log and in the metrics.
///
/// The program stays ready, because it publishes all other events.
final class OversizedEvents: Sendable {
    /// The largest one shows to which value an operator has to raise the limit.
    private struct Largest {
        let id: String
        let size: Int
        let limit: Int
    }

    private let database: Database
    private let metrics: PrometheusRegistry
    private let logger: Logger
    private let count: Meter
    private let reported: Mutex<Largest?> = Mutex(nil)

    init(_ database: Database, metrics: PrometheusRegistry, logger: Logger) {
        self.database = database
        self.metrics = metrics
        self.logger = logger
        count = metrics.gauge(
            "outbox_oversized",
            help: "Events in the outbox that exceed the broker's max_message_size."
        )
    }

    /// - Parameter limit: Nil if the publisher knows none. The last one then applies until its events are published.
    func update(limit: Int?) async throws {
        guard let limit = limit ?? reported.withLock({ $0?.limit }) else { return }
        let row = try await database.read { tx in
            try tx.queryOne(
                unsafeSQL: """
                    SELECT event_id, body_size, COUNT(*) OVER () AS count FROM outbox WHERE body_size > $1
                    ORDER BY body_size DESC, event_id LIMIT 1
                    """,
                [.integer(Int64(limit))]
            )
        }
        let largest = try row.map {
            Largest(id: try $0.text("event_id"), size: Int(try $0.integer("body_size")), limit: limit)
        }
        count.set(try row?.integer("count") ?? 0)
        let earlier = reported.withLock { exchange(&$0, with: largest) }
        guard largest?.id != earlier?.id else { return }
        if let earlier { size(of: earlier.id).set(0) }
        guard let largest else { return logger.info("No event in the outbox exceeds max_message_size any longer") }
        size(of: largest.id).set(largest.size)
        logger.error(
            "Event exceeds the broker's max_message_size and stays in the outbox",
            metadata: ["event": "\(largest.id)", "bytes": "\(largest.size)", "limit": "\(limit)"]
        )
    }

    private func size(of id: String) -> Meter {
        metrics.gauge("outbox_oversized_event_bytes", help: "Size of the largest such event.", labels: ["event": id])
    }
}
