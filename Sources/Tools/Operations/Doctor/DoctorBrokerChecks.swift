import RabbitMQ
import ServiceKit

/// Examines what a broker reports about itself.
struct BrokerChecks {
    /// The oldest version with which this system is tested.
    private static let oldestVersion = (3, 10)
    /// In bytes: enough for a backlog of about 150,000 orders in three queues.
    private static let diskMargin: Int64 = 1_000_000_000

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
        let hasStatistics: Bool = facts.overview.disableStats != true
        var findings = [version] + unlessSkipped(.nodes, hasStatistics ? [plugins] + alarms : withoutStatistics)
        guard let objects = facts.objects else { return findings + [missingVirtualHost] }
        let differences = TopologyCheck(expected: topology, found: objects).differences
        findings += stoppedNodes + limits(differences, objects) + arguments(differences)
        findings += unlessSkipped(.policies, PolicyChecks(facts: facts, topology: topology).findings)
        findings += unlessSkipped(.nodes, hasStatistics ? consumers : [])
        let logins = LoginChecks(permissions: facts.permissions, topology: topology, user: user)
        findings += unlessSkipped(.logins, logins.findings)
        let skipped = BrokerFacts.Restricted.allCases.filter(facts.skipped.contains).map(\.rawValue)
        return skipped.isEmpty ? findings : findings + [.skipped(skipped.joined(separator: ", "), user: user)]
    }

    /// The API then reports only whether each node is running.
    private var withoutStatistics: [Finding] {
        let detail: String =
            "the broker's statistics are disabled, so alarms, disk space and consumers were not checked"
        let remedy: String =
            "rabbitmqctl status  # shows alarms; or remove management.disable_stats and "
            + "management_agent.disable_metrics_collector from the broker's configuration"
        return alarms.filter { $0.state != .ok } + [.unknown("skipped", detail, remedy)]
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
            if node.running, node.beingDrained == true {
                let remedy = "rabbitmq-upgrade revive  # on that host"
                findings.append(.warning(check, "is drained for maintenance", remedy))
            }
            if node.memAlarm == true {
                let remedy =
                    "rabbitmqctl set_vm_memory_high_watermark 0.7  # if the machine has that much memory to spare"
                findings.problem(check, "memory alarm: publishing is blocked", remedy)
            }
            let diskRemedy: String =
                "rabbitmqctl status  # shows the data directory and the limit; free up space on that disk"
            if node.diskFreeAlarm == true {
                findings.problem(check, "disk alarm: publishing is blocked", diskRemedy)
            } else if let free = node.diskFree?.integer, let limit = node.diskFreeLimit?.integer,
                free - limit < Self.diskMargin
            {
                let detail: String =
                    "only \((free - limit) / 1_000_000) MB of free disk space until the disk alarm blocks publishing"
                findings.append(.warning(check, detail, diskRemedy))
            }
            if let partitions = node.partitions, !partitions.isEmpty {
                let remedy =
                    "rabbitmqctl stop_app && rabbitmqctl start_app  # in the smaller partition, once the network has recovered"
                let others = partitions.joined(separator: ", ")
                findings.problem(check, "network partition: no connection to \(others)", remedy)
            }
            return findings
        }
        // The alarms of a node that is down are unknown.
        return findings.isEmpty && facts.nodes.allSatisfy(\.running) ? [.ok("alarms", "none")] : findings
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
                : "orderctl topology apply  # first stop the order service, then delete the exchange in the management UI"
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
            grouping: facts.consumers.filter { $0.product == BrokerSettings.product && $0.databaseID != nil },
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
