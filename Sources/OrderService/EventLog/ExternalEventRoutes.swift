import Hummingbird
import Metrics
import OrderEvents
import ServiceKit
import Tracing

/// The routes for other systems, such as a payment provider: post an event, and list the types.
struct ExternalEventRoutes: Sendable {
    let events: ExternalEvents
    let database: Database
    let types: EventTypes
    let bodyTimeout: Duration

    private let accepted: Counter

    init(
        events: ExternalEvents,
        database: Database,
        types: EventTypes,
        bodyTimeout: Duration,
        metrics: PrometheusRegistry
    ) {
        self.events = events
        self.database = database
        self.types = types
        self.bodyTimeout = bodyTimeout
        accepted = metrics.counter("events_accepted_total", help: "Events accepted with POST /events.")
    }

    func add(to router: Router<ServiceRequestContext>) {
        router.post("/events") { request, _ in
            var head: HTTPRequest = request.head
            // SDKs send no content type for an event without the attribute `datacontenttype`.
            if request.isBinaryCloudEvent, head.headerFields[.contentType] == nil {
                head.headerFields[.contentType] = "application/json"
            }
            return try await Request(head: head, body: request.body)
                .withJSONBody(timeout: bodyTimeout) { try await post(request, body: $0) }
        }
        router.get("/event-types") { _, _ in
            // The setting is known also while the database is unavailable.
            let accepted: [String]? = await records().map { types.accepted($0).sorted() }
            return Response.json { json in
                json.member("listed", JSONValue.array(types.listed.map { .string($0) }))
                json.member("accepted", accepted.map { JSONValue.array($0.map { .string($0) }) })
            }
        }
    }

    private func post(_ request: Request, body: [UInt8]) async throws -> Response {
        let posted = try await read(request, body: body)
        let result = try await OTLPTracer.withSpan("create \(posted.type)", ofKind: .producer) { _ in
            var traced = posted
            traced.traceParent = request.traceParent
            return try await events.post(traced)
        }
        switch result {
        case .accepted(let event):
            accepted.increment()
            return created(event)
        case .replayed(let event):
            var response = created(event)
            response.headers[.idempotentReplay] = "true"
            return response
        case .keyTaken: throw HTTPProblem.invalid(posted.keyName, "was already used for a different event")
        case .otherTime(let due):
            throw HTTPProblem.invalid(
                "at",
                "differs from \(due.text), the time of the waiting event with this key. To move that event, cancel it, "
                    + "and post it with a new key"
            )
        case .unresolved(let reason): throw HTTPProblem.invalid("reference", reason)
        case .refusedType(let reason): throw HTTPProblem.invalid("type", reason)
        case .cannotDelay:
            throw HTTPProblem.unavailable(
                "The database login lacks the privileges for delayed events; the order service logs the GRANT.",
                retryAfter: 60
            )
        case .outboxFull: throw HTTPProblem.outboxFull("The event was not accepted.")
        }
    }

    /// The type of a valid request is checked later, because a repeat succeeds also after its type is gone.
    private func read(_ request: Request, body: [UInt8]) async throws -> EventRequest {
        if let posted = try? EventRequest(request, body: body, refusal: { _ in nil }) { return posted }
        // The error then lists the type among the invalid fields.
        let records: [String: ServiceRecord]? = await records()
        return try EventRequest(request, body: body) { type in records.flatMap { types.refusal(of: type, $0) } }
    }

    private func records() async -> [String: ServiceRecord]? {
        try? await database.read(timeout: .seconds(1)) { try ServiceRecords.current(in: $0) }
    }

    private func created(_ entry: EventLog.Entry) -> Response {
        let event: StoredEvent = entry.event
        var response = Response.json { writer in
            writer.member(
                "event",
                object: { writer in
                    writer.member("id", event.id)
                    writer.member("type", event.type)
                    writer.member("subject", event.subject)
                    writer.member("time", event.at)
                    if !entry.isLogged { writer.member("state", entry.state.rawValue) }
                }
            )
        }
        response.status = .created
        response.headers[.location] = "/events/\(event.id)"
        return response
    }
}
