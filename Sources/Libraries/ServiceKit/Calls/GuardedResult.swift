/// The result of work that a ``CircuitBreaker`` or the ``DatabaseGuard`` has run, possibly several times.
package enum GuardedResult<Value: Sendable>: Sendable {
    /// The last run has returned this value.
    case returned(Value)
    /// There is no value, because the work failed, the event waited for too long, or the program is stopping.
    case gaveUp(HandlerReport)
}

extension GuardedResult<HandlerResult> {
    var result: HandlerResult {
        switch self {
        case .returned(let result): result
        case .gaveUp(let report): report.result
        }
    }
}
