package import Logging
import Metrics
import OrderEvents
import RabbitMQ
import ServiceLifecycle
import Synchronization

/// Stands for one server, and delays events while it is unavailable or overloaded.
///
/// After several failures in a row, the breaker opens: events wait and use up no attempts, until one of them, the probe,
/// is accepted. See ``CallFailure`` for how it distinguishes a failing server from a failing event.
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

    /// How one call has ended.
    package enum Outcome: Sendable {
        /// The server has accepted the event, which shows that it is not the cause of other events' failures.
        case accepted(HandlerResult)
        case failed(CallFailure)
        /// The handler has drawn the conclusion itself.
        case decided(Attempt)
    }

    private struct State {
        var scheduler: CallScheduler
        /// By the id of the waiting ticket, which wakes up if its task is cancelled.
        var pauses: [Int: Task<Void, Never>] = [:]
        var recordReadAt: Duration = .zero
        var connectionsSetting: String = "worker.concurrency"
        var hasWarned: Bool = false
    }

    /// How often waiting events check whether they may continue, or whether the program is stopping.
    private static let pollInterval = Duration.milliseconds(250)

    /// The value of the label `transport` in the metric `circuit_breaker_open`.
    public let name: String
    private let state: Mutex<State>
    /// The longest time that an event waits in the worker. After that, it waits in a retry queue, which does not use up
    /// an attempt.
    ///
    /// RabbitMQ closes the channel of a consumer that holds a message for 30 minutes. That includes this wait and the
    /// handler's timeout, and with a larger `worker.prefetch`, the time of the events before it.
    private let maxHold: Duration
    /// Has the ``ServerRecord``. Without it, or if it fails, each instance decides by its own calls.
    private let database: Database?
    private let origin: ContinuousClock.Instant = .now
    private let logger: Logger?
    private let gauge: Meter

    /// Without a logger, the caller logs outages.
    package init(
        _ name: String,
        _ policy: BreakerPolicy,
        maxHold: Duration = .seconds(300),
        database: Database? = nil,
        logger: Logger?,
        metrics: PrometheusRegistry
    ) {
        self.name = name
        self.maxHold = maxHold
        self.logger = logger
        self.database = database
        state = Mutex(State(scheduler: CallScheduler(policy)))
        gauge = metrics.gauge(
            "circuit_breaker_open",
            help: "1 while events wait because this server is unavailable.",
            labels: ["transport": name]
        )
        gauge.set(0)
    }

    /// The last failure of the server; `nil` while the breaker is closed.
    public var outage: String? {
        state.withLock { state in
            guard state.scheduler.isOpen else { return nil }
            guard let since = state.scheduler.failingSince else { return state.scheduler.lastFailure }
            let seconds: Int64 = (origin.duration(to: .now) - since).components.seconds
            let unit: Int64 = seconds < 120 ? 1 : seconds < 7_200 ? 60 : 3_600
            return "\(state.scheduler.lastFailure) (failing for \(Duration.seconds(seconds / unit * unit).text))"
        }
    }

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
        try await run(CallHistory(failures: probesLast ? 1 : 0), of: nil, limits: []) {
            .decided(try await attempt($0))
        }
    }

    /// Makes the call for an event when the server and the rate limits permit it, repeatedly until the event has a result.
    package func call(
        for event: EventContext,
        limits: [RateLimit],
        _ call: () async throws -> Outcome
    ) async rethrows -> HandlerResult {
        let history: CallHistory = event.callHistory ?? CallHistory(event.envelope.properties.headers)
        return try await run(history, of: event, limits: limits) { _ in try await call() }
    }

    // MARK: - The path of a call

    private func run(
        _ history: CallHistory,
        of event: EventContext?,
        limits: [RateLimit],
        _ call: (ContinuousClock.Instant) async throws -> Outcome
    ) async rethrows -> HandlerResult {
        let deadline: ContinuousClock.Instant = .now + maxHold
        let spacing: Duration = limits.reduce(.zero) { max($0, $1.interval) }
        var (ticket, step): (CallScheduler.Ticket, CallScheduler.Step) = update { state, now in
            var ticket = state.scheduler.enter(history, spacing: spacing, at: now)
            let step = state.scheduler.next(&ticket, at: now)
            return (ticket, step)
        }
        while true {
            while step == .wait { step = await wait(&ticket, until: deadline) }
            if case .leave(let result) = step { return result }
            step = await start(&ticket, limits: limits, until: deadline)
            guard step == .call else { continue }
            do {
                step = await finish(&ticket, of: event, with: try await call(deadline))
            } catch {
                update { state, _ in state.scheduler.abandon(ticket) }
                throw error
            }
        }
    }

    private func wait(
        _ ticket: inout CallScheduler.Ticket,
        until deadline: ContinuousClock.Instant
    ) async -> CallScheduler.Step {
        let isStopping: Bool = Task.isShuttingDownGracefully || Task.isCancelled
        if isStopping || .now >= deadline {
            update { state, _ in state.scheduler.leave(ticket) }
            let reason: String = outage.map { "\(name) is unavailable: \($0)" } ?? "waiting behind other calls"
            return .leave(isStopping ? .release : .postpone(reason, after: .seconds(60)))
        }
        await readRecordIfNeeded(by: ticket)
        let (step, pause): (CallScheduler.Step, Task<Void, Never>?) = update { state, now in
            let step = state.scheduler.next(&ticket, at: now)
            // Unstructured because another event cancels it, to end the wait early.
            if step == .wait { state.pauses[ticket.id] = Task { try? await Task.sleep(for: Self.pollInterval) } }
            return (step, state.pauses[ticket.id])
        }
        await pause?.value
        state.withLock { $0.pauses[ticket.id] = nil }
        return step
    }

    private func start(
        _ ticket: inout CallScheduler.Ticket,
        limits: [RateLimit],
        until deadline: ContinuousClock.Instant
    ) async -> CallScheduler.Step {
        for limit in limits {
            guard let result = await limit.wait(until: deadline) else { continue }
            update { state, _ in state.scheduler.cancel(ticket) }
            return .leave(result)
        }
        let (step, isOpen) = update { state, now in (state.scheduler.start(&ticket, at: now), state.scheduler.isOpen) }
        if step == .call, isOpen {
            logger?.info("Circuit breaker half-open: trying one event", metadata: ["transport": "\(name)"])
        }
        return step
    }

    private func finish(
        _ ticket: inout CallScheduler.Ticket,
        of event: EventContext?,
        with outcome: Outcome
    ) async -> CallScheduler.Step {
        switch outcome {
        case .accepted(let result):
            if let start = state.withLock({ $0.scheduler.acceptanceToShare(ticket) }) {
                await changeRecord { [origin] in $0.accept(begun: origin.duration(to: .now) - start) }
            }
            fallthrough
        case .decided(.serverWorks(let result)):
            update { state, now in state.scheduler.accepted(ticket, at: now) }
            return .leave(result)
        case .decided(.inconclusive(let result)):
            update { state, _ in state.scheduler.abandon(ticket) }
            return .leave(result)
        case .decided(.serverFailed(let result, let reason, let delay, let mayWait)):
            return update { state, now in
                state.scheduler.unavailable(
                    &ticket,
                    reason,
                    retryAfter: delay,
                    result: result,
                    mayWait: mayWait,
                    at: now
                )
            }
        case .failed(let failure):
            let hash: Int64 = Digest.sha256(Array((event?.eventID ?? "").utf8)).prefix(7)
                .reduce(0) { $0 << 8 | Int64($1) }
            await changeRecord { [history = ticket.history] in $0.add(failure, of: hash, history) }
            defer { event?.callHistory = ticket.history }
            return update { state, now in state.scheduler.failed(&ticket, failure, at: now) }
        }
    }

    /// Changes the state, wakes the event whose turn has come, and logs what has happened.
    private func update<Value>(_ change: (inout State, _ now: Duration) -> Value) -> Value {
        var (next, notices): (Task<Void, Never>?, [CallScheduler.Notice]) = (nil, [])
        let value: Value = state.withLock { state in
            let now: Duration = origin.duration(to: .now)
            let value: Value = change(&state, now)
            next = state.scheduler.candidate(at: now).flatMap { state.pauses[$0] }
            swap(&notices, &state.scheduler.notices)
            if !notices.isEmpty { gauge.set(state.scheduler.isOpen ? 1 : 0) }
            return value
        }
        next?.cancel()
        for notice in notices { log(notice) }
        return value
    }

    private func log(_ notice: CallScheduler.Notice) {
        var metadata: Logger.Metadata = ["transport": "\(name)", "error": "\(state.withLock(\.scheduler.lastFailure))"]
        switch notice {
        case .opened(let pause):
            metadata["probe_in"] = "\(pause.text)"
            logger?.error("Circuit breaker opened: events wait in the queue", metadata: metadata)
        case .probeFailed(let pause):
            metadata["probe_in"] = "\(pause.text)"
            logger?.warning("Circuit breaker stays open: the probe failed", metadata: metadata)
        case .closed: logger?.info("Circuit breaker closed: processing resumed", metadata: ["transport": "\(name)"])
        case .overloaded:
            let setting: String? = state.withLock { state in
                defer { state.hasWarned = true }
                return state.hasWarned ? nil : state.connectionsSetting
            }
            guard let setting else { return }
            metadata["remedy"] = "lower \(setting) or the number of workers"
            logger?.warning("The server refuses some concurrent messages: sending fewer at a time", metadata: metadata)
        }
    }

    // MARK: - The other instances

    private func changeRecord(_ change: @escaping @Sendable (inout ServerRecord) -> Void) async {
        let stored: ServerRecord? = try? await database?
            .write(lock: .keys(["server \(name)"]), timeout: .seconds(5)) { [name] transaction in
                var record = try ServerRecord(of: name, in: transaction)
                change(&record)
                try record.save(as: name, in: transaction)
                return record
            }
        state.withLock { state in
            if let stored { return state.scheduler.record = stored }
            state.scheduler.record.time = .milliseconds(Timestamp.now.milliseconds)
            change(&state.scheduler.record)
        }
    }

    private func readRecordIfNeeded(by ticket: CallScheduler.Ticket) async {
        let known: Duration? = update { state, now in
            let isNeeded: Bool = ticket.isComparing || state.scheduler.isOpen && state.scheduler.failingSince != nil
            guard isNeeded, now >= state.recordReadAt + Self.pollInterval else { return nil }
            state.recordReadAt = now
            return state.scheduler.record.time
        }
        guard let known,
            let record = try? await database?
                .read(timeout: .seconds(5), { [name] in try ServerRecord(of: name, in: $0) })
        else { return }
        // A write in the meantime has returned a later state.
        state.withLock { if $0.scheduler.record.time == known { $0.scheduler.record = record } }
    }

    // MARK: - Limits

    /// Limits the calls that one worker makes at the same time; further events wait for their turn.
    ///
    /// Call it during the setup. If all handlers have such a limit, the worker takes only a few more events than that.
    ///
    /// - Parameter count: 1 to 1,000.
    public func limitConnections(to count: Int) {
        changeLimits { $0.connections = min(max(count, 1), 1_000) }
    }

    /// Limits the calls at the same time to the value of a setting.
    package func limitConnections(to count: Int, setting: String) {
        state.withLock { ($0.scheduler.limits.connections, $0.connectionsSetting) = (count, setting) }
    }

    /// Nil if they are not limited.
    var connections: Int? {
        let count: Int = state.withLock(\.scheduler.limits.connections)
        return count == .max ? nil : count
    }

    func changeLimits(_ change: (inout CallScheduler.Limits) -> Void) {
        state.withLock { change(&$0.scheduler.limits) }
    }

    /// How many further events it can take, and a number that changes whenever a call ends.
    var capacity: (room: Int, finishedCalls: Int) { state.withLock { ($0.scheduler.room, $0.scheduler.finishedCalls) } }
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
