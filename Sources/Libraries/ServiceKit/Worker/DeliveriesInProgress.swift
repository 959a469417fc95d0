import RabbitMQ
import Synchronization

/// The deliveries that a worker has taken from its consumer, and not settled yet.
final class DeliveriesInProgress: Sendable {
    struct Job {
        let delivery: Delivery
        let event: EventEnvelope
        let start: ContinuousClock.Instant
    }

    private let deliveries: Mutex<[DeliveryTag: (delivery: Delivery, start: ContinuousClock.Instant)]> = Mutex([:])
    private let metrics: WorkerMetrics

    init(metrics: WorkerMetrics) {
        self.metrics = metrics
    }

    /// Leaves out the messages that cannot be decoded, which never reach a handler.
    var jobs: [Job] {
        deliveries.withLock { Array($0.values) }
            .compactMap { try? Job(delivery: $0.delivery, event: EventEnvelope($0.delivery), start: $0.start) }
    }

    func contains(_ tag: DeliveryTag) -> Bool { deliveries.withLock { $0[tag] != nil } }

    func begin(_ delivery: Delivery) {
        metrics.begin(delivery)
        deliveries.withLock { $0[delivery.tag] = (delivery, .now) }
    }

    func end(_ delivery: Delivery) {
        metrics.end(delivery)
        deliveries.withLock { $0[delivery.tag] = nil }
    }
}
