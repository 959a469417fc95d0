import OrderEvents
package import RabbitMQ

/// The exchanges, queues and bindings of a virtual host.
package struct BrokerObjects: Sendable {
    package struct Exchange: Decodable, Sendable {
        var name: String
        var type = "fanout"
        var durable = true
        var arguments: Arguments = [:]
        var policy: String?
    }

    package struct Queue: Decodable, Sendable {
        var name: String
        var durable = true
        var arguments: Arguments = [:]
        /// Includes messages that a consumer has not acknowledged yet. The broker updates this number every 5 s.
        var messages: Int?
        var messageBytes: Int?
        var policy: String?
        var operatorPolicy: String?
        /// Both policies, merged by the broker.
        var effectivePolicyDefinition: Arguments?
        /// `classic`, `quorum` or `stream`.
        var type: String?
        var exclusive: Bool?
    }

    package struct Binding: Decodable, Sendable {
        var source: String
        var destination: String
        var destinationType: String
        var routingKey: String
        var arguments: Arguments
    }

    /// Arguments, policies, limits or client properties. Some versions of the API write an empty object as `[]`.
    package struct Arguments: Decodable, Equatable, Sendable, ExpressibleByDictionaryLiteral {
        var values: [String: FieldValue]

        package init(from decoder: any Decoder) throws {
            // Decoded as a dictionary, so that the names keep their underscores.
            values = (try? decoder.singleValueContainer().decode([String: FieldValue].self)) ?? [:]
        }

        init(_ table: FieldTable) {
            values = table.values
        }

        package init(dictionaryLiteral elements: (String, FieldValue)...) {
            values = Dictionary(elements) { $1 }
        }

        subscript(name: String) -> FieldValue? { values[name] }
    }

    var exchanges: [Exchange] = []
    var queues: [Queue] = []
    var bindings: [Binding] = []

    /// The queues that receive from a shared exchange, also through other exchanges.
    var subscribers: Set<String> {
        var exchanges: Set<String> = [OrderEvents.exchange, OrderEvents.outcomesExchange]
        func destinations(_ type: String) -> Set<String> {
            Set(
                bindings.filter { $0.destinationType == type && exchanges.contains($0.source) }
                    .map(\.destination)
            )
        }
        while case let next = destinations("exchange"), !next.isSubset(of: exchanges) { exchanges.formUnion(next) }
        return destinations("queue")
    }

    /// The names that can be those of services, unlike the queues of another application in the virtual host.
    var boundServices: Set<String> {
        let failures: [Binding] = bindings.filter { $0.source.hasSuffix(".failures") }
        let owners: [String] = failures.compactMap { binding in
            let service: String = String(binding.source.dropLast(".failures".count))
            return binding.destination == "\(service).dead" ? service : nil
        }
        return subscribers.union(owners)
    }
}
