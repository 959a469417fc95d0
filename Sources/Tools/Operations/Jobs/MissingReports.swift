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

    package init(of order: ListedOrder, _ client: ServiceClient) async throws {
        let known = await KnownServices(client)
        if let error = known.errors.records { throw error }
        let entries: [Journey.Entry] = order.journey.entries
        // Outcomes arrive a little after a job has ended.
        let isNew: Bool = Timestamp(order.order.createdAt).map { .now < $0 + .seconds(10) } ?? false
        for service in known.names {
            let record: ServiceRecord? = known.records[service]
            let reported: [String?] = entries.filter { $0.service == service }.map(\.eventType)
            // The order service publishes `order.reserved` only on request.
            let types: [String] = order.eventTypes(among: record?.types)
                .filter {
                    !reported.contains($0) && ($0 != Order.Reserved.eventType || record?.awaited.contains($0) == true)
                }
            guard !types.isEmpty, record != nil || reported.isEmpty else { continue }
            let text: String = reported.isEmpty ? service : "\(service) (\(types.joined(separator: ", ")))"
            if types == [Order.Created.eventType], await Self.isNewer(service, than: order, client) {
                newer.append(text)
            } else if order.isPublished, !isNew, await Self.isIdle(service, known, client) {
                idle.append(text)
            } else {
                waiting.append(text)
            }
        }
    }

    private static func isNewer(_ service: String, than order: ListedOrder, _ client: ServiceClient) async -> Bool {
        guard let report = try? await client.eventTypes(of: service, timeout: .milliseconds(500)),
            let time = Timestamp(order.order.createdAt)
        else { return false }
        return !HandledTypes(report, of: service).includes(Order.Created.eventType, at: time)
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
                    + "results, and old results expire. `orderctl audit` finds lost events if the service keeps receipts."
            )
        }
        if !newer.isEmpty {
            lines.append(
                "Newer than this order: \(newer.joined(separator: ", ")). Such a service reports only if the event was queued for it, or is replayed."
            )
        }
        return lines
    }
}
