import OrderEvents
import RabbitMQ
import ServiceKit

/// The services that handle an event of an order, but have no entry for it in the order's journey.
package struct MissingReports: Sendable {
    /// Those that may still have the event, such as `notification (order.shipped)`.
    private var waiting: [String] = []
    private var idle: [String] = []
    /// Those whose first start was after the order.
    private var newer: [String] = []
    private var expired: [String] = []

    package init(of order: ListedOrder, _ client: ServiceClient) async throws {
        let known = await KnownServices(client)
        if let error = known.errors.records { throw error }
        let log: [LoggedEvent]? = try await Self.log(of: order.order.id, client)
        for service in known.names {
            let record: ServiceRecord? = known.records[service]
            let hasReported: Bool = order.journey.entries.contains { $0.service == service }
            guard record != nil || !hasReported else { continue }
            // The order service publishes `order.reserved` only on request.
            let unreported = order.unreportedEvents(at: service, handling: record?.types, log: log)
                .filter { $0.type != Order.Reserved.eventType || record?.awaited.contains($0.type) == true }
            if unreported.contains(where: \.isExpired) { expired.append(service) }
            guard !unreported.allSatisfy(\.isExpired) else { continue }
            let handled: HandledTypes? = await Self.handledTypes(of: service, client)
            func precedesHandler(_ event: ListedOrder.UnreportedEvent) -> Bool {
                handled?.includes(event.type, at: event.time) == false
            }
            let events = unreported.filter { !$0.isExpired && !($0.isPosted && precedesHandler($0)) }
            guard !events.isEmpty else { continue }
            let types: [String] = events.map(\.type).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
            let lacksAll: Bool = !hasReported && !expired.contains(service)
            let text: String = lacksAll ? service : "\(service) (\(types.joined(separator: ", ")))"
            // Outcomes arrive a little after a job has ended.
            let isNew: Bool = events.contains { .now < $0.time + .seconds(10) }
            if types == [Order.Created.eventType], events.allSatisfy(precedesHandler) {
                newer.append(text)
            } else if order.isPublished, !isNew, await Self.isIdle(service, known, client) {
                idle.append(text)
            } else {
                waiting.append(text)
            }
        }
    }

    /// Reading the log always needs a key. Without one, any event of an old order may have expired.
    private static func log(of order: String, _ client: ServiceClient) async throws -> [LoggedEvent]? {
        if let page = try? await client.events(EventQuery(subject: order), after: nil, limit: 100) {
            return page.events
        }
        let horizon = RetentionHorizon(try await client.retention(of: OrderEvents.orderService)?.deletedBefore)
        return horizon.covers(order) ? [] : nil
    }

    private static func handledTypes(of service: String, _ client: ServiceClient) async -> HandledTypes? {
        guard let report = try? await client.eventTypes(of: service, timeout: .milliseconds(500)) else { return nil }
        return HandledTypes(report, of: service)
    }

    private static func isIdle(_ service: String, _ known: KnownServices, _ client: ServiceClient) async -> Bool {
        guard known.errors.queues == nil, let queues = try? await ServiceQueues.count(of: service, client.location),
            queues.waiting == 0
        else { return false }
        let running: RunningJobs = await client.runningJobs(of: service, within: .seconds(1))
        return running.jobs.isEmpty && !running.isIncomplete
    }

    package var lines: [String] {
        var lines: [String] = []
        if !waiting.isEmpty {
            lines.append(
                "Not reported yet: \(waiting.joined(separator: ", ")). `orderctl doctor` shows stopped workers and outages."
            )
        }
        if !idle.isEmpty {
            lines.append(
                "No report, and no job is known to wait: \(idle.joined(separator: ", ")). A service may be newer than the event, or report no "
                    + "results. `orderctl audit` finds lost events if the service keeps receipts."
            )
        }
        if !newer.isEmpty {
            lines.append(
                "Newer than this order: \(newer.joined(separator: ", ")). Such a service reports only if the event was queued for it, or is replayed."
            )
        }
        if !expired.isEmpty {
            lines.append(
                "This order is older than event.retention, so results may have expired: \(expired.joined(separator: ", "))."
            )
        }
        return lines
    }
}
