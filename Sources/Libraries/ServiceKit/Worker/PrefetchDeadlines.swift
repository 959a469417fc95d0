import RabbitMQ
import Synchronization

/// Limits how long a prefetched job waits behind slow ones, so that the broker's time for an ack is not exceeded.
final class PrefetchDeadlines: Sendable {
    private let maxWait: Duration
    /// The prefetch limits their number.
    private let deadlines: Mutex<[DeliveryTag: ContinuousClock.Instant]> = Mutex([:])

    init(maxWait: Duration) {
        self.maxWait = maxWait
    }

    /// Call it for each delivery when it arrives.
    func note(_ tag: DeliveryTag) {
        deadlines.withLock { deadlines in
            // The consumer has discarded the deliveries of a lost connection.
            if deadlines.keys.first?.epoch != tag.epoch { deadlines = [:] }
            deadlines[tag] = .now + maxWait
        }
    }

    /// Forgets a delivery that a task has taken, and returns whether it has waited for too long.
    func take(_ tag: DeliveryTag) -> Bool {
        deadlines.withLock { $0.removeValue(forKey: tag) }.map { .now >= $0 } ?? false
    }
}
