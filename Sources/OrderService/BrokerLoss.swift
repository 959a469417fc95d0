import Logging
import Metrics
import OrderEvents
import RabbitMQ
import ServiceKit

/// Holds the outbox (pauses publishing) after the broker has lost its queues or the exchange of the events, so that the
/// workers can bind their queues again. The broker confirms an event as soon as one queue is bound, so without the
/// hold, only the first service to reconnect would get the waiting events.
struct BrokerLoss: Sendable {
    private static let maxHold: Duration = .seconds(60)
    /// Gives consumers that do not register with the order service, such as those in other languages, time to bind their queues.
    private static let minHold: Duration = .seconds(20)

    /// Detects the loss, on all connections of the order service. Of the queues, it checks only the order service's
    /// own, because the service's login may check no other.
    let watch: TopologyWatch
    private let database: Database
    private let logger: Logger

    init(database: Database, hasPublished: Bool, logger: Logger) {
        self.database = database
        self.logger = logger
        let objects: [TopologyWatch.Object] = [.queue(OrderEvents.orderService), .exchange(OrderEvents.exchange)]
        watch = TopologyWatch(objects, isUsed: hasPublished) { object in
            let loss: String =
                switch object {
                case .queue(let name): "The queue \(name) is gone, so the broker may have lost its data"
                case .exchange(let name): "The exchange \(name) is gone, and so are its bindings"
                }
            logger.error(
                "\(loss); holding the outbox for the workers",
                metadata: [
                    "limit": "\(Self.maxHold.text)", "remedy": "run `orderctl audit`, and replay the missing events",
                ]
            )
        }
    }

    /// Lets `orderctl doctor` report the hold.
    func addMetric(to metrics: PrometheusRegistry) {
        let remaining = metrics.gauge(
            "outbox_hold_remaining_seconds",
            help: "Maximum time until publishing resumes after the broker has lost its queues or the exchange."
        )
        metrics.addCollector {
            let age: Duration? = await holdsOutbox() ? watch.lostAt?.duration(to: .now) : nil
            remaining.set(age.map { max(.zero, Self.maxHold - $0) / .seconds(1) } ?? 0)
        }
    }

    func holdsOutbox() async -> Bool {
        guard let age = watch.lostAt?.duration(to: .now) else { return false }
        if age < Self.minHold { return true }
        let absent: [String]? = await servicesWithoutWorker(since: .now + (.zero - age))
        if absent?.isEmpty != true, age < Self.maxHold { return true }
        watch.reset()
        logger.info(
            "Publishing the events that were held",
            metadata: ["services_without_worker": "\(absent?.joined(separator: ",") ?? "unknown")"]
        )
        return false
    }

    /// The services that have not registered since the loss; a worker registers again when it has reconnected. Nil if
    /// no service is registered, or if the database cannot be read, which the health check reports.
    private func servicesWithoutWorker(since loss: Timestamp) async -> [String]? {
        let rows: [(String, Timestamp)]? = try? await database.read(timeout: .seconds(5)) {
            try $0.query(sql: "SELECT name, at_ms FROM services WHERE record IS NOT NULL", as: (String, Timestamp).self)
        }
        guard let rows, !rows.isEmpty else { return nil }
        return rows.filter { $0.1 < loss }.map(\.0).sorted()
    }
}
