/// How one call has ended. ``CircuitBreaker/Attempt``, ``ServerUnavailable`` and a handler's result are converted to it.
package enum CallOutcome: Sendable {
    /// If it is certain that the handler has called the server, this shows that the server is not the cause of other
    /// events' failures.
    case accepted(HandlerResult, isCertain: Bool = true)
    case failed(CallFailure)
    /// It shows nothing about the server.
    case inconclusive(HandlerResult)
}

extension CallOutcome {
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
