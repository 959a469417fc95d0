public import Logging
public import ServiceLifecycle

/// The result of one publish.
public enum PublishOutcome: Hashable, Sendable, CustomStringConvertible {
    /// All queues that received the message have stored it; durable and quorum queues on disk.
    case confirmed
    /// The message reached no queue and was not stored. The text is the broker's reason.
    case unroutable(String)
    /// The broker rejected the message (`basic.nack`), for example because a queue is full. It may be published again.
    case refused
    /// The message was sent, but the connection was lost or the timeout expired before the broker replied.
    ///
    /// It may have been stored. Publish it again with the same id, so that the consumer recognizes the duplicate.
    case unknown(String)
    /// Nothing was sent, for example because there was no connection within the timeout.
    case notSent(String)
    /// The message cannot be sent as it is, and was not stored: the body is over 16 MiB or the broker's
    /// `max_message_size`, the properties exceed one frame, or a name is over 255 bytes.
    case unsendable(String)

    /// Whether the broker has stored the message.
    public var isConfirmed: Bool { self == .confirmed }

    /// One line for logs.
    public var description: String {
        switch self {
        case .confirmed: "confirmed"
        case .unroutable(let reason): "unroutable: \(reason)"
        case .refused: "refused by the broker: a queue refuses messages, for example because it is full"
        case .unknown(let reason): "outcome unknown: \(reason)"
        case .notSent(let reason): "not sent: \(reason)"
        case .unsendable(let reason): "cannot be sent: \(reason)"
        }
    }
}

/// Publishes messages with confirms and the flag `mandatory`, over its own connection.
///
/// ``run()`` must be running. The client reconnects automatically and declares the topology on every connection.
/// Messages are written in the order of the calls, and many can wait for their confirms at the same time. Use another
/// connection for consuming: during a resource alarm, the broker stops reading from publishers.
public final class Publisher: Service {
    private let connection: ConnectionHandle<PublisherChannel>
    private let sizeLimit: MessageSizeLimit = MessageSizeLimit()

    /// Creates a publisher; ``run()`` connects it.
    public init(settings: BrokerSettings, topology: Topology, logger: Logger) {
        connection = ConnectionHandle("publish", settings, topology, logger)
    }

    package init(settings: BrokerSettings, topology: Topology, backoff: Backoff, logger: Logger) {
        connection = ConnectionHandle("publish", settings, topology, logger, backoff: backoff)
    }

    /// The state of the connection.
    public var status: ConnectionStatus { connection.status }

    /// Why the last connection has ended, until the next one is open. It is set before the outcomes of its messages.
    package var closeReason: RabbitMQError? { connection.closeReason }

    /// The broker's `max_message_size`, if it has recently refused a larger message.
    package var maxMessageSize: Int? { sizeLimit.bytes }

    /// Connects, and reconnects after a loss, until graceful shutdown, ``stop()`` or cancellation.
    ///
    /// Before it returns, it waits up to 5 s for outstanding confirms. The outcome of messages that are still
    /// unconfirmed is `unknown` or `notSent`. A publisher can run only once.
    public func run() async throws {
        try await withGracefulShutdownHandler {
            try await runUntilStopped()
        } onGracefulShutdown: {
            self.stop()
        }
    }

    /// Like ``run()``, but ignores graceful shutdown, for an owner that still publishes while it shuts down.
    public func runUntilStopped() async throws {
        try await connection.run { [sizeLimit] in PublisherChannel(sizeLimit: sizeLimit) }
    }

    /// Stops the publisher; ``run()`` then returns.
    public func stop() {
        connection.stop()
    }

    /// Publishes a message and waits for the broker's confirm.
    ///
    /// Without a connection, the message waits for one. Cancellation ends the wait, but does not withdraw the message.
    public func publish(_ message: OutgoingMessage, within timeout: Duration) async -> PublishOutcome {
        await publish(contentsOf: [message], within: timeout).first ?? .notSent("")
    }

    /// Publishes several messages in this order and waits for all outcomes.
    /// - Parameters:
    ///   - messages: At most 100,000 messages can wait in one publisher. A call that would exceed this limit sends none
    ///     of its messages.
    ///   - timeout: The maximum time until the result.
    /// - Returns: The outcome of each message, in the order of `messages`.
    public func publish(
        contentsOf messages: [OutgoingMessage],
        within timeout: Duration
    ) async -> [PublishOutcome] {
        let deadline = Deadline.after(timeout)
        guard await connection.hasStarted(by: deadline) else {
            return messages.map { _ in .notSent("the publisher is not running") }
        }
        let reply = Promise<[PublishOutcome]>()
        let request = PublisherChannel.Request(messages: messages, deadline: deadline, reply: reply)
        switch connection.commands.offer(.channel(.publish(request))) {
        case .accepted: break
        case .full: request.complete(.notSent("too many publishes are waiting"))
        case .closed: request.complete(.notSent("the publisher has stopped"))
        }
        let outcomes: [PublishOutcome] =
            await reply.wait() ?? messages.map { _ in .unknown("the caller was cancelled") }
        guard deadline.isPast(at: .now), case .blocked(let alarm) = status else { return outcomes }
        let cause: String = ", because an alarm of the broker blocks publishing: \(alarm)"
        return outcomes.map { outcome in
            switch outcome {
            case .unknown(let reason): .unknown(reason + cause)
            case .notSent(let reason): .notSent(reason + cause)
            default: outcome
            }
        }
    }

    /// Like ``publish(contentsOf:within:)``, but if the broker closes the channel because a message is too large, the
    /// unconfirmed others are published once more, with a new timeout. Some of them can then arrive twice.
    package func publish(
        skippingOversized messages: [OutgoingMessage],
        within timeout: Duration
    ) async -> [PublishOutcome] {
        var outcomes = await publish(contentsOf: messages, within: timeout)
        guard outcomes.contains(where: \.exceedsSizeLimit) else { return outcomes }
        let open = outcomes.indices.filter { !outcomes[$0].isConfirmed && !outcomes[$0].exceedsSizeLimit }
        let repeated = await publish(contentsOf: open.map { messages[$0] }, within: timeout)
        for (index, outcome) in zip(open, repeated) { outcomes[index] = outcome }
        return outcomes
    }

    /// Reconnects and declares the topology again.
    ///
    /// Use it if a message is unroutable although the topology contains a queue for it: someone may have deleted the
    /// queue. Messages that wait for a confirm become unknown.
    public func redeclareTopology() {
        _ = connection.commands.offer(.channel(.redeclareTopology))
    }

    /// If the publisher is waiting for its next attempt to connect, it makes that attempt now.
    package func skipBackoff() {
        _ = connection.commands.offer(.skipBackoff)
    }
}
