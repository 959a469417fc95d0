import RabbitMQ
import Synchronization

/// Makes the events of one type wait for those of another type that this worker has received before them.
///
/// Tasks take deliveries in the order of the queue, but can overtake each other afterward. So the blocking events are noted on
/// the connection's thread. They never wait here themselves, and tasks take them first, so there is no deadlock at any
/// concurrency.
///
/// The waiting events form one line, so that buyers are served in turn. Each wakes the next as soon as it resumes, because
/// they must still share a commit. See `DeliveryBarrierTests` and `CanceledItemTests`.
package final class DeliveryBarrier: Sendable {
    private struct Blocker {
        let tag: DeliveryTag
        /// Runs from the first wait, so that a handler that hangs delays the worker only once.
        var timer: Task<Void, Never>?
    }

    private struct Waiter {
        let tag: DeliveryTag
        let turn: Promise<Void>
    }

    /// Both lists are sorted by tag. The prefetch limits their length.
    private struct State {
        var blockers: [Blocker] = []
        var line: [Waiter] = []

        /// The turn of the first waiter, unless it is blocked.
        var nextTurn: Promise<Void>? {
            guard let first = line.first, blockers.first?.tag.precedes(first.tag) != true else { return nil }
            return first.turn
        }
    }

    private static let timeout: Duration = .seconds(5)

    private let waitingType: String
    private let blockingType: String
    private let state: Mutex<State> = Mutex(State())

    package init(_ waitingType: String, waitsFor blockingType: String) {
        self.waitingType = waitingType
        self.blockingType = blockingType
    }

    /// Call it for each delivery, in the order of arrival.
    func note(_ delivery: Delivery) {
        // The consumer has discarded the deliveries of a lost connection.
        while let oldest = state.withLock({ $0.blockers.first?.tag }), oldest.epoch != delivery.tag.epoch {
            release(oldest)
        }
        guard delivery.properties.event(body: delivery.body).type == blockingType else { return }
        state.withLock { $0.blockers.append(Blocker(tag: delivery.tag)) }
    }

    /// Returns when the earlier blocking events are released or have timed out, and the earlier waiters have resumed. It also
    /// returns if the task is cancelled.
    func wait(_ tag: DeliveryTag, type: String) async {
        guard type == waitingType, let turn = joinLine(tag) else { return }
        _ = await turn.wait()
        let next: Promise<Void>? = state.withLock { state in
            state.line.removeAll { $0.tag == tag }
            return state.nextTurn
        }
        next?.fulfill(())
    }

    /// Has no effect if the delivery is not blocking.
    func release(_ tag: DeliveryTag) {
        let next: Promise<Void>? = state.withLock { state in
            guard let index = state.blockers.firstIndex(where: { $0.tag == tag }) else { return nil }
            state.blockers.remove(at: index).timer?.cancel()
            return state.nextTurn
        }
        next?.fulfill(())
    }

    /// Returns nil if there is nothing to wait for.
    private func joinLine(_ tag: DeliveryTag) -> Promise<Void>? {
        state.withLock { state in
            let blockersAhead = state.blockers.count { $0.tag.precedes(tag) }
            let waitersAhead = state.line.count { $0.tag.precedes(tag) }
            guard blockersAhead + waitersAhead > 0 else { return nil }
            for index in 0..<blockersAhead where state.blockers[index].timer == nil {
                // Unstructured because all events that wait for this one share it.
                state.blockers[index].timer = Task { [blocking = state.blockers[index].tag] in
                    try? await Task.sleep(for: Self.timeout)
                    release(blocking)
                }
            }
            let waiter = Waiter(tag: tag, turn: Promise())
            state.line.insert(waiter, at: waitersAhead)
            return waiter.turn
        }
    }
}

extension DeliveryTag {
    fileprivate func precedes(_ other: DeliveryTag) -> Bool { (epoch, number) < (other.epoch, other.number) }
}
