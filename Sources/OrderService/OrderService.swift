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
///                                                    └──▶ DelayedEvents ──▶ DelayedEventRelay ──▶ Outbox
///     GET /orders/{id} ◀── JourneyStore ◀── OutcomeConsumer ◀── orders.outcomes ◀── workers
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
        let service = OrderEvents.orderService
        try await DatabaseID.checkNewDatabase(of: service, at: settings.database, broker: settings.broker)
        let database = try await Database.openAtStart(
            settings.database,
            migrations: OrderSchema.migrations,
            // A customer waits for the response.
            lockTimeout: .seconds(2),
            connections: settings.databaseConnections,
            logger: logger
        )
        var databaseID = try await DatabaseID(of: service, in: database)
        databaseID.storedData = { await unpublishedData(in: database) }
        if settings.eventTypes.countsPayments {
            try await database.runAtStart(storing: "the state of payments") {
                try await Payments.start(database, logger: logger)
            }
            context.metrics.addPaymentMetrics(database)
        }
        let databaseHealth = DatabaseHealth(logger: logger)
        let published: (order: Bool, event: Bool) = try await database.runAtStart(storing: "its data") {
            try await hasPublished(database)
        }
        let loss = BrokerLoss(database: database, hasPublished: published.event, logger: logger)
        loss.addMetric(to: context.metrics)
        var settings: OrderServiceSettings = settings
        settings.broker.topologyWatch = loss.watch
        settings.broker.sharedValue = databaseID.value
        let outbox = try await openOutbox(
            settings,
            declaring: published.order ? [] : MainQueues.topologies(database),
            database: database,
            health: databaseHealth,
            loss: loss,
            context
        )
        context.health.addOrderChecks(outbox: outbox, database: database, health: databaseHealth)
        context.metrics.addOrderMetrics(outbox: outbox, limit: settings.outboxLimit)
        database.addMetrics(to: context.metrics)

        let journeys = JourneyStore(database, metrics: context.metrics)
        // Clients that follow orders must leave connections for new orders.
        let streams = JourneyStreams(database, limit: max(1, settings.limits.connections / 2), metrics: context.metrics)
        let folder: InstanceFolder? = .standalone(broker: settings.broker)
        var keys: APIKeys = settings.keys
        folder?.addKey(to: &keys, host: settings.host)
        let router = Router.orderService(
            orders: OrderRoutes(
                store: OrderStore(database, outbox: outbox, health: databaseHealth),
                journeys: journeys,
                streams: streams,
                defaultCurrency: settings.currency,
                eventTypes: settings.eventTypes,
                metrics: context.metrics
            ),
            database: database,
            outbox: outbox,
            keys: keys,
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
            rootHint:
                "This is the order service: POST /orders places an order, /openapi.yaml describes all routes, and "
                + "/health/ready shows whether the service works.",
            limits: settings.limits,
            logger: logger,
            onListening: { [host = settings.host] in
                folder?.register(service, host: host, port: $0, logger: logger)
            }
        )
        let consumer: Worker = OutcomeConsumer(database: database, outbox: outbox, journeys: journeys)
            .worker(settings, context)
        // They stop in the reverse order: first the server, so that no order arrives without a database.
        return [
            DatabaseService(database: database), databaseID, outbox,
            Retention(
                events: events,
                journeys: journeys,
                period: settings.retention,
                metrics: context.metrics,
                logger: logger
            ),
            DataRetention(
                database,
                tables: [OrderSchema.expiringOrders],
                period: settings.dataRetention,
                metrics: context.metrics,
                logger: logger
            ),
            DelayedEventRelay(
                database: database,
                outbox: outbox,
                outboxLimit: settings.outboxLimit,
                types: settings.eventTypes,
                journeys: journeys,
                metrics: context.metrics,
                logger: logger
            ),
            consumer, server, streams,
        ]
    }

    private static func hasPublished(_ database: Database) async throws -> (order: Bool, event: Bool) {
        try await database.read(timeout: .seconds(10)) { tx in
            func hasPublishedRow(in table: SQLStatement, id: SQLStatement) throws -> Bool {
                let unpublished: SQLStatement = "SELECT 1 FROM outbox WHERE outbox.event_id = \(sql: table).\(sql: id)"
                return try tx.queryOne(
                    sql: "SELECT 1 FROM \(sql: table) WHERE NOT EXISTS (\(sql: unpublished)) LIMIT 1"
                ) != nil
            }
            // An order outlives its event.
            let order: Bool = try hasPublishedRow(in: "orders", id: "event_id")
            return (order, try order || hasPublishedRow(in: "events", id: "id"))
        }
    }

    /// What the service has accepted before it could compare its database with the broker's record.
    private static func unpublishedData(in database: Database) async -> [String] {
        let types: [(String, Int)]? = try? await database.read(timeout: .seconds(10)) {
            try $0.query(
                sql: "SELECT type, COUNT(*) FROM outbox JOIN events ON id = event_id GROUP BY type",
                as: (String, Int).self
            )
        }
        let advice = "Keep it, and see \"A program exits because of its database\" in Troubleshooting.md."
        guard let types else { return ["It is unknown whether this database holds unpublished orders. \(advice)"] }
        guard !types.isEmpty else { return [] }
        let orders = types.first { $0.0 == Order.Created.eventType }?.1 ?? 0
        let others = types.map(\.1).reduce(0, +) - orders
        let counts = "\(orders) \(orders == 1 ? "order" : "orders")" + (others > 0 ? " and other events" : "")
        return ["This database holds \(counts) that no service has received. \(advice)"]
    }

    private static func openOutbox(
        _ settings: OrderServiceSettings,
        declaring mainQueues: [Topology],
        database: Database,
        health: DatabaseHealth,
        loss: BrokerLoss,
        _ context: ProgramContext
    ) async throws -> Outbox {
        let logger: Logger = context.logger
        var broker: BrokerSettings = settings.broker
        broker.optionalTopologies = mainQueues
        let outbox = Outbox(
            database,
            broker: broker,
            // A payment without an order must reach the service's own queue, even before its consumer has connected.
            topology: settings.eventTypes.countsPayments
                ? .orderService(retry: settings.retry, types: settings.eventTypes.external) : .sharedExchanges,
            limit: settings.outboxLimit,
            keepsHistory: true,
            metrics: context.metrics,
            logger: logger,
            isHeld: { await loss.holdsOutbox() },
            unwanted: { try await ServiceRecords.unwanted($0, in: database) },
            onPublished: {
                loss.watch.markUsed()
                logPublished($0, logger)
            },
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
}
