import OrderEvents
import ServiceKit

/// What a worker has found in the database of its service.
struct StoredJobs: Decodable, Sendable {
    /// The timers that are not in the queue yet.
    var jobs: [Job]

    // If one job was requested, its receipt.
    var state: ReportedState?
    var detail: String?
    var handledAt: Timestamp?
}
