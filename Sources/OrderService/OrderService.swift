import Hummingbird
import Logging
import OrderEvents
import RabbitMQ
import ServiceKit
import ServiceLifecycle

/// `order-service`: accepts orders over HTTP, stores them, publishes `order.created`, and records what the services
/// report about each event.
///
///     POST /orders ──▶ OrderRoutes ──▶ OrderStore ──▶ Outbox ──▶ orders.events
///     POST /events ──▶ ExternalEventRoutes ──▶ ExternalEvents ──▶ Outbox ──▶ orders.events
///     GET /orders/{id} ◀── JourneyStore ◀── orders.outcomes ◀── workers
@main
enum OrderService {
    static func main() async {
        await Program(
            name: "order-service",
            summary: "accepts orders over HTTP, stores them and publishes order.created",
            settings: OrderServiceSettings.init(reading:)
        ) { try await services($0, $1) }
        .main()
    }

    private static func services(
        _ settings: OrderServiceSettings,
        _ context: ProgramContext
    ) async throws -> [any Service] {
        let logger = context.logger
        let database = try await Database.openAtStart(
            settings.database,
            migrations: OrderSchema.migrations,
            // A customer waits for the response.
            lockTimeout: .seconds(2),
            connections: settings.databaseConnections,
            logger: logger
        )
        let databaseHealth = DatabaseHealth(logger: logger)
        let outbox = await openOutbox(settings, database: database, health: databaseHealth, logger)
        context.health.addOrderChecks(outbox: outbox, database: database, health: databaseHealth)
        context.metrics.addOrderMetrics(outbox: outbox, limit: settings.outboxLimit)
        database.addMetrics(to: context.metrics)

        let journeys = JourneyStore(database)
        // Clients that follow orders must leave connections for new orders.
        let streams = JourneyStreams(database, limit: max(1, settings.limits.connections / 2))
        let router = Router.orderService(
            orders: OrderRoutes(
                store: OrderStore(database, outbox: outbox, health: databaseHealth),
                journeys: journeys,
                streams: streams,
                defaultCurrency: settings.currency,
                eventTypes: settings.eventTypes
            ),
            database: database,
            outbox: outbox,
            keys: settings.keys,
            rate: settings.rate,
            retry: settings.retry,
            health: context.health,
            metrics: context.metrics
        )
        let events = EventLog(database: database)
        settings.keys.warnIfOpen(host: settings.host, logger)
        let server = HTTPServer(
            router: router,
            host: settings.host,
            port: settings.port,
            portKey: "http.port",
            limits: settings.limits,
            logger: logger
        )
        // They stop in the reverse order: first the server, so that no order arrives without a database.
        return [
            DatabaseService(database: database), outbox,
            Retention(events: events, journeys: journeys, period: settings.retention, logger: logger),
            DataRetention(
                database,
                tables: [OrderSchema.expiringOrders],
                period: settings.dataRetention,
                logger: logger
            ),
            outcomesWorker(settings, database: database, outbox: outbox, journeys: journeys, context), server, streams,
        ]
    }

    private static func openOutbox(
        _ settings: OrderServiceSettings,
        database: Database,
        health: DatabaseHealth,
        _ logger: Logger
    ) async -> Outbox {
        let outbox = Outbox(
            database,
            broker: settings.broker,
            topology: .sharedExchanges,
            limit: settings.outboxLimit,
            keepsHistory: true,
            logger: logger,
            onPublished: { logPublished($0, logger) },
            onDatabaseResult: health.checked
        )
        do {
            try await outbox.refresh()
        } catch {
            // `run` repeats it every second. Until then, the service refuses orders.
            health.checked(error as? DatabaseError)
        }
        return outbox
    }

    /// Logs each event that the broker has confirmed; without personal data.
    private static func logPublished(_ events: [StoredEvent], _ logger: Logger) {
        guard logger.logLevel <= .info else { return }
        for event in events {
            if let announcement = try? Announcement(published: event) { logger.announce(announcement) }
        }
    }

    /// Consumes the queue `order-service`: the outcomes of all services, `inventory.rejected`, and the listed types.
    private static func outcomesWorker(
        _ settings: OrderServiceSettings,
        database: Database,
        outbox: Outbox,
        journeys: JourneyStore,
        _ context: ProgramContext
    ) -> Worker {
        let databaseGuard = DatabaseGuard(logger: context.logger, metrics: context.metrics)
        let reservations = settings.eventTypes.publishesReservations ? outbox : nil
        let external = ExternalEvents(database, outbox: outbox, journeys: journeys)
        let outcomes = BatchedWrite<OutcomeBatch, HandlerResult>(database, size: { $0.outcomes.count * 1_000 }) {
            batches,
            tx in
            try journeys.record(batches, in: tx)
            for batch in batches { try InventoryDecisions.record(batch, announcingIn: reservations, in: tx) }
            return batches.map { _ in .done }
        }
        // All handlers are idempotent, so they need no receipts.
        var handlers = [
            EventHandler(OutcomeBatch.self) { batch, _ in
                await databaseGuard.run { try await outcomes.write(batch) }
            },
            EventHandler(Order.Rejected.self) { event, context in
                await databaseGuard.run {
                    let stored = StoredEvent(context.envelope, at: Timestamp(event.rejectedAt) ?? .now)
                    try await database.write { tx in
                        try Outbox.store(stored, in: tx)
                        try InventoryDecisions.record(event, in: tx)
                    }
                    return .done
                }
            },
        ]
        handlers += EventHandler.untyped(settings.eventTypes.external) { context in
            await databaseGuard.run { try await external.keep(context.envelope) }
        }
        let worker = Worker(
            service: "order-service",
            handlers: handlers,
            settings: WorkerSettings(
                // Each message contains up to 256 outcomes.
                prefetch: 32,
                concurrency: 16,
                drain: .seconds(5),
                retry: settings.retry,
                exchange: OrderEvents.outcomesExchange,
                outcomesExchange: nil
            ),
            broker: settings.broker.named("outcomes").identifying(settings.database),
            database: database,
            topology: .orderService(retry: settings.retry, types: settings.eventTypes.external),
            logger: context.logger
        )
        context.metrics.addCollector { worker.updateMetrics() }
        return worker
    }
}
