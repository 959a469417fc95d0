import Curl
import FoundationEssentials
import OrderEvents
import TestSupport

extension OrderSystem {
    /// The number of events per outcome that all workers of a service have counted since they started.
    func outcomes(of service: String) async throws -> [String: Int] {
        var sums: [String: Int] = [:]
        for admin in try admins(of: service) { sums.merge(try await outcomes(at: admin)) { $0 + $1 } }
        return sums
    }

    /// Waits until no queue holds a message, and none is being handled.
    func settled(within deadline: Duration = .seconds(60)) async throws {
        struct Queue: Decodable {
            var name: String
            var messages: Int?
        }
        // The queue of a service without workers is not emptied.
        let running = try state().processes.map(\.name)
        let idle = ["inventory", "notification", "analytics"]
            .filter { service in !running.contains { $0.hasPrefix("\(service)-worker") } }
        try await eventually(within: deadline, "all queues except the dead-letter queues are empty") {
            let queues = try await decode([Queue].self, management("GET", "queues/{vhost}").text)
                .filter { !$0.name.hasSuffix(".dead") && !idle.contains($0.name) }
            return !queues.isEmpty && queues.allSatisfy { $0.messages == 0 }
        }
    }

    /// Publishes the event of an order once more to all services.
    func publishAgain(_ order: RecordedOrder) async throws {
        let properties = [
            "message_id": order.eventID, "type": "order.created", "content_type": "application/json",
            "correlation_id": order.facts.id,
        ]
        try await host.publish(String(decoding: order.facts.json(), as: UTF8.self), properties: properties)
    }
}
