/// Throw this in an external handler if a server has not accepted its call; the worker finds the cause.
///
/// The failure uses up an attempt only if the server accepts other events in the meantime. Otherwise, the event waits.
/// `HTTPClient.call(_:to:urlSetting:quotesBody:)` and ``Mailer`` throw it. If a handler uses another client and
/// throws it itself, the worker cannot see the responses. It then assumes that the server has accepted a call whenever
/// the handler returns `done` or `rejected`.
public struct CallFailure: Error, Hashable, Sendable, CustomStringConvertible {
    /// What the response probably means. It decides only if there are no other events to compare with.
    public enum Hint: Hashable, Sendable {
        /// The server has a fault, as with HTTP `500`. A single event waits.
        case server
        /// The server refuses this content, as with HTTP `422`. A single event uses up its attempts.
        case content
        /// The server has not looked at the event, as with HTTP `429` or no connection. This never uses up an attempt.
        case busy
    }

    /// The hints, and those that only our own clients give; see `CallVerdict`.
    package enum Kind: Hashable, Sendable {
        case server, content, busy
        /// Like `content`, but a later attempt would be refused, too.
        case permanent
        /// A temporary refusal that names the recipient as its cause.
        case recipientDeferred
        /// The recipient does not exist.
        case final
        /// No response, from a server that does not recognize a repeated call.
        case unknownOutcome
        /// The handler has concluded that the server is unavailable, and chosen the result for a closed breaker.
        case declaredOutage(HandlerResult, mayWait: Bool)
    }

    /// One line for the log, the journey and the dead letter.
    public let reason: String
    /// The delay that the server has requested.
    public let retryAfter: Duration?
    /// The status of the HTTP response, if there was one.
    public internal(set) var status: Int?
    /// The reason without the server's text about this event. Other events that wait report it.
    var summary: String
    package var kind: Kind
    /// Whether the server may have processed the call.
    package var mayHaveTakenEffect: Bool

    var isDeclaredOutage: Bool { if case .declaredOutage = kind { true } else { false } }
    var mayConcernEvent: Bool { kind != .busy && !isDeclaredOutage }
    var mayBeOverload: Bool { kind != .final && kind != .recipientDeferred && !isDeclaredOutage }

    /// The reason.
    public var description: String { reason }

    /// Describes the failure. The reason must not contain secrets or personal data.
    public init(_ reason: String, hint: Hint = .server, retryAfter: Duration? = nil) {
        let kind: Kind =
            switch hint {
            case .server: .server
            case .content: .content
            case .busy: .busy
            }
        self.init(kind, reason, retryAfter: retryAfter)
    }

    package init(_ kind: Kind, _ reason: String, retryAfter: Duration? = nil) {
        self.kind = kind
        (self.reason, summary) = (reason, reason)
        self.retryAfter = retryAfter
        mayHaveTakenEffect = kind == .unknownOutcome
    }
}
