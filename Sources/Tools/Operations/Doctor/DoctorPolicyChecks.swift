import RabbitMQ
import ServiceKit

/// Finds policies that make the broker drop, redirect or refuse messages of this system.
///
/// One policy and one operator policy apply to a queue: those with the highest priority. For most keys, the lower of
/// the policy's value and the queue argument applies. For dead lettering, the argument takes precedence; for
/// `overflow`, the policy.
/// Source: `rabbit_quorum_queue.erl` of RabbitMQ 3.10.8 and 4.3.6.
struct PolicyChecks {
    let facts: BrokerFacts
    let topology: Topology

    var findings: [Finding] {
        let exchanges = Set(topology.exchanges.map(\.name))
        // This includes the dead-letter queues of services that are not examined.
        let queues = Set(topology.queues.map(\.name) + (facts.objects?.boundServices ?? []).map { "\($0).dead" })
        var findings =
            (facts.objects?.exchanges ?? []).filter { exchanges.contains($0.name) }.flatMap(check)
            + (facts.objects?.queues ?? []).filter { queues.contains($0.name) }
            .flatMap { checkLimit(of: $0) + check($0) }
        findings = findings.reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
        return findings.isEmpty
            ? [.ok("policies", "none of them drops or redirects messages")]
            // Findings with the same remedy share it.
            : findings.sorted { ($0.remedy ?? "", $0.check) < ($1.remedy ?? "", $1.check) }
    }

    private func check(_ exchange: BrokerObjects.Exchange) -> [Finding] {
        guard let policy = facts.policies.first(where: { $0.name == exchange.policy }),
            exchange.arguments["alternate-exchange"] == nil,
            let target = policy.definition["alternate-exchange"]
        else { return [] }
        let detail =
            "policy \(policy.name) sets alternate-exchange to \(target): it receives unroutable messages"
        return [.problem("exchange \(exchange.name)", detail, Self.remedy("clear_policy", policy.name))]
    }

    /// RabbitMQ 4 drops a message after 20 returns unless the queue has another limit. `orderctl` and the dashboard
    /// return the dead letters that they have read.
    private func checkLimit(of queue: BrokerObjects.Queue) -> [Finding] {
        guard queue.name.hasSuffix(".dead"), queue.arguments["x-queue-type"] == "quorum",
            queue.arguments["x-delivery-limit"] == nil, queue.effectivePolicyDefinition?["delivery-limit"] == nil,
            facts.overview.version.major >= 4
        else { return [] }
        return [
            .problem(
                "queue \(queue.name)",
                "it has no x-delivery-limit, so dead letters are lost after they were read 20 times",
                DeliveryLimit.policyWithoutLimit
            )
        ]
    }

    private func check(_ queue: BrokerObjects.Queue) -> [Finding] {
        let sources = [
            ("policy", "clear_policy", facts.policies.first { $0.name == queue.policy }),
            (
                "operator policy", "clear_operator_policy",
                facts.operatorPolicies.first { $0.name == queue.operatorPolicy }
            ),
        ]
        return sources.flatMap { kind, command, policy -> [Finding] in
            guard let policy else { return [] }
            return policy.definition.values.sorted { $0.key < $1.key }
                .compactMap { key, value in
                    // A value that the other policy overrides has no effect.
                    guard queue.effectivePolicyDefinition?[key] ?? value == value,
                        let effect = effect(of: key, value, on: queue)
                    else { return nil }
                    let detail = "\(kind) \(policy.name) sets \(key) to \(value): \(effect)"
                    let remedy = Self.remedy(command, policy.name)
                    if key.hasPrefix("max-length"), refusesWhenFull(queue), !isFull(queue, key, value) {
                        let limits: [String] = ["max-length", "max-length-bytes"]
                            .compactMap { key in policy.definition[key].map { "\(key) to \($0)" } }
                        return .warning(
                            "\(kind) \(policy.name)",
                            "sets \(limits.joined(separator: " and ")): \(effect)",
                            remedy
                        )
                    }
                    // This system does not reject dead letters, so this key alone has no effect.
                    return key == "dead-letter-exchange"
                        ? .warning("queue \(queue.name)", detail, remedy)
                        : .problem("queue \(queue.name)", detail, remedy)
                }
        }
    }

    private func refusesWhenFull(_ queue: BrokerObjects.Queue) -> Bool {
        queue.effectivePolicyDefinition?["overflow"] ?? queue.arguments["x-overflow"] == "reject-publish"
    }

    private func isFull(_ queue: BrokerObjects.Queue, _ key: String, _ limit: FieldValue) -> Bool {
        (key == "max-length" ? queue.messages : queue.messageBytes) ?? 0 >= limit.integer ?? .max
    }

    private static func remedy(_ command: String, _ policy: String) -> String {
        "rabbitmqctl \(command) \(policy.shellQuoted)  # or change its pattern so that it does not match these queues"
    }

    /// The effect of the value on the queue; nil if it has none.
    private func effect(of key: String, _ value: FieldValue, on queue: BrokerObjects.Queue) -> String? {
        let isDeadLetterQueue = queue.name.hasSuffix(".dead")
        let outcome =
            isDeadLetterQueue
            ? "are lost"
            : queue.name.contains(".retry.")
                ? "return to the service too early" : "become dead letters without being processed"
        switch key {
        case "message-ttl":
            return isLower(value, than: queue, key) ? "messages \(outcome) after \(value) ms" : nil
        case "expires":
            return "the queue and its messages are deleted after \(value) ms without a consumer"
        case "delivery-limit":
            let result = isDeadLetterQueue ? "are lost" : "become dead letters"
            guard isLower(value, than: queue, key), value != ServiceTopology.unlimitedDeliveries else { return nil }
            return "messages \(result) after \(value) redeliveries"
        case "max-length", "max-length-bytes":
            guard isLower(value, than: queue, key) else { return nil }
            return refusesWhenFull(queue)
                ? "a full queue refuses messages, and publishers wait until it has room"
                : "the oldest messages \(outcome) when the queue is full"
        case "overflow":
            // A dead-letter queue has no length limit. A policy that sets one is reported separately.
            guard value != "reject-publish", !isDeadLetterQueue else { return nil }
            return "at-least-once dead lettering requires reject-publish; without it, messages can be lost"
        case "dead-letter-exchange":
            return queue.arguments["x-dead-letter-exchange"] == nil
                ? "dead letters that expire or are rejected go there" : nil
        default:
            return nil
        }
    }

    /// Whether the policy's value applies instead of the queue's argument.
    private func isLower(_ value: FieldValue, than queue: BrokerObjects.Queue, _ key: String) -> Bool {
        // A negative value means no limit.
        guard let number = value.integer, number >= 0 else { return false }
        return queue.arguments["x-\(key)"]?.integer.map { number < $0 } ?? true
    }
}
