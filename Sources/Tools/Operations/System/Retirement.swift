import DefaultFiles
import FoundationEssentials
import OrderEvents
import RabbitMQ
import ServiceKit
import SystemPackage

/// The removal of a service with its queues. It can be repeated after an interruption.
package struct Retirement: Encodable, Sendable {
    package let service: String
    package let deletedQueues: [String]
    package let deletedMessages: Int

    /// Whether a tool may suggest it. Without inventory, no order is ever reserved or rejected.
    static func isAdvisable(for service: String) -> Bool { service != StandardService.inventory.name }

    package static func run(
        _ service: String,
        force: Bool,
        _ known: KnownServices,
        at location: SystemLocation
    ) async throws -> Retirement {
        let client: ServiceClient = ServiceClient(location)
        if let error = known.errors.records ?? known.errors.queues { throw error }
        guard known.names.contains(service) || known.retired.contains(service) else {
            throw CommandError.negativeResult(
                "Unknown service \(service). Known services: \(known.names.joined(separator: ", "))."
                    + serviceSuggestion(for: service, among: known.names)
            )
        }
        // A reader would hide the dead letters from the count.
        return try await DeadLetterQueue.withLock(of: service, at: location) { _, reader in
            var (workers, messages): (Int, Int) = (0, 0)
            for queue in known.queues(of: service) {
                let counts: QueueReader.Counts? = try await reader.counts(of: queue)
                if queue == service { workers = counts?.consumers ?? 0 }
                messages += counts?.ready ?? 0
            }
            guard workers == 0 else {
                throw CommandError.negativeResult(
                    "\(service) has \(counted(workers, "running worker")); stop all of them first."
                )
            }
            guard messages == 0 || force else {
                throw CommandError.negativeResult(
                    "The queues of \(service) have \(counted(messages, "message")). "
                        + "Let a worker handle them, or delete them with --force."
                )
            }
            // First, because it needs a key. The service stays in the list until its last queue is gone.
            try await client.retire(service)
            for queue in known.queues(of: service) { try await reader.broker.deleteQueue(queue, within: .seconds(30)) }
            let topology = ServiceTopology(service)
            for exchange in [topology.filter, topology.untyped, topology.failures, topology.databaseID] {
                try await reader.broker.deleteExchange(exchange, within: .seconds(30))
            }
            return Retirement(service: service, deletedQueues: known.queues(of: service), deletedMessages: messages)
        }
    }

    /// What would bring the service back, with the way to prevent it.
    package func advice(at location: SystemLocation) -> [String] {
        let environment: [String: String] = ProcessInfo.processInfo.environment
            .merging(location.workerEnvironments[service] ?? [:]) { $1 }
        let listed: [String] = location.otherServices.contains(service) ? ["Remove it from other.services."] : []
        let programs: ProgramFolder = .own
        let folder = try? programs.configuration(environment: environment)
        if let folder, programs.httpServices(in: folder).names.contains(service) {
            return listed + ["Delete its settings file, \(service)-worker.yaml, or the service is created again."]
        }
        guard programs.builtServices().contains(service) else {
            let isAdded: Bool = location.scalableServices.contains(service)
            return listed + (isAdded ? ["Remove its --program, if any, or `orderctl up` starts it again."] : [])
        }
        guard let folder, programs.services(configuredIn: folder, environment: environment).contains(service)
        else { return listed }
        let remedy: String =
            if service == ProgramFolder.webhooks {
                "Remove its setting endpoint.url"
            } else if ProgramFolder.isFullCopy(folder) || DefaultFiles.all["\(service)-worker.yaml"] == nil {
                "Delete \(folder.appending("\(service)-worker.yaml"))"
            } else {
                "Run `orderctl init`, and delete the worker's settings file"
            }
        return listed + ["\(remedy), or `orderctl up` starts it again."]
    }
}
