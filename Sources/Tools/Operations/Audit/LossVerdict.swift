/// How many events exceed what the queues of their service can hold. `audit`, `doctor` and the dashboard report them as missing.
struct LossVerdict: Equatable {
    /// One count of the service's queues.
    struct Reading {
        /// All messages. It includes the statistics, which are up to 10 s old.
        var atMost: Int
        /// The messages that no consumer holds.
        var queued: Int = 0
        /// The event id of each message that a worker holds; nil unless every consumer has listed them.
        var held: [String]?
        /// How many messages the consumers hold according to the statistics.
        var unacknowledged: Int = 0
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
        // Without the ids, the messages of new events that are in progress can hide the loss of an old one.
        let held: Set<String>? = Self.heldEvents(in: readings)
        let queued: [Int] = readings.map { held == nil ? $0.atMost : $0.queued }
        // An event that moves between the queues can be missing from every count, or be in it. The alarm assumes the first.
        let resting: Set<String> = open.subtracting(moved).subtracting(held ?? [])
        guard let most = queued.max(), let last = queued.last, resting.count > most + newDeadLetters else { return }
        let running: [String] = held == nil ? [] : readings.last?.held ?? []
        count = min(resting.count, open.subtracting(running).count - last - newDeadLetters)
        suspects = resting
    }

    /// Nil unless the lists of the workers are complete.
    private static func heldEvents(in readings: [Reading]) -> Set<String>? {
        let lists: [[String]] = readings.compactMap(\.held)
        guard lists.count == readings.count else { return nil }
        let isConfirmed: Bool? = BrokerStatistics.confirm(lists, unacknowledged: readings.map(\.unacknowledged))
        return isConfirmed == false ? nil : Set(lists.joined())
    }
}
