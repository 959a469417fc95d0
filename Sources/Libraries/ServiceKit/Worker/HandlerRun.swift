/// The result of an event's handler, or the reason why none was called.
enum HandlerRun {
    case returned(HandlerResult, CallNote? = nil)
    /// The handler has succeeded, but its receipt is not stored yet.
    case pending(HandlerReport.Commit)
    /// The handler must be called again, with only this event.
    case leftBatch
    /// The handler has asked for a later call; see ``Snooze``.
    case snoozed(String, Duration)
    /// The job has left its retry queue before the shortest snooze has ended.
    case notDue
    case undecodable(String)
    /// `worker.filter` does not select the event.
    case filtered
    case unknownType
    /// A worker of another version may have the handler.
    case otherWorker
    /// The connection was lost while the event waited. The broker delivers it again.
    case stale

    init(_ report: HandlerReport) {
        if let commit = report.pendingCommit {
            self = .pending(commit)
        } else if report.isSnooze, case .postpone(let reason, let delay) = report.result {
            self = .snoozed(reason, delay)
        } else {
            self = report.leavesBatch ? .leftBatch : .returned(report.result, report.note)
        }
    }
}
