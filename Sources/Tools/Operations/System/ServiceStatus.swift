import OrderEvents
import RabbitMQ
package import ServiceKit

/// A known service with its current numbers.
package struct ServiceStatus: Encodable, Sendable {
    package let name: String
    /// These are nil for a service in another language.
    package let version: String?
    package let types: [String]?
    package let hasTimers: Bool?
    package let hasErasure: Bool?
    /// These are nil if a queue is unavailable.
    package var workers: Int?
    /// In its queue and its retry queues.
    package var waiting: Int?
    /// The part of `waiting` that is in its retry queues. Also nil without the management API, which lists those.
    package var retrying: Int?
    package var deadLetters: Int?
    /// Also nil without the broker's statistics.
    package var unacknowledged: Int?
    /// Also nil if it is unknown.
    package var pause: ServicePause?

    /// - Parameter unavailable: Receives the queues that could not be counted.
    package init(
        _ name: String,
        _ known: KnownServices,
        _ reader: QueueReader,
        unavailable: inout [QueueReader.Unavailable]
    ) async throws {
        let record: ServiceRecord? = known.records[name]
        (self.name, version, types) = (name, record?.version, record?.types)
        (hasTimers, hasErasure) = (record?.hasTimers, record?.hasErasure)
        (workers, waiting, deadLetters, unacknowledged) = (0, 0, 0, 0)
        retrying = known.errors.queues == nil ? 0 : nil
        for queue in known.errors.queues == nil ? known.queues(of: name) : [name, "\(name).dead"] {
            var counts: QueueReader.Counts?
            do {
                counts = try await reader.counts(of: queue)
                guard counts != nil else { continue }
            } catch let error as QueueReader.Unavailable {
                unavailable.append(error)
            }
            if queue == name { (workers, unacknowledged) = (counts?.workers, counts?.unacknowledged) }
            if queue == "\(name).dead" {
                deadLetters = counts?.ready
            } else {
                waiting = counts.flatMap { counts in waiting.map { $0 + counts.ready } }
                if queue != name { retrying = counts.flatMap { counts in retrying.map { $0 + counts.ready } } }
            }
        }
    }

    package mutating func readPause(_ known: KnownServices, _ client: ServiceClient) async {
        pause = try? await ServicePause.find(
            of: name,
            running: client.runningJobs(of: name, within: .seconds(1)),
            workers: workers,
            record: known.records[name],
            at: client.location
        )
    }
}
