internal import Synchronization

/// Notices that the broker no longer has a queue or an exchange, before one of the connections that share the watch declares it
/// again.
package final class TopologyWatch: Sendable {
    package enum Object: Hashable, Sendable {
        case queue(String)
        case exchange(String)

        /// After a loss, the connections declare nothing for this time, so that the other instances of the program notice
        /// the loss, too. It exceeds `Backoff.reconnect`. A deleted exchange closes no idle connection, so its delay also exceeds the
        /// interval of a consumer's checks.
        fileprivate var delay: Duration {
            switch self {
            case .queue: .seconds(6)
            case .exchange: .seconds(12)
            }
        }

        var probe: OutboundMethod {
            switch self {
            case .queue(let name): .queueDeclare(QueueDeclaration(name), isPassive: true)
            case .exchange(let name): .exchangeDeclare(ExchangeDeclaration(name, kind: .fanout), isPassive: true)
            }
        }

        /// How the broker reports that it does not exist. It also returns 404 for a queue whose node is down.
        var absence: String {
            switch self {
            case .queue(let name): "no queue '\(name)'"
            case .exchange(let name): "no exchange '\(name)'"
            }
        }
    }

    private struct State {
        var isUsed: Bool
        /// The objects that have existed since the last loss.
        var existing: Set<Object>
        var loss: (at: ContinuousClock.Instant, of: Object)?
    }

    private let objects: [Object]
    private let onLoss: @Sendable (Object) -> Void
    private let state: Mutex<State>

    /// - Parameters:
    ///   - objects: If several are missing, only the first one is reported.
    ///   - isUsed: Whether an earlier process has used them. Otherwise, see ``markUsed()``.
    package init(_ objects: [Object], isUsed: Bool, onLoss: @escaping @Sendable (Object) -> Void) {
        self.objects = objects
        self.onLoss = onLoss
        state = Mutex(State(isUsed: isUsed, existing: isUsed ? Set(objects) : []))
    }

    /// When an object was found missing; nil after ``reset()``.
    package var lostAt: ContinuousClock.Instant? { state.withLock { $0.loss?.at } }

    /// Until this call, a missing object is not a loss.
    package func markUsed() { state.withLock { $0.isUsed = true } }

    package func reset() { state.withLock { $0.loss = nil } }

    /// When the connections may declare again; nil without a loss.
    var endOfDelay: ContinuousClock.Instant? { state.withLock { $0.loss.map { $0.at + $0.of.delay } } }

    /// The objects whose absence would be a loss.
    var expected: [Object] {
        state.withLock { state in objects.filter { state.isUsed && state.existing.contains($0) } }
    }

    func markDeclared(_ topology: Topology) {
        let declared: [Object] = topology.queues.map { .queue($0.name) } + topology.exchanges.map { .exchange($0.name) }
        state.withLock { $0.existing.formUnion(objects.filter(declared.contains)) }
    }

    /// Records a loss if the broker's reason for a 404 names an expected object.
    func notFound(_ reason: String) {
        let lost: Object? = state.withLock { state in
            guard state.isUsed, let lost = state.existing.first(where: { reason.contains($0.absence) }) else {
                return nil
            }
            state.existing = []
            state.loss = (.now, lost)
            return lost
        }
        if let lost { onLoss(lost) }
    }
}

extension TopologyWatch: Hashable {
    package static func == (left: TopologyWatch, right: TopologyWatch) -> Bool { left === right }

    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
}
