internal import Synchronization

/// Notices that the broker no longer has a queue, before one of the connections that share the watch declares it again.
package final class QueueWatch: Sendable {
    /// After a loss, the connections declare nothing for this time. It exceeds `Backoff.reconnect`, so that the other
    /// instances of the program notice the loss, too.
    static let delay: Duration = .seconds(6)

    private struct State {
        var isUsed: Bool
        /// Whether the queue has existed since the last loss.
        var hasExisted: Bool
        var lostAt: ContinuousClock.Instant?
    }

    let queue: String
    private let onLoss: @Sendable () -> Void
    private let state: Mutex<State>

    /// - Parameter isUsed: Whether an earlier process has used the queue. Otherwise, see ``markUsed()``.
    package init(queue: String, isUsed: Bool, onLoss: @escaping @Sendable () -> Void) {
        self.queue = queue
        self.onLoss = onLoss
        state = Mutex(State(isUsed: isUsed, hasExisted: isUsed))
    }

    /// When the queue was found missing; nil after ``reset()``.
    package var lostAt: ContinuousClock.Instant? { state.withLock(\.lostAt) }

    /// Until this call, a missing queue is not a loss.
    package func markUsed() { state.withLock { $0.isUsed = true } }

    package func reset() { state.withLock { $0.lostAt = nil } }

    var expectsQueue: Bool { state.withLock { $0.isUsed && $0.hasExisted } }

    func markDeclared() { state.withLock { $0.hasExisted = true } }

    func markMissing() {
        let isNew: Bool = state.withLock { state in
            guard state.hasExisted else { return false }
            state.hasExisted = false
            state.lostAt = .now
            return true
        }
        if isNew { onLoss() }
    }
}

extension QueueWatch: Hashable {
    package static func == (left: QueueWatch, right: QueueWatch) -> Bool { left === right }

    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}
