import OrderEvents
import RabbitMQ
import ServiceKit

/// Examines the queues that are not part of the topology, such as those that people create in the management UI.
struct OtherQueueChecks {
    let objects: BrokerObjects
    let topology: Topology
    let location: SystemLocation

    func findings(_ reader: QueueReader) async -> [Finding] {
        let known: Set<String> = Set(topology.queues.map(\.name))
        let others: [BrokerObjects.Queue] = objects.queues.filter { !known.contains($0.name) && $0.type != "stream" }
        let (subscribers, names): (Set<String>, Set<String>) = (objects.subscribers, Set(objects.queues.map(\.name)))
        var findings: [Finding] = []
        for queue in others {
            let isSubscriber: Bool = subscribers.contains(queue.name)
            let service: String = queue.name.replacing(/\.(dead|lock(\.lock)*|retry\.[0-9a-z]+)$/, with: "")
            let isUnknown: Bool = !names.contains("\(service).dead")
            guard isSubscriber || isUnknown else { continue }
            // The broker would refuse this for an exclusive queue, and log an error.
            let status: QueueReader.Counts? = queue.exclusive == true ? nil : try? await reader.counts(of: queue.name)
            if isSubscriber, let limit = Self.lengthLimit(of: queue, messages: status?.ready ?? queue.messages) {
                findings.append(limit)
            } else if isUnknown, let status, status.ready > 0, status.workers == 0 {
                let hasEvents: Bool? = isSubscriber ? true : await beginsWithEvent(queue.name, reader.broker)
                if hasEvents != false { findings.append(Self.stranded(status.ready, in: queue.name, hasEvents)) }
            }
        }
        return findings
    }

    /// If one queue refuses a message, the broker does not confirm it, although the other queues have stored it.
    private static func lengthLimit(of queue: BrokerObjects.Queue, messages: Int?) -> Finding? {
        func values(_ key: String) -> [FieldValue] {
            [queue.arguments["x-\(key)"], queue.effectivePolicyDefinition?[key]].compactMap(\.self)
        }
        let length: Int64? = values("max-length").compactMap(\.integer).min()
        guard values("overflow").contains(where: { $0.text?.hasPrefix("reject-publish") == true }),
            length != nil || !values("max-length-bytes").isEmpty
        else { return nil }
        let isFull: Bool = messages ?? 0 >= length ?? .max
        return Finding(
            check: "queue \(queue.name)",
            state: isFull ? .problem : .warning,
            detail: "\(isFull ? "it is full and" : "when it is full, it") refuses events (reject-publish), so they are "
                + "published again and again, and later ones stay in the outbox",
            remedy: "rabbitmqctl delete_queue \(queue.name.shellQuoted)  # only if no service needs it; "
                + "otherwise, raise its limit. For debugging, use drop-head"
        )
    }

    /// Nil if the queue cannot be read safely.
    private func beginsWithEvent(_ queue: String, _ broker: BrokerAdmin) async -> Bool? {
        guard await DeliveryLimit.of(queue, at: location) == .harmless,
            let message = try? await broker.get(from: queue, within: .seconds(10))
        else { return nil }
        broker.settle(message.tag, .requeue)
        return [EventHeaders.version, RetryHeaders.attempt].contains { message.properties.headers[$0] != nil }
            || OrderEvents.builtInTypes.contains(message.properties.event(body: message.body).type ?? "")
    }

    private static func stranded(_ count: Int, in queue: String, _ hasEvents: Bool?) -> Finding {
        .warning(
            "queue \(queue)",
            "an unknown queue with \(counted(count, hasEvents == nil ? "message" : "event")) and no consumer",
            "rabbitmqctl delete_queue \(queue.shellQuoted) --if-empty  # first move its messages to the right queue"
        )
    }
}
