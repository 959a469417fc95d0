import Curl
import OrderEvents
import RabbitMQ
import ServiceKit

/// What a broker's management API reports.
package struct BrokerFacts: Sendable {
    typealias Values = BrokerObjects.Arguments

    struct Overview: Decodable, Sendable {
        var rabbitmqVersion: String
        var listeners: [Values]?
        /// The API then lists no consumers.
        var disableStats: Bool?

        /// The node that listens at this address, if only one can be meant.
        func node(at endpoint: Endpoint) -> String? {
            let all: [Values] = (listeners ?? []).filter { $0["port"]?.integer == Int64(endpoint.port) }
            let named: [Values] = all.filter {
                let host: Substring = $0["node"]?.text?.split(separator: "@").last ?? ""
                return $0["ip_address"]?.text == endpoint.host || "\(endpoint.host).".hasPrefix("\(host).")
            }
            return [named, all].map { Set($0.compactMap { $0["node"]?.text }) }.first { $0.count == 1 }?.first
        }

        /// Zero if the version cannot be parsed.
        var version: (major: Int, minor: Int) {
            let numbers = rabbitmqVersion.split(separator: ".").prefix(2).compactMap { Int($0) }
            return numbers.count == 2 ? (numbers[0], numbers[1]) : (0, 0)
        }
    }

    struct Node: Decodable, Sendable {
        var name: String
        var running: Bool
        var beingDrained: Bool?
        var memAlarm: Bool?
        var diskFreeAlarm: Bool?
        /// In bytes, or a text if the broker does not monitor its disk.
        var diskFree: FieldValue?
        var diskFreeLimit: FieldValue?
        var partitions: [String]?
        var enabledPlugins: [String]?
    }

    package struct VirtualHost: Decodable, Sendable {
        /// `running` or `stopped` for each node.
        var clusterState: Values?
    }

    struct Policy: Decodable, Sendable {
        enum CodingKeys: String, CodingKey {
            case name, pattern, priority, definition
            case applyTo = "apply-to"
        }

        var name: String
        var pattern: String = ""
        var applyTo: String = "all"
        var priority: Int = 0
        var definition: Values

        func applies(toQuorumQueue queue: String) -> Bool {
            ["all", "queues", "quorum_queues"].contains(applyTo) && (try? queue.contains(Regex(pattern))) != false
        }
    }

    package struct User: Decodable, Sendable {
        var name: String
        /// `max-connections` and `max-channels`.
        var limits: Values?
    }

    package struct Permissions: Decodable, Hashable, Sendable {
        var user: String
        var vhost = "/"
        var configure = ""
        var write = ""
        var read = ""
    }

    /// A consumer with the properties of its connection.
    package struct Consumer: Equatable, Sendable {
        var queue: String
        /// For example `inventory-worker consume`.
        var name: String
        /// Host and port of the client.
        var address: String
        var product: String?
        /// The database of a worker, and its id.
        var database: String?
        var databaseID: String?
        /// Those that all workers of its service should share, by key.
        var settings: [String: String] = [:]
    }

    /// Facts that the API reports only to a login with a certain tag (RabbitMQ guide *Management Plugin*).
    enum Restricted: String, CaseIterable, Sendable {
        case nodes = "nodes, alarms, consumers"
        case virtualHost = "the state and limits of the virtual host"
        case policies
        case logins = "logins and permissions"
    }

    var overview: Overview
    var nodes: [Node] = []
    /// Nil if the virtual host does not exist.
    var objects: BrokerObjects?
    var virtualHost = VirtualHost()
    var virtualHostLimits: Values = [:]
    var policies: [Policy] = []
    var operatorPolicies: [Policy] = []
    var users: [User] = []
    /// The permissions on the virtual host, and users without any permissions.
    var permissions: [Permissions] = []
    var consumers: [Consumer] = []
    /// The user of each connection to the virtual host.
    var connectionUsers: [String] = []
    /// About the broker's clock. It is compared at the first response, because a busy broker takes seconds for the others.
    var clock: [Finding] = []
    /// The facts that the login may not read.
    var skipped: Set<Restricted> = []

    static func read(_ location: SystemLocation) async throws(CommandError) -> BrokerFacts {
        struct Limits: Decodable {
            var value: Values
        }
        let api = ManagementAPI(location)
        let host = api.virtualHost
        let first: HTTPResponse = try await api.response("overview")
        guard (try? JSONValue(first.body))?.object?["lavinmq_version"] == nil else { throw .lavinMQ }
        let clock: [Finding] = Finding.clock(of: "the broker", date: first.header("Date"), now: .now)
        var skipped: Set<Restricted> = []
        func get<Value: Decodable>(_ path: String, _ part: Restricted) async throws(CommandError) -> Value? {
            do throws(CommandError) {
                return try await api.get(Value.self, path)
            } catch {
                guard error.cause == .refusedLogin else { throw error }
                skipped.insert(part)
                return nil
            }
        }
        let limits: [Limits] = try await get("vhost-limits/\(host)", .virtualHost) ?? []
        var facts = BrokerFacts(
            overview: try await api.overview() ?? Overview(rabbitmqVersion: ""),
            nodes: try await get("nodes", .nodes) ?? [],
            objects: try await api.objects(),
            virtualHost: try await get("vhosts/\(host)", .virtualHost) ?? VirtualHost(),
            virtualHostLimits: limits.first?.value ?? [:],
            policies: try await get("policies/\(host)", .policies) ?? [],
            operatorPolicies: try await get("operator-policies/\(host)", .policies) ?? [],
            users: try await get("users", .logins) ?? [],
            clock: clock
        )
        let permissions: [Permissions] = try await get("permissions", .logins) ?? []
        facts.skipped = skipped
        let permitted = Set(permissions.map(\.user))
        // Deleting a virtual host deletes the permissions on it, so its users may have none at all.
        facts.permissions =
            permissions.filter { $0.vhost == location.broker.endpoints[0].virtualHost }
            + facts.users.filter { !permitted.contains($0.name) && $0.name != "guest" }
            .map { Permissions(user: $0.name) }
        // A login that may not list the nodes sees only its own connections.
        guard !skipped.contains(.nodes), facts.overview.disableStats != true else { return facts }
        (facts.consumers, facts.connectionUsers) = try await readConnections(api)
        return facts
    }

    static func readConnections(
        _ api: ManagementAPI
    ) async throws(CommandError) -> (consumers: [Consumer], users: [String]) {
        struct Entry: Decodable {
            struct Queue: Decodable {
                var name: String
            }
            var queue: Queue
            var channelDetails: Values
        }
        struct Connection: Decodable {
            var name: String
            var user: String?
            var clientProperties: Values?
        }
        let host: String = api.virtualHost
        // Consumers before connections, so that the connection of each consumer is in the list unless it has ended.
        let entries: [Entry] = try await api.list("consumers/\(host)")
        let connections: [Connection] = try await api.list(
            "vhosts/\(host)/connections?columns=name,user,client_properties"
        )
        let byName = Dictionary(connections.map { ($0.name, $0) }) { $1 }
        let consumers: [Consumer] = entries.compactMap { consumer in
            guard let connection = byName[consumer.channelDetails["connection_name"]?.text ?? ""] else {
                return nil
            }
            let properties = connection.clientProperties ?? [:]
            let product = properties["product"]?.text
            var settings: [String: String] = [:]
            for (name, value) in properties.values where name.hasPrefix(BrokerSettings.settingPropertyPrefix) {
                settings[String(name.trimmingPrefix(BrokerSettings.settingPropertyPrefix))] = value.text
            }
            return Consumer(
                queue: consumer.queue.name,
                name: properties["connection_name"]?.text ?? product ?? "an unnamed client",
                address: connection.name.split(separator: " ").first.map(String.init) ?? connection.name,
                product: product,
                database: properties["database"]?.text,
                databaseID: properties[BrokerSettings.databaseIDProperty]?.text,
                settings: settings
            )
        }
        return (consumers, connections.compactMap(\.user))
    }
}
