/// Decides which of the events in a worker calls a server next, and which leaves the worker.
///
/// ``BreakerState`` and ``CallWindow`` limit the calls, and ``CallVerdict`` decides about a failure. None of these types
/// has a clock, a lock or a database; ``CircuitBreaker`` provides them, and `CallSimulation` runs them against many
/// kinds of servers.
///
/// An event is *new* until one of its calls fails, and *refused* after a failure that the event itself may have caused.
/// An *acceptance* is a successful call. The *probe* is the one call that tests the server while the breaker is open.
/// An event *makes room* by leaving for a retry queue, which frees its handler.
///
/// Failed events get every fifth call, and take turns as the probe, because an event that uses up no attempts could
/// otherwise wait forever. Once the server would accept an event, the event is sent within the sum of these times,
/// where *T* is the longest pause of the breaker or the longest of `retry.delays`:
///
/// * 3 *T*
/// * 4 *T* for each other event that the server refuses in the meantime, because each takes its turns as the probe
/// * five times what the server needs for the events that are waiting
///
/// These numbers come from the simulation, and are not proven. They do not apply to a message that is held after a missing reply.
/// While more events arrive than a quota permits, chance decides which pass, so the limit applies from the end of that overload.
///
/// Bad events delay good ones little more than they would in a worker without breakers, except in these cases:
///
/// * Ten or more events fail in a row, and the replies do not name the recipient. That looks like an outage.
/// * The server was down, or at its quota. The pause can outlast the outage.
/// * Several workers have a backlog, and the breaker of one opens. That worker returns its events to the end of the queue.
/// * The server is nearly at its capacity. Repeats that use no attempt add to its load.
/// * The events are timers, which stay in the database while failed ones occupy the server's share.
///
/// `GeneratedCaseTests` checks the time limit and the delay of good events; `CALL_CASES=1000` runs that many cases.
struct CallScheduler: Sendable {
    /// The place of one delivery, from its arrival until it leaves the worker.
    struct Ticket: Sendable {
        ///     enter ──▶ waiting ──▶ starting ──▶ calling ──▶ comparing ──▶ starting …
        ///
        /// A ticket can also be removed in each phase, for example because the worker stops.
        fileprivate enum Phase: Equatable {
            /// It waits for its turn. `next` makes it `starting` if it is the `candidate`, or lets it leave: for another
            /// instance, or to make room for other events.
            case waiting
            /// It has the permission to call, and waits for its rate limit. `start` makes it `calling`, or `waiting` if
            /// the breaker has opened in the meantime.
            case starting
            /// Its call runs. After `accepted`, it leaves. After `failed`, it leaves, or is `waiting` or `comparing`, as
            /// the ``CallVerdict`` says.
            case calling(followsAcceptance: Bool)
            /// It was refused, and waits for the responses to other events. After an acceptance, `next` makes it
            /// `starting` in its turn. If no other event follows, or if there is an outage, it leaves.
            case comparing
        }

        let id: Int
        /// The time between two calls that its rate limit requires; zero without a limit.
        fileprivate let spacing: Duration
        /// False if the ticket must keep waiting in the worker, instead of leaving for another instance or to make room.
        fileprivate let mayMakeRoom: Bool
        fileprivate let arrival: Duration
        /// Whether an earlier delivery was refused.
        fileprivate let arrivedRefused: Bool
        var history: CallHistory
        /// How its last call in this worker has failed.
        var failure: CallFailure?
        fileprivate var phase: Phase = .waiting
        /// When it began to wait or to call.
        fileprivate var since: Duration = .zero
        fileprivate var refusals: Int = 0

        var isComparing: Bool { phase == .comparing }
        fileprivate var isNew: Bool { history.failures == 0 }
        /// Whether it has failed in a way that the event itself may have caused.
        fileprivate var isRefused: Bool { history.refusedAt != nil }
    }

    enum Step: Equatable {
        /// Wait for the rate limit, then `start` or `remove`.
        case call
        /// Ask for the `next` step when the ticket is the `candidate`, and regularly until then.
        case wait
        case leave(HandlerResult)
    }

    enum Notice: Equatable {
        case firstFailure, closed, overloaded
        case opened(pause: Duration)
        case probeFailed(pause: Duration)
    }

    /// What the worker grants to the events of this server.
    struct Limits: Sendable {
        /// Calls at the same time.
        var connections: Int = .max
        /// Handlers that the events may occupy, whether they call or wait.
        var handlers: Int = .max
        /// Whether half of the handlers are reserved for the events of another server while the breaker is open.
        var sharesOutages: Bool = false
        /// How long an event waits after its first refusal for another event, whose response shows whether the server works.
        var comparisonTime: Duration = .seconds(6)
    }

    private enum Time {
        /// Earlier than any reading of the clock.
        static let beforeStart: Duration = .seconds(-1)
        /// Tickets are admitted to a rate limit only this far ahead, so that the scheduler still decides the order of the rest.
        static let rateLimitLead: Duration = .milliseconds(100)
        /// Replaces `Limits.comparisonTime` after an event's later refusals, and during an outage.
        static let shortComparison: Duration = .seconds(1)
        /// How often an acceptance is written to the record while nothing fails.
        static let recordInterval: Duration = .seconds(1)
        /// How long an acceptance at another instance shows that the server works there.
        static let recentAcceptance: Duration = .seconds(10)
        /// How long an event stays behind an open breaker if the server works at another instance.
        static let stayIfWorksElsewhere: Duration = .seconds(1)
        /// How long an event stays behind an open breaker if the queue is empty, so that other instances have no event to try.
        static let stayIfQueueIsEmpty: Duration = .seconds(15)
        /// How long an event waits for its turn before it makes room for others.
        static let stayIfFull: Duration = .milliseconds(250)
        /// The least time that a refused event waits before it makes room, while new events would have to wait, too.
        static let stayIfAllWait: Duration = .seconds(1)
        /// The least delay of an event that has made room.
        static let shortDelay: Duration = .seconds(1)
        /// Replaces `shortDelay` if the rate limit needs at least this long for the events in the worker.
        static let longDelay: Duration = .seconds(5)
    }

    var limits: Limits = Limits()
    /// The latest known state of the row that all instances share.
    var record: ServerRecord = ServerRecord() {
        didSet {
            if isOpen, record.acceptedAt > oldValue.acceptedAt { breaker.noteAcceptanceElsewhere() }
        }
    }
    /// The changes that are not logged yet. The caller removes and logs them.
    var notices: [Notice] = []
    /// `since` is the beginning of the current run of failures; nil if there is none, or if the handler has declared the outage.
    private(set) var lastFailure: (summary: String, since: Duration?) = ("no response from the server", nil)
    private(set) var finishedCalls: Int = 0

    private var breaker: BreakerState
    private var window: CallWindow = CallWindow()
    private var waiting: [Ticket] = []
    /// The tickets that have the permission to call.
    private var admitted: [Int: Ticket] = [:]
    private var lastID: Int = 0
    private var newInARow: Int = 0
    /// When all handlers were last seen occupied.
    private var fullAt: Duration = Time.beforeStart
    /// When the latest accepted call began, when the latest one in the record began, and when the latest failure ended.
    private var latest: (accepted: Duration, shared: Duration, failed: Duration) = (
        .zero, Time.beforeStart, Time.beforeStart
    )

    init(_ policy: BreakerPolicy) {
        breaker = BreakerState(policy)
    }

    var isOpen: Bool { breaker.pause != nil }

    /// Whether all waiting events are held (see `isHeld`), so that only a new event can test the server.
    var needsNewEvent: Bool { !waiting.isEmpty && waiting.allSatisfy(isHeld) }

    /// How many further events can arrive without having to make room.
    var room: Int {
        let waitingCount: Int = waiting.count { !$0.isRefused }
        let free: Int = max(1, handlers) - admitted.count - waitingCount
        // Waiting events get at most half of the handlers. The other half is for events that return from a retry queue.
        return max(0, min(free, max(1, handlers / 2) - waitingCount))
    }

    private var handlers: Int { isOpen && limits.sharesOutages ? limits.handlers / 2 : limits.handlers }

    /// The events that call or wait.
    var occupied: Int { admitted.count + waiting.count }

    var lastFailedAt: Duration? { latest.failed == Time.beforeStart ? nil : latest.failed }

    // MARK: - Waiting

    mutating func enter(
        _ history: CallHistory,
        spacing: Duration = .zero,
        mayMakeRoom: Bool = true,
        at now: Duration
    ) -> Ticket {
        lastID += 1
        var ticket: Ticket = Ticket(
            id: lastID,
            spacing: spacing,
            mayMakeRoom: mayMakeRoom,
            arrival: now,
            arrivedRefused: history.refusedAt != nil,
            history: history
        )
        _ = enqueue(&ticket, .waiting, at: now)
        return ticket
    }

    mutating func next(_ ticket: inout Ticket, at now: Duration) -> Step {
        if occupied >= handlers { fullAt = now }
        if isHeld(ticket), !isOpen {
            breaker.open(at: now)
            notices.append(.opened(pause: .zero))
        }
        guard candidate(at: now) == ticket.id else {
            let result: HandlerResult? =
                ticket.isComparing ? endOfComparison(ticket, at: now) : reasonToLeave(ticket, at: now)
            guard let result else { return .wait }
            remove(ticket)
            return .leave(result)
        }
        remove(ticket)
        breaker.begin(ticket.id, isNew: ticket.isNew)
        ticket.phase = .starting
        ticket.failure = nil
        newInARow = ticket.isNew ? newInARow + 1 : 0
        admitted[ticket.id] = ticket
        return .call
    }

    /// Removes a ticket that waits, or whose call shows nothing about the server.
    mutating func remove(_ ticket: Ticket) {
        if admitted.removeValue(forKey: ticket.id) == nil { waiting.removeAll { $0.id == ticket.id } }
        if case .calling = ticket.phase { finishedCalls &+= 1 }
        breaker.end(ticket.id)
    }

    /// The id of the waiting ticket that may call now.
    func candidate(at now: Duration) -> Int? {
        let calls: Int = min(window.size, limits.connections)
        guard !waiting.isEmpty, admitted.count < calls else { return nil }
        // Refused events get only about three quarters of the connections, because their calls may hang and block new events.
        let usable: Int = min(calls, limits.handlers)
        let maxRetries: Int = max(1, usable - max(1, usable / 4))
        func isReady(_ ticket: Ticket) -> Bool {
            guard breaker.permitsCall(isNew: ticket.isNew, at: now), !isHeld(ticket),
                !ticket.isComparing || record.hasAcceptance(since: ticket.history),
                !ticket.isRefused || admitted.values.count(where: \.isRefused) < maxRetries
            else { return false }
            return ticket.spacing == .zero
                || ticket.spacing * admitted.values.count { $0.phase == .starting && $0.spacing == ticket.spacing }
                    <= Time.rateLimitLead
        }
        guard isOpen else {
            // Events that have failed get every fifth call.
            return (waiting.first { $0.isNew == (newInARow < 4) && isReady($0) } ?? waiting.first(where: isReady))?.id
        }
        // The newest event is the best probe.
        if let newest = waiting.last(where: { $0.isNew && isReady($0) }) { return newest.id }
        // Failed events take turns as the probe. If they went in the order of their arrival, the same event could be
        // first each time.
        let failed: [Ticket] = waiting.filter(isReady)
            .sorted { $0.history.refusedAt ?? .zero < $1.history.refusedAt ?? .zero }
        return failed.isEmpty ? nil : failed[finishedCalls % failed.count].id
    }

    /// Whether a waiting ticket is only behind others that wait for their rate limit, while the server could take a call.
    func waitsForRateLimit(_ ticket: Ticket) -> Bool {
        guard ticket.spacing > .zero, !isOpen, !ticket.isComparing else { return false }
        return admitted.values.count { $0.phase != .starting } < min(window.size, limits.connections)
    }

    /// Whether the event must not call until the outage ends. If an earlier call may have reached the server, the event
    /// is sent only once more, and a server that fails for all events would waste that repeat.
    private func isHeld(_ ticket: Ticket) -> Bool { ticket.history.unknownOutcomes > 0 && record.isOutage }

    private mutating func enqueue(_ ticket: inout Ticket, _ phase: Ticket.Phase, at now: Duration) -> Step {
        ticket.phase = phase
        ticket.since = now
        waiting.append(ticket)
        return .wait
    }

    /// The result with which a `comparing` ticket leaves; nil while it waits. If no other event follows to compare
    /// with, the ticket's own response decides the result.
    private func endOfComparison(_ ticket: Ticket, at now: Duration) -> HandlerResult? {
        guard !record.hasAcceptance(since: ticket.history) else { return isOpen ? reasonToLeave(ticket, at: now) : nil }
        let isFirst: Bool = !record.isOutage && !ticket.arrivedRefused && ticket.refusals == 1
        let minimum: Duration = isFirst ? limits.comparisonTime : min(limits.comparisonTime, Time.shortComparison)
        let othersFollow: Bool = waiting.contains(where: \.isNew) || admitted.values.contains(where: \.isNew)
        guard record.isOutage && isOpen || !othersFollow && now >= ticket.since + minimum else { return nil }
        let isRepeated: Bool = ticket.refusals > 1 && ticket.failure?.kind == .permanent
        return ticket.failure?.result(record.isOutage ? .postpone : isRepeated ? .deadLetter : .attempt)
    }

    /// The result with which a waiting event leaves the worker, for another instance or to make room. Otherwise nil:
    /// the event keeps its handler, so that the backlog stays in the queue instead of circulating.
    private func reasonToLeave(_ ticket: Ticket, at now: Duration) -> HandlerResult? {
        guard ticket.mayMakeRoom, limits.handlers < .max else { return nil }
        if mayPassElsewhere(ticket, at: now) { return .release }
        return blocksOthers(ticket, at: now) ? postponement(of: ticket, at: now) : nil
    }

    /// Whether the breaker is open, and another instance may be able to make the call.
    private func mayPassElsewhere(_ ticket: Ticket, at now: Duration) -> Bool {
        guard let pause = breaker.pause else { return false }
        if pause.elsewhere != nil, record.time < record.acceptedAt + Time.recentAcceptance {
            return now >= ticket.arrival + Time.stayIfWorksElsewhere
        }
        // The queue counts as empty only after a handler has been free for the whole time, because the broker can deliver slowly.
        return now >= max(ticket.arrival, fullAt) + Time.stayIfQueueIsEmpty
    }

    /// Whether the event occupies a handler that an event in the queue could use successfully.
    private func blocksOthers(_ ticket: Ticket, at now: Duration) -> Bool {
        guard occupied >= handlers else { return false }
        let waited: Duration = now - ticket.since
        guard ticket.isRefused else {
            let ahead: Int = admitted.count + waiting.prefix { $0.id != ticket.id }.count { !$0.isRefused }
            return ahead >= handlers && (isOpen || waited >= Time.stayIfFull)
        }
        if keepsPlace(ticket) { return false }
        return waited >= (movesSlowly(ticket) ? max(breaker.policy.pause, Time.stayIfAllWait) : Time.stayIfFull)
    }

    /// Whether a refused event stays in a full worker. While other events wait too, the first refused events keep up to
    /// a quarter of the handlers. Otherwise, they would never get a turn during a backlog.
    private func keepsPlace(_ ticket: Ticket) -> Bool {
        waiting.contains { !$0.isRefused }
            && waiting.filter(\.isRefused).prefix(max(1, handlers / 4)).contains { $0.id == ticket.id }
    }

    /// Whether a refused event makes room only after a longer wait. It makes room for a new event that may be in the
    /// queue, which is not urgent while the breaker makes new events wait, too.
    private func movesSlowly(_ ticket: Ticket) -> Bool {
        ticket.isRefused && breaker.holdsNewEvents && occupied == handlers
    }

    /// Postpones an event that makes room. The delay grows with the outage or the backlog, so that events circulate less often.
    private func postponement(of ticket: Ticket, at now: Duration) -> HandlerResult {
        guard let pause = breaker.pause else {
            let isSlow: Bool = ticket.spacing * handlers >= Time.longDelay
            return .postpone("waiting behind other calls", after: isSlow ? Time.longDelay : Time.shortDelay)
        }
        let delay: Duration = movesSlowly(ticket) ? .zero : min((now - pause.openedAt) / 10, breaker.policy.maxPause)
        return .postpone(lastFailure.summary, after: max(delay, Time.shortDelay))
    }

    // MARK: - Calling

    /// Begins the call. Returns `wait` if the breaker has opened since the ticket got its permission.
    mutating func start(_ ticket: inout Ticket, at now: Duration) -> Step {
        guard breaker.isProbe(ticket.id) || !breaker.needsProbe(isNew: ticket.isNew) else {
            remove(ticket)
            return enqueue(&ticket, .waiting, at: now)
        }
        ticket.phase = .calling(followsAcceptance: record.hasAcceptance(since: ticket.history))
        ticket.since = now
        admitted[ticket.id] = ticket
        return .call
    }

    /// Returns the start time of an accepted call if the caller must write it to the shared record: once per second,
    /// after each failure, and during an outage. Otherwise nil.
    mutating func acceptanceToShare(_ ticket: Ticket) -> Duration? {
        let followsFailure: Bool = latest.shared < latest.failed && latest.failed <= ticket.since
        guard followsFailure || record.isOutage || ticket.since >= latest.shared + Time.recordInterval else {
            return nil
        }
        latest.shared = max(latest.shared, ticket.since)
        return ticket.since
    }

    /// - Parameter isCertain: False if the handler may not have called the server.
    mutating func accepted(_ ticket: Ticket, isCertain: Bool = true) {
        let isProof: Bool = isCertain || breaker.isProbe(ticket.id)
        remove(ticket)
        if isProof { latest.accepted = max(latest.accepted, ticket.since) }
        guard isProof || !isOpen else { return }
        window.accept(limit: min(limits.connections, limits.handlers))
        close()
    }

    /// Closes the breaker if this worker has no event to probe with, and the server has accepted a call of another instance.
    mutating func closeIfRecoveredElsewhere() {
        if breaker.pause?.elsewhere == .works, waiting.isEmpty, admitted.isEmpty { close() }
    }

    /// Forgets an outage, as a restart would, if no event waits or calls.
    mutating func resetIfUnused() {
        guard waiting.isEmpty, admitted.isEmpty else { return }
        breaker.close()
        lastFailure.since = nil
    }

    private mutating func close() {
        if isOpen { notices.append(.closed) }
        breaker.close()
        lastFailure.since = nil
    }

    /// Decides whether the event waits or leaves after a failed call. The caller has already added the failure to `record`.
    mutating func failed(_ ticket: inout Ticket, _ failure: CallFailure, at now: Duration) -> Step {
        let isNew: Bool = ticket.isNew
        let isProbe: Bool = breaker.isProbe(ticket.id)
        let othersPassed: Bool = ticket.phase == .calling(followsAcceptance: true)
        // If a later call was accepted while this one ran, the server works, and has room.
        let isOvertaken: Bool = latest.accepted > ticket.since
        remove(ticket)
        let hasNarrowed: Bool =
            failure.mayBeOverload && !isOvertaken && !isOpen
            && window.fail(isBusy: failure.kind == .busy, running: admitted.count)
        if hasNarrowed, window.hasFoundLimit, failure.kind != .content, failure.kind != .permanent {
            notices.append(.overloaded)
        }

        ticket.failure = failure
        if failure.mayConcernEvent { ticket.refusals += 1 }
        let verdict: CallVerdict = CallVerdict(
            failure,
            CallVerdict.Evidence(
                othersPassed: othersPassed,
                mayBeOverload: window.size < .max && !admitted.isEmpty && ticket.history.failures < 3,
                hasOtherCalls: !admitted.isEmpty,
                isBreakerOpen: isOpen,
                unknownOutcomes: ticket.history.unknownOutcomes + 1,
                refusalsHere: !ticket.arrivedRefused && latest.accepted >= ticket.arrival ? ticket.refusals : nil
            )
        )
        let isCounted: Bool = verdict == .attempt || verdict == .compare && othersPassed
        ticket.history.add(failure, isCounted: isCounted, at: record.time)
        latest.failed = now

        if !isCounted, verdict != .deadLetter, !isOvertaken {
            if lastFailure.since == nil, !failure.isDeclaredOutage { notices.append(.firstFailure) }
            let age: Duration = record.time - (record.failingSince ?? record.time)
            lastFailure = (failure.summary, failure.isDeclaredOutage ? nil : now - age)
            let wasOpen: Bool = isOpen
            if verdict != .compare || record.isOutage,
                let pause = breaker.fail(failure, isNew: isNew, isProbe: isProbe, mayOpen: !hasNarrowed, at: now)
            {
                // Resets the window, because the load is not the cause if even a single call fails. A timeout resets
                // the window only if the call was the probe, because earlier load can cause timeouts.
                if isProbe || failure.kind == .busy || failure.status != nil { window = CallWindow() }
                notices.append(wasOpen ? .probeFailed(pause: pause) : .opened(pause: pause))
            }
        }
        return failure.result(verdict).map(Step.leave)
            ?? enqueue(&ticket, verdict == .compare ? .comparing : .waiting, at: now)
    }
}
