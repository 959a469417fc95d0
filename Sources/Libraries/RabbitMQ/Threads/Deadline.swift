/// The time at which a wait ends, on a clock that changes of the system time do not affect.
typealias Deadline = ContinuousClock.Instant

extension Deadline {
    static func after(_ timeout: Duration) -> Deadline { .now + timeout }

    /// Negative after the deadline.
    func remaining(at now: Deadline) -> Duration { self - now }

    func isPast(at now: Deadline) -> Bool { self <= now }
}

extension Duration {
    /// Whole nanoseconds for `ppoll(2)`, rounded up so that a sleep does not end just before its deadline; at most
    /// three years.
    var pollNanoseconds: Int64 {
        let (seconds, attoseconds) = components
        guard seconds >= 0, attoseconds >= 0 else { return 0 }
        return min(seconds, 100_000_000) * 1_000_000_000 + (attoseconds + 999_999_999) / 1_000_000_000
    }
}
