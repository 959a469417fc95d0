import OrderEvents
import RabbitMQ
import ServiceKit

/// The broker's record of a service's database; see `DatabaseID`.
package enum DatabaseRecord {
    private static let timeout: Duration = .seconds(30)

    /// Records another database. It can be repeated after an interruption.
    ///
    /// - Throws: ``CommandError`` if the service is unknown or has a consumer; then nothing was changed.
    package static func replace(of service: String, with id: String, at location: SystemLocation) async throws {
        let exchange = SharedValue(id, name: ServiceTopology(service).databaseID).exchange
        try await QueueReader.with(location) { reader in
            let consumers = try await reader.counts(of: service)?.consumers
            if consumers == nil, try await !reader.broker.hasExchange(exchange.name, within: timeout) {
                throw CommandError.negativeResult("The broker has neither a queue nor a database id of \(service).")
            }
            if let consumers, consumers > 0 {
                throw CommandError.negativeResult(
                    "The queue \(service) has \(counted(consumers, "consumer")), so the recorded database is in use. "
                        + "To replace it, first stop all instances of \(service)."
                )
            }
            if consumers != nil, let error = reader.error {
                throw error.adding("Without the management API, it is unknown whether \(service) has a paused worker.")
            }
            try await reader.broker.deleteExchange(exchange.name, within: timeout)
            guard try await reader.broker.apply(Topology(exchanges: [exchange]), within: timeout).isEmpty else {
                throw CommandError.negativeResult(
                    "An instance of \(service) with another database has just started. Stop it, and repeat this command."
                )
            }
        }
    }
}
