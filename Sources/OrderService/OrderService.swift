import Hummingbird
import Logging
import Metrics
import OrderEvents
import RabbitMQ
import ServiceKit

/// `order-service`: accepts orders over HTTP, stores them, publishes `order.created`, and records what the services
/// report about each event.
///
///     POST /orders ──▶ OrderRoutes ──▶ OrderStore ──▶ Outbox ──▶ orders.events
///     GET /orders/{id} ◀── JourneyStore ◀── orders.outcomes ◀── workers
@main
enum OrderService {
    static func main() async {
        await Program(
            name: "order-service",
            summary: "accepts orders over HTTP, stores them and publishes order.created",
            settings: OrderServiceSettings.init(reading:)
        ) { settings, context in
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
            let outbox = Outbox(
                database,
                broker: settings.broker,
                topology: .sharedExchanges,
                limit: settings.outboxLimit,
                keepsHistory: true,
                logger: logger,
                onPublished: { logPublished($0, logger) },
                onDatabaseResult: databaseHealth.checked
            )
            do {
                try await outbox.refresh()
            } catch {
                // `run` repeats it every second. Until then, the service refuses orders.
                databaseHealth.checked(error as? DatabaseError)
            }
            registerHealth(context, outbox: outbox, database: database, health: databaseHealth)
            context.metrics.describeOrderMetrics()
            database.addMetrics(to: context.metrics)
            Meter(label: "outbox_limit").set(settings.outboxLimit)
            let pending = Meter(label: "outbox_pending")
            let oldest = Meter(label: "outbox_oldest_event_seconds")
            context.metrics.addCollector {
                pending.set(outbox.backlog)
                oldest.set(outbox.oldestAge / .seconds(1))
            }

            let journeys = JourneyStore(database)
            // Clients that follow orders must leave connections for new orders.
            let streams = JourneyStreams(database, limit: max(1, settings.limits.connections / 2))
            let router = Router.orderService(
                orders: OrderRoutes(
                    store: OrderStore(database, outbox: outbox, health: databaseHealth),
                    journeys: journeys,
                    streams: streams,
                    defaultCurrency: settings.currency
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
                outcomesWorker(settings, database: database, journeys: journeys, context), server, streams,
            ]
        }
        .main()
    }

    /// Logs each event that the broker has confirmed; without personal data.
    private static func logPublished(_ events: [StoredEvent], _ logger: Logger) {
        guard logger.logLevel <= .info else { return }
        for event in events {
            if let announcement = try? Announcement(published: event) { logger.announce(announcement) }
        }
    }

    /// Consumes the queue `order-service`: the outcomes of all services, and the events that other services publish.
    private static func outcomesWorker(
        _ settings: OrderServiceSettings,
        database: Database,
        journeys: JourneyStore,
        _ context: ProgramContext
    ) -> Worker {
        let databaseGuard = DatabaseGuard(logger: context.logger, metrics: context.metrics)
        let outcomes = BatchedWrite<OutcomeBatch, HandlerResult>(database, size: { $0.outcomes.count * 1_000 }) {
            batches,
            tx in
            try journeys.record(batches, in: tx)
            for batch in batches { try InventoryDecisions.record(batch, in: tx) }
            return batches.map { _ in .done }
        }
        // Both handlers are idempotent, so they need no receipts.
        let handlers = [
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
        return Worker(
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
            topology: .orderService(retry: settings.retry),
            logger: context.logger
        )
    }

    private static func registerHealth(
        _ context: ProgramContext,
        outbox: Outbox,
        database: Database,
        health: DatabaseHealth
    ) {
        context.health.register("broker") {
            guard outbox.status.isOpen else { return .failing("\(outbox.status)") }
            if case .broker(let reason) = outbox.failure { return .failing(reason) }
            return .ok
        }
        context.health.register("database") {
            if let problem = health.problem { return .failing("\(problem)") }
            do {
                // A stalled disk does not return an error, but the check has a timeout.
                try await database.write(lock: .none) { _ in }
                return .ok
            } catch {
                return .failing("\(error)")
            }
        }
        context.health.register("outbox") {
            let reason: String? =
                switch outbox.failure {
                case .unroutable: "no queue is bound to the exchange"
                case .database(let reason): reason
                case .broker(let reason) where outbox.isFull: reason
                case .broker, nil: nil
                }
            let detail = reason.map { ": \($0)" } ?? ""
            if outbox.isFull { return .failing("full; pending events: \(outbox.backlog)\(detail)") }
            return reason == nil ? .ok : .failing("pending events: \(outbox.backlog)\(detail)")
        }
    }
}
