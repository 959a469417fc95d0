import Curl
import OrderEvents
import RabbitMQ
import ServiceKit

/// Finds the orders that stay `accepted` because inventory's decision was lost, for example to another consumer of the queue
/// `order-service`.
///
///     inventory's receipt ▶ its outbox of outcomes ▶ the queue order-service ▶ the order's status
struct LostDecisions {
    private static let maxCommands: Int = 50

    let client: ServiceClient
    /// One of inventory.
    let worker: WorkerAddress

    /// Nil unless a decision is certainly lost.
    ///
    /// - Parameter receipts: The ids of the events that inventory has handled.
    func warning(among events: [EventSummary], receipts: Set<String>) async throws -> Finding? {
        var orders: [EventSummary] = events.filter {
            $0.orderStatus == OrderStatus.accepted.rawValue && $0.type == Order.Created.eventType
                && receipts.contains($0.id)
        }
        var queues: ServiceQueues?
        for second in 0...BrokerStatistics.secondsUntilCurrent where !orders.isEmpty {
            if second > 0 { try await Task.sleep(for: .seconds(1)) }
            guard try await !hasOverdueOutcomes() else { return nil }
            queues = try await ServiceQueues.count(of: Topology.orderServiceName, client.location)
            guard queues?.ready == 0 else { return nil }
            let outcomes = try await client.lastOutcomes(of: orders.map(\.id), at: StandardService.inventory.name)
            orders.removeAll { outcomes[$0.id]?.state.isFinal == true }
        }
        guard !orders.isEmpty, let queues, queues.hasStatistics, queues.skipped.isEmpty, queues.atMost == 0 else {
            return nil
        }
        let commands: [String] = orders.prefix(Self.maxCommands).map { StatusAudit.remedy(forOrder: $0.subject) }
        return .warning(
            "events",
            "order-service: \(counted(orders.count, "order")) still \(orders.count == 1 ? "has" : "have") the status accepted, "
                + "although inventory has decided; the queue order-service was purged, or another program has consumed from it",
            commands.joined(separator: "; ")
                + (orders.count > commands.count ? "  # the next check lists the others" : "")
        )
    }

    private func hasOverdueOutcomes() async throws -> Bool {
        struct Outbox: Decodable { var hasOverdue: Bool }
        let path = "/live-jobs/outcomes"
        let response: HTTPResponse = try await client.send(path, to: worker, timeout: ServiceClient.timeout)
        return try ServiceClient.decode(Outbox.self, response, to: path, from: StandardService.inventory.name)
            .hasOverdue
    }
}
