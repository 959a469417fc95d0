import Hummingbird
import Logging
import Metrics
import OrderEvents
import ServiceKit
import Tracing

/// The routes for other systems, such as a payment provider: post events, and list the types.
struct ExternalEventRoutes: Sendable {
    private typealias Confirmation = (entry: EventLog.Entry, isReplayed: Bool)

    static let batchPath: String = "/events/batch"
    private static let maxBatchSize: Int = 1_000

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
        accepted = metrics.counter("events_accepted_total", help: "New events that clients have posted.")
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
        router.post(RouterPath(Self.batchPath)) { request, context in
            try await request.withJSONBody(timeout: bodyTimeout) {
                try await postBatch(request, body: $0, logger: context.logger)
            }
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
        let requests = await read([body]) { body, refusal throws(HTTPProblem) in
            try EventRequest(request, body: body, refusal: refusal)
        }
        var posted: EventRequest = try requests[0].get()
        let result = try await OTLPTracer.withSpan("create \(posted.type)", ofKind: .producer) { _ in
            posted.traceParent = request.traceParent
            return try await events.post(posted)
        }
        let (entry, isReplayed): Confirmation = try confirm(result, of: posted)
        var response = Response.json { $0.member(event: entry) }
        response.status = .created
        response.headers[.location] = "/events/\(entry.event.id)"
        if isReplayed { response.headers[.idempotentReplay] = "true" }
        return response
    }

    private func postBatch(_ request: Request, body: [UInt8], logger: Logger) async throws -> Response {
        guard let elements = try JSONValue(requestBody: body).array, elements.count <= Self.maxBatchSize else {
            throw HTTPProblem.invalid("body", "must be a JSON array of at most \(Self.maxBatchSize) events")
        }
        let requests = await read(elements) { element, refusal throws(HTTPProblem) in
            try EventRequest(element: element, refusal: refusal)
        }
        var valid: [EventRequest] = requests.compactMap { try? $0.get() }
        let results: [ExternalEvents.Result] = await OTLPTracer.withSpan("create events", ofKind: .producer) { _ in
            let traceParent: String? = request.traceParent
            for index in valid.indices { valid[index].traceParent = traceParent }
            return await events.post(batch: valid)
        }
        logFirstDefect(among: results, to: logger)
        var remaining: ArraySlice<ExternalEvents.Result> = results[...]
        return Response.json { json in
            json.member("results", objects: requests) { json, request in
                do throws(HTTPProblem) {
                    let posted: EventRequest = try request.get()
                    let (entry, isReplayed): Confirmation = try confirm(remaining.removeFirst(), of: posted)
                    json.member("status", HTTPResponse.Status.created.code)
                    json.member(event: entry)
                    if isReplayed { json.member("replayed", true) }
                } catch {
                    json.member("status", error.status.code)
                    json.member("problem", json: error.json)
                }
            }
        }
    }

    /// The router logs only the errors that a route throws.
    private func logFirstDefect(among results: [ExternalEvents.Result], to logger: Logger) {
        for case .failed(let error) in results where HTTPProblem(error).status == .internalServerError {
            let text: String = "\(error)".singleLine(limit: 1_024)
            return logger.error("Request failed", metadata: ["route": "POST \(Self.batchPath)", "error": "\(text)"])
        }
    }

    /// Counts a new event, or throws the reason why it was refused.
    private func confirm(_ result: ExternalEvents.Result, of posted: EventRequest) throws(HTTPProblem) -> Confirmation {
        switch result {
        case .accepted(let entry):
            accepted.increment()
            return (entry, isReplayed: false)
        case .replayed(let entry): return (entry, isReplayed: true)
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
        case .failed(let error): throw HTTPProblem(error)
        case .notTried:
            throw HTTPProblem.unavailable("The database is unavailable. Nothing was changed.", retryAfter: 1)
        }
    }

    /// The type of a valid request is checked later, because a repeat succeeds also after its type is gone.
    private func read<Source>(
        _ sources: [Source],
        with parse: (Source, _ refusal: (String) -> String?) throws(HTTPProblem) -> EventRequest
    ) async -> [Result<EventRequest, HTTPProblem>] {
        let valid: [EventRequest?] = sources.map { try? parse($0, { _ in nil }) }
        // The error of an invalid request then lists the type among the invalid fields.
        let records: [String: ServiceRecord]? = valid.contains { $0 == nil } ? await records() : nil
        return zip(sources, valid)
            .map { source, request in
                Result { () throws(HTTPProblem) in
                    if let request { return request }
                    return try parse(source) { type in records.flatMap { types.refusal(of: type, $0) } }
                }
            }
    }

    private func records() async -> [String: ServiceRecord]? {
        try? await database.read(timeout: .seconds(1)) { try ServiceRecords.current(in: $0) }
    }
}

extension JSONWriter {
    fileprivate mutating func member(event entry: EventLog.Entry) {
        member(
            "event",
            object: { json in
                json.member("id", entry.event.id)
                json.member("type", entry.event.type)
                json.member("subject", entry.event.subject)
                json.member("time", entry.event.at)
                if !entry.isLogged { json.member("state", entry.state.rawValue) }
            }
        )
    }
}
