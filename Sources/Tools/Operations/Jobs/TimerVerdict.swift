/// Whether timers that should be in the broker are lost.
///
/// Queues can be counted, but not searched, and a second copy of a timer could repeat an external call. So a timer is lost only
/// if every message of its service is known to be another job.
enum TimerVerdict: Equatable {
    /// The set is empty if each timer was found.
    case lost(Set<String>)
    /// The reason continues a sentence about the service after "because".
    case notChecked(String)

    /// One look at the queues and the workers of a service.
    struct Reading {
        /// The messages in the service's queue that no worker holds.
        var ready: Int = 0
        /// The messages in the retry queues, and the ids of those that an outcome identifies.
        var retryMessages: Int = 0
        var retrying: Set<String> = []
        /// The event id of each message that a worker has listed.
        var held: [String] = []
        var coversAllWorkers: Bool = true
        /// These two are from the broker's statistics, which are up to 10 s old, and missing for a new queue.
        var unacknowledged: Int? = 0
        var betweenQueues: Int = 0

        /// Why a message could be any timer; nil if all are identified.
        var doubt: String? {
            if ready > 0 { return "its queue has a backlog" }
            if retryMessages > retrying.count { return "its retry queues have messages that no outcome identifies" }
            guard !coversAllWorkers, unacknowledged != 0 else { return nil }
            return TimerVerdict.unlistedJobs
        }
    }

    private static let unlistedJobs: String =
        "a worker does not list its jobs: it is frozen, has no known address, or is your own AMQP consumer"

    /// - Parameters:
    ///   - open: The timers that were unfinished before and after the readings, and are not dead, discarded or edited.
    ///   - readings: One per second.
    init(open: Set<String>, readings: [Reading]) {
        let unseen: Set<String> = readings.reduce(open) { $0.subtracting($1.held).subtracting($1.retrying) }
        if !unseen.isEmpty, let doubt = Self.doubt(in: readings.suffix(BrokerStatistics.secondsUntilCurrent)) {
            self = .notChecked(doubt)
        } else {
            self = .lost(unseen)
        }
    }

    private static func doubt(in readings: ArraySlice<Reading>) -> String? {
        // A reading is not atomic: a job that moves can be counted but not listed, or be missed altogether. So the majority
        // decides, unless only the statistics show what a worker holds.
        let doubts: [String] = readings.compactMap(\.doubt)
        let tolerated: Int = readings.allSatisfy(\.coversAllWorkers) ? (readings.count - 1) / 2 : 0
        guard doubts.count <= tolerated else { return doubts.last }

        guard readings.count == BrokerStatistics.secondsUntilCurrent,
            let isConfirmed = BrokerStatistics.confirm(
                readings.map(\.held),
                unacknowledged: readings.map(\.unacknowledged)
            )
        else { return "the broker has not reported how many messages its workers hold" }
        guard isConfirmed else { return unlistedJobs }
        let current = readings.dropFirst(BrokerStatistics.secondsForReport)
        return current.contains { $0.betweenQueues == 0 } ? nil : "the broker is moving messages between its queues"
    }
}
