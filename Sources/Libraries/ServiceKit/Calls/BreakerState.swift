/// The state of a circuit breaker: which events may call a server that keeps failing.
///
///     closed ── failures in a row ──▶ open ── the pause ends ──▶ halfOpen ── the probe is accepted ──▶ closed
///                                      ▲                            │
///                                      └────── the probe fails ─────┘
///
/// A few events that always fail can open it, so new events still call until twice as many of them have failed.
struct BreakerState: Sendable {
    enum State {
        case closed
        case open(Pause)
        /// With the id of the one ticket that calls.
        case halfOpen(Pause, probe: Int)
    }

    struct Pause {
        let openedAt: Duration
        var length: Duration
        /// For events that have failed, and for new ones.
        var end: (failed: Duration, new: Duration)
        /// Set if the server has accepted a call of another instance since the breaker opened.
        var elsewhere: Elsewhere?
    }

    enum Elsewhere {
        case works
        /// A later call of this instance has failed.
        case worksOnlyThere
    }

    /// Longer `Retry-After` delays extend a pause only to this value.
    private static let maxRetryAfter: Duration = .seconds(900)

    let policy: BreakerPolicy
    private(set) var state: State = .closed
    /// In a row: of all events, and of new ones.
    private var failures: (all: Int, new: Int) = (0, 0)

    init(_ policy: BreakerPolicy) {
        self.policy = policy
    }

    /// Nil while it is closed.
    var pause: Pause? {
        switch state {
        case .closed: nil
        case .open(let pause), .halfOpen(let pause, _): pause
        }
    }

    var holdsNewEvents: Bool { failures.new / 2 >= policy.failures }

    func needsProbe(isNew: Bool) -> Bool { pause != nil && (!isNew || holdsNewEvents) }

    func isProbe(_ id: Int) -> Bool { if case .halfOpen(_, id) = state { true } else { false } }

    func permitsCall(isNew: Bool, at now: Duration) -> Bool {
        guard needsProbe(isNew: isNew) else { return true }
        guard case .open(let pause) = state else { return false }
        return now >= (isNew ? pause.end.new : pause.end.failed)
    }

    mutating func begin(_ id: Int, isNew: Bool) {
        if needsProbe(isNew: isNew), let pause { state = .halfOpen(pause, probe: id) }
    }

    /// If the call was the probe, the next event becomes the probe.
    mutating func end(_ id: Int) {
        if isProbe(id), let pause { state = .open(pause) }
    }

    mutating func close() {
        (state, failures) = (.closed, (0, 0))
    }

    /// Opens it without a failure.
    mutating func open(at now: Duration) {
        state = .open(Pause(openedAt: now, length: policy.pause, end: (now, now)))
    }

    /// Permits a probe at once, after which the pauses are short again.
    mutating func noteAcceptanceElsewhere() {
        guard var pause else { return }
        (pause.length, pause.end, pause.elsewhere) = (policy.pause / 2, (.zero, .zero), pause.elsewhere ?? .works)
        state = if case .halfOpen(_, let id) = state { .halfOpen(pause, probe: id) } else { .open(pause) }
    }

    /// Counts a failure; returns the time until the next probe if the failure has begun a pause.
    mutating func fail(_ failure: CallFailure, isNew: Bool, isProbe: Bool, mayOpen: Bool, at now: Duration) -> Duration?
    {
        let heldNewEvents: Bool = holdsNewEvents
        // A handler that reports an outage, or a server that asks for a pause, has ruled out the event as the cause.
        let isExplicit: Bool = failure.isDeclaredOutage || isNew && failure.retryAfter != nil
        // A reply that names the recipient says nothing about the next one.
        let concernsNewEvents: Bool = isNew && failure.kind != .recipientDeferred
        failures = (failures.all + 1, failures.new + (isExplicit ? 2 : concernsNewEvents ? 1 : 0))
        let begins: Bool = pause == nil ? mayOpen && failures.all >= policy.failures : holdsNewEvents != heldNewEvents
        guard begins || isProbe else { return nil }

        let requested: Duration = min(failure.retryAfter ?? .zero, Self.maxRetryAfter)
        var next: Pause = pause ?? Pause(openedAt: now, length: policy.pause, end: (now, now))
        next.elsewhere = next.elsewhere.map { _ in .worksOnlyThere }
        next.end = (max(next.end.failed, now + requested), max(next.end.new, now + requested))
        defer { state = .open(next) }
        if pause != nil, isNew, failure.mayConcernEvent {
            // With a doubling pause, 20 bad events in a row would delay the next good one for minutes.
            let length: Duration = policy.pause * (failures.new - 2 * policy.failures + 10) / 10
            next.end.new = now + max(min(length, policy.maxPause), requested)
            return next.end.new - now
        }
        if isProbe { next.length = min(next.length * 2, policy.maxPause) }
        next.end.failed = now + max(next.length, requested)
        if pause == nil || !failure.mayConcernEvent { next.end.new = next.end.failed }
        return next.end.failed - now
    }
}
