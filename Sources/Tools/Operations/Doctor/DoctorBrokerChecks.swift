import BrokerNode
import Curl
import RabbitMQ
import ServiceKit

/// What a broker's management API reports.
struct BrokerFacts: Sendable {
    typealias Values = BrokerObjects.Arguments

    struct Overview: Decodable, Sendable {
        var rabbitmqVersion: String

        /// Zero if the version cannot be parsed.
        var version: (major: Int, minor: Int) {
            let numbers = rabbitmqVersion.split(separator: ".").prefix(2).compactMap { Int($0) }
            return numbers.count == 2 ? (numbers[0], numbers[1]) : (0, 0)
        }
    }

    struct Node: Decodable, Sendable {
        var name: String
        var running: Bool
        var memAlarm: Bool?
        var diskFreeAlarm: Bool?
        var partitions: [String]?
        var enabledPlugins: [String]?
    }

    struct VirtualHost: Decodable, Sendable {
        /// `running` or `stopped` for each node.
        var clusterState: Values?
    }

    struct Policy: Decodable, Sendable {
        var name: String
        var definition: Values
    }

    struct User: Decodable, Sendable {
        var name: String
        /// `max-connections` and `max-channels`.
        var limits: Values?
    }

    struct Permissions: Decodable, Hashable, Sendable {
        var user: String
        var vhost = "/"
        var configure = ""
        var write = ""
        var read = ""
    }

    /// A consumer with the properties of its connection.
    struct Consumer: Equatable, Sendable {
        var queue: String
        /// For example `inventory-worker consume`.
        var name: String
        /// Host and port of the client.
        var address: String
        var product: String?
        /// The database of a worker, and its id.
        var database: String?
        var databaseID: String?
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
    /// The broker's time, as an HTTP date.
    var date: String?
    /// The facts that the login may not read.
    var skipped: Set<Restricted> = []

    static func read(_ location: SystemLocation) async throws(CommandError) -> BrokerFacts {
        struct Limits: Decodable {
            var value: Values
        }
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
        let api = ManagementAPI(location)
        let host = api.virtualHost
        let date = try await api.response("overview").header("Date")
        var skipped: Set<Restricted> = []
        func get<Value: Decodable>(_ path: String, _ part: Restricted) async throws(CommandError) -> Value? {
            do throws(CommandError) {
                return try await api.get(Value.self, path)
            } catch {
                guard error.isRefusedLogin else { throw error }
                skipped.insert(part)
                return nil
            }
        }
        let limits: [Limits] = try await get("vhost-limits/\(host)", .virtualHost) ?? []
        var facts = BrokerFacts(
            overview: try await api.get(Overview.self, "overview") ?? Overview(rabbitmqVersion: ""),
            nodes: try await get("nodes", .nodes) ?? [],
            objects: try await api.objects(),
            virtualHost: try await get("vhosts/\(host)", .virtualHost) ?? VirtualHost(),
            virtualHostLimits: limits.first?.value ?? [:],
            policies: try await get("policies/\(host)", .policies) ?? [],
            operatorPolicies: try await get("operator-policies/\(host)", .policies) ?? [],
            users: try await get("users", .logins) ?? [],
            date: date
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
        guard !skipped.contains(.nodes) else { return facts }
        // Consumers before connections, so that the connection of each consumer is in the list unless it has ended.
        let consumers: [Entry] = try await api.list("consumers/\(host)")
        let connections: [Connection] = try await api.list(
            "vhosts/\(host)/connections?columns=name,user,client_properties"
        )
        facts.connectionUsers = connections.compactMap(\.user)
        let byName = Dictionary(connections.map { ($0.name, $0) }) { $1 }
        facts.consumers = consumers.compactMap { consumer in
            guard let connection = byName[consumer.channelDetails["connection_name"]?.text ?? ""] else {
                return nil
            }
            let properties = connection.clientProperties ?? [:]
            let product = properties["product"]?.text
            return Consumer(
                queue: consumer.queue.name,
                name: properties["connection_name"]?.text ?? product ?? "an unnamed client",
                address: connection.name.split(separator: " ").first.map(String.init) ?? connection.name,
                product: product,
                database: properties["database"]?.text,
                databaseID: properties[BrokerSettings.databaseIDProperty]?.text
            )
        }
        return facts
    }
}

/// Examines what a broker reports about itself.
struct BrokerChecks {
    /// The oldest version with which this system is tested.
    private static let oldestVersion = (3, 10)

    let facts: BrokerFacts
    let topology: Topology
    /// The login of the command.
    let user: String
    var virtualHost = "/"
    /// Services whose queues only this system's workers may consume from. Other services may use any AMQP client.
    var ownServices: Set<String> = []

    var findings: [Finding] {
        func unlessSkipped(_ part: BrokerFacts.Restricted, _ findings: [Finding]) -> [Finding] {
            facts.skipped.contains(part) ? [] : findings
        }
        var findings = [version] + unlessSkipped(.nodes, [plugins] + alarms)
        guard let objects = facts.objects else { return findings + [missingVirtualHost] }
        let differences = TopologyCheck(expected: topology, found: objects).differences
        findings += stoppedNodes + limits(differences, objects) + arguments(differences)
        findings += unlessSkipped(.policies, PolicyChecks(facts: facts, topology: topology).findings)
        findings += unlessSkipped(.nodes, consumers)
        let logins = LoginChecks(permissions: facts.permissions, topology: topology, user: user)
        findings += unlessSkipped(.logins, logins.findings)
        let skipped = BrokerFacts.Restricted.allCases.filter(facts.skipped.contains).map(\.rawValue)
        return skipped.isEmpty ? findings : findings + [.skipped(skipped.joined(separator: ", "), user: user)]
    }

    private var version: Finding {
        let text = facts.overview.rabbitmqVersion
        guard facts.overview.version >= Self.oldestVersion else {
            let remedy =
                "sudo apt-get install rabbitmq-server  # 3.10 or later: older versions lose dead letters"
            return .problem("broker version", "RabbitMQ \(text)", remedy)
        }
        return .ok("broker version", "RabbitMQ \(text)")
    }

    private var plugins: Finding {
        let enabled = Set(facts.nodes.flatMap { $0.enabledPlugins ?? [] })
        guard enabled.isEmpty || enabled.contains("rabbitmq_management") else {
            let remedy = "rabbitmq-plugins enable rabbitmq_management"
            return .problem("plugins", "rabbitmq_management is not enabled", remedy)
        }
        return .ok("plugins", "rabbitmq_management is enabled")
    }

    private var alarms: [Finding] {
        let findings = facts.nodes.flatMap { node -> [Finding] in
            let check = "node \(node.name)"
            var findings: [Finding] = []
            if !node.running {
                let remedy =
                    "sudo systemctl start rabbitmq-server  # on that host, or: rabbitmqctl forget_cluster_node"
                findings.problem(check, "is down", "\(remedy) \(node.name)")
            }
            if node.memAlarm == true {
                let remedy = "rabbitmqctl set_vm_memory_high_watermark 0.7  # or start more workers"
                findings.problem(check, "memory alarm: publishing is blocked", remedy)
            }
            if node.diskFreeAlarm == true {
                let remedy = "rabbitmqctl status  # shows the data directory and the limit; free up space on that disk"
                findings.problem(check, "disk alarm: publishing is blocked", remedy)
            }
            if let partitions = node.partitions, !partitions.isEmpty {
                let remedy =
                    "rabbitmqctl stop_app && rabbitmqctl start_app  # in the smaller partition, once the network has recovered"
                let others = partitions.joined(separator: ", ")
                findings.problem(check, "network partition: no connection to \(others)", remedy)
            }
            return findings
        }
        return findings.isEmpty ? [.ok("alarms", "none")] : findings
    }

    private var missingVirtualHost: Finding {
        let remedy =
            "rabbitmqctl add_vhost \(virtualHost.shellQuoted) && "
            + "rabbitmqctl set_permissions \(user.shellQuoted) '.*' '.*' '.*' && orderctl topology apply"
        return .problem("virtual host \(virtualHost)", "does not exist", remedy)
    }

    private var stoppedNodes: [Finding] {
        let states = facts.virtualHost.clusterState?.values ?? [:]
        return states.filter { $0.value.text != "running" }.keys.sorted()
            .map {
                .problem("virtual host \(virtualHost)", "is stopped on \($0)", "rabbitmqctl restart_vhost")
            }
    }

    /// Finds limits that prevent the declaration of a missing queue or the opening of another connection.
    private func limits(_ differences: [TopologyCheck.Difference], _ objects: BrokerObjects) -> [Finding] {
        let check = "virtual host \(virtualHost)"
        let remedy = "rabbitmqctl clear_vhost_limits"
        var findings: [Finding] = []
        // A negative value means no limit.
        func limit(_ name: String, in values: BrokerFacts.Values?) -> Int64 {
            values?[name]?.integer.flatMap { $0 < 0 ? nil : $0 } ?? .max
        }
        let missing = differences.count { $0.isMissing && $0.object.hasPrefix("queue ") }
        let queues = limit("max-queues", in: facts.virtualHostLimits)
        if missing > 0, objects.queues.count + missing > queues {
            findings.problem(check, "its limit of \(queues) queues is too low: \(missing) more required", remedy)
        }
        let connections = limit("max-connections", in: facts.virtualHostLimits)
        if facts.connectionUsers.count >= connections {
            findings.problem(check, "its max-connections limit of \(connections) has been reached", remedy)
        }
        let services = LoginChecks.services(of: topology)
        for login in facts.users where login.name == user || services.contains(login.name) {
            // Each connection has one channel.
            for kind in ["max-connections", "max-channels"] {
                let limit = limit(kind, in: login.limits)
                guard facts.connectionUsers.count(where: { $0 == login.name }) >= limit else { continue }
                findings.problem(
                    "login \(login.name)",
                    "its \(kind) limit of \(limit) has been reached",
                    "rabbitmqctl clear_user_limits \(login.name.shellQuoted) \(kind)"
                )
            }
        }
        return findings
    }

    private func arguments(_ differences: [TopologyCheck.Difference]) -> [Finding] {
        guard !differences.isEmpty else {
            return [.ok("topology", "all exchanges, queues and bindings exist with the expected arguments")]
        }
        return differences.map { difference in
            guard !difference.isMissing else {
                return .problem(difference.object, "is missing", "orderctl topology apply")
            }
            let detail = "\(difference.what) is \(difference.found), expected \(difference.expected)"
            let name = difference.object.split(separator: " ").last.map(String.init) ?? ""
            let remedy =
                difference.object.hasPrefix("queue ")
                ? "orderctl topology apply --recreate \(name)  # first empty it and stop the services"
                : "orderctl topology apply  # first delete the exchange in the management UI"
            return .problem(difference.object, detail, remedy)
        }
    }

    /// Finds consumers that take messages from the workers of this system. The broker distributes the messages of a
    /// queue among all of its consumers. Workers belong to the same system if they use the same database, even on
    /// different hosts.
    private var consumers: [Finding] {
        let queues = Set(topology.queues.map(\.name))
            .filter { name in ownServices.contains { name == $0 || name.hasPrefix("\($0).") } }
        let consumers = facts.consumers.filter { queues.contains($0.queue) }.sorted { $0.queue < $1.queue }
        let otherPrograms = consumers.filter { $0.product != BrokerSettings.product }
            .map { consumer in
                Finding.problem(
                    "queue \(consumer.queue)",
                    "another program consumes from it: \(consumer.name) at \(consumer.address)",
                    "rabbitmqctl list_connections pid name  # stop that program, or give it a queue of its own"
                )
            }
        let workers = Dictionary(
            grouping: consumers.filter { $0.product == BrokerSettings.product && $0.databaseID != nil },
            by: \.queue
        )
        let mismatchedWorkers = workers.sorted { $0.key < $1.key }.map(\.value)
            .filter { Set($0.map(\.databaseID)).count > 1 }.joined()
            .map { worker in
                let database = worker.database.map { " (\($0))" } ?? ""
                return Finding.problem(
                    "queue \(worker.queue)",
                    "its workers use different databases: \(worker.name) at \(worker.address)\(database)",
                    "rabbitmqctl add_vhost second  # for a second system, whose RABBITMQ_URL then ends with /second; for one "
                        + "system, set the same DATABASE_URL for all of these workers"
                )
            }
        let findings = otherPrograms + mismatchedWorkers
        return findings.isEmpty ? [.ok("consumers", "all consumers belong to this system")] : findings
    }
}
