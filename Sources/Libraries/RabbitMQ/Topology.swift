/// Exchanges, queues and bindings.
///
/// They are declared in this order: exchanges, queues, bindings between exchanges, bindings of queues. List a
/// dead-letter target before the queue that uses it: if the target is missing, the broker retries only after several
/// minutes.
public struct Topology: Hashable, Sendable {
    /// Exchanges.
    public private(set) var exchanges: [ExchangeDeclaration]
    /// Queues.
    public private(set) var queues: [QueueDeclaration]
    /// Bindings between exchanges.
    public private(set) var exchangeBindings: [ExchangeBinding]
    /// Bindings of queues.
    public private(set) var bindings: [Binding]

    /// Creates a topology; equal declarations are kept once.
    public init(
        exchanges: [ExchangeDeclaration] = [],
        queues: [QueueDeclaration] = [],
        exchangeBindings: [ExchangeBinding] = [],
        bindings: [Binding] = []
    ) {
        self.exchanges = Self.unique(exchanges)
        self.queues = Self.unique(queues)
        self.exchangeBindings = Self.unique(exchangeBindings)
        self.bindings = Self.unique(bindings)
    }

    private static func unique<Element: Hashable>(_ elements: [Element]) -> [Element] {
        var seen: Set<Element> = []
        return elements.filter { seen.insert($0).inserted }
    }

    /// The declarations of both topologies.
    public static func + (left: Topology, right: Topology) -> Topology {
        Topology(
            exchanges: left.exchanges + right.exchanges,
            queues: left.queues + right.queues,
            exchangeBindings: left.exchangeBindings + right.exchangeBindings,
            bindings: left.bindings + right.bindings
        )
    }
}

extension Topology: CustomStringConvertible {
    /// One declaration per line, as `orderctl topology show` prints them.
    public var description: String {
        func text(_ arguments: FieldTable) -> String {
            arguments.entries.map { " \($0.name)=\($0.value)" }.joined()
        }
        func text(_ routingKey: String, _ arguments: FieldTable) -> String {
            (routingKey.isEmpty ? "" : " [\(routingKey)]") + text(arguments)
        }
        let lines =
            exchanges.map {
                "exchange \($0.name) \($0.kind.rawValue) \($0.lifetime.rawValue)\(text($0.arguments))"
            }
            + queues.map { "queue    \($0.name) \($0.lifetime.rawValue)\(text($0.arguments))" }
            + exchangeBindings.map {
                "binding  \($0.source) -> exchange \($0.destination)\(text($0.routingKey, $0.arguments))"
            }
            + bindings.map { "binding  \($0.exchange) -> \($0.queue)\(text($0.routingKey, $0.arguments))" }
        return lines.joined(separator: "\n")
    }
}

/// How long an exchange or queue exists.
public enum Lifetime: String, Hashable, Sendable {
    /// It survives a restart of the broker.
    case durable
    /// It is lost when the broker restarts.
    case transient
    /// Only for queues: only the connection that declares the queue can use it, and the queue is deleted with that
    /// connection or its last consumer. After a reconnect, the new queue is empty (AMQP 0-9-1, *exclusive* and
    /// *auto-delete*).
    case exclusive
}

/// An exchange to declare.
public struct ExchangeDeclaration: Hashable, Sendable {
    /// How an exchange selects queues.
    public enum Kind: String, Hashable, Sendable {
        /// All bound queues.
        case fanout
        /// Queues bound with the same routing key.
        case direct
        /// Queues bound with a matching pattern.
        case topic
        /// Queues bound with matching headers.
        case headers
    }

    /// At most 255 bytes; names that start with `amq.` are reserved.
    public var name: String
    /// How it selects queues.
    public var kind: Kind
    /// Whether it survives a restart of the broker.
    public var lifetime: Lifetime
    /// `x-…` arguments.
    public var arguments: FieldTable

    /// Creates a declaration.
    public init(_ name: String, kind: Kind, lifetime: Lifetime = .durable, arguments: FieldTable = [:]) {
        self.name = name
        self.kind = kind
        self.lifetime = lifetime
        self.arguments = arguments
    }
}

/// A queue to declare.
public struct QueueDeclaration: Hashable, Sendable {
    /// At most 255 bytes.
    public var name: String
    /// Quorum queues are always durable.
    public var lifetime: Lifetime
    /// `x-…` arguments.
    public var arguments: FieldTable

    /// Creates a declaration.
    public init(_ name: String, lifetime: Lifetime = .durable, arguments: FieldTable = [:]) {
        self.name = name
        self.lifetime = lifetime
        self.arguments = arguments
    }
}

extension QueueDeclaration {
    /// An empty queue that ends with its connection. Its name shows the state of a client to others.
    init(markerWithPrefix prefix: String) {
        // The name differs each time, because the broker may still have the queue of an earlier connection.
        let name = prefix + String(UInt64.random(in: 0...(.max)), radix: 16)
        self.init(name, lifetime: .exclusive, arguments: ["x-queue-type": "classic"])
    }
}

/// A binding of a queue to an exchange.
public struct Binding: Hashable, Sendable {
    /// The exchange.
    public var exchange: String
    /// The queue.
    public var queue: String
    /// Used by direct and topic exchanges.
    public var routingKey: String
    /// Used by headers exchanges.
    public var arguments: FieldTable

    /// Creates a binding.
    public init(exchange: String, queue: String, routingKey: String = "", arguments: FieldTable = [:]) {
        self.exchange = exchange
        self.queue = queue
        self.routingKey = routingKey
        self.arguments = arguments
    }
}

/// A binding between two exchanges, RabbitMQ's extension `exchange.bind`.
public struct ExchangeBinding: Hashable, Sendable {
    /// The exchange that forwards messages.
    public var source: String
    /// The exchange that receives them.
    public var destination: String
    /// Used by direct and topic exchanges.
    public var routingKey: String
    /// Used by headers exchanges.
    public var arguments: FieldTable

    /// Creates a binding.
    public init(source: String, destination: String, routingKey: String = "", arguments: FieldTable = [:]) {
        self.source = source
        self.destination = destination
        self.routingKey = routingKey
        self.arguments = arguments
    }
}

/// An exchange or queue that exists with different arguments than declared.
public struct MismatchedObject: Hashable, Sendable {
    /// The object, such as `queue inventory`.
    public let name: String
    /// The difference, in the broker's words.
    public let reason: String
}
