/// How one call has ended. ``CircuitBreaker/Attempt``, ``ServerUnavailable`` and a handler's result are converted to it.
package enum CallOutcome<Value: Sendable>: Sendable {
    /// If it is certain that the handler has called the server, this shows that the server is not the cause of other
    /// events' failures.
    case accepted(Value, isCertain: Bool = true)
    case failed(CallFailure)
    /// It shows nothing about the server.
    case inconclusive(Value)

    func map<Other>(_ transform: (Value) -> Other) -> CallOutcome<Other> {
        switch self {
        case .accepted(let value, let isCertain): .accepted(transform(value), isCertain: isCertain)
        case .failed(let failure): .failed(failure)
        case .inconclusive(let value): .inconclusive(transform(value))
        }
    }
}

extension CallOutcome<HandlerResult> {
    init(_ attempt: CircuitBreaker.Attempt) {
        self =
            switch attempt {
            case .serverWorks(let result): .accepted(result, isCertain: false)
            case .serverFailed(let result, let reason, let delay, let mayWait):
                .failed(CallFailure(.declaredOutage(result, mayWait: mayWait), reason, retryAfter: delay))
            case .inconclusive(let result): .inconclusive(result)
            }
    }
}
