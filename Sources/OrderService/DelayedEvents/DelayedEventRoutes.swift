import Hummingbird
import OrderEvents
import ServiceKit

/// Cancels a delayed event for its client, and lists or runs such events for `orderctl jobs` and the dashboard.
struct DelayedEventRoutes: Sendable {
    private static let timeout: Duration = .seconds(10)

    let log: EventLog
    let types: EventTypes

    func add(to router: Router<ServiceRequestContext>) {
        router.delete("/events/{id}") { _, context in try await cancel(context) }
        router.get("/delayed-events") { request, _ in try await list(request) }
        router.post("/delayed-events/{id}/run") { _, context in try await run(context) }
    }

    private func cancel(_ context: ServiceRequestContext) async throws -> Response {
        let entry = try await log.postedEvent((try? context.pathParameter("id")) ?? "", types)
        guard !entry.isLogged,
            try await log.database.write(timeout: Self.timeout, { try DelayedEvents.cancel(entry.event.id, in: $0) })
        else { throw HTTPProblem(.conflict, "The event is not scheduled, so it cannot be canceled.") }
        return Response(status: .noContent)
    }

    /// A repeat succeeds, also after the event was published.
    private func run(_ context: ServiceRequestContext) async throws -> Response {
        let entry = try await log.postedEvent((try? context.pathParameter("id")) ?? "", types)
        guard !entry.isLogged else { return Response(status: .noContent) }
        let event: StoredEvent = entry.event
        let refusal: String? = try await log.database.write(timeout: Self.timeout) { tx in
            guard try DelayedEvents.find(event.id, in: tx)?.state != .canceled else { return "The event was canceled." }
            guard types.sendable(try ServiceRecords.current(in: tx)).contains(event.type) else {
                return "The event is held, because its type \(event.type) was removed. Put the type back first."
            }
            try DelayedEvents.makeDue(event.id, in: tx)
            return nil
        }
        if let refusal { throw HTTPProblem(.conflict, refusal) }
        return Response(status: .noContent)
    }

    private func list(_ request: Request) async throws -> Response {
        var query = QueryReader(request)
        let limit = query.integer("limit", in: 1...100_001, default: 50)
        let service = query.text("service")
        let isHeld: Bool? = query.value("held", "must be true or false") { Bool($0) }
        let filters: [SQLStatement?] = [
            query.text("id").map { "id = LOWER(\($0))" }, query.text("type").map { "type = \($0)" },
            query.text("subject").map { "subject = \(StoredEvent.normalized(subject: $0))" },
        ]
        try query.finishList()
        let (rows, records): ([Row], [String: ServiceRecord]) = try await log.database.read(timeout: Self.timeout) {
            tx in
            guard try DelayedEvents.isPermitted(in: tx) else { return ([], [:]) }
            let records = try ServiceRecords.current(in: tx)
            guard let ofService = Self.condition(for: service, records) else { return ([], [:]) }
            let ofState: SQLStatement? = isHeld.map { isHeld in
                let isSendable: SQLStatement = "type \(in: Array(types.sendable(records)))"
                return isHeld ? "NOT (\(sql: isSendable))" : isSendable
            }
            let conditions: SQLStatement = (filters + [ofService, ofState]).compactMap(\.self)
                .joined(separator: " AND ")
            let select: SQLStatement = """
                SELECT id, type, subject, due_ms FROM event_timers WHERE due_ms IS NOT NULL AND \(sql: conditions)
                ORDER BY due_ms LIMIT \(limit)
                """
            return (try tx.query(sql: select), records)
        }
        let events: [(id: String, type: String, subject: String, due: Timestamp)] = try rows.map {
            (try $0.text("id"), try $0.text("type"), try $0.text("subject"), try $0.value("due_ms", as: Timestamp.self))
        }
        return Response.json { json in
            json.member("events", objects: events) { json, event in
                let services: [String] = records.filter { $0.value.handles(event.type) }.keys.sorted()
                json.member("id", event.id)
                json.member("type", event.type)
                json.member("subject", event.subject)
                json.member("due_at", event.due)
                json.member("services", JSONValue.array(services.map { .string($0) }))
            }
        }
    }

    /// Selects the events that a service handles; nil if there can be none. The order service stands for those that none handles.
    private static func condition(for service: String?, _ records: [String: ServiceRecord]) -> SQLStatement? {
        guard let service else { return "true" }
        if service == OrderEvents.orderService {
            let handled: [String] = records.values.flatMap(\.types)
            if handled.isEmpty { return "true" }
            return handled.contains(EventEnvelope.anyType) ? nil : "NOT (type \(in: handled))"
        }
        let handled: [String] = (records[service]?.types ?? []).filter(ServiceRecord.isAnnounceable)
        if handled.contains(EventEnvelope.anyType) { return "true" }
        return handled.isEmpty ? nil : "type \(in: handled)"
    }
}
