import BrokerNode
import FoundationEssentials
import OrderEvents
package import RabbitMQ
import ServiceKit
import SystemPackage

/// Examines the services and the broker of a system, and changes nothing.
package struct Doctor {
    private let location: SystemLocation
    private let client: ServiceClient
    private let topology: Topology
    private let directory: FilePath
    private let usesBrokerOfUp: Bool
    /// The command that declares missing objects of the topology.
    private let applyCommand: String

    package init(
        _ location: SystemLocation,
        topology: Topology,
        directory: String?,
        usesBrokerOfUp: Bool,
        applyCommand: String
    ) {
        self.location = location
        self.topology = topology
        client = ServiceClient(location).waitingForRateLimit()
        (self.usesBrokerOfUp, self.applyCommand) = (usesBrokerOfUp, applyCommand)
        self.directory = UpDirectory.choose(directory, environment: ProcessInfo.processInfo.environment)
    }

    package func findings() async -> [Finding] {
        let known: KnownServices = await KnownServices(client, timeout: .seconds(5))
        let check = MissingEventsCheck(location)
        async let events = check.newestEvents(known)
        let (ofBroker, consumers, queues) = await broker(known)
        var findings: [Finding] = await ProgramChecks(client: client, queues: queues).findings(for: known.addressed)
        findings += await ambiguousPayments() + undecidedOrders(known)
        // Without its database, the order service cannot list the announced types. Other checks report the outage.
        if known.errors.records?.cause != .unavailable {
            findings += await AwaitedTypes(at: location).findings(for: known.addressed, records: known.records)
        }
        findings += await UnhandledTypes(client, timeout: .seconds(5)).findings(known)
        findings += await check.run(known, on: events).doctorFindings
        findings += ofBroker + newHTTPServices(known) + SettingsFileChecks(location: location).findings
        findings += SettingDifference.all(among: consumers)
            .map {
                .warning($0.service, $0.text, "orderctl doctor  # after you have started them with the same settings")
            }
        findings += await SharedFileChecks(client: client, records: known.records).findings(for: consumers)
        for index in findings.indices { findings[index].remedy = findings[index].remedy.map(adapted) }
        return findings
    }

    /// ``ProgramChecks`` reports an order service that does not respond or refuses the key.
    private func ambiguousPayments() async -> [Finding] {
        ((try? await client.referencesOfAmbiguousPayments()) ?? [])
            .map { reference in
                .warning(
                    "payments",
                    "a payment or refund was refused this week, because several orders have the reference \(reference)",
                    "orderctl orders --reference \(reference.shellQuoted)  # post it again with an order's id as the subject"
                )
            }
    }

    private func undecidedOrders(_ known: KnownServices) async -> [Finding] {
        guard known.retired.contains(StandardService.inventory.name),
            (try? await client.orders([.status: "accepted"], limit: 1))?.orders.isEmpty == false
        else { return [] }
        let remedy: String = "orderctl events replay --to inventory  # after you have started a worker of inventory"
        return [.warning("inventory", "is retired, so orders stay accepted, and none is reserved", remedy)]
    }

    /// Their queues are reported as missing, too, but declaring those starts no worker.
    private func newHTTPServices(_ known: KnownServices) -> [Finding] {
        guard known.errors.records == nil else { return [] }
        let remedy: String =
            switch location.installation {
            case .debianPackage: "sudo order-events-setup"
            case .containers: "docker compose up --detach  # after you have added it to compose.override.yaml"
            case .other: "orderctl up  # first stop the running system"
            }
        let existing: [String] = Array(known.records.keys) + location.services + location.scalableServices
        return HTTPServices.current.names.filter { !existing.contains($0) && !known.retired.contains($0) }
            .map { .warning($0, "has a settings file, but is not set up yet", remedy) }
    }

    private func broker(
        _ known: KnownServices
    ) async -> ([Finding], [BrokerFacts.Consumer], [String: QueueReader.Counts]) {
        let endpoint = location.broker.endpoints[0]
        let refusal = await LoginChecks.refusal(of: location.broker)
        var findings: [Finding] = []
        var facts: BrokerFacts?
        do {
            facts = try await BrokerFacts.read(location)
        } catch {
            if error == .lavinMQ {
                return (
                    [
                        .problem(
                            "broker version",
                            error.message,
                            "export RABBITMQ_URL=…  # the URL of a RabbitMQ broker"
                        )
                    ], [], [:]
                )
            } else if let refusal, refusal.advice != .giveUp, error.cause != .refusedLogin {
                // The broker does not respond either, so the plugin is not the cause.
                let remedy: String = LoginChecks.remedy(for: refusal, at: endpoint)
                findings = [.problem("management API", "is unavailable, too", remedy)]
            } else if error.cause != .refusedLogin {
                let remedy = "rabbitmq-plugins enable rabbitmq_management  # or set MANAGEMENT_URL"
                findings = [.problem("management API", error.message, remedy)]
            } else if refusal == nil {
                // The broker accepts the password, so the login has no tag for the management API.
                findings = [.skipped("everything that needs the management API", user: endpoint.user)]
            }
        }
        var queues: QueueChecks = QueueChecks(location: location, topology: topology, services: known, facts: facts)
        if refusal == nil { await queues.run() }
        if let facts = queues.facts {
            let own: [String] = ProgramFolder.own.builtServices() + known.records.keys + [OrderEvents.orderService]
            let checks: BrokerChecks = BrokerChecks(
                facts: facts,
                topology: topology,
                user: endpoint.user,
                virtualHost: endpoint.virtualHost,
                ownServices: Set(own)
            )
            findings = checks.findings + queues.ofOthers + facts.clock
        }
        let consumers: [BrokerFacts.Consumer] = facts?.consumers ?? []
        if let refusal {
            let remedy = LoginChecks.remedy(for: refusal, at: endpoint)
            return ([.problem("broker", "\(endpoint): \(refusal)", remedy)] + findings, consumers, [:])
        }
        if let logins = logins() {
            findings += await LoginChecks.findings(
                of: topology.queues.map(\.name),
                at: location.broker,
                with: logins
            )
        }
        let closed: [Finding] = await closedNodes(facts)
            .filter { node in !findings.contains { $0.check == node.check } }
        return (queues.findings + closed + findings, consumers, queues.counts)
    }

    /// Tries each node of the URL, because the API of RabbitMQ 3.10 does not show that one is drained.
    private func closedNodes(_ facts: BrokerFacts?) async -> [Finding] {
        var findings: [Finding] = []
        for endpoint in location.broker.endpoints where location.broker.endpoints.count > 1 {
            var settings: BrokerSettings = location.broker
            settings.endpoints = [endpoint]
            guard let error = await LoginChecks.refusal(of: settings, triesOnce: true) else { continue }
            let check: String = "node \(facts?.overview.node(at: endpoint) ?? endpoint.host)"
            let remedy: String = "rabbitmq-upgrade revive  # on that host, if it is drained; otherwise, start it"
            findings.append(.warning(check, "accepts no connections at \(endpoint) (\(error))", remedy))
        }
        return findings
    }

    /// The passwords of the services, if `up` or the container `logins` of `compose.yaml` created them for this broker.
    private func logins() -> BrokerLogins? {
        let url = ProcessInfo.processInfo.environment["RABBITMQ_URL_FILE"]
        let file =
            usesBrokerOfUp
            ? UpDirectory.logins(in: directory)
            : url.map { FilePath($0).removingLastComponent().appending("logins.json") }
        guard let file, let logins = try? BrokerLogins.read(file),
            logins.password(of: BrokerLogins.operatorName) == location.broker.endpoints[0].password
        else { return nil }
        return logins
    }

    /// Adapts the commands to the services, the virtual host and the node that are examined, so that they can be
    /// pasted.
    private func adapted(_ remedy: String) -> String {
        var remedy = remedy.replacing("orderctl topology apply", with: applyCommand)
        let host = location.broker.endpoints[0].virtualHost
        if host != "/" {
            for command in [
                "set_permissions", "set_policy", "clear_policy", "clear_operator_policy", "clear_vhost_limits",
                "restart_vhost", "delete_queue",
            ] {
                remedy = remedy.replacing(
                    "rabbitmqctl \(command)",
                    with: "rabbitmqctl \(command) -p \(host.shellQuoted)"
                )
            }
        }
        guard location.installation == .other else { return location.installation.adapted(remedy) }
        // The installed `rabbitmqctl` does not find the node of `up`, which has its own cookie and ports.
        guard usesBrokerOfUp, logins() != nil else { return remedy }
        return remedy.replacing("rabbitmqctl ", with: "\(directory.appending("rabbitmq/rabbitmqctl")) ")
    }
}
