/// The arithmetic of the check for missing events: how many events exceed what the queues of their service can hold.
struct LossVerdict: Equatable {
    /// One count of the service's queues.
    struct Reading {
        /// All messages. It includes the statistics, which are up to 10 s old.
        var atMost: Int
    }

    private(set) var count: Int = 0
    /// The missing events are among these.
    private(set) var suspects: Set<String> = []

    /// - Parameters:
    ///   - open: The events that are queued or missing.
    ///   - moved: Those that have had an outcome since the first reading.
    ///   - readings: One per second.
    ///   - newDeadLetters: How many have arrived since their ids were read.
    init(open: Set<String>, moved: Set<String> = [], readings: [Reading], newDeadLetters: Int = 0) {
        let queued: [Int] = readings.map(\.atMost)
        // An event that moves between the queues can be missing from every count, or be in it. The alarm assumes the first.
        let resting: Set<String> = open.subtracting(moved)
        guard let most = queued.max(), let last = queued.last, resting.count > most + newDeadLetters else { return }
        count = min(resting.count, open.count - last - newDeadLetters)
        suspects = resting
    }
}
