/// Where a job is. ``JobPlaceFacts/place(of:)`` decides that.
///
/// A `ReportedState` is what a program has last reported. A place also considers what has happened to the message since then.
enum JobPlace: String, Sendable {
    /// It has a receipt, which can be that of a cancellation.
    case finished
    /// `data.retention` may have deleted its receipt.
    case expired
    /// It, or its edited copy, is in the dead-letter queue now.
    case dead
    case discarded
    /// A copy with another id has replaced it.
    case edited
    /// A worker holds its message.
    case running
    /// Its retry is not due yet, and its retry queue has a message for it.
    case retrying
    /// A `worker.filter` did not select it.
    case skipped
    case inOutbox = "in_outbox"
    /// Queues can be counted, but not searched, so only their counts can distinguish these two.
    case queuedOrMissing = "queued_or_missing"
    /// It has left the dead letters, and there is no record of whether an operator has discarded or edited it.
    case unknown
}
