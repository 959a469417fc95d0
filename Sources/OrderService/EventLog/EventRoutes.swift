import Hummingbird
import OrderEvents
import ServiceKit

/// The event log and the state of replays, for `orderctl`.
struct EventRoutes: Sendable {
    let log: EventLog
    let types: EventTypes

    func add(to router: Router<ServiceRequestContext>) {
        router.get("/events") { request, _ in try await list(request) }
        router.get("/events/{id}") { _, context in try await show(context) }
        router.get("/replays/{service}") { _, context in
            guard let state = try await log.replayState(of: try service(context)) else {
                throw HTTPProblem(.notFound, "There is no unfinished replay to this service.")
            }
            return Response.json(Array(state.utf8))
        }
        router.put("/replays/{service}") { request, context in
            try await request.withJSONBody { state in
                guard case .object = try JSONValue(requestBody: state) else {
                    throw HTTPProblem.invalid([.init("body", "must be a JSON object")])
                }
                try await log.setReplayState(String(decoding: state, as: UTF8.self), of: try service(context))
                return Response(status: .noContent)
            }
        }
        router.delete("/replays/{service}") { _, context in
            try await log.setReplayState(nil, of: try service(context))
            return Response(status: .noContent)
        }
    }

    private func list(_ request: Request) async throws -> Response {
        var query = QueryReader(request)
        let limit = query.integer("limit", in: 1...1_000, default: 50)
        let selection = EventLog.Query(
            after: query.text("after"),
            limit: limit,
            type: query.text("type"),
            subject: query.text("subject"),
            since: query.value("since", "must be an RFC 3339 time") { Timestamp($0) },
            until: query.value("until", "must be an RFC 3339 time") { Timestamp($0) },
            newestFirst: query.value("sort", "must be asc or desc") { ["asc": false, "desc": true][$0] } ?? false,
            withData: query.value("data", "must be true or false") { Bool($0) } ?? true
        )
        try query.finishList()
        let page = try await log.events(selection)
        return Response.json { writer in
            writer.member("events", objects: page.elements) { $0.members(of: $1) }
            writer.member(next: page.next)
        }
    }

    private func show(_ context: ServiceRequestContext) async throws -> Response {
        let id: String = (try? context.pathParameter("id")) ?? ""
        let entry: EventLog.Entry? = try await log.event(id)
        let (journey, horizon): ([JourneyEntry], RetentionHorizon) = try await log.database.read { tx in
            let event: StoredEvent? = entry?.event
            let entries: [JourneyEntry] = try JobOutcomes.entries(
                of: event?.id ?? id,
                orders: "\(event?.subject ?? "")",
                in: tx
            )
            return (entries, try RetentionHorizon(.events, in: tx))
        }
        // The log has no timers and no edited copies. For other events, 404 shows that they have expired or were never accepted.
        let unlogged: JourneyEntry? = journey.last.flatMap { last in
            let isExpired: Bool = types.isLogged(last.eventType) && horizon.covers(id)
            return isExpired || OrderEvents.builtInTypes.contains(last.eventType) ? nil : last
        }
        guard entry != nil || unlogged != nil else { throw HTTPProblem(.notFound, "There is no event with this id.") }
        return .json { json in
            if let entry {
                json.members(of: entry)
            } else {
                json.member("id", id)
                json.member("type", unlogged?.eventType)
                json.member("subject", unlogged?.subject)
                json.member("state", "unlogged")
            }
            json.member("journey", array: { json in for step in journey { json.value(json: step.json) } })
        }
    }

    private func service(_ context: ServiceRequestContext) throws -> String {
        try context.parameters.require("service")
    }
}

extension JSONWriter {
    fileprivate mutating func members(of entry: EventLog.Entry) {
        let event = entry.event
        member("id", event.id)
        member("type", event.type)
        member("version", event.version)
        member("source", event.source)
        member("subject", event.subject)
        member("time", event.at)
        member("traceparent", event.traceparent)
        member("state", entry.state.rawValue)
        if entry.state == .scheduled { member("due_at", event.at) }
        member("order_status", entry.orderStatus)
        member("data", json: event.body)
    }
}
