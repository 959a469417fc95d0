import OrderEvents
import ServiceKit

/// Decides which events without a receipt are in the queues of a service, and which are lost.
///
/// Queues can be counted, but not searched. The journeys show which events wait for a retry, and a purge of the
/// service's queue leaves only newer events in it. If the counts do not agree with that, only the number is known.
struct UnhandledVerdict {
    private let service: String
    private let queued: Int
    private let candidates: [LoggedEvent]
    private let lastOutcomes: [String: Journey.Entry]
    let places: [(event: LoggedEvent, place: PresumedPlace)]
    /// False if only the number of lost events is known.
    let isCertain: Bool

    /// The events that are queued or missing.
    static func candidates(among events: [LoggedEvent], of service: String, in queues: ServiceQueues) -> [LoggedEvent] {
        let facts = JobPlaceFacts(
            service: service,
            deadLetters: Set(queues.dead.keys),
            inOutbox: Set(events.filter(\.isPending).map(\.id))
        )
        return events.filter { facts.place(of: $0.id) == .queuedOrMissing }
    }

    /// - Parameter lastOutcomes: Those of the candidates, by id. They are needed only if the queues have too few messages.
    init(_ events: [LoggedEvent], of service: String, in queues: ServiceQueues, lastOutcomes: [String: Journey.Entry]) {
        self.service = service
        self.lastOutcomes = lastOutcomes
        queued = queues.waiting
        candidates = Self.candidates(among: events, of: service, in: queues)
        let retrying = events.filter { lastOutcomes[$0.id]?.state == .retrying }
        let sorted = events.filter { lastOutcomes[$0.id]?.state != .retrying } + retrying
        places = Array(zip(sorted, PresumedPlace.of(sorted, in: queues)))
        let countsAgree = retrying.count == queues.retrying && queues.waiting == queues.retrying + queues.ready
        isCertain = candidates.count <= queues.waiting || queues.waiting == 0 || countsAgree
    }

    func add(to report: inout AuditReport) {
        var missing: [LoggedEvent] = []
        for (event, place) in places {
            switch place {
            case .missing: missing.append(event)
            case .dead: report.count(at: place, service, event.subject)
            default: report.count(at: place, service, isCertain ? event.subject : nil)
            }
        }
        for event in missing {
            let unknown: String =
                "the queues have only \(queued) of \(candidates.count) events without a receipt; "
                + "the audit cannot tell which are lost"
            let order: String? = isCertain && !event.subject.isEmpty ? event.subject : nil
            report.add(.missing, service, order, isCertain ? Self.detail(event, lastOutcomes[event.id]) : unknown)
        }
        if let selection = Self.selection(of: isCertain ? missing : candidates) {
            let replay = report.installation.adapted("orderctl events replay --to \(service) \(selection) --missing")
            report.hints.append("To send the missing events again, run: \(replay)")
            if !isCertain {
                report.hints.append(
                    "First let the queues of \(service) drain, or the external calls of queued events can repeat."
                )
            }
        }
    }

    private static func detail(_ event: LoggedEvent, _ last: Journey.Entry?) -> String {
        let reported: String = last.map { "; last reported as \($0.stateText): \($0.detail ?? "-")" } ?? ""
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
