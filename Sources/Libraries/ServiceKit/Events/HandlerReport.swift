/// What a handler returns to the worker: its result, and a note if that result comes from a circuit breaker.
package struct HandlerReport: Sendable {
    /// Returns at once, and later passes the result of the commit to the completion.
    typealias Commit = @Sendable (_ completion: @escaping @Sendable (HandlerResult) async -> Void) -> Void

    package let result: HandlerResult
    let note: CallNote?
    /// Set if the receipt is not stored yet. The worker must call it, and settle the message only in the completion.
    var pendingCommit: Commit?
    /// Whether the handler has asked for its `postpone` with ``ExternalContext/snooze(_:for:)``.
    var isSnooze: Bool = false
    private(set) var leavesBatch: Bool = false

    /// Makes the worker call the handler again with only this event. The event can then wait without delaying its batch.
    static var leaveBatch: HandlerReport {
        var report = HandlerReport(.release)
        report.leavesBatch = true
        return report
    }

    /// False if the event has only waited.
    var hasRun: Bool { result != .release && (note == nil || note?.failure != nil) }

    package init(_ result: HandlerResult) {
        self.init(result, note: nil)
    }

    init(_ result: HandlerResult, note: CallNote?) {
        self.result = result
        self.note = note
    }

    /// For an event whose write has failed, although those of other events in its batch may have succeeded.
    package init(failure error: any Error, inBatchOf count: Int) {
        self.init(.failure(error))
        if (error as? DatabaseError)?.isOutage == true { self = unlessInBatch(of: count) }
    }

    /// Returns this report if the batch has one event, and ``leaveBatch`` otherwise.
    package func unlessInBatch(of count: Int) -> HandlerReport { count > 1 ? .leaveBatch : self }
}

/// Marks a result that comes from a circuit breaker, and not from the handler.
struct CallNote: Sendable {
    /// For the headers of the message's copy.
    let history: CallHistory
    /// Nil if the event leaves without a failed call.
    let failure: CallFailure?
    /// Nil if the breaker is closed.
    let outage: String?
}
