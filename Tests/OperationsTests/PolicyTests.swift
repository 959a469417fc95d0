import RabbitMQ
import ServiceKit
import TestSupport
import Testing

@testable import Operations

@Suite("Policies that drop or redirect messages", .withoutDatabase)
struct PolicyTests {
    private let topology =
        Topology.sharedExchanges + ServiceTopology("inventory").topology(retry: .standard)

    private func problems(_ change: (inout BrokerFacts) -> Void) -> [Finding] {
        var facts = BrokerFacts(overview: .init(rabbitmqVersion: "4.3.6"), objects: BrokerObjects())
        change(&facts)
        return PolicyChecks(facts: facts, topology: topology).findings.filter { $0.state != .ok }
    }

    /// A policy's definition, a queue, and the finding; nil if the policy changes nothing.
    private static let cases: [(definition: BrokerFacts.Values, queue: String, state: Finding.State?)] = [
        (["message-ttl": 1_000], "inventory", .problem),
        (["message-ttl": 1_000], "inventory.dead", .problem),
        (["message-ttl": 1_000], "inventory.retry.5s", .problem),
        (["message-ttl": 5_000], "inventory.retry.5s", nil),
        (["expires": 60_000], "inventory.retry.5s", .problem),
        (["max-length": 10], "inventory.dead", .problem),
        (["max-length-bytes": 10_000], "inventory.dead", .problem),
        (["overflow": "drop-head"], "inventory", .problem),
        (["overflow": "reject-publish"], "inventory", nil),
        (["overflow": "drop-head"], "inventory.dead", nil),
        (["delivery-limit": 5], "inventory", .problem),
        (["delivery-limit": 5], "inventory.dead", .problem),
        (["delivery-limit": 20], "inventory", nil),
        (["delivery-limit": -1], "inventory", nil),
        // For dead lettering, the queue's own arguments have precedence.
        (["dead-letter-exchange": "other"], "inventory", nil),
        (["dead-letter-routing-key": "other"], "inventory", nil),
        (["dead-letter-strategy": "at-most-once"], "inventory", nil),
        (["dead-letter-exchange": "other"], "inventory.dead", .warning),
        (["queue-leader-locator": "balanced"], "inventory", nil),
    ]

    @Test(
        "a policy is reported if it can drop or redirect messages, with its name, key, queue and remedy",
        arguments: cases.indices,
        [false, true]
    )
    func policies(index: Int, isOperators: Bool) throws {
        let (definition, name, state) = Self.cases[index]
        let queue = try #require(topology.queues.first { $0.name == name })
        let found = problems {
            var found = BrokerObjects.Queue(name: name, arguments: .init(queue.arguments))
            found.effectivePolicyDefinition = definition
            let policy = BrokerFacts.Policy(name: "p 1", definition: definition)
            if isOperators {
                $0.operatorPolicies = [policy]
                found.operatorPolicy = "p 1"
            } else {
                $0.policies = [policy, .init(name: "other", definition: ["expires": 1])]
                found.policy = "p 1"
            }
            $0.objects?.queues = [found]
        }
        #expect(found.map(\.state) == (state.map { [$0] } ?? []))
        guard let finding = found.first else { return }
        #expect(finding.check == "queue \(name)")
        let (key, value) = try #require(definition.values.first)
        #expect(finding.detail.contains("policy p 1 sets \(key) to \(value): "))
        let command = isOperators ? "clear_operator_policy" : "clear_policy"
        #expect(finding.remedy?.hasPrefix("rabbitmqctl \(command) 'p 1'  # ") == true)
    }

    @Test("a dead-letter queue that loses messages because they are read is reported, unless a policy prevents it")
    func missingLimit() {
        func found(_ version: String, _ policy: BrokerFacts.Values? = nil) -> [Finding] {
            problems {
                $0.overview.rabbitmqVersion = version
                $0.policies = policy.map { [.init(name: "dead-letters", definition: $0)] } ?? []
                var queue = BrokerObjects.Queue(name: "shipping.dead", arguments: ["x-queue-type": "quorum"])
                (queue.policy, queue.effectivePolicyDefinition) = ("dead-letters", policy)
                $0.objects?.queues = [queue]
                $0.objects?.bindings = [
                    .init(
                        source: "orders.events",
                        destination: "shipping",
                        destinationType: "queue",
                        routingKey: "",
                        arguments: [:]
                    )
                ]
            }
        }
        #expect(found("4.3.6").map(\.check) == ["queue shipping.dead"])
        #expect(found("3.10.8").isEmpty)
        #expect(found("4.3.6", ["delivery-limit": 2_000_000_000]).isEmpty)
    }

    @Test("an alternate exchange takes messages that reach no queue, and is reported")
    func alternateExchange() {
        let found = problems {
            $0.policies = [.init(name: "rest", definition: ["alternate-exchange": "other"])]
            $0.objects?.exchanges = [.init(name: "orders.events", policy: "rest")]
        }
        #expect(found.map(\.check) == ["exchange orders.events"])
        #expect(found.first?.detail.hasPrefix("policy rest sets alternate-exchange to other: ") == true)
    }

    @Test("if two policies apply, the one whose value has an effect is reported")
    func mergedPolicies() {
        let found = problems {
            $0.policies = [.init(name: "user", definition: ["message-ttl": 1_000])]
            $0.operatorPolicies = [.init(name: "operator", definition: ["message-ttl": 9_000])]
            $0.objects?.queues = [
                .init(
                    name: "inventory",
                    policy: "user",
                    operatorPolicy: "operator",
                    effectivePolicyDefinition: ["message-ttl": 1_000]
                )
            ]
        }
        #expect(found.count == 1)
        #expect(found.first?.detail.hasPrefix("policy user sets message-ttl to 1000: ") == true)
    }
}
