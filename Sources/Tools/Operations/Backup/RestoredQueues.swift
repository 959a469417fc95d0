import RabbitMQ
import ServiceKit

/// The queues that a restore fills.
struct RestoredQueues: Sendable {
    private static let timeout: Duration = .seconds(30)

    private let topology: Topology
    /// The exchanges that record the ids of the replaced databases.
    private let databaseIDs: [String]

    init(of services: [BackupFolder.Manifest.Service], environment: [String: String]) {
        databaseIDs = services.filter { $0.file != nil }.map { ServiceTopology($0.name).databaseID }
        topology = services.filter { $0.deadLetters != nil }
            .reduce(.sharedExchanges) { all, service in
                let own = ConfiguredTopology(of: service.name, environment: environment).topology
                // A service in another language may have other retry queues, so it declares the rest itself.
                let dead = own.queues.filter { $0.name == ServiceTopology(service.name).deadLetters }
                return all + (service.file == nil ? Topology(queues: dead) : own)
            }
    }

    /// The names of the queues that are not empty.
    ///
    /// - Throws: ``CommandError`` if a queue has a consumer.
    func withMessages(at location: SystemLocation) async throws -> [String] {
        try await QueueReader.with(location) { reader in
            var names: [String] = []
            for name in topology.queues.map(\.name) {
                guard let status = try await reader.counts(of: name, within: Self.timeout) else { continue }
                guard status.consumers == 0 else {
                    throw CommandError.negativeResult("Queue \(name) has a consumer; stop all programs first.")
                }
                if status.ready > 0 { names.append(name) }
            }
            return names
        }
    }

    /// Deletes all messages first, because they may concern orders that the backup does not contain.
    func replace(with catchUp: CatchUp, at location: SystemLocation) async throws -> CatchUp.Summary {
        let names = try await withMessages(at: location)
        try await BrokerSession.withAdmin(location.broker) { broker in
            for name in names { try await broker.deleteQueue(name, within: Self.timeout) }
            for name in databaseIDs { try await broker.deleteExchange(name, within: Self.timeout) }
        }
        return try await fill(at: location.broker) { try await catchUp.run($0) }
    }

    /// Declares the queues, and passes the body a function that publishes messages and waits for the confirms.
    func fill<Value: Sendable>(
        at settings: BrokerSettings,
        _ body: (CatchUp.Send) async throws -> Value
    ) async throws -> Value {
        _ = try await BrokerSession.withAdmin(settings) { try await $0.apply(topology, within: Self.timeout * 4) }
        return try await BrokerSession.withPublisher(settings) { publisher in
            try await body { messages in
                let outcomes = await publisher.publish(contentsOf: messages, within: Self.timeout * 2)
                for (message, outcome) in zip(messages, outcomes) where !outcome.isConfirmed {
                    let problem =
                        "Message \(message.properties.event(body: message.body).id ?? "-") for \(message.routingKey): \(outcome)."
                    // One dead letter with oversized headers must not prevent the whole restore. The broker's limit
                    // for bodies can be raised, so that nothing is lost.
                    guard case .unsendable = outcome, !outcome.exceedsSizeLimit else {
                        throw CommandError.unavailable(problem)
                    }
                    Progress.note("\(problem) It remains only in the backup.")
                }
            }
        }
    }
}
