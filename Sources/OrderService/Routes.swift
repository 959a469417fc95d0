import DefaultFiles
import Hummingbird
import ServiceKit

extension Router where Context == ServiceRequestContext {
    /// Creates a router with all routes of the order service.
    static func orderService(
        orders: OrderRoutes,
        database: Database,
        outbox: Outbox,
        keys: APIKeys,
        rate: Double?,
        retry: RetrySchedule,
        health: HealthRegistry,
        metrics: PrometheusRegistry
    ) -> Router {
        let router = Router(
            keys: keys,
            rate: rate,
            access: RouteAccess.orderService,
            metrics: metrics,
            onProblem: FailedRequests(database: database, keys: keys, metrics: metrics).record
        )
        orders.add(to: router, keys: keys)
        OrderStateRoute(database: database, countsPayments: orders.eventTypes.countsPayments).add(to: router)
        let external = ExternalEvents(database, outbox: outbox, journeys: orders.journeys, types: orders.eventTypes)
        ExternalEventRoutes(
            events: external,
            database: database,
            types: orders.eventTypes,
            bodyTimeout: orders.bodyTimeout,
            metrics: metrics
        )
        .add(to: router)
        EventRoutes(log: EventLog(database: database), types: orders.eventTypes).add(to: router)
        EventStateRoute(log: EventLog(database: database), types: orders.eventTypes).add(to: router)
        DelayedEventRoutes(log: EventLog(database: database), types: orders.eventTypes).add(to: router)
        JobRoutes(database: database).add(to: router)
        ErasureRoutes(database: database).add(to: router)
        ServiceRecords.addRoutes(to: router, database: database)
        UnclearPayments.addRoute(to: router, database: database)
        RetentionRoute(database: database).add(to: router)
        APIDescriptions.add(to: router, keys: keys, retry: retry)
        router.addOperatorRoutes(health: health, metrics: metrics)
        // The probe for load balancers: it passes while `POST /orders` can succeed. All instances share the broker, so
        // with `/health/ready`, its outage would take all of them out of service.
        router.get("/health/accepting") { _, _ in
            var report = await health.report()
            report.results["broker"] = nil
            if !outbox.isFull { report.results["outbox"] = .ok }
            return report.response
        }
        return router
    }
}

extension RouteAccess {
    static func orderService(_ method: HTTPRequest.Method, route: String) -> RouteAccess {
        switch route {
        case OrderStateRoute.path: .scope(.writeOrders)
        case _ where route.hasPrefix("/orders"): .scope(method == .get ? .readOrders : .writeOrders)
        case "/health/accepting", "/openapi.yaml", "/asyncapi.yaml": .everyone
        case "/events" where method == .post: .scope(.writeEvents)
        case ExternalEventRoutes.batchPath: .scope(.writeEvents)
        case "/events/{id}" where method == .delete: .scope(.writeEvents)
        case EventStateRoute.path: .key(.writeEvents)
        // Events contain the addresses of customers.
        case _
        where ["/events", "/event-types", "/delayed-events", "/replays", "/erasures", "/services/", "/jobs"]
            .contains(where: route.hasPrefix):
            .strict
        default: standard(method, route: route)
        }
    }
}

extension HTTPProblem {
    static func outboxFull(_ consequence: String) -> HTTPProblem {
        .unavailable("Too many events are waiting for the message broker. \(consequence)", retryAfter: 5)
    }
}
