import CrashPoints
import Hummingbird
import Metrics
import OrderEvents
import ServiceKit
import Tracing

/// The routes for customers: place an order, read orders, and follow the journey of an order.
struct OrderRoutes: Sendable {
    let store: OrderStore
    let journeys: JourneyStore
    let streams: JourneyStreams
    var bodyTimeout = Duration.seconds(30)

    private let accepted = Counter(label: "orders_accepted_total")
    private let replayed = Counter(label: "orders_replayed_total")

    func add(to router: Router<ServiceRequestContext>) {
        router.post("/orders") { request, _ in try await place(request) }
        router.get("/orders") { request, _ in try await list(request) }
        router.get("/orders/{id}") { _, context in try await show(context) }
        router.get("/orders/{id}/events") { request, context in try await follow(request, context) }
    }

    // MARK: - Place an order

    private func place(_ request: Request) async throws -> Response {
        let json = try JSONValue(requestBody: try await request.jsonBody(timeout: bodyTimeout))
        var errors: [HTTPProblem.InvalidField] = []
        let key = request.idempotencyKey(isRequired: false, errors: &errors)
        guard let draft = OrderDraft(json, errors: &errors), errors.isEmpty else {
            throw HTTPProblem.invalid(errors)
        }
        let caller = request.headers[.traceParent].flatMap { TraceContext($0) }
        CrashPoint.reached(.requestRead)
        let placement = try await OTLPTracer.withSpan("create \(OrderCreated.eventType)", ofKind: .producer) { _ in
            let trace = ServiceContext.current?.trace ?? caller
            return try await store.place(draft, key: key, traceParent: trace?.text)
        }
        switch placement {
        case .accepted(let order):
            CrashPoint.reached(.orderCommitted)
            accepted.increment()
            return created(order)
        case .replayed(let order):
            replayed.increment()
            var response = created(order)
            response.headers[.idempotentReplay] = "true"
            return response
        case .keyTaken:
            throw HTTPProblem.invalid([.init("Idempotency-Key", "was already used for a different order")])
        case .outboxFull:
            throw HTTPProblem.unavailable(
                "Too many events are waiting for the message broker. The order was not accepted.",
                retryAfter: 5
            )
        }
    }

    /// The same order always gives the same bytes.
    private func created(_ order: Order) -> Response {
        var writer = JSONWriter()
        writer.object { writer in
            writer.member("status", "success")
            writer.member("order", object: { $0.members(of: order) })
        }
        var response = Response.json(writer.bytes)
        response.status = .created
        response.headers[.location] = "/orders/\(order.id)"
        #if CRASH_POINTS
        // Hummingbird writes a body that is a buffer together with the head, and does not report when.
        let buffer = ByteBuffer(bytes: writer.bytes)
        response.body = ResponseBody(contentLength: buffer.readableBytes) { writer in
            try await writer.write(buffer)
            try await writer.finish(nil)
            CrashPoint.reached(.responseWritten)
        }
        #endif
        return response
    }

    // MARK: - Read orders

    private func list(_ request: Request) async throws -> Response {
        var query = QueryReader(request)
        let limit = query.integer("limit", in: 1...500, default: 50)
        let after = query.value("after", "must be the id of an order") { UUIDv7($0) }
        let userID = query.value("user_id", "must be a positive integer") { Int64($0).flatMap { $0 > 0 ? $0 : nil } }
        let isFailing = query.value("status", "must be failing") { $0 == "failing" ? true : nil } ?? false
        let hasJourneys = query.value("journey", "must be true or false") { Bool($0) } ?? false
        try query.finish()
        let page = try await store.page(limit: limit, after: after, userID: userID, isFailing: isFailing)
        let entries = hasJourneys ? try await journeys.entries(of: page.orders.map(\.order.id)) : [:]
        return Response.json { writer in
            writer.member("orders", objects: page.orders) { writer, listed in
                writer.members(of: listed)
                if hasJourneys { writer.member(journey: entries[listed.order.id] ?? []) }
            }
            writer.member(next: page.next)
        }
    }

    private func show(_ context: ServiceRequestContext) async throws -> Response {
        let listed = try await order(context)
        let journey = try await journeys.entries(of: listed.order.id)
        return Response.json { writer in
            writer.members(of: listed)
            writer.member(journey: journey)
        }
    }

    private func follow(_ request: Request, _ context: ServiceRequestContext) async throws -> Response {
        let id = try await order(context).order.id
        let lastNumber = request.headers[.lastEventID].flatMap { Int64($0) } ?? 0
        return try streams.response(to: request, context, order: id, after: lastNumber)
    }

    private func order(_ context: ServiceRequestContext) async throws -> OrderStore.Listed {
        guard let id = context.parameters.get("id").flatMap({ UUIDv7($0) }),
            let order = try await store.order(id)
        else { throw HTTPProblem(.notFound, "There is no order with this id.") }
        return order
    }
}

extension JSONWriter {
    /// Omits the email address and the telephone number, which clients that list orders do not need.
    fileprivate mutating func members(of order: Order) {
        member("id", order.id)
        order.payload.writeDetails(to: &self)
    }

    fileprivate mutating func member(journey: [JourneyEntry]) {
        member(
            "journey",
            array: { writer in
                for entry in journey.sorted(by: { ($0.at, $0.number) < ($1.at, $1.number) }) {
                    writer.value(json: entry.json)
                }
            }
        )
    }

    fileprivate mutating func members(of listed: OrderStore.Listed) {
        members(of: listed.order)
        member(
            "event",
            object: { writer in
                writer.member("id", listed.order.eventID)
                writer.member("type", OrderCreated.eventType)
                writer.member("state", listed.eventState.rawValue)
            }
        )
    }
}
