import CrashPoints
import Hummingbird
import Metrics
import OrderEvents
import ServiceKit
import Tracing

/// The routes for customers: place, cancel or ship an order, read orders, and follow the journey of an order.
struct OrderRoutes: Sendable {
    let store: OrderStore
    let journeys: JourneyStore
    let streams: JourneyStreams
    let defaultCurrency: String
    let eventTypes: EventTypes
    var bodyTimeout = Duration.seconds(30)

    private let accepted: Counter
    private let replayed: Counter
    private let canceled: Counter
    private let shipped: Counter

    init(
        store: OrderStore,
        journeys: JourneyStore,
        streams: JourneyStreams,
        defaultCurrency: String,
        eventTypes: EventTypes,
        metrics: PrometheusRegistry
    ) {
        self.store = store
        self.journeys = journeys
        self.streams = streams
        self.defaultCurrency = defaultCurrency
        self.eventTypes = eventTypes
        accepted = metrics.counter("orders_accepted_total", help: "Orders accepted.")
        replayed = metrics.counter(
            "orders_replayed_total",
            help: "Requests that repeated an earlier order with its Idempotency-Key."
        )
        canceled = metrics.counter("orders_canceled_total", help: "Orders canceled.")
        shipped = metrics.counter("orders_shipped_total", help: "Orders shipped.")
    }

    func add(to router: Router<ServiceRequestContext>, keys: APIKeys) {
        router.post("/orders") { request, _ in
            try await request.withJSONBody(timeout: bodyTimeout) { try await place(request, body: $0) }
        }
        router.post("/orders/{id}/cancel") { request, context in
            try await withOptionalBody(of: request) { try await cancel(request, context, body: $0) }
        }
        router.post("/orders/{id}/ship") { request, context in
            try await withOptionalBody(of: request) { try await ship(request, context, body: $0) }
        }
        router.get("/orders") { request, _ in try await list(request) }
        router.get("/orders/{id}") { request, context in try await show(request, context, keys) }
        router.get("/orders/{id}/events") { request, context in try await follow(request, context) }
    }

    // MARK: - Place an order

    private func place(_ request: Request, body: [UInt8]) async throws -> Response {
        var errors: [HTTPProblem.InvalidField] = []
        let key = request.idempotencyKey(isRequired: false, errors: &errors)
        let draft = OrderDraft(try JSONValue(requestBody: body), defaultCurrency: defaultCurrency, errors: &errors)
        guard let draft, errors.isEmpty else { throw HTTPProblem.invalid(errors) }
        if !draft.conflicts.isEmpty {
            guard case .replayed = try await store.earlierPlacement(of: draft, key: key) else {
                throw HTTPProblem.invalid(draft.conflicts)
            }
        }
        CrashPoint.reached(.requestRead)
        let placement = try await OTLPTracer.withSpan("create \(Order.Created.eventType)", ofKind: .producer) { _ in
            try await store.place(draft, key: key, traceParent: request.traceParent)
        }
        switch placement {
        case .accepted(let stored):
            CrashPoint.reached(.orderCommitted)
            accepted.increment()
            return created(stored.order, ignored: draft.ignored)
        case .replayed(let stored):
            replayed.increment()
            var response = created(stored.order, ignored: draft.ignored)
            response.headers[.idempotentReplay] = "true"
            return response
        case .keyTaken:
            throw HTTPProblem.invalid([.init("Idempotency-Key", "was already used for a different order")])
        case .outboxFull: throw HTTPProblem.outboxFull("The order was not accepted.")
        }
    }

    /// The response to a new order, and to each repeat of its request. A repeat must get the same body, so the order's status is
    /// always `accepted` here, even if it has changed since.
    private func created(_ order: Order, ignored: [String]) -> Response {
        var writer = JSONWriter()
        writer.object { writer in
            writer.member("status", "success")
            writer.member(
                "order",
                object: { writer in
                    order.writeWithoutPersonalData(to: &writer)
                    writer.member("status", OrderStatus.accepted.rawValue)
                    if eventTypes.countsPayments { writer.member("payment", OrderPayment(total: order.total)) }
                }
            )
            writer.member(ignored: ignored)
        }
        var response = Response.json(writer.bytes)
        response.status = .created
        response.headers[.location] = "/orders/\(order.id)"
        #if CRASH_POINTS
        // Fault tests crash the service just after the response is written. Hummingbird does not report that moment, so this
        // code writes the body itself.
        let buffer = ByteBuffer(bytes: writer.bytes)
        response.body = ResponseBody(contentLength: buffer.readableBytes) { writer in
            try await writer.write(buffer)
            try await writer.finish(nil)
            CrashPoint.reached(.responseWritten)
        }
        #endif
        return response
    }

    // MARK: - Cancel or ship an order

    private func withOptionalBody(
        of request: Request,
        _ respond: ([UInt8]) async throws -> Response
    ) async throws -> Response {
        // A browser's request without an API key must have a JSON body. Any web page can make a browser send an empty POST, and
        // could otherwise cancel an order.
        let isFromPage = request.headers[.origin] != nil && request.bearerToken == nil
        return try await request.withJSONBody(isOptional: !isFromPage, timeout: bodyTimeout) { body in
            try await respond(body.isEmpty ? Array("{}".utf8) : body)
        }
    }

    private func cancel(_ request: Request, _ context: ServiceRequestContext, body: [UInt8]) async throws -> Response {
        let id = try id(context)
        var reader = try FieldReader(requestBody: body)
        let reason = reader.text("reason", limit: 500)
        // `unless` must name a type that the event log keeps. With any other type, it could never prevent the cancellation.
        let unless = reader.text(
            "unless",
            "must be listed in the order service's setting event.types",
            eventTypes.isLogged
        )
        let notify: Bool = reader.boolean("notify") ?? true
        reader.rejectUnknownMembers()
        try reader.finish()
        let change = try await OTLPTracer.withSpan("create \(Order.Canceled.eventType)", ofKind: .producer) { _ in
            try await store.cancel(id, reason: reason, unless: unless, notify: notify, traceParent: request.traceParent)
        }
        return try await response(to: change, toward: .canceled, counter: canceled)
    }

    private func ship(_ request: Request, _ context: ServiceRequestContext, body: [UInt8]) async throws -> Response {
        let id = try id(context)
        var reader = try FieldReader(requestBody: body)
        let shipment = Shipment(&reader)
        reader.rejectUnknownMembers()
        try reader.finish()
        let change = try await OTLPTracer.withSpan("create \(Order.Shipped.eventType)", ofKind: .producer) { _ in
            try await store.ship(id, shipment, traceParent: request.traceParent)
        }
        if case .unchanged(let order) = change, order.status == .shipped {
            let ignored: [String] = shipment.differences(from: try await store.shipment(of: order.id))
            return show(order, journey: try await journeys.entries(of: order.id)) { $0.member(ignored: ignored) }
        }
        return try await response(to: change, toward: .shipped, counter: shipped)
    }

    private func response(
        to change: OrderStore.Change,
        toward status: OrderStatus,
        counter: Counter
    ) async throws -> Response {
        func conflict(_ code: String, _ order: StoredOrder, _ cause: String) -> HTTPProblem {
            var problem = HTTPProblem(.conflict, "The order \(cause), so it cannot be \(status.rawValue).")
            problem.extensions = [("code", code), ("order_status", order.status.rawValue)]
            return problem
        }
        switch change {
        case .changed(let order):
            counter.increment()
            // If the journey cannot be read, the response omits it. The change is stored, so the response must not be an error.
            return show(order, journey: (try? await journeys.entries(of: order.id)) ?? [])
        case .unchanged(let order) where order.status == status:
            return show(order, journey: try await journeys.entries(of: order.id))
        case .unchanged(let order) where order.status == .accepted || order.status == .unknown:
            throw conflict("not_reserved", order, "is not reserved")
        case .unchanged(let order): throw conflict(order.status.rawValue, order, "was \(order.status.rawValue)")
        case .prevented(let order): throw conflict("unless", order, "has an event of the type in unless")
        case .notFound: throw Self.notFound
        case .outboxFull: throw HTTPProblem.outboxFull("The order was not \(status.rawValue).")
        }
    }
}
