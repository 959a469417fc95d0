/// A job that an erasure has found, and whose message waits for a retry.
struct RetryingJob: Sendable {
    let service: String
    let eventID: String
    /// False if only its subject equals the customer id, which can be the id of anything else.
    let isLinked: Bool
    /// Its retry was due, and no result has followed. So it is in the service's queue, or the result was lost.
    let isOverdue: Bool
}
