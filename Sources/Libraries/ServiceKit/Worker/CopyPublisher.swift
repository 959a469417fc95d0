import CrashPoints
import Logging
import RabbitMQ
import ServiceLifecycle
import Synchronization

/// Replaces a worker's messages with copies in its retry queues, its dead letters, or its own queue.
final class CopyPublisher: Sendable {
    enum Result {
        /// The broker has confirmed the copy, and the original is acked.
        case replaced
        /// A full queue refuses the copy, so the worker handles the original again; see ``CopyPublisher/takeKeptEvent(_:)``.
        case kept
        /// The copy cannot be sent, so the original is rejected, and the broker dead-letters it.
        case rejected(PublishOutcome)
        /// The connection was lost, or the worker is stopping. The original returns to the queue.
        case interrupted
    }

    /// The delay between attempts to publish the same copy.
    private static let backoff = Backoff(base: .milliseconds(200), limit: .seconds(10))

    private let service: ServiceTopology
    private let consumer: Consumer
    private let publisher: Publisher
    private let metrics: WorkerMetrics
    private let failures: OutageLog
    /// Whether `returnToQueue` still publishes copies. False after a missing confirm, so an outage delays the shutdown only once.
    private let returnsCopies: Atomic<Bool> = Atomic(true)
    private let keptEvents: Mutex<[DeliveryTag: Delivery]> = Mutex([:])
    private let refused: Mutex<Set<DeliveryTag>> = Mutex([])

    /// The failed events whose copies the dead-letter queue refuses. Each occupies a handler.
    var refusedDeadLetters: Set<DeliveryTag> { refused.withLock { $0 } }

    init(service: ServiceTopology, consumer: Consumer, publisher: Publisher, metrics: WorkerMetrics, logger: Logger) {
        self.service = service
        self.consumer = consumer
        self.publisher = publisher
        self.metrics = metrics
        failures = OutageLog(
            began: "Publishing to a retry or dead-letter queue failed; retrying",
            ended: "Publishing to retry and dead-letter queues recovered",
            logger: logger
        )
    }

    /// A copy for the retry queue with this delay or, with nil, for the end of the service's queue.
    func delayedCopy(of delivery: Delivery, by delay: Duration?) -> OutgoingMessage {
        delivery.copy(exchange: service.failures, routingKey: ServiceTopology.retryKey(delay))
    }

    /// A copy for the end of the service's queue. The copy is a new message, so the broker's delivery count starts again.
    func freshCopy(of delivery: Delivery) -> OutgoingMessage {
        var copy: OutgoingMessage = delayedCopy(of: delivery, by: nil)
        // The header keeps the copy marked as a possible poison message, so that it is handled alone. Unmarked copies
        // could crash the worker again, and each crash brings all prefetched messages closer to the delivery limit.
        if PoisonMessages.isSuspect(delivery) {
            copy.properties.headers[RetryHeaders.crashes] = .int64(Int64(RetryHeaders.crashes(in: delivery.headers)))
        }
        return copy
    }

    /// Publishes a copy until the broker confirms it, then acks the original.
    ///
    /// If a full queue still refuses the copy when the retry is due, the worker keeps the original and handles it again
    /// as if it were the copy, because only this service's handlers can make room in the queue. A refused dead letter
    /// is never handled again: its copy is published until the dead-letter queue has room.
    ///
    /// - Parameter delay: The delay of the copy's retry queue.
    func replace(_ delivery: Delivery, with copy: OutgoingMessage, dueIn delay: Duration?) async -> Result {
        let due: ContinuousClock.Instant = .now + max(delay ?? .zero, .seconds(1))
        var attempt = 0
        defer { refused.withLock { _ = $0.remove(delivery.tag) } }
        while !Task.isCancelled, !consumer.isStale(delivery.tag) {
            let outcome = await publisher.publish(copy, within: .seconds(10))
            switch outcome {
            case .confirmed:
                failures.succeeded()
                CrashPoint.reached(.copyConfirmed)
                consumer.settle(delivery.tag, .acknowledge)
                CrashPoint.reached(.settlementHandedOver)
                return .replaced
            case .unsendable:
                // The original fits into a frame, but the copy with the failure headers does not.
                consumer.settle(delivery.tag, .reject)
                return .rejected(outcome)
            case .unroutable: publisher.redeclareTopology()
            case .refused where .now >= due && copy.routingKey != ServiceTopology.deadKey:
                var kept = delivery
                kept.properties = copy.properties
                keptEvents.withLock { [kept] in $0[delivery.tag] = kept }
                return .kept
            case .refused where .now >= due: refused.withLock { _ = $0.insert(delivery.tag) }
            case .refused, .unknown, .notSent: break
            }
            attempt += 1
            failures.failed(["key": "\(copy.routingKey)", "outcome": "\(outcome)"])
            try? await Task.sleep(for: Self.backoff.delay(attempt: attempt))
        }
        return .interrupted
    }

    /// The delivery with the headers of its refused copy, if the worker must handle it again.
    func takeKeptEvent(_ tag: DeliveryTag) -> Delivery? {
        keptEvents.withLock { $0.removeValue(forKey: tag) }
    }

    /// Replaces messages that this worker will not handle with copies, because RabbitMQ before 4.3 counts a requeued message like
    /// one whose worker has crashed. If the broker does not confirm a copy, the original is requeued after all.
    func returnToQueue(_ deliveries: [Delivery]) async {
        let deliveries: [Delivery] = deliveries.filter { !consumer.isStale($0.tag) }
        var outcomes: [PublishOutcome] = []
        if !deliveries.isEmpty, publisher.status.isOpen, returnsCopies.load(ordering: .relaxed) {
            let copies: [OutgoingMessage] = deliveries.map(freshCopy)
            // Unstructured because the drain timeout has canceled this task.
            outcomes = await Task { await publisher.publish(contentsOf: copies, within: .seconds(3)) }.value
            if !outcomes.allSatisfy(\.isConfirmed), Task.isShuttingDownGracefully || Task.isCancelled {
                returnsCopies.store(false, ordering: .relaxed)
            }
        }
        for (index, delivery) in deliveries.enumerated() {
            consumer.settle(
                delivery.tag,
                index < outcomes.count && outcomes[index].isConfirmed ? .acknowledge : .requeue
            )
            metrics.count(.requeued, of: delivery.shared.value.event(body: delivery.body).type)
        }
    }
}
