import ServiceKit

/// The events that arrived while a service had no handler for their type. They do not count as lost, because an operator may
/// have removed the type on purpose.
struct UnexpectedEvents {
    private struct Handler: Hashable {
        let service: String
        let type: String
    }

    private struct Group: Hashable {
        let handler: Handler
        /// Whether an earlier event has a receipt. After a rollback, the gap then gets its own command, which leaves out the
        /// events from before the service existed.
        let isGap: Bool
    }

    /// The id of the oldest event with a receipt.
    private var firstHandled: [Handler: String] = [:]
    /// The number of events, and the times of the first and the last one.
    private var groups: [Group: (count: Int, since: String, until: String)] = [:]

    /// Pass the events in the order of their ids.
    mutating func noteReceipt(for event: LoggedEvent, at service: String) {
        let handler = Handler(service: service, type: event.type)
        if firstHandled[handler] == nil { firstHandled[handler] = event.id }
    }

    mutating func add(_ event: LoggedEvent, at service: String) {
        let handler = Handler(service: service, type: event.type)
        let group = Group(handler: handler, isGap: firstHandled[handler].map { $0 < event.id } ?? false)
        let known = groups[group] ?? (count: 0, since: event.time, until: event.time)
        groups[group] = (known.count + 1, min(known.since, event.time), max(known.until, event.time))
    }

    func hints(for service: String, _ installation: Installation) -> [String] {
        groups.filter { $0.key.handler.service == service }.sorted { $0.value.since < $1.value.since }
            .map { group, events in
                let type: String = group.handler.type
                let selection = "--type \(type.shellQuoted) --since \(events.since) --until \(events.until)"
                return
                    "\(service) has not handled \(counted(events.count, "\(type) event")) that arrived while it had no handler "
                    + "for the type. If it needs them, run: \(installation.adapted("orderctl events replay --to \(service) \(selection)"))"
            }
    }
}
