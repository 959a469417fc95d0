/// The properties of a message (AMQP 0-9-1, section 1.8); `nil` is not sent, which differs from an empty string.
public struct MessageProperties: Hashable, Sendable {
    /// Whether the broker stores the message on disk.
    public enum DeliveryMode: UInt8, Sendable {
        /// Kept in memory only, and lost when the broker stops.
        case transient = 1
        /// Stored on disk in a durable queue.
        case persistent = 2
    }

    /// MIME type of the body.
    public var contentType: String?
    /// Encoding of the body, such as `gzip`.
    public var contentEncoding: String?
    /// Headers of the application and of the broker.
    public var headers: FieldTable = [:]
    /// Transient or persistent.
    public var deliveryMode: DeliveryMode?
    /// 0 to 9; quorum queues ignore it.
    public var priority: UInt8?
    /// The id of the object to which this message refers.
    public var correlationID: String?
    /// The queue for a reply.
    public var replyTo: String?
    /// Time to live in milliseconds, as text.
    public var expiration: String?
    /// The message's id, the same on every copy.
    public var messageID: String?
    /// Seconds since 1970.
    public var timestamp: UInt64?
    /// The type of the message, such as `order.created`.
    public var type: String?
    /// The broker accepts only the name of the connection's user.
    public var userID: String?
    /// The program that sent the message.
    public var appID: String?
    /// Deprecated by AMQP; present so that a copy keeps it.
    public var clusterID: String?

    /// Creates properties.
    public init(
        contentType: String? = nil,
        headers: FieldTable = [:],
        deliveryMode: DeliveryMode? = nil,
        correlationID: String? = nil,
        messageID: String? = nil,
        timestamp: UInt64? = nil,
        type: String? = nil,
        appID: String? = nil
    ) {
        self.contentType = contentType
        self.headers = headers
        self.deliveryMode = deliveryMode
        self.correlationID = correlationID
        self.messageID = messageID
        self.timestamp = timestamp
        self.type = type
        self.appID = appID
    }
}

/// A message to publish.
public struct OutgoingMessage: Hashable, Sendable {
    /// The largest body, 16 MiB: RabbitMQ 4 accepts no more by default.
    public static let maxBodySize = 16 << 20

    /// The exchange, at most 255 bytes; empty for the default exchange.
    public var exchange: String
    /// The routing key, at most 255 bytes; fanout exchanges ignore it.
    public var routingKey: String
    /// The properties.
    public var properties: MessageProperties
    /// The body, at most ``maxBodySize`` bytes.
    public var body: [UInt8]

    /// Creates a message.
    public init(exchange: String, routingKey: String, properties: MessageProperties, body: [UInt8]) {
        self.exchange = exchange
        self.routingKey = routingKey
        self.properties = properties
        self.body = body
    }
}

/// A message that the broker delivered and that has to be settled.
public struct Delivery: Hashable, Sendable {
    /// Identifies the delivery when it is settled.
    public let tag: DeliveryTag
    /// Whether the broker has delivered the message before.
    public let wasRedelivered: Bool
    /// The exchange to which the message was published.
    public let exchange: String
    /// The routing key with which it was published.
    public let routingKey: String
    /// The properties.
    public package(set) var properties: MessageProperties {
        get { shared.value }
        set { shared = SharedProperties(newValue) }
    }
    /// The body.
    public let body: [UInt8]

    /// When the consumer received it.
    package internal(set) var arrival: ContinuousClock.Instant?
    package private(set) var shared: SharedProperties
    package var headers: FieldTable { shared.value.headers }

    /// Creates a delivery.
    public init(
        tag: DeliveryTag,
        wasRedelivered: Bool,
        exchange: String,
        routingKey: String,
        properties: MessageProperties,
        body: [UInt8]
    ) {
        self.tag = tag
        self.wasRedelivered = wasRedelivered
        self.exchange = exchange
        self.routingKey = routingKey
        shared = SharedProperties(properties)
        self.body = body
    }
}

/// Identifies a delivery.
///
/// The broker's numbers restart at 1 on every channel, so after a reconnect the same number belongs to another message.
public struct DeliveryTag: Hashable, Sendable {
    /// The number of the client's channel, from 1.
    public let epoch: UInt32
    /// The delivery tag of AMQP.
    public let number: UInt64

    /// Creates a tag.
    public init(epoch: UInt32, number: UInt64) {
        self.epoch = epoch
        self.number = number
    }
}

/// What the broker does with a delivered message.
public enum Settlement: Hashable, Sendable {
    /// `basic.ack`: removes the message.
    case acknowledge
    /// `basic.nack` with requeue: returns the message to its queue and increases its delivery count.
    case requeue
    /// `basic.nack` without requeue: dead-letters the message, or drops it if the queue has no dead-letter exchange.
    case reject
}
