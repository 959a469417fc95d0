import Hummingbird
import OrderEvents
import ServiceKit

extension OrderRoutes {
    private static let parameterSynonyms: [String: String] = [
        "customer": "customer_id", "user": "user_id", "ref": "reference", "state": "status",
    ]

    func list(_ request: Request) async throws -> Response {
        var query = QueryReader(request, plusIsSpace: true)
        let limit = query.integer("limit", in: 1...500, default: 50)
        let after = query.value("after", "must be the id of an order") { UUIDv7($0) }
        let userID = query.value("user_id", "must be a positive integer") { text in
            Int64(text.drop { $0 == " " }).flatMap { $0 > 0 ? String($0) : nil }
        }
        let statuses = OrderStatus.allCases.map(\.rawValue) + ["failing"]
        let status = query.value("status", "must be one of \(statuses.joined(separator: ", "))") { text in
            statuses.contains(text) ? text : nil
        }
        let paymentRule: String =
            eventTypes.countsPayments ? OrderPayment.Status.rule : "needs payment.completed in the setting event.types"
        let filter = OrderFilter(
            status: status.flatMap { OrderStatus(rawValue: $0) },
            payment: query.value("payment", paymentRule) {
                eventTypes.countsPayments ? OrderPayment.Status(rawValue: $0) : nil
            },
            isFailing: status == "failing",
            deadLetteredType: query.text("dead_lettered"),
            customerID: query.text("customer_id")?.withoutOuterSpaces ?? userID,
            reference: query.text("reference")?.withoutOuterSpaces,
            since: query.time("since"),
            until: query.time("until", isEnd: true)
        )
        let hasJourneys = query.value("journey", "must be true or false") { Bool($0) } ?? false
        try query.finishList(synonyms: Self.parameterSynonyms)
        let page = try await store.page(limit: limit, after: after, filter: filter)
        let entries = hasJourneys ? try await journeys.entries(of: page.elements.map(\.id)) : [:]
        return Response.json { writer in
            writer.member("orders", objects: page.elements) { writer, order in
                writer.members(of: order, eventTypes)
                if hasJourneys { writer.member(journey: entries[order.id] ?? []) }
            }
            writer.member(next: page.next)
        }
    }

    func show(_ request: Request, _ context: ServiceRequestContext, _ keys: APIKeys) async throws -> Response {
        var query: QueryReader = QueryReader(request)
        let isPersonal: Bool = query.value("personal", "must be true or false") { Bool($0) } ?? false
        try query.finish()
        if isPersonal,
            let problem = keys.refusal(of: request, with: request.bearerToken.flatMap(keys.key), for: .admin)
        {
            throw problem
        }
        // The journey is read first, so that the status is never older than it.
        let journey = try await journeys.entries(of: id(context).description)
        let stored: StoredOrder = try await order(context)
        return show(stored, journey: journey) { if isPersonal { $0.personalMembers(of: stored) } }
    }

    func show(
        _ order: StoredOrder,
        journey: [JourneyEntry],
        adding members: (inout JSONWriter) -> Void = { _ in }
    ) -> Response {
        Response.json { writer in
            writer.members(of: order, eventTypes)
            members(&writer)
            writer.member(journey: journey)
        }
    }

    func follow(_ request: Request, _ context: ServiceRequestContext) async throws -> Response {
        let id = try await order(context).id
        let lastNumber = request.headers[.lastEventID].flatMap { Int64($0) } ?? 0
        return try streams.response(to: request, context, order: id, after: lastNumber)
    }

    static let notFound: HTTPProblem = HTTPProblem(.notFound, "There is no order with this id.")

    func id(_ context: ServiceRequestContext) throws(HTTPProblem) -> UUIDv7 {
        guard let id = context.parameters.get("id").flatMap({ UUIDv7($0) }) else { throw Self.notFound }
        return id
    }

    func order(_ context: ServiceRequestContext) async throws -> StoredOrder {
        guard let order = try await store.order(id(context)) else { throw Self.notFound }
        return order
    }
}
