import OrderEvents
import ServiceKit

/// What a worker has found in the database of its service.
struct StoredJobs: Decodable, Sendable {
    /// The timers that are not in the queue yet.
    var jobs: [Job]
    /// The subject that was requested; nil if the worker is from a release that cannot search.
    var subject: String?

    // If one job was requested, its receipt. A worker of 1.4.0 returns only the state.
    var state: JobState?
    var detail: String?
    var handledAt: Timestamp?
}
