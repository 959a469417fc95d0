import OrderEvents
import ServiceKit

/// Decides which events without a receipt are in the queues of a service, and which are lost.
///
/// Queues can be counted, but not searched. The journeys show which events wait for a retry, and a purge of the
/// service's queue leaves only newer events in it. If the counts do not agree with that, only the number is known.
struct UnhandledEvents {
    let service: String
    let queues: ServiceQueues
    let client: ServiceClient

    func locate(_ events: [LoggedEvent], _ report: inout AuditReport) async throws {
        let facts = JobPlaceFacts(
            service: service,
            deadLetters: Set(queues.dead.keys),
            inOutbox: Set(events.filter(\.isPending).map(\.id))
        )
        let candidates: [LoggedEvent] = events.filter { facts.place(of: $0.id) == .queuedOrMissing }
        let lost: Int = candidates.count - queues.waiting
        var last: [String: Journey.Entry] = [:]
        for event in candidates where lost > 0 {
            last[event.id] = try await client.reports(about: event, of: service).last
        }
        let retrying: [LoggedEvent] = events.filter { last[$0.id]?.state == .retrying }
        let isCertain: Bool =
            lost <= 0 || queues.waiting == 0
            || (retrying.count == queues.retrying && queues.waiting == queues.retrying + queues.ready)
        let sorted: [LoggedEvent] = events.filter { last[$0.id]?.state != .retrying } + retrying
        var missing: [LoggedEvent] = []
        for (event, place) in zip(sorted, queues.places(of: sorted.map { ($0.id, $0.isPending) })) {
            if place.state == .missing {
                missing.append(event)
            } else {
                report.count(
                    place.state,
                    service,
                    isCertain || place.state == .dead ? event.subject : nil,
                    place.detail
                )
            }
        }
        for event in missing {
            let unknown: String =
                "the queues have only \(queues.waiting) of \(candidates.count) events without a receipt; "
                + "the audit cannot tell which are lost"
            let order: String? = isCertain && !event.subject.isEmpty ? event.subject : nil
            report.add(.missing, service, order, isCertain ? Self.detail(event, last[event.id]) : unknown)
        }
        if let selection = Self.selection(of: isCertain ? missing : candidates) {
            report.hints.append(
                "To send the missing events again, run: orderctl events replay --to \(service) \(selection) --missing"
            )
            if !isCertain {
                report.hints.append(
                    "First let the queues of \(service) drain, or the external calls of queued events can repeat."
                )
            }
        }
    }

    private static func detail(_ event: LoggedEvent, _ last: Journey.Entry?) -> String {
        let reported: String = last.map { "; last reported as \($0.state.rawValue): \($0.detail ?? "-")" } ?? ""
        let name: String = UUIDv7(event.subject) == nil ? "\(event.type) \(event.id)" : event.type
        return "\(name) was published, but there is no receipt and no message in a queue\(reported)"
    }

    /// The flags of a replay that includes these events.
    private static func selection(of events: [LoggedEvent]) -> String? {
        guard let first = events.map(\.time).min(), let last = events.map(\.time).max() else { return nil }
        if events.count == 1, let order = UUIDv7(events[0].subject) { return "--order \(order)" }
        return "--since \(first) --until \(last)"
    }
}

extension ServiceClient {
    /// What the service reported about the event, and about edited copies, which are not in the log.
    ///
    /// - Parameter copy: The id of the last copy. Without an order, nothing else connects it to the event.
    func reports(about event: LoggedEvent, of service: String, copy: String? = nil) async throws -> [Journey.Entry] {
        guard let id = UUIDv7(event.subject), let order = try await order(id) else {
            return try await eventWithJourney(copy ?? event.id)?.journey.entries.filter { $0.service == service } ?? []
        }
        var entries: [Journey.Entry] = order.journey.entries
            .filter { $0.service == service && $0.eventType == event.type }
        // An order can have several events of one type, for example payments.
        for other in Set(entries.compactMap(\.eventId)) where other != event.id {
            if try await self.event(other) != nil { entries.removeAll { $0.eventId == other } }
        }
        return entries
    }
}
