package import Logging
import Metrics
import ServiceLifecycle
import Synchronization

/// Delays events while the server that their handlers need is unavailable.
///
/// ```text
/// closed ── `failures` failures in a row ──▶ open ── after a pause, one event tries again ──▶ closed
///                                             ▲                        │
///                                             └── pause × 2 ── it fails┘
/// ```
///
/// A waiting event occupies one of the worker's concurrent handlers. When all handlers are occupied, the remaining
/// events stay in the queue and use up no attempts.
public final class CircuitBreaker: Sendable {
    /// The result of an attempt, and whether it shows that the server is available.
    public enum Attempt: Sendable {
        /// The server responded, even if it refused this event.
        case serverWorks(HandlerResult)
        /// The server is unavailable for all events. If this was known before, the event waits and tries again.
        /// Otherwise, or if it must not wait, the handler returns the result.
        case serverFailed(HandlerResult, reason: String, retryAfter: Duration? = nil, mayWait: Bool = true)
        /// The attempt does not show whether the server is available.
        case inconclusive(HandlerResult)
    }

    /// How often waiting events check whether they may continue, or whether the program is stopping.
    private static let pollInterval = Duration.milliseconds(250)

    /// The value of the label `transport` in the metric `circuit_breaker_open`.
    public let name: String
    private let state: Mutex<BreakerState>
    /// The longest time that an event waits in the worker. After that, it waits in a retry queue, which does not use up
    /// an attempt.
    ///
    /// RabbitMQ closes the channel of a consumer that holds a message for 30 minutes, and a message may wait until 4
    /// others are handled (`worker.prefetch` divided by `worker.concurrency`).
    private let maxHold: Duration
    private let logger: Logger?
    private let gauge: Meter

    /// Without a logger, the caller logs outages.
    package init(
        _ name: String,
        _ policy: BreakerPolicy,
        maxHold: Duration = .seconds(300),
        logger: Logger?,
        metrics: PrometheusRegistry
    ) {
        self.name = name
        self.maxHold = maxHold
        self.logger = logger
        state = Mutex(BreakerState(policy))
        gauge = metrics.gauge(
            "circuit_breaker_open",
            help: "1 while events wait because this server is unavailable.",
            labels: ["transport": name]
        )
        gauge.set(0)
    }

    /// The last failure of the server; `nil` while the breaker is closed.
    public var outage: String? { state.withLock { $0.isOpen ? $0.lastFailure : nil } }

    /// Handles an event as soon as the breaker permits it, repeatedly if the server stays unavailable.
    ///
    /// - Parameter attempt: Receives the time until which the event may wait.
    /// - Returns: The result of the last attempt; `postpone` if the event waited for too long, `release` if the program
    ///   stops while the server is unavailable.
    public func run(
        _ attempt: (ContinuousClock.Instant) async throws -> Attempt
    ) async rethrows -> HandlerResult {
        try await run(probesLast: false, attempt)
    }

    /// Like ``run(_:)``. With `probesLast`, the event becomes the probe only if no other waiting event does, so that an
    /// event that always fails cannot keep the breaker open.
    public func run(
        probesLast: Bool,
        _ attempt: (ContinuousClock.Instant) async throws -> Attempt
    ) async rethrows -> HandlerResult {
        let lag = probesLast ? Self.pollInterval * 2 : .zero
        let deadline = ContinuousClock.now.advanced(by: maxHold)
        while true {
            if let outage {
                if Task.isShuttingDownGracefully || Task.isCancelled { return .release }
                if ContinuousClock.now >= deadline {
                    return .postpone("\(name) is unavailable: \(outage)", after: .seconds(60))
                }
            }
            guard let permit = state.withLock({ $0.permit(at: .now - lag) }) else {
                try? await Task.sleep(for: Self.pollInterval)
                continue
            }
            if permit.isProbe {
                logger?.info("Circuit breaker half-open: trying one event", metadata: ["transport": "\(name)"])
            }
            do {
                switch try await attempt(deadline) {
                case .serverWorks(let result):
                    serverWorked(permit)
                    return result
                case .inconclusive(let result):
                    state.withLock { $0.abandoned(permit, at: .now) }
                    return result
                case .serverFailed(let result, let reason, let retryAfter, let mayWait):
                    let wasOpen = serverFailed(permit, reason, retryAfter)
                    guard wasOpen, mayWait else { return result }
                }
            } catch {
                state.withLock { $0.abandoned(permit, at: .now) }
                throw error
            }
        }
    }

    private func serverWorked(_ permit: BreakerState.Permit) {
        guard state.withLock({ $0.succeeded(permit) }) else { return }
        gauge.set(0)
        logger?.info("Circuit breaker closed: processing resumed", metadata: ["transport": "\(name)"])
    }

    /// Returns whether the breaker was open already.
    private func serverFailed(
        _ permit: BreakerState.Permit,
        _ reason: String,
        _ retryAfter: Duration?
    ) -> Bool {
        func metadata(_ pause: Duration) -> Logger.Metadata {
            ["transport": "\(name)", "error": "\(reason)", "probe_in": "\(pause.text)"]
        }
        switch state.withLock({ $0.failed(permit, reason, retryAfter: retryAfter, at: .now) }) {
        case .counted: return false
        case .opened(let pause):
            gauge.set(1)
            logger?.error("Circuit breaker opened: events wait in the queue", metadata: metadata(pause))
            return false
        case .probeFailed(let pause):
            logger?.warning("Circuit breaker stays open: the probe failed", metadata: metadata(pause))
            return true
        case .wasOpen: return true
        }
    }
}

/// When a circuit breaker opens, and for how long.
public struct BreakerPolicy: Sendable {
    /// Failures in a row that open it.
    public var failures: Int
    /// The first pause, which doubles after each failed probe, up to ``maxPause``.
    public var pause: Duration
    /// The longest pause.
    public var maxPause: Duration

    /// Describes a policy.
    public init(failures: Int = 5, pause: Duration = .seconds(5), maxPause: Duration = .seconds(120)) {
        self.failures = failures
        self.pause = pause
        self.maxPause = max(pause, maxPause)
    }
}

/// Decides which events may use the server.
struct BreakerState {
    /// The permission for one attempt, whose outcome must be reported.
    struct Permit {
        fileprivate let period: Int
        /// Whether all other events wait for this attempt.
        let isProbe: Bool
    }

    enum FailureEffect: Equatable {
        /// The breaker is still closed.
        case counted
        /// This failure opened the breaker; the first probe follows after the pause.
        case opened(pause: Duration)
        case probeFailed(pause: Duration)
        /// The attempt began before the breaker was opened.
        case wasOpen
    }

    private enum Phase {
        case closed(failures: Int)
        case open(until: ContinuousClock.Instant)
        case probing
    }

    /// Longer `Retry-After` delays are shortened to this value.
    private static let maxRetryAfter = Duration.seconds(900)

    private let policy: BreakerPolicy
    private var phase = Phase.closed(failures: 0)
    /// Incremented when the phase changes, so that the outcome of an older attempt has no effect.
    private var period = 0
    private var pause = Duration.zero
    private(set) var lastFailure = ""

    init(_ policy: BreakerPolicy) {
        self.policy = policy
    }

    var isOpen: Bool {
        if case .closed = phase { false } else { true }
    }

    /// Returns nil if the event must wait.
    mutating func permit(at now: ContinuousClock.Instant) -> Permit? {
        switch phase {
        case .closed: return Permit(period: period, isProbe: false)
        case .open(let until) where now >= until:
            enter(.probing)
            return Permit(period: period, isProbe: true)
        case .open, .probing: return nil
        }
    }

    /// Returns whether this closed the breaker.
    mutating func succeeded(_ permit: Permit) -> Bool {
        switch phase {
        case .closed:
            phase = .closed(failures: 0)
            return false
        case .probing where permit.period == period:
            enter(.closed(failures: 0))
            return true
        // The attempt may be older than the failures that opened the breaker.
        case .open, .probing: return false
        }
    }

    mutating func failed(
        _ permit: Permit,
        _ reason: String,
        retryAfter: Duration? = nil,
        at now: ContinuousClock.Instant
    ) -> FailureEffect {
        lastFailure = reason
        let isCurrent = permit.period == period
        switch phase {
        case .closed(let failures):
            guard isCurrent else { return .counted }
            phase = .closed(failures: failures + 1)
            guard failures + 1 >= policy.failures else { return .counted }
            pause = policy.pause
            return .opened(pause: open(at: now, retryAfter))
        case .probing where isCurrent:
            pause = min(pause * 2, policy.maxPause)
            return .probeFailed(pause: open(at: now, retryAfter))
        case .open, .probing: return .wasOpen
        }
    }

    /// The attempt did not show whether the server is available. If it was the probe, the next event becomes the probe.
    mutating func abandoned(_ permit: Permit, at now: ContinuousClock.Instant) {
        if case .probing = phase, permit.period == period { enter(.open(until: now)) }
    }

    private mutating func open(at now: ContinuousClock.Instant, _ retryAfter: Duration?) -> Duration {
        let pause = max(pause, min(retryAfter ?? .zero, Self.maxRetryAfter))
        enter(.open(until: now.advanced(by: pause)))
        return pause
    }

    private mutating func enter(_ phase: Phase) {
        self.phase = phase
        period += 1
    }
}
