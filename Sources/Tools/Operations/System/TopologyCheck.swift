import OrderEvents
package import RabbitMQ
import ServiceKit

/// Compares the exchanges, queues and bindings of a broker with the expected ones. Other objects are ignored.
package struct TopologyCheck {
    package struct Difference: Encodable, Equatable {
        /// For example `queue inventory`.
        package var object: String
        /// For example `existence` or `argument x-delivery-limit`.
        package var what: String
        package var expected: String
        package var found: String

        package var isMissing: Bool { what == "existence" }

        static func missing(_ object: String) -> Difference {
            Difference(object: object, what: "existence", expected: "present", found: "absent")
        }
    }

    let expected: Topology
    let found: BrokerObjects

    package init(expected: Topology, found: BrokerObjects?) {
        (self.expected, self.found) = (expected, found ?? BrokerObjects())
    }

    package var differences: [Difference] {
        let exchanges = expected.exchanges.flatMap { exchange -> [Difference] in
            let object = "exchange \(exchange.name)"
            guard let found = found.exchanges.first(where: { $0.name == exchange.name }) else {
                return [.missing(object)]
            }
            return difference(object, "type", exchange.kind.rawValue, found.type)
                + difference(object, "lifetime", exchange.lifetime.rawValue, Self.lifetime(found.durable))
                + arguments(object, exchange.arguments, found.arguments)
        }
        let queues = expected.queues.flatMap { queue -> [Difference] in
            let object = "queue \(queue.name)"
            guard let found = found.queues.first(where: { $0.name == queue.name }) else {
                return [.missing(object)]
            }
            return difference(object, "lifetime", queue.lifetime.rawValue, Self.lifetime(found.durable))
                + arguments(object, queue.arguments, found.arguments)
        }
        let exchangeBindings = expected.exchangeBindings.flatMap {
            binding("exchange", $0.destination, from: $0.source, $0.routingKey, $0.arguments)
        }
        let bindings = expected.bindings.filter { !isReplacedByFilter($0) }
            .flatMap {
                binding("queue", $0.queue, from: $0.exchange, $0.routingKey, $0.arguments)
            }
        return exchanges + queues + exchangeBindings + bindings
    }

    /// The workers of an HTTP service replace the binding to the fanout exchange.
    private func isReplacedByFilter(_ binding: Binding) -> Bool {
        let filter: String = ServiceTopology(binding.queue).filter
        return binding.exchange == OrderEvents.exchange
            && found.bindings.contains { $0.source == binding.exchange && $0.destination == filter }
            && found.bindings.contains { $0.source == filter && $0.destination == binding.queue }
    }

    private func binding(
        _ kind: String,
        _ destination: String,
        from source: String,
        _ key: String,
        _ arguments: FieldTable
    ) -> [Difference] {
        let exists = found.bindings.contains {
            $0.source == source && $0.destination == destination && $0.destinationType == kind
                && $0.routingKey == key && $0.arguments == BrokerObjects.Arguments(arguments)
        }
        let name = "binding of \(kind) \(destination) to \(source)" + (key.isEmpty ? "" : " with key \(key)")
        return exists ? [] : [.missing(name)]
    }

    private func arguments(
        _ object: String,
        _ expected: FieldTable,
        _ found: BrokerObjects.Arguments
    ) -> [Difference] {
        // As JSON, because the string "20" is not the number 20.
        let text = { (value: FieldValue?) in value.flatMap { try? $0.snakeCaseJSON() } ?? "absent" }
        let expected = expected.values
        return Set(expected.keys).union(found.values.keys).sorted()
            .flatMap { difference(object, "argument \($0)", text(expected[$0]), text(found[$0])) }
    }

    private func difference(
        _ object: String,
        _ what: String,
        _ expected: String,
        _ found: String
    ) -> [Difference] {
        expected == found ? [] : [Difference(object: object, what: what, expected: expected, found: found)]
    }

    private static func lifetime(_ isDurable: Bool) -> String {
        (isDurable ? Lifetime.durable : .transient).rawValue
    }
}
