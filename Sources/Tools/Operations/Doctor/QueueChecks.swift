import OrderEvents
import RabbitMQ
import ServiceKit

/// Counts the messages of the system's queues for `doctor`, and examines their members and the other queues.
struct QueueChecks {
    let location: SystemLocation
    let topology: Topology
    let services: KnownServices
    /// Nil without the management API. It gets the current numbers of messages.
    var facts: BrokerFacts?
    private(set) var findings: [Finding] = []
    private(set) var queues: [String: HealthFacts.Queue] = [:]
    private(set) var offlineNodes: [String] = []

    /// Without the API, the retry queues of the settings may not be those of the workers.
    var expected: Set<String> {
        let includesRetries = facts != nil || services.errors.queues?.cause == .refusedLogin
        return Set(topology.queues.map(\.name).filter { includesRetries || !$0.contains(".retry.") })
    }

    mutating func run() async {
        do {
            try await QueueReader.with(location, withStatistics: facts != nil) { reader in
                await count(reader)
                offlineNodes = reader.offlineNodes
                findings = members(reader)
                guard let objects = facts?.objects else { return }
                findings += await OtherQueueChecks(objects: objects, topology: topology, location: location)
                    .findings(reader)
            }
        } catch {
            let remedy = "orderctl doctor  # if it fails again, see the log of the broker"
            findings = [.problem("queues", "cannot count messages: \(error)", remedy)]
        }
    }

    private func isOwn(_ queue: String) -> Bool {
        topology.queues.contains { $0.name == queue } || queue == "\(OrderEvents.orderService).dead"
            || services.names.contains { services.queues(of: $0).contains(queue) }
    }

    private mutating func count(_ reader: QueueReader) async {
        let existing = facts.map { $0.objects?.queues.map(\.name) ?? [] } ?? topology.queues.map(\.name)
        for name in Set(existing.filter(isOwn) + services.names.flatMap { [$0, "\($0).dead"] }) {
            queues[name] = await reader.health(of: name, within: .seconds(10))
        }
        for (index, queue) in (facts?.objects?.queues ?? []).enumerated() {
            facts?.objects?.queues[index].messages = queues[queue.name]?.ready ?? queue.messages
        }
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
