import Hummingbird
import OrderEvents
import ServiceKit

/// `GET /orders/{id}/state`: what a client with the scope `orders:write` needs before it ships or cancels an order.
struct OrderStateRoute: Sendable {
    static let path: String = "/orders/{id}/state"

    let database: Database
    let countsPayments: Bool

    func add(to router: Router<ServiceRequestContext>) {
        router.get(RouterPath(Self.path)) { request, context in
            var query: QueryReader = QueryReader(request)
            let event: String? = query.text("event")
            try query.finish()
            let id: String = context.parameters.get("id").flatMap { UUIDv7($0) }?.description ?? ""
            return try await database.read(timeout: .seconds(10)) { try state(of: id, event: event, in: $0) }
        }
    }

    private func state(of id: String, event: String?, in tx: Transaction) throws -> Response {
        // The event is read first, so that the sums are never older than it.
        let hasEvent: Bool? = try event.map { event in
            let select: SQLStatement = """
                SELECT 1 FROM events WHERE id = \(event)
                UNION ALL SELECT 1 FROM expired_payments WHERE order_id = \(id) AND event_id = \(event)
                """
            return try tx.queryOne(sql: select) != nil
        }
        guard let stored = try StoredOrder.find(id, in: tx) else {
            // Clients must distinguish this from the 404 of a proxy.
            var problem: HTTPProblem = OrderRoutes.notFound
            problem.extensions = [("code", "unknown_order")]
            throw problem
        }
        let start: Timestamp? = try tx.queryOne(sql: "SELECT at_ms FROM last_start", as: Timestamp.self)
        let hasUnclearRefund: Bool = try countsPayments && UnclearPayments.hasRefund(of: id, in: tx)
        return Response.json { writer in
            stored.order.writeWithoutPersonalData(to: &writer)
            writer.member("status", stored.status.rawValue)
            writer.member("has_event", hasEvent)
            guard countsPayments else { return }
            writer.member("payment", stored.payment)
            if hasUnclearRefund { writer.member("has_unclear_refund", true) }
            writer.member("service_started_at", start)
        }
    }
}
