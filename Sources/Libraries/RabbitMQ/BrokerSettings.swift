/// How a program connects to the broker.
public struct BrokerSettings: Hashable, Sendable {
    /// The client property `product` of every connection.
    public static let product = "Order Events"

    /// Tried in turn; never empty.
    public var endpoints: [Endpoint]
    /// The heartbeat interval to request, in whole seconds; default 10 s.
    ///
    /// The broker may shorten it. A peer that sends nothing for two intervals is considered dead.
    public var heartbeat: Duration
    /// Certificates and trusted authorities for endpoints with `amqps`.
    public var security: TransportSecurity
    /// The connection's name in the management UI.
    public var connectionName: String
    /// Additional client properties, shown by the management API; not secret.
    public var clientProperties: FieldTable = [:]
    /// The time limit for one attempt to connect and log in, and then for each declaration of the topology; default 10 s.
    public var connectTimeout: Duration
    /// The name of a consumer in the management UI.
    package var consumerTag: String = "worker"
    /// Replaces `connectionName` in the management UI, but not in the log.
    package var instanceName: String?
    /// Compared on each connection. If it is refused, the client never connects.
    package var sharedValue: SharedValue?
    /// Begins the name of an exclusive queue that each connection declares, so that tools can count the connections.
    package var markerQueuePrefix: String?
    /// Declared before the first connection opens, as far as the broker permits it. If the broker refuses the first
    /// queue of a topology, the rest of that topology is skipped.
    package var optionalTopologies: [Topology] = []
    /// Consulted before each connection declares its topology.
    package var topologyWatch: TopologyWatch?
    /// Records whether the connections have created a queue. Their topology must contain that queue.
    package var queueCreation: QueueCreation?
    /// Logged if the broker refuses the login.
    package var remedyForRefusedLogin: String?

    /// Creates settings with at least one endpoint.
    public init(
        endpoints: [Endpoint],
        heartbeat: Duration = .seconds(10),
        security: TransportSecurity = TransportSecurity(),
        connectionName: String,
        connectTimeout: Duration = .seconds(10)
    ) {
        precondition(!endpoints.isEmpty, "the broker settings contain no endpoint")
        self.endpoints = endpoints
        self.heartbeat = heartbeat
        self.security = security
        self.connectionName = connectionName
        self.connectTimeout = connectTimeout
    }

    /// The same settings with a suffix in the connection's name, for example `inventory-worker consume`.
    public func named(_ suffix: String) -> BrokerSettings {
        var settings = self
        settings.connectionName += " \(suffix)"
        settings.instanceName? += " \(suffix)"
        return settings
    }
}

/// The state of a connection to the broker.
public enum ConnectionStatus: Hashable, Sendable, CustomStringConvertible {
    /// `run()` has not been called.
    case idle
    /// The first attempt to connect is under way.
    case connecting
    /// Logged in, and the topology is declared.
    case open
    /// Open, but the broker accepts no publishes because of a resource alarm. The text is its reason, such as
    /// `low on memory`.
    case blocked(String)
    /// The last attempt failed or the connection was lost, and the client tries again.
    case waiting(RabbitMQError)
    /// The client has stopped.
    case stopped

    /// Whether the connection can be used without restrictions.
    public var isOpen: Bool { self == .open }

    /// One line for logs and health checks.
    public var description: String {
        switch self {
        case .idle: "not started"
        case .connecting: "connecting"
        case .open: "open"
        case .blocked(let reason): "blocked by the broker: \(reason)"
        case .waiting(let reason): "not connected: \(reason)"
        case .stopped: "stopped"
        }
    }
}

/// Exponential backoff with jitter.
public struct Backoff: Hashable, Sendable {
    /// The first delay.
    public var base: Duration
    /// The longest delay.
    public var limit: Duration

    /// Creates a backoff.
    public init(base: Duration, limit: Duration) {
        self.base = base
        self.limit = limit
    }

    /// For connections: 100 ms, doubling to 5 s.
    public static let reconnect = Backoff(base: .milliseconds(100), limit: .seconds(5))

    /// The delay after `attempt` failures in a row, from one half of the full delay to all of it.
    ///
    /// `jitter` is a random number from 0 to 1, so that the clients of a broker do not all reconnect at the same time.
    public func delay(attempt: Int, jitter: Double = .random(in: 0..<1)) -> Duration {
        let doublings = min(max(attempt - 1, 0), 30)
        let full = min(base * (1 << doublings), limit)
        return full * (0.5 + 0.5 * min(max(jitter, 0), 1))
    }
}
