import BrokerNode
import Curl
import OrderEvents
import RabbitMQ
import ServiceKit

/// Examines the messages, consumers and members of the system's queues.
struct QueueChecks {
    let location: SystemLocation
    let topology: Topology
    let services: KnownServices
    /// Nil without the management API. It gets the current numbers of messages.
    var facts: BrokerFacts?
    private(set) var findings: [Finding] = []
    private(set) var ofOthers: [Finding] = []
    private(set) var counts: [String: QueueReader.Counts] = [:]

    mutating func run() async {
        do {
            try await QueueReader.with(location, withStatistics: facts != nil) { reader in
                findings = try await depths(reader) + members(reader)
                guard let objects = facts?.objects else { return }
                ofOthers = await OtherQueueChecks(objects: objects, topology: topology, location: location)
                    .findings(reader)
            }
        } catch {
            let remedy: String = "orderctl doctor  # if it fails again, see the log of the broker"
            findings = [.problem("queues", "cannot count messages: \(error)", remedy)]
        }
    }

    private func isOwn(_ queue: String) -> Bool {
        topology.queues.contains { $0.name == queue } || queue == "\(OrderEvents.orderService).dead"
            || services.names.contains { services.queues(of: $0).contains(queue) }
    }

    private mutating func depths(_ reader: QueueReader) async throws -> [Finding] {
        let expected: Set<String> = Set(topology.queues.map(\.name))
        let existing: [String] = facts.map { $0.objects?.queues.map(\.name) ?? [] } ?? Array(expected)
        var findings: [Finding] = []
        var unread: [String: [String]] = [:]
        for name in Set(existing.filter(isOwn) + services.names.flatMap { [$0, "\($0).dead"] }).sorted() {
            do {
                counts[name] = try await reader.counts(of: name)
                // Without the API, the retry queues of the settings may not be those of the workers.
                if counts[name] == nil, expected.contains(name), existing.contains(name),
                    facts != nil || services.errors.queues?.cause == .refusedLogin || !name.contains(".retry.")
                {
                    findings.problem("queue \(name)", "is missing", "orderctl topology apply")
                }
            } catch let error as QueueReader.Unavailable {
                unread[error.reason, default: []].append(name)
            } catch let error as RabbitMQError where error.kind == .refused(.accessRefused) {
                let remedy: String = "export RABBITMQ_URL=$(orderctl broker url)"
                findings.append(.warning("queue \(name)", "skipped: the login has no permission for it", remedy))
                unread["", default: []].append(name)
            }
            guard let count = counts[name], !services.names.contains(name) else { continue }
            findings += Finding.depth(of: name, messages: count.ready, consumers: count.workers)
        }
        for (reason, names) in unread.sorted(by: { $0.key < $1.key }) where !reason.isEmpty {
            let remedy: String = "rabbitmqctl cluster_status  # start the nodes that are down"
            findings.problem("queues", "unavailable: \(names.joined(separator: ", ")); \(reason)", remedy)
        }
        for (index, queue) in (facts?.objects?.queues ?? []).enumerated() {
            facts?.objects?.queues[index].messages = counts[queue.name]?.ready ?? queue.messages
        }
        var (instances, retries, warnings): ([String], [String], [Finding]) = ([], [], [])
        for name in services.names where !unread.values.contains(where: { $0.contains(name) }) {
            let retrying: Int = counts.filter { $0.key.hasPrefix("\(name).retry.") }.map(\.value.ready).reduce(0, +)
            let failures: String? = retrying > 0 ? await reasonToReportRetries(of: name) : nil
            if retrying >= JobList.manyRetries || failures != nil {
                warnings.append(await warning(about: retrying, of: name, failures: failures))
            } else if retrying > 0 {
                retries.append("\(name) \(retrying)")
            }
            instances.append("\(name) \(counts[name]?.workers ?? 0)")
            guard counts[name]?.workers ?? 0 == 0 else { continue }
            let waiting: Int = (counts[name]?.ready ?? 0) + retrying
            if let address = await addressOfRunningWorker(of: name) {
                findings.append(.idleWorker(of: name, at: address, waiting: waiting))
                continue
            }
            if let address = await ServiceClient(location).workersThatTimeOut(of: name, after: .seconds(2)).first {
                findings.append(.frozenWorker(of: name, at: address, waiting: waiting))
                continue
            }
            var finding: Finding = .missingWorker(
                of: name,
                waiting: waiting,
                isScalable: location.scalableServices.contains(name),
                mayRetire: Retirement.isAdvisable(for: name)
            )
            if !expected.contains(name), services.neverStarted.contains(name) { finding.state = .warning }
            findings.append(finding)
        }
        let queued: [String] = services.names.compactMap { name in counts[name].map { "\(name) \($0.ready)" } }
        let addresses: [String] = location.broker.endpoints.map(\.description)
        var summary: [Finding] = [
            .ok(
                "broker",
                "accepts connections at \(addresses.count > 1 ? "one of " : "")\(addresses.joined(separator: ", "))"
            )
        ]
        if !instances.isEmpty { summary.append(.ok("instances", instances.joined(separator: ", "))) }
        if !queued.isEmpty { summary.append(.ok("queued", queued.joined(separator: ", "))) }
        if !retries.isEmpty {
            summary.append(.ok("retries", "events that wait in retry queues: \(retries.joined(separator: ", "))"))
        }
        return summary + warnings
            + (findings.isEmpty ? [.ok("queues", "no dead letters, and no messages without a consumer")] : findings)
    }

    private func addressOfRunningWorker(of service: String) async -> String? {
        let client = ServiceClient(location)
        for address in client.addresses(of: service) {
            if await client.isRunning(at: address, timeout: .seconds(2)) { return address }
        }
        return nil
    }

    /// Why even a few retries need an operator; nil if they do not.
    private func reasonToReportRetries(of service: String) async -> String? {
        let client = ServiceClient(location).waitingForRateLimit()
        if services.records[service]?.isJobsMode == true,
            let failures = await client.runningJobs(of: service, within: .seconds(2)).failuresInARow
        {
            return failures
        }
        return await LongRetries.exist(at: service, lengths: counts.mapValues(\.ready), client) ? LongRetries.text : nil
    }

    private func warning(about retries: Int, of service: String, failures: String?) async -> Finding {
        let client = ServiceClient(location).waitingForRateLimit()
        let causes = try? await RetryGroups(of: [service], limit: RetryGroups.quickLimit, client)
        let scope: String = causes?.notes.isEmpty == false ? " of the next \(RetryGroups.quickLimit)" : ""
        // A group has one type of event, but an outage fails all types.
        let common = Dictionary(grouping: causes?.groups ?? [], by: { FailureGroup.generalized($0.example).cause })
            .values
            .map { (count: $0.map(\.count).reduce(0, +), example: $0[0].example) }.max { $0 < $1 }
        let error: String =
            common.map { "the most common error (\($0.count)\(scope)): \($0.example)" } ?? "their errors are unknown"
        return .warning(
            "retries",
            "events that wait in retry queues: \(service) \(retries); \(failures.map { "\($0); " } ?? "")\(error)",
            "orderctl jobs list \(service) --state retrying  # or, by cause: orderctl jobs groups \(service)"
        )
    }

    /// A queue keeps the members that it got when it was declared, also after nodes have joined.
    private func members(_ reader: QueueReader) -> [Finding] {
        guard let nodes = facts?.nodes, nodes.count >= 3 else { return [] }
        var lacking: [String: [String]] = [:]
        for (name, queue) in reader.entries where isOwn(name) {
            guard let members = queue.members, nodes.count(where: { members.contains($0.name) }) < 3 else { continue }
            let others: [String] = nodes.map(\.name).filter { !members.contains($0) }.sorted()
            lacking[name] = Array(others.prefix(3 - (nodes.count - others.count)))
        }
        guard let example = lacking.keys.min() else { return [] }
        let commands: [String] = Set(lacking.values.joined()).sorted()
            .map { "rabbitmq-queues grow \($0.shellQuoted) all" }
        let detail: String =
            "\(counted(lacking.count, "queue")) with fewer than three members, such as \(example); one more failed node can stop them"
        return [.warning("cluster", detail, commands.joined(separator: " && "))]
    }
}
