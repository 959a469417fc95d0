/// Finds frozen workers: those whose address has timed out on every request for a minute.
struct WorkerTimeouts {
    static let limit: Duration = .seconds(60)
    /// Requests are sent only while a page is open. After a longer pause, the earlier ones are no evidence.
    private static let maxPause: Duration = .seconds(90)

    private var firstTimeouts: [String: ContinuousClock.Instant] = [:]
    private var lastReading: ContinuousClock.Instant?

    /// Records the addresses that have timed out in a reading of all workers, and returns the frozen ones.
    mutating func record(_ addresses: [String], at now: ContinuousClock.Instant) -> Set<String> {
        if let lastReading, now - lastReading > Self.maxPause { firstTimeouts = [:] }
        lastReading = now
        firstTimeouts = Dictionary(addresses.map { ($0, firstTimeouts[$0] ?? now) }) { first, _ in first }
        return Set(firstTimeouts.filter { now - $0.value >= Self.limit }.keys)
    }
}
