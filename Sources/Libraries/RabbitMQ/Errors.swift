/// A failure of the broker client.
public struct RabbitMQError: Error, Hashable, Sendable {
    /// What happened.
    public enum Kind: Hashable, Sendable {
        /// The broker could not be reached, or the connection ended.
        case unreachable
        /// The broker refused the request. It will refuse it again until the broker's configuration or the settings
        /// change.
        case refused(ReplyCode)
        /// No TLS session could be established. No password was sent. A certificate or a setting has to be changed.
        case insecure
        /// The broker sent data that AMQP 0-9-1 does not allow, or a request cannot be encoded.
        case malformed
        /// The broker does not respond, although the connection exists.
        case silent
        /// The connection ended before the reply. The request may have taken effect.
        case outcomeUnknown
        /// The timeout expired before the reply. The request may have taken effect if it was sent.
        case deadlineExceeded
        /// Too many requests are waiting. Nothing was sent.
        case busy
        /// The client has stopped or was never run. Nothing was sent.
        case shutDown
    }

    /// Whether a retry makes sense.
    public enum Advice: Sendable {
        /// The request had no effect and may succeed later.
        case retryLater
        /// The request may have taken effect. Repeat it only if that is safe.
        case checkBeforeRetrying
        /// A retry fails again until the broker's configuration or the settings change.
        case giveUp
    }

    /// The operation that failed.
    public enum Operation: String, Sendable {
        case resolve, connect, logIn = "log in", declare, inspect, publish, consume, get, delete, run, close
    }

    /// What happened.
    public let kind: Kind
    /// The operation that failed.
    public let operation: Operation
    /// One line with the reason, often in the broker's words; it contains no passwords and no message bodies.
    public let detail: String

    /// Creates an error.
    public init(_ kind: Kind, during operation: Operation, _ detail: String) {
        self.kind = kind
        self.operation = operation
        self.detail = detail
    }

    /// Whether a retry makes sense.
    public var advice: Advice {
        switch kind {
        case .unreachable, .silent, .busy: .retryLater
        case .outcomeUnknown, .deadlineExceeded, .malformed: .checkBeforeRetrying
        case .refused, .insecure, .shutDown: .giveUp
        }
    }
}

extension RabbitMQError {
    /// For callers that are still waiting when the client stops.
    static let stopped = RabbitMQError(.shutDown, during: .run, "the client has stopped")
}

extension RabbitMQError: CustomStringConvertible {
    /// One line for logs and users.
    public var description: String {
        switch kind {
        case .unreachable: "broker unreachable: \(detail)"
        case .refused(let code) where operation == .run: "the broker closed the connection: \(code) \(detail)"
        case .refused(let code): "the broker refused the request to \(operation.rawValue): \(code) \(detail)"
        case .insecure: "no secure connection: \(detail)"
        case .malformed: "protocol error: \(detail)"
        case .silent where operation == .publish: detail
        case .silent: "the broker does not respond: \(detail)"
        case .outcomeUnknown: "the outcome of the request to \(operation.rawValue) is unknown: \(detail)"
        case .deadlineExceeded: "\(operation.rawValue) timed out: \(detail)"
        case .busy: "too many requests are waiting: \(detail)"
        case .shutDown: detail
        }
    }
}

/// The number with which the broker explains why it closed a channel or a connection (AMQP 0-9-1, section 1.2).
public struct ReplyCode: RawRepresentable, Hashable, Sendable, CustomStringConvertible {
    /// The number on the wire.
    public let rawValue: UInt16

    /// Creates a code, including codes that have no name here.
    public init(rawValue: UInt16) {
        self.rawValue = rawValue
    }

    /// 200: closed intentionally.
    public static let success = ReplyCode(rawValue: 200)
    /// 312: a mandatory message reached no queue.
    public static let noRoute = ReplyCode(rawValue: 312)
    /// 403: wrong password, or a missing permission.
    public static let accessRefused = ReplyCode(rawValue: 403)
    /// 404: the exchange or queue does not exist.
    public static let notFound = ReplyCode(rawValue: 404)
    /// 406: the object exists with different arguments, or a delivery tag is unknown.
    public static let preconditionFailed = ReplyCode(rawValue: 406)
    /// 530: not allowed, for example an unknown virtual host.
    public static let notAllowed = ReplyCode(rawValue: 530)

    /// Whether the code closes only the channel; the others close the connection.
    var closesChannelOnly: Bool {
        [311, 313, 403, 404, 405, 406].contains(rawValue)
    }

    /// The number, as in the broker's log.
    public var description: String { "\(rawValue)" }
}
