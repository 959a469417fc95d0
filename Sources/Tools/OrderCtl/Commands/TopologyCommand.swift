import ArgumentParser
import Operations
import RabbitMQ
import ServiceKit

struct TopologyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "topology",
        abstract: "Declares, prints or checks exchanges, queues and bindings.",
        subcommands: [Show.self, Apply.self, Check.self]
    )

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Prints the expected topology.")
        @OptionGroup var options: TopologyOptions

        func run() async throws {
            let (topology, _) = try await options.resolve(isOffline: true)
            guard !options.location.json else { return try Console.json(topology.json) }
            Console.line(topology.description)
        }
    }

    struct Apply: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Declares everything that is missing; existing objects are not changed."
        )
        @Option(help: "First delete this queue, if it has no messages and no consumers. Stop all services before.")
        var recreate: String?
        @OptionGroup var options: TopologyOptions

        func run() async throws {
            let (topology, location) = try await options.resolve()
            let differing: [MismatchedObject]
            do {
                if let recreate {
                    try await QueueReader.with(location) {
                        try await Self.deleteUnusedQueue(recreate, of: topology, $0)
                    }
                }
                differing = try await BrokerSession.withAdmin(location.broker) { broker in
                    try await broker.apply(topology, within: .seconds(30))
                }
            } catch let error as RabbitMQError {
                throw error.advice == .giveUp
                    ? CommandError.negativeResult("\(error).") : CommandError.unavailable("\(error).")
            }
            if options.location.json {
                try Console.json(topology.json)
            } else {
                Console.line(
                    "Declared: \(topology.exchanges.count) exchanges, \(topology.queues.count) queues, "
                        + "\(topology.bindings.count) bindings."
                )
            }
            guard differing.isEmpty else {
                let objects = differing.map { "The \($0.name) exists with different arguments: \($0.reason)." }
                throw CommandError.negativeResult(
                    objects.joined(separator: "\n") + "\nEmpty and delete these objects, then repeat this command."
                )
            }
        }

        /// Quorum queues do not support the conditions `if-empty` and `if-unused` of `queue.delete`.
        private static func deleteUnusedQueue(_ name: String, of topology: Topology, _ reader: QueueReader) async throws
        {
            guard topology.queues.contains(where: { $0.name == name }) else {
                throw CommandError.usage(
                    "--recreate requires a queue that `\(Installation.current.orderctl) topology show` lists."
                )
            }
            guard let status = try await reader.counts(of: name) else { return }
            // The number of messages does not include those that a consumer holds.
            guard status.ready == 0, status.consumers == 0 else {
                throw CommandError.negativeResult(
                    "Queue \(name) was not deleted: it has \(counted(status.ready, "message")) and "
                        + "\(counted(status.consumers, "consumer")). Empty it, and stop the services."
                )
            }
            try await reader.broker.deleteQueue(name, within: .seconds(30))
        }
    }

    struct Check: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Compares the broker with the expected topology; exit code 1 if they differ."
        )
        @OptionGroup var options: TopologyOptions

        func run() async throws {
            let (topology, location) = try await options.resolve()
            let objects = try await ManagementAPI(location).objects()
            let differences = TopologyCheck(expected: topology, found: objects).differences
            if options.location.json {
                try Console.json(differences)
            } else if differences.isEmpty {
                Console.line("The broker has the expected topology.")
            } else {
                var table = Table("OBJECT", "WHAT", "EXPECTED", "FOUND")
                for difference in differences {
                    table.add(difference.object, difference.what, difference.expected, difference.found)
                }
                Console.line(table.text)
                if differences.contains(where: \.isMissing) {
                    Console.line("To declare missing objects: \(options.applyCommand)")
                }
                if !differences.allSatisfy(\.isMissing) {
                    Console.line(
                        "To change an existing object, empty and delete it, then: \(options.applyCommand)"
                    )
                }
                if differences.contains(where: { !$0.isMissing && $0.object.hasPrefix("exchange ") }) {
                    Console.line("Before you delete an exchange, stop the order service.")
                }
            }
            if !differences.isEmpty { throw CommandError.negativeResult }
        }
    }
}

/// An exchange, a queue or a binding as JSON.
private struct TopologyEntry: Encodable {
    var name: String?
    var type: String?
    var durable: Bool?
    var source: String?
    var destination: String?
    var exchange: String?
    var queue: String?
    var routingKey: String?
    let arguments: [String: FieldValue]

    init(_ declaration: ExchangeDeclaration) {
        (name, type) = (declaration.name, declaration.kind.rawValue)
        (durable, arguments) = (declaration.lifetime == .durable, declaration.arguments.values)
    }

    init(_ declaration: QueueDeclaration) {
        (name, durable) = (declaration.name, declaration.lifetime == .durable)
        arguments = declaration.arguments.values
    }

    init(_ binding: ExchangeBinding) {
        (source, destination) = (binding.source, binding.destination)
        (routingKey, arguments) = (binding.routingKey, binding.arguments.values)
    }

    init(_ binding: Binding) {
        (exchange, queue) = (binding.exchange, binding.queue)
        (routingKey, arguments) = (binding.routingKey, binding.arguments.values)
    }
}

extension Topology {
    fileprivate var json: [String: [TopologyEntry]] {
        [
            "exchanges": exchanges.map(TopologyEntry.init), "queues": queues.map(TopologyEntry.init),
            "exchange_bindings": exchangeBindings.map(TopologyEntry.init),
            "bindings": bindings.map(TopologyEntry.init),
        ]
    }
}
