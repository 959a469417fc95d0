/// The purpose of a connection: publishing, consuming or single requests.
///
/// Each connection has one AMQP channel. It decides what to send, and completes the callers' requests. It runs on the
/// connection's thread, but does no I/O and reads no clock.
protocol BrokerChannel: SendableMetatype {
    associatedtype Command: Sendable

    /// Named in the error when the broker closes the channel.
    static var operation: RabbitMQError.Operation { get }
    /// Whether nothing is written while the broker accepts no publishes.
    static var pausesWhileBlocked: Bool { get }

    /// Requests that prepare the channel after the topology is declared.
    var setup: [OutboundMethod] { get }
    mutating func opened()
    /// The connection has ended, or the client has stopped (``RabbitMQError/stopped``). May be called repeatedly.
    mutating func closed(_ error: RabbitMQError)

    /// Handles a caller's command, even without a connection.
    mutating func perform(_ command: Command, at now: Deadline)
    /// Completes the requests whose timeout has expired, even without a connection.
    mutating func expireRequests(at now: Deadline)

    mutating func received(_ method: InboundMethod) throws(RabbitMQError)
    mutating func received(_ message: consuming InboundMessage) throws(RabbitMQError)
    /// Everything that has arrived has been passed to the channel.
    mutating func receivedAll()
    mutating func blocked()

    /// Writes what is due. Called in every turn of an open connection.
    mutating func write(to sink: inout some FrameSink & ~Copyable, at now: Deadline) throws(RabbitMQError)
    /// The frames of this turn were passed to the socket.
    mutating func sent()

    /// The latest time at which the next turn is due.
    var nextDeadline: Deadline? { get }
    /// Whether the connection can be closed without interrupting anything.
    var isIdle: Bool { get }

    /// After a read that returned many messages, the socket is not read for 200 µs, or until this number of commands
    /// has arrived.
    mutating func takeReadPause() -> Int?
    /// The thread wakes up when this number of commands that can wait has arrived.
    var wakeThreshold: Int { get }
}

extension BrokerChannel {
    mutating func expireRequests(at now: Deadline) {}
    mutating func receivedAll() {}
    mutating func blocked() {}
    mutating func sent() {}
    mutating func takeReadPause() -> Int? { nil }
    var wakeThreshold: Int { 1 }
}
