/// What a worker has found in the database of its service.
struct StoredJobs: Decodable, Sendable {
    /// The timers that are not in the queue yet.
    var jobs: [Job]
    /// If one job was requested, the state in its receipt.
    var state: String?
}
