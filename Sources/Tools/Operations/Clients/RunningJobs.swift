import ServiceKit

/// What the workers of a service are doing.
package struct RunningJobs: Sendable {
    struct Worker: Decodable, Sendable {
        var worker: String
        var jobs: [Job]
        var address: WorkerAddress?
        /// Includes messages that are no jobs, because they cannot be decoded.
        var refusedDeadLetters: Int = 0
        /// The ids of the events that wait for a handler, if they were requested.
        var prefetched: [String]?
        var isConnected: Bool = true
        /// Nil for a worker of 2.0.0.
        var canPause: Bool?
        var pause: ServicePause?
        /// The number of prefetched events that have a handler, and the requested subject.
        var prefetchedJobs: Int = 0
        /// The age of the newest event among its jobs.
        var youngestAgeMs: Int64?
        /// The jobs whose server is unavailable, and the time since a call to it failed.
        var stalledJobs: Int = 0
        var sinceLastFailureMs: Int64?
        /// Nil unless its `endpoint.mode` is `jobs`.
        var jobTimeoutMs: Int64?
        /// Only in that mode; see `RecentCalls`.
        var timeoutsInARow: Int?
        var sinceLastSuccessMs: Int64?
        var failedJobs: [FailedJob]?
    }

    struct FailedJob: Decodable, Sendable {
        var id: String
        var ageMs: Int64
    }

    var workers: [Worker] = []
    /// The base URLs at which a worker may be running, but has not responded with a list: it is frozen, or in another language.
    var unanswered: [String] = []

    package init() {}

    init(workers: [Worker]) {
        self.workers = workers
    }

    var isIncomplete: Bool { !unanswered.isEmpty }

    package var jobs: [Job] { workers.flatMap(\.jobs) }

    /// The event id of each message that the workers have listed.
    var held: [String] { jobs.map(\.id) + workers.flatMap { $0.prefetched ?? [] } }

    /// Whether each consumer of the service's queue has responded.
    func covers(consumers: Int) -> Bool { !isIncomplete && workers.count(where: \.isConnected) >= consumers }

    /// For example `the last call failed 3 min ago`; nil unless a server is unavailable.
    package var lastFailure: String? {
        workers.compactMap(\.sinceLastFailureMs).min()
            .map { "the last call failed \(Duration.milliseconds($0).shortText) ago" }
    }

    /// Nil unless several different jobs have failed since the last one that succeeded at any worker.
    package var failuresInARow: String? {
        let ids = Set(workers.flatMap(failuresSinceLastSuccess).map(\.id))
        guard ids.count >= RecentCalls.manyFailures else { return nil }
        return "at least \(ids.count) different jobs have failed since the last success"
    }

    /// Nil unless several jobs have timed out since the last success, because one slow job does not show that the handler
    /// hangs. It counts at most five per worker.
    var timeoutsInARow: Int? {
        let count = workers.reduce(0) { $0 + min($1.timeoutsInARow ?? 0, failuresSinceLastSuccess(at: $1).count) }
        return count > 1 ? count : nil
    }

    private func failuresSinceLastSuccess(at worker: Worker) -> [FailedJob] {
        let sinceSuccess: Int64 = workers.compactMap(\.sinceLastSuccessMs).min() ?? .max
        return (worker.failedJobs ?? []).filter { $0.ageMs < sinceSuccess }
    }

    /// Nil unless the service's dead-letter queue refuses failed events.
    package func waitForRoom(of service: String) -> String? {
        let count: Int = workers.map(\.refusedDeadLetters).reduce(0, +)
        guard count > 0 else { return nil }
        return "\(service) is waiting for room in \(service).dead, which refuses \(counted(count, "failed event")); "
            + "other events wait, too, when these occupy all handlers"
    }
}
