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

    /// What an event waits for.
    package struct Wait: Equatable {
        /// The raw value is `waits_for` in a list of jobs.
        package enum Cause: String {
            case server
            case rateLimit = "rate-limit"
            /// The event has failed, and the dead-letter queue is full.
            case deadLetterQueue = "dead-letter-queue"
        }

        let cause: Cause
        /// The name of the rate limit.
        var rateLimit: String?
    }

    private struct State {
        var scheduler: CallScheduler
        /// By the id of the waiting ticket, which wakes up if its task is cancelled.
        var pauses: [Int: Task<Void, Never>] = [:]
        var recordReadAt: Duration = .zero
        /// Nil after the warning that names it.
        var connectionsSetting: String? = "worker.concurrency"
        /// The errors of failing calls that bypass the breaker, by their purpose.
        var otherFailures: [String: String] = [:]

        var isUnavailable: Bool { scheduler.isOpen || !otherFailures.isEmpty }
    }

    /// How often waiting events check whether they may continue, or whether the worker is stopping or paused.
    private static let pollInterval = Duration.milliseconds(250)

    /// The value of the label `transport` in the metric `circuit_breaker_open`.
    public let name: String
    private let state: Mutex<State>
    /// What each event waits for, by its id, unless its call is running.
    private let waits: Mutex<[String: Wait]> = Mutex([:])
    var waitingEvents: [String: Wait] { waits.withLock { $0 } }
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
            guard state.scheduler.isOpen else { return state.otherFailures.values.min() }
            var text: String = state.scheduler.lastFailure.summary
            if let since = state.scheduler.lastFailure.since {
                let seconds: Int64 = (origin.duration(to: .now) - since).components.seconds
                let unit: Int64 = seconds < 120 ? 1 : seconds < 7_200 ? 60 : 3_600
                text += " (failing for \(Duration.seconds(seconds / unit * unit).text))"
            }
            guard state.scheduler.needsNewEvent else { return text }
            return "\(text); the waiting messages may have arrived, and are repeated only after a new one is accepted"
        }
    }

    /// How many events in this worker need the server, and how long ago a call failed. Nil while the breaker is closed.
    var stall: (events: Int, sinceLastFailure: Duration?)? {
        state.withLock { state in
            guard state.scheduler.isOpen else { return nil }
            return (state.scheduler.occupied, state.scheduler.lastFailedAt.map { origin.duration(to: .now) - $0 })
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
        try await run(CallHistory(failures: probesLast ? 1 : 0), of: nil, limits: []) { deadline, _ in
            CallOutcome(try await attempt(deadline))
        }
        .result
    }

    /// Makes the call for an event when the server and the rate limits permit it, repeatedly until the event has a result.
    ///
    /// - Parameters:
    ///   - event: Its headers record the earlier failures of the call. With nil, none are known or recorded.
    ///   - call: Receives whether the event has waited. An operator may then have canceled the job, so it must read the receipt again.
    package func call<Value>(
        for event: EventContext?,
        limits: [RateLimit],
        _ call: (_ hasWaited: Bool) async throws -> CallOutcome<Value>
    ) async rethrows -> GuardedResult<Value> {
        let history: CallHistory = event.map { CallHistory($0.envelope.properties.headers) } ?? CallHistory()
        return try await run(history, of: event, limits: limits) { _, hasWaited in try await call(hasWaited) }
    }

    /// Ends an outage as an accepted call would, without waiting for the end of the probe.
    package func close() {
        update { state, now in
            guard state.scheduler.isOpen else { return }
            let ticket = state.scheduler.enter(CallHistory(), at: now)
            state.scheduler.accepted(ticket)
        }
    }

    func resetIfUnused() {
        state.withLock { state in
            state.scheduler.resetIfUnused()
            gauge.set(state.isUnavailable ? 1 : 0)
        }
    }

    /// Records the result of a call that bypasses the breaker. An error delays no event, but ``outage`` and the metric show it
    /// until a call with the same purpose reports nil.
    func report(_ error: String?, of purpose: String) {
        state.withLock { state in
            state.otherFailures[purpose] = error
            gauge.set(state.isUnavailable ? 1 : 0)
        }
    }

    // MARK: - The path of a call

    private func run<Value>(
        _ history: CallHistory,
        of event: EventContext?,
        limits: [RateLimit],
        _ call: (ContinuousClock.Instant, _ hasWaited: Bool) async throws -> CallOutcome<Value>
    ) async rethrows -> GuardedResult<Value> {
        let deadline: ContinuousClock.Instant = .now + maxHold
        let slowest: RateLimit? = limits.max { $0.interval < $1.interval }
        let spacing: Duration = slowest?.interval ?? .zero
        if history.refusedAt != nil { await readRecord() }
        var (ticket, step): (CallScheduler.Ticket, CallScheduler.Step) = update { state, now in
            var ticket = state.scheduler.enter(history, spacing: spacing, mayMakeRoom: event != nil, at: now)
            let step = state.scheduler.next(&ticket, at: now)
            return (ticket, step)
        }
        let rateLimit = Wait(cause: .rateLimit, rateLimit: slowest?.name)
        var current: Wait?
        var hasWaited = false
        func show(_ wait: Wait?) {
            if wait != nil { hasWaited = true }
            if let event, exchange(&current, with: wait) != wait { waits.withLock { $0[event.eventID] = wait } }
        }
        defer { show(nil) }
        while true {
            while step == .wait {
                show(state.withLock { $0.scheduler.waitsForRateLimit(ticket) } ? rateLimit : Wait(cause: .server))
                step = await wait(&ticket, until: deadline)
            }
            if case .leave(let result) = step {
                let note: CallNote = CallNote(history: ticket.history, failure: ticket.failure, outage: outage)
                return .gaveUp(HandlerReport(result, note: event == nil ? nil : note))
            }
            if spacing > .zero { show(rateLimit) }
            step = await start(&ticket, limits: limits, until: deadline)
            guard step == .call else { continue }
            show(nil)
            let outcome: CallOutcome<Value>
            do {
                outcome = try await call(deadline, hasWaited)
            } catch {
                update { state, _ in state.scheduler.remove(ticket) }
                throw error
            }
            switch outcome {
            case .accepted(let value, let isCertain):
                if isCertain, let start = state.withLock({ $0.scheduler.acceptanceToShare(ticket) }) {
                    await changeRecord { [origin] in $0.accept(begun: origin.duration(to: .now) - start) }
                }
                update { state, _ in state.scheduler.accepted(ticket, isCertain: isCertain) }
                return .returned(value)
            case .inconclusive(let value):
                update { state, _ in state.scheduler.remove(ticket) }
                return .returned(value)
            case .failed(let failure):
                if let id = event?.eventID, !failure.isDeclaredOutage {
                    let hash: Int64 = Digest.sha256(Array(id.utf8)).prefix(7).reduce(0) { $0 << 8 | Int64($1) }
                    await changeRecord { [history = ticket.history] in $0.add(failure, of: hash, history) }
                } else if !state.withLock(\.scheduler.isOpen) {
                    // Otherwise, the next reading would take an earlier acceptance for the end of this outage.
                    await readRecord()
                }
                step = update { state, now in state.scheduler.failed(&ticket, failure, at: now) }
            }
        }
    }

    private func wait(
        _ ticket: inout CallScheduler.Ticket,
        until deadline: ContinuousClock.Instant
    ) async -> CallScheduler.Step {
        let isStopping: Bool = Task.isStoppingOrPaused || Task.isCancelled
        if isStopping || .now >= deadline {
            update { state, _ in state.scheduler.remove(ticket) }
            let reason: String = outage.map { "\(name) is unavailable: \($0)" } ?? "waiting behind other calls"
            return .leave(isStopping ? .release : .postpone(reason, after: .seconds(60)))
        }
        let needsRecord: Bool = update { state, now in
            (ticket.isComparing || state.scheduler.isOpen) && now >= state.recordReadAt + Self.pollInterval
        }
        if needsRecord { await readRecord() }
        let (step, pause): (CallScheduler.Step, Task<Void, Never>?) = update { state, now in
            let step = state.scheduler.next(&ticket, at: now)
            // Unstructured because another event cancels it, to end the wait early.
            if step == .wait { state.pauses[ticket.id] = Task { try? await Task.sleep(for: Self.pollInterval) } }
            return (step, state.pauses[ticket.id])
        }
        await HandlerClock.excluding { await pause?.value }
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
            update { state, _ in state.scheduler.remove(ticket) }
            return .leave(result)
        }
        let (step, isOpen) = update { state, now in (state.scheduler.start(&ticket, at: now), state.scheduler.isOpen) }
        if step == .call, isOpen {
            logger?.info("Circuit breaker half-open: trying one event", metadata: ["transport": "\(name)"])
        }
        return step
    }

    /// Changes the state, wakes the event whose turn has come, and logs what has happened.
    private func update<Value>(_ change: (inout State, _ now: Duration) -> Value) -> Value {
        var next: Task<Void, Never>?
        var notices: [CallScheduler.Notice] = []
        let value: Value = state.withLock { state in
            let now: Duration = origin.duration(to: .now)
            let value: Value = change(&state, now)
            next = state.scheduler.candidate(at: now).flatMap { state.pauses[$0] }
            swap(&notices, &state.scheduler.notices)
            if !notices.isEmpty { gauge.set(state.isUnavailable ? 1 : 0) }
            return value
        }
        next?.cancel()
        for notice in notices { log(notice) }
        return value
    }

    private func log(_ notice: CallScheduler.Notice) {
        var metadata: Logger.Metadata = [
            "transport": "\(name)", "error": "\(state.withLock(\.scheduler.lastFailure.summary))",
        ]
        switch notice {
        case .firstFailure:
            logger?.warning("Call failed: the event waits for the server, and has used no attempt", metadata: metadata)
        case .opened(let pause):
            metadata["probe_in"] = "\(pause.text)"
            logger?.error("Circuit breaker opened: events wait in the queue", metadata: metadata)
        case .probeFailed(let pause):
            metadata["probe_in"] = "\(pause.text)"
            logger?.warning("Circuit breaker stays open: the probe failed", metadata: metadata)
        case .closed: logger?.info("Circuit breaker closed: processing resumed", metadata: ["transport": "\(name)"])
        case .overloaded:
            guard let setting = state.withLock({ $0.connectionsSetting.take() }) else { return }
            metadata["remedy"] = "lower \(setting) or the number of workers"
            logger?.warning("The server refuses some concurrent messages: sending fewer at a time", metadata: metadata)
        }
    }

    // MARK: - The other instances

    // A database error is ignored here: this instance then decides by its own calls, and the health check reports the database.

    /// Closes the breaker of an instance without events if the server works again for another one.
    func checkRecovery() async {
        guard state.withLock(\.scheduler.isOpen) else { return }
        await readRecord()
        update { state, _ in state.scheduler.closeIfRecoveredElsewhere() }
    }

    private func changeRecord(_ change: @escaping @Sendable (inout ServerRecord) -> Void) async {
        let stored: ServerRecord? = try? await database?
            .write(lock: .keys(["server \(name)"]), timeout: .seconds(5)) { [name] transaction in
                var record = try ServerRecord(of: name, in: transaction)
                change(&record)
                try record.save(as: name, in: transaction)
                return record
            }
        state.withLock { state in
            if let stored {
                state.scheduler.record = stored
            } else {
                state.scheduler.record.time = .milliseconds(Timestamp.now.milliseconds)
                change(&state.scheduler.record)
            }
        }
    }

    private func readRecord() async {
        let known: Duration = update { state, now in
            state.recordReadAt = now
            return state.scheduler.record.time
        }
        let record: ServerRecord? = try? await database?
            .read(timeout: .seconds(5)) { [name] in try ServerRecord(of: name, in: $0) }
        guard let record else { return }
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
        state.withLock { state in
            state.scheduler.limits.connections = count
            state.connectionsSetting = setting
        }
    }

    /// Lets the events of another server pass while this one is unavailable, although the same handlers send both.
    package func shareHandlersDuringOutages() {
        changeLimits { $0.sharesOutages = true }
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
