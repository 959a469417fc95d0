import FoundationEssentials
import RabbitMQ
import ServiceKit
import TestSupport
import Testing

@testable import Operations

@Suite("orderctl topology check", .withoutDatabase)
struct TopologyCheckTests {
    private let expected =
        Topology.orderService(retry: .standard) + ServiceTopology("inventory").topology(retry: .standard)

    private func differences(_ found: BrokerObjects) -> Set<String> {
        Set(
            TopologyCheck(expected: expected, found: found).differences
                .map { "\($0.object): \($0.what), \($0.expected), \($0.found)" }
        )
    }

    @Test("there are no differences after the topology was declared")
    func same() {
        #expect(differences(BrokerObjects(declared: expected)).isEmpty)
    }

    @Test("each difference is reported with the expected and the found value")
    func differing() throws {
        var found = BrokerObjects(declared: expected)
        let exchange = try #require(found.exchanges.firstIndex { $0.name == "orders.events" })
        found.exchanges[exchange].type = "topic"
        let queue = try #require(found.queues.firstIndex { $0.name == "inventory" })
        found.queues[queue].arguments.values["x-delivery-limit"] = "20"
        found.queues[queue].arguments.values["x-max-length"] = 5
        found.queues[queue].durable = false
        found.queues.removeAll { $0.name == "inventory.dead" }
        found.bindings.removeAll { $0.source == "orders.events" || $0.routingKey == "dead" }
        #expect(
            differences(found) == [
                "exchange orders.events: type, fanout, topic",
                "queue inventory: lifetime, durable, transient",
                "queue inventory: argument x-delivery-limit, 20, \"20\"",
                "queue inventory: argument x-max-length, absent, 5",
                "queue inventory.dead: existence, present, absent",
                "binding of queue inventory to orders.events: existence, present, absent",
                "binding of exchange order-service.filter to orders.events: existence, present, absent",
                "binding of queue inventory.dead to inventory.failures with key dead: existence, present, absent",
                "binding of queue order-service.dead to order-service.failures with key dead: existence, present, absent",
            ]
        )
    }

    @Test("the types of arguments are kept, names in snake case too, and an empty object may be an array")
    func arguments() throws {
        let json = #"{"a_b":20,"b":"20","c":true,"d":[1]}"#
        let values = try BrokerObjects.Arguments(snakeCaseJSON: Array(json.utf8)).values
        #expect(values == ["a_b": 20, "b": "20", "c": true, "d": .array([1])])
        #expect(try BrokerObjects.Arguments(snakeCaseJSON: Array("[]".utf8)).values.isEmpty)
    }
}
