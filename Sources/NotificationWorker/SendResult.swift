import ServiceKit

/// How one attempt to send a message ended.
enum SendResult {
    case finished(CircuitBreaker.Attempt)
    /// The transport failed, and the claim is released.
    case failed(TransportError)

    /// The result if the error is taken as it is, without a comparison with other messages; see ``Pushback``.
    var attempt: CircuitBreaker.Attempt {
        switch self {
        case .finished(let attempt): attempt
        case .failed(let error): Self.attempt(after: error)
        }
    }

    private static func attempt(after error: TransportError) -> CircuitBreaker.Attempt {
        let retry = HandlerResult.retry(error.reason, after: error.retryAfter)
        switch error.kind {
        case .unavailable: return .serverFailed(retry, reason: error.reason, retryAfter: error.retryAfter)
        // Does not wait, because a message that may have been sent must not be sent again with each probe.
        case .outcomeUnknown:
            return .serverFailed(retry, reason: error.reason, retryAfter: error.retryAfter, mayWait: false)
        case .deferred: return .serverWorks(.retry(error.reason))
        case .rejected: return .serverWorks(.deadLetter(error.reason))
        case .invalidAddress: return .inconclusive(.deadLetter(error.reason))
        }
    }
}
