import Hummingbird
import Metrics
import OrderEvents
import ServiceKit
import Tracing

/// The routes for other systems, such as a payment provider: post an event, and list the types.
struct ExternalEventRoutes: Sendable {
    let events: ExternalEvents
    let types: EventTypes
    let bodyTimeout: Duration

    private let accepted: Counter

    init(events: ExternalEvents, types: EventTypes, bodyTimeout: Duration, metrics: PrometheusRegistry) {
        self.events = events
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
            Response.json { $0.member("listed", JSONValue.array(types.listed.map { .string($0) })) }
        }
    }

    private func post(_ request: Request, body: [UInt8]) async throws -> Response {
        let posted = try EventRequest(request, body: body, types: types)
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
        case .unresolved(let reason): throw HTTPProblem.invalid("reference", reason)
        case .timerType: throw HTTPProblem.invalid("type", "is reserved for the timers of a service")
        case .outboxFull: throw HTTPProblem.outboxFull("The event was not accepted.")
        }
    }

    private func created(_ event: StoredEvent) -> Response {
        var response = Response.json { writer in
            writer.member(
                "event",
                object: { writer in
                    writer.member("id", event.id)
                    writer.member("type", event.type)
                    writer.member("subject", event.subject)
                    writer.member("time", event.at)
                }
            )
        }
        response.status = .created
        response.headers[.location] = "/events/\(event.id)"
        return response
    }
}
