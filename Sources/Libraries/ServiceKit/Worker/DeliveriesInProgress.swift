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
    private let concurrency: Int
    private let metrics: WorkerMetrics
    private let (wakeUps, wake) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    init(concurrency: Int, metrics: WorkerMetrics) {
        self.concurrency = concurrency
        self.metrics = metrics
    }

    /// The number of further deliveries that `worker.concurrency` permits.
    var room: Int { concurrency - deliveries.withLock { $0.count } }

    /// Returns false if the task is canceled. Only one task may wait.
    func waitForRoom() async -> Bool {
        var wakeUps = wakeUps.makeAsyncIterator()
        while room <= 0, await wakeUps.next() != nil {}
        return !Task.isCancelled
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
        let wasFull: Bool = deliveries.withLock { deliveries in
            deliveries[delivery.tag] = nil
            return deliveries.count == concurrency - 1
        }
        if wasFull { wake.yield() }
    }
}
