import OrderEvents
import RabbitMQ
import ServiceKit

/// A known service with its current numbers.
package struct ServiceStatus: Encodable, Sendable {
    package let name: String
    /// These are nil for a worker of an earlier release or in another language.
    package let version: String?
    package let types: [String]?
    package let hasTimers: Bool?
    package let hasErasure: Bool?
    package var workers: Int = 0
    /// In its queue and its retry queues.
    package var waiting: Int = 0
    package var deadLetters: Int = 0

    package static func read(_ known: KnownServices, at location: SystemLocation) async throws -> [ServiceStatus] {
        try await BrokerSession.withAdmin(location.broker) { broker in
            var all: [ServiceStatus] = []
            for name in known.names { all.append(try await ServiceStatus(name, known, broker)) }
            return all
        }
    }

    /// Counts over AMQP, because the management API's numbers are a few seconds old.
    init(_ name: String, _ known: KnownServices, _ broker: BrokerAdmin) async throws(RabbitMQError) {
        let record: ServiceRecord? = known.records[name]
        (self.name, version, types) = (name, record?.version, record?.types)
        (hasTimers, hasErasure) = (record?.hasTimers, record?.hasErasure)
        for queue in known.errors.queues == nil ? known.queues(of: name) : [name, "\(name).dead"] {
            guard let status = try await broker.queue(queue, within: .seconds(10)) else { continue }
            if queue == name { workers = status.consumers }
            if queue == "\(name).dead" { deadLetters = status.messages } else { waiting += status.messages }
        }
    }
}
