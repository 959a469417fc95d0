import BrokerNode
import FoundationEssentials
import OrderEvents
package import RabbitMQ
import ServiceKit
import SystemPackage

/// Examines the services and the broker of a system, and changes nothing.
///
/// It applies the rules in `HealthRules.swift`, as the dashboard does, and adds the checks that are too slow for a page.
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
        // A request must not wait behind those to a frozen worker.
        client = ServiceClient(location, connections: 16).waitingForRateLimit()
        (self.usesBrokerOfUp, self.applyCommand) = (usesBrokerOfUp, applyCommand)
        self.directory = UpDirectory.choose(directory, environment: ProcessInfo.processInfo.environment)
    }

    package func findings() async -> [Finding] {
        let known: KnownServices = await KnownServices(client, timeout: .seconds(5))
        let check = MissingEventsCheck(location)
        async let events = check.newestEvents(known)
        var health = await HealthFacts(known, client, timeout: .seconds(5))
        let (ofBroker, consumers) = await broker(known, &health)
        for (index, service) in health.services.enumerated() where health.hasAlarmingRetries(service) {
            health.services[index].commonError = await commonError(of: service.name)
        }
        var findings = health.orderService.instances.flatMap(\.clock)
        // Without its database, the order service cannot list the announced types. Other checks report the outage.
        if known.errors.records?.cause != .unavailable {
            findings += await AwaitedTypes(at: location).findings(for: known.addressed, records: known.records)
        }
        health.unhandledTypes = await UnhandledTypes(client, timeout: .seconds(5)).findings(known)
        health.missingEvents = await check.run(known, on: events)
        health.settingDifferences = SettingDifference.all(among: consumers)
        health.stored = await StoredDataFacts(known, client, consumers: consumers, timeout: .seconds(5))
        let shared = health.findings
        // The comparison of the topology also finds missing queues.
        findings = startFailures(health) + shared + findings + ofBroker.filter { !shared.contains($0) }
        findings += newHTTPServices(known) + SettingsFileChecks(location: location).findings
        for index in findings.indices { findings[index].remedy = findings[index].remedy.map(adapted) }
        return findings
    }

    /// They come first, because they explain why a service does not respond.
    private func startFailures(_ health: HealthFacts) -> [Finding] {
        // `up` keeps a failure until the program has run for some seconds.
        let ready: [String] = (health.services + [health.orderService])
            .flatMap { service in
                service.instances.filter { $0.readiness == .ready }
                    .compactMap { location.process(of: service.name, at: $0.address)?.name }
            }
        return location.startFailures.filter { !ready.contains($0.key) }.sorted { $0.key < $1.key }
            .map { name, failure in
                let lines: [String] = failure.reason.split(separator: "\n").map { String($0).withoutOuterSpaces }
                let remedy: String =
                    failure.reason.contains(DatabaseID.refusalText)
                    ? "\(lines.last ?? "")  # continues without the data of the recorded database"
                    : "orderctl doctor  # after you have fixed the cause, which is in the log of `up`"
                return .problem(name, "cannot start: \(lines.first ?? "")", remedy)
            }
    }

    private func commonError(of service: String) async -> String {
        let causes = try? await RetryGroups(of: [service], limit: RetryGroups.quickLimit, client)
        let scope = causes?.notes.isEmpty == false ? " of the next \(RetryGroups.quickLimit)" : ""
        // A group has one type of event, but an outage fails all types.
        let groups = Dictionary(grouping: causes?.groups ?? []) { FailureGroup.generalized($0.example).cause }
        let totals: [(count: Int, example: String)] = groups.values.map {
            ($0.map(\.count).reduce(0, +), $0[0].example)
        }
        guard let common = totals.max(by: { $0 < $1 }) else { return "their errors are unknown" }
        return "the most common error (\(common.count)\(scope)): \(common.example)"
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

    /// Adds the broker's part to `health`, and returns the findings of the checks that only `doctor` has.
    private func broker(
        _ known: KnownServices,
        _ health: inout HealthFacts
    ) async -> ([Finding], [BrokerFacts.Consumer]) {
        let endpoint = location.broker.endpoints[0]
        let refusal = await LoginChecks.refusal(of: location.broker)
        var facts: BrokerFacts?
        do {
            facts = try await BrokerFacts.read(location)
        } catch {
            guard error != .lavinMQ else {
                let remedy = "export RABBITMQ_URL=…  # the URL of a RabbitMQ broker"
                return ([.problem("broker version", error.message, remedy)], [])
            }
            health.management = .failed(error)
        }
        var queues = QueueChecks(location: location, topology: topology, services: known, facts: facts)
        if refusal == nil { await queues.run() }
        health.brokerError = refusal
        await health.add(queues.queues, client)
        health.expectedQueues = queues.expected
        // Only a login with a tag can list the nodes, but that list also has those without queues.
        let nodes = facts?.nodes ?? []
        health.offlineNodes = nodes.isEmpty ? queues.offlineNodes : nodes.filter { !$0.running }.map(\.name)
        var findings = queues.findings
        if let facts = queues.facts {
            let own: [String] = ProgramFolder.own.builtServices() + known.records.keys + [OrderEvents.orderService]
            let checks = BrokerChecks(
                facts: facts,
                topology: topology,
                user: endpoint.user,
                virtualHost: endpoint.virtualHost,
                ownServices: Set(own)
            )
            findings += checks.findings + facts.clock
        }
        guard refusal == nil else { return (findings, facts?.consumers ?? []) }
        findings += await plugin(isCluster: nodes.count > 1 || location.broker.endpoints.count > 1)
        if let logins = logins() {
            findings += await LoginChecks.findings(of: topology.queues.map(\.name), at: location.broker, with: logins)
        }
        let reported = findings.map(\.check) + health.offlineNodes.map { "node \($0)" }
        let closed = await closedNodes(facts).filter { !reported.contains($0.check) }
        return (closed + findings, facts?.consumers ?? [])
    }

    private func plugin(isCluster: Bool) async -> [Finding] {
        do {
            return BrokerPluginCheck(
                serverProperties: try await BrokerSession.withAdmin(location.broker) { $0.serverProperties },
                isCluster: isCluster,
                installation: location.installation,
                usesBrokerOfUp: usesBrokerOfUp && logins() != nil
            )
            .findings
        } catch {
            return [.unknown(BrokerPluginCheck.check, "\(error)", nil)]
        }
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
        let remedy = location.adapted(remedy.replacing("orderctl topology apply", with: applyCommand))
        // The installed `rabbitmqctl` does not find the node of `up`, which has its own cookie and ports.
        guard location.installation == .other, usesBrokerOfUp, logins() != nil else { return remedy }
        return remedy.replacing("rabbitmqctl ", with: "\(directory.appending("rabbitmq/rabbitmqctl")) ")
    }
}
