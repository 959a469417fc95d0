import RabbitMQ
import Synchronization

/// Makes the events of one type wait for those of another type that this worker has received before them.
///
/// Tasks take deliveries in the order of the queue, but can overtake each other afterward. So the blocking events are noted on
/// the connection's thread. They never wait here themselves, and tasks take them first, so there is no deadlock at any
/// concurrency. See `DeliveryBarrierTests`.
package final class DeliveryBarrier: Sendable {
    private struct Blocker {
        let tag: DeliveryTag
        let released: Promise<Void> = Promise()
        /// Runs from the first wait, so that a handler that hangs delays the worker only once.
        var timer: Task<Void, Never>?
    }

    private static let timeout: Duration = .seconds(5)

    private let waitingType: String
    private let blockingType: String
    /// The prefetch limits their number.
    private let blockers: Mutex<[Blocker]> = Mutex([])

    package init(_ waitingType: String, waitsFor blockingType: String) {
        self.waitingType = waitingType
        self.blockingType = blockingType
    }

    /// Call it for each delivery, in the order of arrival.
    func note(_ delivery: Delivery) {
        // The consumer has discarded the deliveries of a lost connection.
        while let oldest = blockers.withLock({ $0.first?.tag }), oldest.epoch != delivery.tag.epoch { release(oldest) }
        guard delivery.properties.event(body: delivery.body).type == blockingType else { return }
        blockers.withLock { $0.append(Blocker(tag: delivery.tag)) }
    }

    /// Returns when the earlier blocking events are released, after the timeout, or if the task is cancelled.
    func wait(_ tag: DeliveryTag, type: String) async {
        guard type == waitingType else { return }
        let earlier: [Promise<Void>] = blockers.withLock { blockers in
            let count = blockers.count { $0.tag.epoch == tag.epoch && $0.tag.number < tag.number }
            for index in 0..<count where blockers[index].timer == nil {
                // Unstructured because all events that wait for this one share it.
                blockers[index].timer = Task { [blocking = blockers[index].tag] in
                    try? await Task.sleep(for: Self.timeout)
                    release(blocking)
                }
            }
            return blockers.prefix(count).map(\.released)
        }
        for released in earlier where released.value == nil { _ = await released.wait() }
    }

    /// Has no effect if the delivery is not blocking.
    func release(_ tag: DeliveryTag) {
        let blocker: Blocker? = blockers.withLock { blockers in
            blockers.firstIndex { $0.tag == tag }.map { blockers.remove(at: $0) }
        }
        blocker?.timer?.cancel()
        blocker?.released.fulfill(())
    }
}
