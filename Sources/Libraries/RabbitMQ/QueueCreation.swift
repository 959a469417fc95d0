internal import Synchronization

/// Finds out whether a queue was missing until one of the connections that share this object declared it.
package final class QueueCreation: Sendable {
    package enum Result: Sendable {
        case existed
        /// With the time at which its bindings were declared.
        case created(at: ContinuousClock.Instant)
        /// A connection has failed before the queue was declared.
        case interrupted
    }

    let queue: TopologyWatch.Object
    private let state: Mutex<(wasMissing: Bool, result: Result?)> = Mutex((false, nil))

    package init(of name: String) {
        queue = .queue(name)
    }

    /// Nil until a connection has declared its topology, or has failed.
    package var result: Result? { state.withLock { $0.result } }

    /// - Parameter reason: The broker's reason for a 404.
    func notFound(_ reason: String) {
        if reason.contains(queue.absence) { state.withLock { $0.wasMissing = true } }
    }

    func markDeclared() {
        state.withLock { $0.result = $0.result ?? ($0.wasMissing ? .created(at: .now) : .existed) }
    }

    func markFailed() {
        state.withLock { $0.result = $0.result ?? .interrupted }
    }
}

extension QueueCreation: Hashable {
    package static func == (left: QueueCreation, right: QueueCreation) -> Bool { left === right }

    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}
