/// An error of a handler that knows that its server would fail for any event. Several in a row open the circuit breaker.
///
/// Prefer ``CallFailure``, which leaves that conclusion to the worker.
public struct ServerUnavailable: Error, Hashable, Sendable {
    /// One line for the log and the journey, without secrets or personal data.
    public let reason: String
    /// The delay that the server has requested.
    public let retryAfter: Duration?
    /// Whether the failure counts as an attempt while the breaker is closed.
    public let usesAttempt: Bool

    /// Describes the failure.
    public init(_ reason: String, retryAfter: Duration? = nil) {
        self.init(reason, retryAfter: retryAfter, usesAttempt: true)
    }

    /// Describes the failure. If `usesAttempt` is false, it never makes the event a dead letter.
    public init(_ reason: String, retryAfter: Duration? = nil, usesAttempt: Bool) {
        self.reason = reason
        self.retryAfter = retryAfter
        self.usesAttempt = usesAttempt
    }
}
