/// What the workers of a service are doing.
package struct RunningJobs: Sendable {
    struct Worker: Decodable, Sendable {
        var worker: String
        var jobs: [Job]
        /// The subject that was requested; nil if the worker is from a release that cannot search.
        var subject: String?
        var address: WorkerAddress?
    }

    var workers: [Worker] = []
    /// Whether a worker may be running, but has not responded with a list: it is frozen, or from an earlier release.
    var isIncomplete: Bool = false

    package init() {}

    package var jobs: [Job] { workers.flatMap(\.jobs) }
}
