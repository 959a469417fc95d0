/// What the workers of a service are doing.
package struct RunningJobs: Sendable {
    struct Worker: Decodable, Sendable {
        var worker: String
        var jobs: [Job]
        /// The subject that was requested; nil if the worker is from a release that cannot search.
        var subject: String?
        var address: WorkerAddress?
        /// Includes messages that are no jobs, because they cannot be decoded. Nil if the worker is from an earlier release.
        var refusedDeadLetters: Int?
    }

    var workers: [Worker] = []
    /// Whether a worker may be running, but has not responded with a list: it is frozen, or from an earlier release.
    var isIncomplete: Bool = false

    package init() {}

    package var jobs: [Job] { workers.flatMap(\.jobs) }

    /// Nil unless the service's dead-letter queue refuses failed events.
    package func waitForRoom(of service: String) -> String? {
        let count: Int = workers.compactMap(\.refusedDeadLetters).reduce(0, +)
        guard count > 0 else { return nil }
        return "\(service) is waiting for room in \(service).dead, which refuses \(counted(count, "failed event")); "
            + "other events wait, too, when these occupy all handlers"
    }
}
