import OrderEvents
import ServiceKit

/// Finds the orders that stay `accepted` because inventory's decision was lost, for example to another consumer of the queue
/// `order-service`.
///
///     inventory's receipt ▶ its outbox of outcomes ▶ the queue order-service ▶ the order's status
struct LostDecisions {
    private static let maxCommands: Int = 50
    /// With this many ready messages, it does not wait for the queue to become empty.
    private static let backlog: Int = 10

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
        var wasEmpty = false
        for second in 0...BrokerStatistics.secondsUntilCurrent where !orders.isEmpty {
            if second > 0 { try await Task.sleep(for: .seconds(1)) }
            if try await client.hasOverdueOutcomes(of: StandardService.inventory.name, at: worker) { return nil }
            let queues: ServiceQueues = try await ServiceQueues.count(of: OrderEvents.orderService, client.location)
            // New outcomes pass through the queue all the time, so it need not stay empty.
            if second > BrokerStatistics.secondsForReport, queues.hasStatistics, queues.atMost == 0 {
                wasEmpty = queues.skipped.isEmpty
            }
            let outcomes = try await client.lastOutcomes(of: orders.map(\.id), at: StandardService.inventory.name)
            orders.removeAll { outcomes[$0.id]?.state.isFinal == true }
            guard queues.ready < Self.backlog else { break }
        }
        guard !orders.isEmpty else { return nil }
        guard wasEmpty else {
            throw JobPlaceReader.Unreadable(
                reason: "the queue order-service may still have the decisions of \(counted(orders.count, "order"))"
            )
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
}
