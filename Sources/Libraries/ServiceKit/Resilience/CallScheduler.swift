/// Decides which event calls a server next, and whether a failure concerns the event or the server.
///
/// A response rarely shows the cause: `400` is the reply to a bad event and to a wrong secret. So **a failure uses up an
/// attempt only if the server has accepted another event since an earlier failure of this one**, at any instance.
///
/// | State | New events | Events that have failed | Ends when |
/// | --- | --- | --- | --- |
/// | Closed | Call, up to the window | Get every fifth call, one at a time at first | `policy.failures` failures in a row count as an outage |
/// | Open | Call, up to the window | One probes after a pause, which doubles | A call is accepted, or as many new events have failed |
/// | Open for all | The newest probes after a pause, which grows slowly | The same | A call is accepted |
///
/// An acceptance at another instance ends a pause. The first row that matches a failure decides:
///
/// | Failure | Result |
/// | --- | --- |
/// | `final`; `recipientDeferred` | A dead letter; an attempt |
/// | `unknownOutcome` | An outage. The second one is a dead letter |
/// | Other calls were running, and it is one of the event's first three | The window narrows, and the call is repeated |
/// | `busy` | An outage |
/// | Another event was accepted since the first failure, or the last that counted | An attempt. If that was at this instance, `permanent` is compared again, and a dead letter the third time |
/// | `server` | An outage |
/// | `content`, `permanent` | Compared: repeated once another event is accepted, an outage if three were refused in a row, otherwise an attempt |
///
/// A waiting event goes to a retry queue if it exceeds its server's share of the handlers, or if it was refused and all
/// handlers are occupied, because a new event may be behind it. Neither that nor an outage uses up an attempt.
///
/// This type has no clock, lock or database; ``CircuitBreaker`` provides them, and
/// `CallSimulationTests` runs it against many kinds of servers.
struct CallScheduler: Sendable {
    /// The place of one delivery, from its arrival until it leaves the worker.
    struct Ticket: Sendable {
        let id: Int
        var history: CallHistory
        /// The time between two calls that its rate limit requires; zero without a limit.
        fileprivate let spacing: Duration
        /// Whether an earlier delivery was refused.
        fileprivate let arrivedRefused: Bool
        /// When it began to wait or to call.
        fileprivate var since: Duration = .zero
        fileprivate var period: Int = 0
        fileprivate var isProbe: Bool = false
        /// The number of calls that were running when its own began.
        fileprivate var overlap: Int = 0
        /// Whether the acceptance of another event was known when its call began.
        fileprivate var followsAcceptance: Bool = false
        fileprivate var firstFailedAt: Duration?
        /// The period in which it failed while other calls were running.
        fileprivate var overloadedIn: Int?
        /// The refusal that waits for the responses to other events.
        fileprivate var compared: CallFailure?
        /// Permanent refusals after which another event was accepted.
        fileprivate var strikes: Int = 0

        var isComparing: Bool { compared != nil }
        fileprivate var isNew: Bool { history.failures == 0 }
        /// Whether it has failed in a way that the event itself may have caused.
        fileprivate var isRefused: Bool { history.refusedAt != nil }
    }

    enum Step: Equatable {
        /// Wait for the rate limit, then `start` or `cancel`.
        case call
        /// Ask for the `next` step when the ticket is the `candidate`, and regularly until then.
        case wait
        case leave(HandlerResult)
    }

    enum Notice: Equatable {
        case opened(pause: Duration)
        case probeFailed(pause: Duration)
        case closed
        /// A call that had failed next to others was accepted.
        case overloaded
    }

    /// What the worker grants to the events of this server.
    struct Limits: Sendable {
        /// Calls at the same time.
        var connections: Int = .max
        /// Handlers that the events should occupy, whether they call or wait.
        var handlers: Int = .max
        /// Whether other events need the remaining handlers.
        var sharesWorker: Bool = false
        /// How long the first refusal of an event waits for the next event.
        var comparisonTime: Duration = .seconds(6)
    }

    /// Longer `Retry-After` delays extend a pause only to this value.
    private static let maxRetryAfter: Duration = .seconds(900)

    var limits: Limits = Limits()
    /// The latest known state of the row that all instances share.
    var record: ServerRecord = ServerRecord()
    /// The caller removes and logs them.
    var notices: [Notice] = []
    private(set) var isOpen: Bool = false
    private(set) var lastFailure: String = ""
    /// When the current run of failures began; nil if the handlers only report outages.
    private(set) var failingSince: Duration?
    private(set) var finishedCalls: Int = 0

    private let policy: BreakerPolicy
    private var lastID: Int = 0
    private var waiting: [Ticket] = []
    /// The spacing of each ticket that waits for a rate limit.
    private var starting: [Duration] = []
    /// Tickets that have the permission to call; of those, the refused ones, the new ones, and those that have started.
    private var active: (all: Int, refused: Int, new: Int, started: Int) = (0, 0, 0, 0)
    private var newInARow: Int = 0

    /// Incremented when the breaker opens or closes, so that the outcome of an older call has no effect on it.
    private var period: Int = 0
    /// Failures in a row that count as an outage.
    private var failures: (all: Int, new: Int) = (0, 0)
    private var openedAt: Duration = .zero
    private var pause: Duration = .zero
    private var probeTime: (failed: Duration, new: Duration) = (.zero, .zero)
    /// The end of the delay that the server has requested.
    private var retryTime: Duration = .zero
    private var isProbing: Bool = false
    /// The refused events that have left the worker during the current pause.
    private var madeRoom: (since: Duration, count: Int) = (.zero, 0)

    private var window: Int = .max
    private var windowChangedAt: Duration = .zero
    private var refusedWindow: Int = 1

    /// When the latest call that was accepted at this instance began, and the latest that is in the record.
    private var acceptedAt: Duration = .zero
    private var sharedAt: Duration?
    /// On the local clock and on that of the record.
    private var lastFailureTime: (local: Duration, recorded: Duration)?

    init(_ policy: BreakerPolicy) {
        self.policy = policy
    }

    // MARK: - Waiting

    mutating func enter(_ history: CallHistory, spacing: Duration = .zero, at now: Duration) -> Ticket {
        lastID += 1
        var ticket = Ticket(id: lastID, history: history, spacing: spacing, arrivedRefused: history.refusedAt != nil)
        _ = enqueue(&ticket, at: now)
        return ticket
    }

    mutating func next(_ ticket: inout Ticket, at now: Duration) -> Step {
        if candidate(at: now) == ticket.id {
            leave(ticket)
            admit(&ticket)
            return .call
        }
        let verdict: HandlerResult? = endOfComparison(ticket, at: now)
        guard let result = verdict ?? reasonToMakeRoom(ticket, at: now) else { return .wait }
        leave(ticket)
        return .leave(result)
    }

    /// Removes a ticket that waits.
    mutating func leave(_ ticket: Ticket) {
        waiting.removeAll { $0.id == ticket.id }
    }

    /// The id of the waiting ticket that may call now.
    func candidate(at now: Duration) -> Int? {
        guard !waiting.isEmpty, active.all < min(window, limits.connections) else { return nil }
        func isReady(_ ticket: Ticket) -> Bool {
            // Only enough tickets for 100 ms wait for a rate limit, so that the order is still decided here.
            (ticket.spacing == .zero || ticket.spacing * starting.count { $0 == ticket.spacing } <= .milliseconds(100))
                && (!ticket.isRefused || active.refused < refusedWindow)
                && (!ticket.isComparing || record.hasAcceptance(since: ticket.history))
        }
        let failed: Ticket? = waiting.first { !$0.isNew && isReady($0) }
        guard !isOpen else {
            func isDue(_ time: Duration) -> Bool { !isProbing && now >= retryTime && (now >= time || hasRecovered) }
            let mayProbeNew: Bool = !holdsNewEvents || isDue(probeTime.new)
            if mayProbeNew, let newest = waiting.last(where: { $0.isNew && isReady($0) }) { return newest.id }
            return isDue(probeTime.failed) ? failed?.id : nil
        }
        guard let failed else { return waiting.first(where: isReady)?.id }
        let new: Ticket? = waiting.first { $0.isNew && isReady($0) }
        // Without an acceptance in between, another failure of a refused event would show nothing.
        let due: Ticket? = waiting.first {
            !$0.isNew && isReady($0) && (!$0.isRefused || record.hasAcceptance(since: $0.history))
        }
        return ((newInARow < 4 ? new ?? due : due ?? new) ?? failed).id
    }

    /// How many further events can arrive without having to make room.
    var room: Int {
        let waitingCount: Int = waiting.count { !$0.isRefused }
        let free: Int = max(1, limits.handlers) - active.all - waitingCount
        // The rest is for events that return from a retry queue. An open breaker needs a choice of probes.
        return max(0, isOpen ? free : min(free, max(1, limits.handlers / 2) - waitingCount))
    }

    /// Whether the server has accepted a call of any instance since the last failure of this one.
    private var hasRecovered: Bool { lastFailureTime.map { record.acceptedAt > $0.recorded } ?? false }

    private var holdsNewEvents: Bool { failures.new >= policy.failures }

    private mutating func enqueue(_ ticket: inout Ticket, at now: Duration) -> Step {
        ticket.since = now
        waiting.append(ticket)
        return .wait
    }

    private mutating func admit(_ ticket: inout Ticket) {
        (ticket.period, ticket.compared) = (period, nil)
        ticket.isProbe = isOpen && (holdsNewEvents || !ticket.isNew)
        if ticket.isProbe { isProbing = true }
        if ticket.spacing > .zero { starting.append(ticket.spacing) }
        count(ticket, 1)
        newInARow = ticket.isNew ? newInARow + 1 : 0
    }

    private mutating func count(_ ticket: Ticket, _ change: Int) {
        active.all += change
        if ticket.isRefused { active.refused += change }
        if ticket.isNew { active.new += change }
        if change < 0, ticket.isProbe, ticket.period == period { isProbing = false }
    }

    private func endOfComparison(_ ticket: Ticket, at now: Duration) -> HandlerResult? {
        guard let failure = ticket.compared, !record.hasAcceptance(since: ticket.history) else { return nil }
        let isFirst: Bool = !record.isOutage && !ticket.arrivedRefused && ticket.strikes == 0
        let minimum: Duration = isFirst ? limits.comparisonTime : min(limits.comparisonTime, .seconds(1))
        let othersFollow: Bool = active.new > 0 || waiting.contains(where: \.isNew)
        guard record.isOutage && isOpen || !othersFollow && now >= ticket.since + minimum else { return nil }
        if record.isOutage { return failure.postponed }
        return ticket.strikes > 0 ? .deadLetter(failure.reason) : failure.retried
    }

    /// Events wait in the worker, and so leave the rest in the queue, unless that blocks events that can succeed.
    private mutating func reasonToMakeRoom(_ ticket: Ticket, at now: Duration) -> HandlerResult? {
        let occupied: Int = active.all + waiting.count
        guard occupied >= limits.handlers, !ticket.isComparing,
            now >= ticket.since + .milliseconds(250) || isOpen && !ticket.isRefused
        else { return nil }
        let reason: String = isOpen ? lastFailure : "waiting behind other calls"
        // The longer an outage or a backlog lasts, the less often its events circulate.
        let delay: Duration =
            isOpen
            ? max(min((now - openedAt) / 10, policy.maxPause), .seconds(1))
            : .seconds(ticket.spacing * limits.handlers < .seconds(5) ? 1 : 5)
        if limits.sharesWorker, occupied > limits.handlers {
            let ahead: Int = active.all + waiting.prefix { $0.id != ticket.id }.count { !$0.isRefused }
            return ticket.isRefused || ahead >= limits.handlers ? .postpone(reason, after: delay) : nil
        }
        guard ticket.isRefused, isOpen || ticket.arrivedRefused else { return nil }
        guard holdsNewEvents else { return .postpone(reason, after: delay) }
        // New events would have to wait, too, so it is enough to move through the queue slowly.
        if now >= madeRoom.since + max(policy.pause, .seconds(1)) { madeRoom = (now, 0) }
        guard madeRoom.count < max(limits.handlers, 16) else { return nil }
        madeRoom.count += 1
        return .postpone(reason, after: .zero)
    }

    // MARK: - Calling

    /// Begins the call. Returns `wait` if the breaker has opened since the ticket got its permission.
    mutating func start(_ ticket: inout Ticket, at now: Duration) -> Step {
        guard !isOpen || ticket.period == period else {
            cancel(ticket)
            return enqueue(&ticket, at: now)
        }
        if let index = starting.firstIndex(of: ticket.spacing) { starting.remove(at: index) }
        (ticket.since, ticket.overlap) = (now, active.started)
        ticket.followsAcceptance = record.hasAcceptance(since: ticket.history)
        active.started += 1
        return .call
    }

    /// Returns a permission that was not used.
    mutating func cancel(_ ticket: Ticket) {
        if let index = starting.firstIndex(of: ticket.spacing) { starting.remove(at: index) }
        count(ticket, -1)
    }

    /// Ends a call that shows nothing about the server. If it was the probe, the next event becomes the probe.
    mutating func abandon(_ ticket: Ticket) {
        active.started -= 1
        finishedCalls &+= 1
        count(ticket, -1)
    }

    /// Returns when an accepted call began, if the record needs that: once per second, and after each failure.
    mutating func acceptanceToShare(_ ticket: Ticket) -> Duration? {
        let followsFailure: Bool = lastFailureTime.map { ticket.since >= $0.local } ?? false
        let isDue: Bool = sharedAt.map { ticket.since >= $0 + .seconds(1) } ?? true
        guard isDue || followsFailure && !hasRecovered else { return nil }
        sharedAt = ticket.since
        return ticket.since
    }

    mutating func accepted(_ ticket: Ticket, at now: Duration) {
        abandon(ticket)
        acceptedAt = max(acceptedAt, ticket.since)
        // The call may be older than the failures that opened the breaker.
        guard !isOpen || ticket.period == period else { return }
        (failures, failingSince) = ((0, 0), nil)
        if isOpen { beginPeriod(open: false, .closed) }
        if ticket.overloadedIn == period { notices.append(.overloaded) }
        if ticket.isRefused { refusedWindow += 1 }
        if window < limits.connections, now >= windowChangedAt + .seconds(1) {
            (window, windowChangedAt) = (window < 1_000 ? window + max(1, window / 4) : .max, now)
        }
    }

    // MARK: - Failures

    /// Decides about a failure that is part of `record` already.
    mutating func failed(_ ticket: inout Ticket, _ failure: CallFailure, at now: Duration) -> Step {
        abandon(ticket)
        if failure.kind == .final { return .leave(.deadLetter(failure.reason)) }
        if failure.kind == .recipientDeferred { return .leave(failure.retried) }

        let (wasNew, wasOpen) = (ticket.isNew, isOpen)
        // If the other call began after this one, the server may have recovered in between.
        let othersPassed: Bool =
            record.hasAcceptance(since: ticket.history)
            && (ticket.followsAcceptance || record.acceptedAt <= record.time - (now - ticket.since))
        let mayBeLoad: Bool = ticket.overlap > 0 && !ticket.isProbe && ticket.history.failures < 3
        (lastFailure, failingSince) = (failure.summary, now - (record.time - (record.failingSince ?? record.time)))
        if hasRecovered { pause = policy.pause / 2 }
        lastFailureTime = (now, record.time)
        ticket.history.failures += 1
        ticket.firstFailedAt = ticket.firstFailedAt ?? now
        if ticket.isRefused { refusedWindow = 1 }
        if failure.kind != .busy {
            // An earlier time stays until it has been used, so that a slow call that spans two failures still counts.
            let earlier: Duration? = othersPassed && !mayBeLoad ? nil : ticket.history.refusedAt
            ticket.history.refusedAt = min(earlier ?? record.time, record.time)
        }
        func countOutage() {
            self.countOutage(ticket, isNew: wasNew, concernsAll: failure.kind == .busy, failure.retryAfter, at: now)
        }

        switch failure.kind {
        case .unknownOutcome:
            countOutage()
            ticket.history.unknownOutcomes += 1
            let reason = "not sent a third time, because it may have arrived twice: \(failure.reason)"
            return .leave(ticket.history.unknownOutcomes > 1 ? .deadLetter(reason) : failure.postponed)
        case _ where mayBeLoad:
            // If a later call was accepted while this one ran, the server had room.
            if ticket.period == period, acceptedAt <= ticket.since {
                (window, windowChangedAt) = (min(window, ticket.overlap), now)
            }
            ticket.overloadedIn = ticket.period
            return failure.retryAfter == nil ? enqueue(&ticket, at: now) : .leave(failure.postponed)
        case .busy:
            countOutage()
            return wasOpen ? enqueue(&ticket, at: now) : .leave(failure.postponed)
        case _ where othersPassed:
            // The event was the cause, not the load.
            if window < limits.connections { window += 1 }
            // The server may refuse only this instance, so that another one should try.
            let worksHere: Bool = acceptedAt >= ticket.firstFailedAt ?? now
            guard failure.kind == .permanent, !ticket.arrivedRefused, worksHere else { return .leave(failure.retried) }
            ticket.strikes += 1
            if ticket.strikes >= 3 { return .leave(.deadLetter(failure.reason)) }
        case _ where failure.kind == .server || record.isOutage:
            countOutage()
            if wasOpen, holdsNewEvents { return enqueue(&ticket, at: now) }
            if failure.kind == .server { return .leave(failure.postponed) }
        default: break
        }
        ticket.compared = failure
        return enqueue(&ticket, at: now)
    }

    /// Ends a call whose handler has decided itself that the server is unavailable.
    ///
    /// - Parameter result: Returned if the breaker was closed, or if the event must not wait.
    mutating func unavailable(
        _ ticket: inout Ticket,
        _ reason: String,
        retryAfter: Duration?,
        result: HandlerResult,
        mayWait: Bool,
        at now: Duration
    ) -> Step {
        abandon(ticket)
        let wasOpen: Bool = isOpen
        (lastFailure, lastFailureTime, failingSince) = (reason, nil, nil)
        countOutage(ticket, isNew: true, concernsAll: true, retryAfter, at: now)
        guard wasOpen, mayWait else { return .leave(result) }
        ticket.history.failures += 1
        return enqueue(&ticket, at: now)
    }

    private mutating func countOutage(
        _ ticket: Ticket,
        isNew: Bool,
        concernsAll: Bool,
        _ retryAfter: Duration?,
        at now: Duration
    ) {
        guard ticket.period == period else { return }
        failures = (failures.all + 1, failures.new + (isNew ? 1 : 0))
        guard failures.all >= policy.failures else { return }
        let requested: Duration = min(retryAfter ?? .zero, Self.maxRetryAfter)
        retryTime = max(isOpen ? retryTime : now, now + requested)
        var wait: Duration = .zero
        if !isOpen || !isNew || concernsAll {
            pause = isOpen ? min(pause * (ticket.isProbe ? 2 : 1), policy.maxPause) : policy.pause
            wait = max(pause, policy.pause, requested)
            probeTime = (now + wait, concernsAll || !isOpen ? now + wait : probeTime.new)
        } else if holdsNewEvents {
            // With a doubling pause, 20 bad events in a row would delay the next good one for minutes.
            wait = max(min(policy.pause * (failures.new - policy.failures + 10) / 10, policy.maxPause), requested)
            probeTime.new = now + wait
        }
        guard !isOpen else { return notices.append(.probeFailed(pause: wait)) }
        openedAt = now
        beginPeriod(open: true, .opened(pause: wait))
    }

    private mutating func beginPeriod(open: Bool, _ notice: Notice) {
        (isOpen, isProbing, window) = (open, false, .max)
        period += 1
        notices.append(notice)
    }
}

extension CallFailure {
    fileprivate var retried: HandlerResult { .retry(reason, after: retryAfter) }
    fileprivate var postponed: HandlerResult { .postpone(reason, after: retryAfter ?? .seconds(1)) }
}
