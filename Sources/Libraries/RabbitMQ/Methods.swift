/// The methods that this client sends, with the fields that it uses (AMQP 0-9-1, section 1).
///
/// `basic.publish` is sent with its content by ``FrameSink/publish(_:)``.
enum OutboundMethod: Equatable, Sendable {
    case connectionStartOk(FieldTable, _ mechanism: String, response: String)
    case connectionTuneOk(channelMax: UInt16, frameMax: UInt32, heartbeat: UInt16)
    case connectionOpen(virtualHost: String)
    case connectionClose(ReplyCode, String)
    case connectionCloseOk
    case channelOpen
    case channelCloseOk
    case confirmSelect
    /// A passive declaration only checks whether the exchange exists.
    case exchangeDeclare(ExchangeDeclaration, isPassive: Bool)
    case exchangeDelete(String)
    case exchangeBind(ExchangeBinding)
    case exchangeUnbind(ExchangeBinding)
    case queueDeclare(QueueDeclaration, isPassive: Bool)
    case queueBind(Binding)
    case queueUnbind(Binding)
    case queueDelete(String)
    case basicQos(prefetch: UInt16)
    case basicConsume(queue: String, consumerTag: String)
    case basicCancel(consumerTag: String)
    case basicGet(queue: String)
    case basicAck(tag: UInt64, multiple: Bool)
    case basicNack(tag: UInt64, requeue: Bool)
}

/// Where a channel writes its frames: the connection's encoder, or a list in tests.
protocol FrameSink: ~Copyable {
    /// Whether enough data is waiting for the socket. The channel then continues in the next turn.
    var isFull: Bool { get }
    mutating func write(_ method: OutboundMethod) throws(RabbitMQError)
    /// Writes `basic.publish` with the flag `mandatory`, and the content.
    mutating func publish(_ message: OutgoingMessage) throws(RabbitMQError)
}

/// What the broker sends, apart from heartbeats.
enum Inbound: Equatable, Sendable {
    case method(InboundMethod)
    case message(InboundMessage)
}

/// The methods without content that the broker sends, with the fields that this client uses.
enum InboundMethod: Equatable, Sendable {
    case connectionStart(serverProperties: FieldTable, mechanisms: String)
    case connectionTune(channelMax: UInt16, frameMax: UInt32, heartbeat: UInt16)
    case connectionClose(ReplyCode, String)
    case connectionCloseOk
    case connectionBlocked(String)
    case connectionUnblocked
    case channelClose(ReplyCode, String)
    case queueDeclareOk(name: String, messages: UInt32, consumers: UInt32)
    case basicCancelOk
    /// The broker cancelled the consumer: its queue was deleted, the queue's leader is not available, or the consumer
    /// timeout has expired.
    case basicCancel
    case basicAck(tag: UInt64, multiple: Bool)
    case basicNack(tag: UInt64, multiple: Bool)
    /// The reply to any other request, for example `queue.bind-ok` or `basic.get-empty`.
    case ok
    /// A method that this client does not expect, with its class and method number.
    case unexpected(UInt32)

    /// Whether it is the reply to a request. Only one request is pending at a time, so the reply needs no
    /// identification.
    var isReply: Bool {
        switch self {
        case .connectionStart, .connectionTune, .connectionCloseOk, .channelClose, .queueDeclareOk, .ok: true
        default: false
        }
    }
}

/// A complete message from the broker.
struct InboundMessage: Equatable, Sendable {
    enum Kind: Equatable, Sendable {
        /// From `basic.deliver` or `basic.get-ok`.
        case delivery(UInt64, isRedelivered: Bool)
        /// From `basic.return`: a mandatory message that reached no queue.
        case returned(ReplyCode, String)
    }

    let kind: Kind
    let exchange: String
    let routingKey: String
    var properties = MessageProperties()
    var body: [UInt8] = []

    init(_ kind: Kind, _ exchange: String, _ routingKey: String) {
        self.kind = kind
        self.exchange = exchange
        self.routingKey = routingKey
    }
}

extension OutboundMethod {
    /// The object that the method concerns, for messages.
    var subject: String {
        switch self {
        case .exchangeDeclare(let exchange, _): "exchange \(exchange.name)"
        case .queueDeclare(let queue, _): "queue \(queue.name)"
        case .queueBind(let binding), .queueUnbind(let binding): "binding \(binding.exchange) -> \(binding.queue)"
        case .exchangeBind(let binding), .exchangeUnbind(let binding):
            "binding \(binding.source) -> exchange \(binding.destination)"
        case .basicConsume(let queue, _): "the consumer of \(queue)"
        default: "the channel"
        }
    }

    /// Interprets `channel.close` as the reply to this declaration.
    ///
    /// An exchange or queue that exists with different arguments is used as is, so that one wrong queue does not stop
    /// everything else.
    /// - Throws: Any other refusal. For a missing permission, the error names it.
    func mismatch(_ code: ReplyCode, _ text: String) throws(RabbitMQError) -> MismatchedObject {
        switch self {
        // The broker also returns 406 when a limit is reached; the object does not exist then.
        case .exchangeDeclare where code == .preconditionFailed && text.contains("inequivalent"),
            .queueDeclare where code == .preconditionFailed && text.contains("inequivalent"):
            return MismatchedObject(name: subject, reason: text)
        default:
            var detail = "\(subject): \(text)"
            if code == .accessRefused, let permission { detail += "; the login needs these permissions: \(permission)" }
            throw RabbitMQError(.refused(code), during: .declare, detail)
        }
    }

    /// The permissions that the method requires (RabbitMQ guide *Access Control*).
    private var permission: String? {
        switch self {
        case .exchangeDeclare(let exchange, _): "configure on \(exchange.name)"
        case .queueDeclare(let queue, _):
            switch queue.arguments["x-dead-letter-exchange"]?.text {
            case nil: "configure on \(queue.name)"
            case let target?:
                "configure and read on \(queue.name) and write on \(target.isEmpty ? "amq.default" : target)"
            }
        case .queueBind(let binding), .queueUnbind(let binding):
            "write on \(binding.queue) and read on \(binding.exchange)"
        case .exchangeBind(let binding), .exchangeUnbind(let binding):
            "write on \(binding.destination) and read on \(binding.source)"
        case .basicConsume(let queue, _): "read on \(queue)"
        default: nil
        }
    }
}
