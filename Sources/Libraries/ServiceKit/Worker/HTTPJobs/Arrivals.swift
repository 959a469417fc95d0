import RabbitMQ
import Synchronization

/// The time at which each prefetched delivery has arrived.
final class Arrivals: Sendable {
    /// The prefetch limits their number.
    private let times: Mutex<(epoch: UInt32, byTag: [DeliveryTag: ContinuousClock.Instant])> = Mutex((0, [:]))

    subscript(tag: DeliveryTag) -> ContinuousClock.Instant? { times.withLock { $0.byTag[tag] } }

    func note(_ tag: DeliveryTag) {
        times.withLock { times in
            // The consumer has discarded the deliveries of a lost connection.
            if times.epoch != tag.epoch { times = (tag.epoch, [:]) }
            times.byTag[tag] = .now
        }
    }

    /// Forgets a delivery that no longer waits.
    @discardableResult
    func take(_ tag: DeliveryTag) -> ContinuousClock.Instant? { times.withLock { $0.byTag.removeValue(forKey: tag) } }
}
