/// What a handler returns to the worker: its result, and a note if that result comes from a circuit breaker.
package struct HandlerReport: Sendable {
    package let result: HandlerResult
    let note: CallNote?

    package init(_ result: HandlerResult) {
        self.init(result, note: nil)
    }

    init(_ result: HandlerResult, note: CallNote?) {
        self.result = result
        self.note = note
    }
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
