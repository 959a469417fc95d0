import RabbitMQ
import Synchronization

/// Makes the events of one type wait for the earlier events of another type. Inventory uses it so that an order waits for the
/// cancellations that were ahead of it in the queue, because they may return the item that the order needs.
///
/// Here, the cancellations are the *blockers*, and the orders are the *waiters*. The tasks that handle deliveries can overtake each
/// other, so the connection's thread notes each blocker as it arrives. A deadlock would need waiters to use up `worker.concurrency`
/// before their blocker starts. That cannot happen, because the worker takes deliveries in their order.
///
/// The waiters form one line, so that buyers are served in turn. A waiter wakes the next one before its own handler runs, so
/// their handlers run at about the same time, and can share one transaction. See `DeliveryBarrierTests` and `CanceledItemTests`.
package final class DeliveryBarrier: Sendable {
    private struct Blocker {
        let tag: DeliveryTag
        /// Releases the blocker after a timeout, in case its handler hangs. The timeout starts when the first waiter arrives, and
        /// is not restarted for later waiters.
        var timer: Task<Void, Never>?
    }

    private struct Waiter {
        let tag: DeliveryTag
        let turn: Promise<Void>
    }

    /// Both lists are sorted by delivery tag. The consumer's prefetch count limits their length.
    private struct State {
        var blockers: [Blocker] = []
        var line: [Waiter] = []

        /// The promise that wakes the first waiter; nil if there is no waiter, or if a blocker is ahead of it.
        var nextTurn: Promise<Void>? {
            guard let first = line.first, blockers.first?.tag.precedes(first.tag) != true else { return nil }
            return first.turn
        }
    }

    private static let timeout: Duration = .seconds(5)

    let waitingType: String
    let blockingType: String
    private let state: Mutex<State> = Mutex(State())

    package init(_ waitingType: String, waitsFor blockingType: String) {
        self.waitingType = waitingType
        self.blockingType = blockingType
    }

    /// Call it for each delivery, in the order of arrival.
    func note(_ delivery: Delivery) {
        // After a reconnect, this releases the blockers of the lost connection, because no task will handle them.
        while let oldest = state.withLock({ $0.blockers.first?.tag }), oldest.epoch != delivery.tag.epoch {
            release(oldest)
        }
        guard delivery.properties.event(body: delivery.body).type == blockingType else { return }
        state.withLock { $0.blockers.append(Blocker(tag: delivery.tag)) }
    }

    /// Waits until the earlier blockers are released or have timed out, and the earlier waiters have resumed. It also returns
    /// if the task is canceled.
    func wait(_ tag: DeliveryTag, type: String) async {
        guard type == waitingType, let turn = joinLine(tag) else { return }
        _ = await turn.wait()
        let next: Promise<Void>? = state.withLock { state in
            state.line.removeAll { $0.tag == tag }
            return state.nextTurn
        }
        next?.fulfill(())
    }

    /// Lets the waiters behind this delivery continue. Has no effect if the delivery is not a blocker.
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
                // Unstructured because all waiters behind this blocker share its timer.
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
