import FoundationEssentials
import OrderEvents
import RabbitMQ
import ServiceKit

/// The queues of inventory and notification. An event that is published before a queue is bound never reaches it, and in
/// a new system, the order service may start first.
enum MainQueues {
    /// Call it only until an order has been published, so that a queue that an operator has removed does not come back.
    ///
    /// Each worker adds the retry queues of its own settings.
    static func topologies(_ database: Database) async throws -> [Topology] {
        // `orderctl up` and `compose.yaml` have declared the queues, and give this service a login that may not.
        let environment: [String: String] = ProcessInfo.processInfo.environment
        guard environment[RunningSystem.processVariable] == nil, environment["ORDER_EVENTS_TOPOLOGY_DECLARED"] == nil
        else {
            return []
        }
        let retired: [String] = try await database.read(timeout: .seconds(10)) {
            try $0.query(sql: "SELECT name FROM services WHERE record IS NULL", as: String.self)
        }
        let services: [String] = [StandardService.inventory, .notification].map(\.name).filter { !retired.contains($0) }
        let noRetries: RetrySchedule = try RetrySchedule(delays: [])
        return services.map { service in
            let all: Topology = ServiceTopology(service).topology(retry: noRetries)
            // The main queue comes first. If it belongs to another application, no `.dead` queue is declared, so
            // `orderctl` does not list it as a service.
            return Topology(queues: all.queues.filter { $0.name == service }) + all
        }
    }
}
