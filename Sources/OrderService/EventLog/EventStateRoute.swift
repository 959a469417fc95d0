import Hummingbird
import OrderEvents
import RabbitMQ
import ServiceKit

/// Lets the client that has posted an event wait for its results. Any key that may post events can read them, so the response
/// has neither the event's data nor its subject.
struct EventStateRoute: Sendable {
    static let path: String = "/events/{id}/state"

    private struct Result: Sendable {
        let service: String
        /// Nil while the service has reported nothing, or nothing since a replay.
        let last: JourneyEntry?

        init(service: String, last: JourneyEntry?) {
            self.service = service
            self.last = last?.isReplayed == true ? nil : last
        }

        var isFinished: Bool { last.map { $0.state != .retrying } ?? false }
    }

    let log: EventLog
    let types: EventTypes

    func add(to router: Router<ServiceRequestContext>) {
        router.get(RouterPath(Self.path)) { request, context in
            var query = QueryReader(request)
            let service: String? = query.text("service")
            try query.finish()
            let id: String = (try? context.pathParameter("id")) ?? ""
            let entry: EventLog.Entry = try await log.postedEvent(id, types)
            let event: StoredEvent = entry.event
            let results: [Result] = try await log.database.read(timeout: .seconds(10)) {
                try Self.results(of: event, at: service, in: $0)
            }
            return Response.json { json in
                json.member("id", event.id)
                json.member("type", event.type)
                if !entry.isLogged { json.member("state", entry.state.rawValue) }
                if entry.state == .scheduled { json.member("due_at", event.at) }
                json.member(
                    "finished",
                    entry.state == .canceled || !results.isEmpty && results.allSatisfy(\.isFinished)
                )
                json.member("services", objects: results) { json, result in
                    json.member("service", result.service)
                    json.member("state", result.last?.state.rawValue ?? Self.stateWithoutResult(entry))
                    json.member("attempt", result.last?.attempt ?? 0)
                    // An error can quote anything.
                    guard let last = result.last, last.state.isFinal else { return }
                    json.member("detail", last.detail.map(PersonalData.withoutAddresses))
                }
            }
        }
    }

    private static func stateWithoutResult(_ entry: EventLog.Entry) -> String {
        switch entry.state {
        case .scheduled: ReportedState.scheduled.rawValue
        case .canceled: ReportedState.rejected.rawValue
        case .pending, .published: "pending"
        }
    }

    /// A service in another language announces no types, so it is listed once it has reported a result.
    private static func results(of event: StoredEvent, at service: String?, in tx: Transaction) throws -> [Result] {
        let entries: [JourneyEntry] = try JobOutcomes.entries(of: event.id, orders: "\(event.subject)", in: tx)
        let last: [String: JourneyEntry] = Dictionary(entries.map { ($0.service, $0) }) { $1 }
        if let service { return [Result(service: service, last: last[service])] }
        var services: Set<String> = Set(last.keys).subtracting([OrderEvents.orderService])
        for (service, text) in try ServiceRecords.all(in: tx) {
            guard let text else {
                // A retired service reports nothing more.
                if !Result(service: service, last: last[service]).isFinished { services.remove(service) }
                continue
            }
            guard let record = ServiceRecords.record(in: text) else { continue }
            if record.handles(event.type) {
                services.insert(service)
            } else if last[service]?.state == .skipped {
                // A filter also skips the types that its service does not handle.
                services.remove(service)
            }
        }
        return services.sorted().map { Result(service: $0, last: last[$0]) }
    }
}
