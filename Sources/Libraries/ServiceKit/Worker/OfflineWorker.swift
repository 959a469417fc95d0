package import Hummingbird
package import Logging
package import OrderEvents
package import RabbitMQ
import Synchronization

/// The handlers and routes of a worker on its database, without a broker or an HTTP server; for `ServiceKitTesting`.
package final class OfflineWorker: Sendable {
    private static let key: String = "offline"

    package let database: Database
    package let context: ProgramContext
    package let expiringTables: [DataRetention.Table]
    package let mailer: Mailer?
    private let handlers: [EventHandler]
    private let repeatingTimers: [RepeatingTimer]
    /// The milliseconds of all calls of ``advance(by:)``.
    private let skipped: Atomic<Int64> = Atomic(0)
    private let responder: RouterResponder<ServiceRequestContext>

    /// - Parameter location: Nil uses the setting `database.url`.
    package init<Settings>(
        _ program: WorkerProgram<Settings>,
        settings: [String: String],
        location: DatabaseLocation?,
        repeatsWrites: Bool,
        logger: Logger?
    ) async throws {
        // With a broker in its settings, a worker does not look for a running system. Nothing connects to it.
        let flags = settings.merging(["rabbitmq.url": "amqp://127.0.0.1:1/"]) { $1 }
            .map { "--\(CommandLineFlags.name(of: $0))=\($1)" }
        let sources = SettingsSources(program: program.name, arguments: flags, environment: [:])
        let (all, _, _, reader) = program.program.readSettings(from: sources)
        try reader.finish()
        context = ProgramContext(name: program.name, logger: logger)
        let opened = try await Database.openAtStart(
            location ?? all.database,
            migrations: program.allMigrations,
            connections: all.connections,
            logger: .silent
        )
        database = repeatsWrites ? opened.repeatingWrites() : opened
        var keys = APIKeys.open
        keys.addOperator(key: Self.key)
        let outbox = Outbox(database, broker: all.broker, metrics: context.metrics, logger: context.logger)
        let setup = try await program.runSetUp(
            all,
            database: database,
            outbox: outbox,
            keys: keys,
            context: context,
            isOffline: true
        )
        setup.routes.addOperatorRoutes(health: context.health, metrics: context.metrics)
        handlers = setup.handlers
        repeatingTimers = setup.repeatingTimers
        mailer = setup.mailer
        expiringTables = setup.expiringTables
        responder = setup.routes.buildResponder()
    }

    package func handle(_ event: StoredEvent, attempt: Int) async throws(UndecodableEvent) -> HandlerResult {
        try await handle(event.message(exchange: "").properties, body: event.body, attempt: attempt)
    }

    package func handle(
        _ properties: MessageProperties,
        body: [UInt8],
        attempt: Int
    ) async throws(UndecodableEvent) -> HandlerResult {
        var properties = properties
        properties.headers[RetryHeaders.attempt] = .int64(Int64(attempt - 1))
        let delivery = Delivery(
            tag: DeliveryTag(epoch: 1, number: 1),
            wasRedelivered: false,
            exchange: "",
            routingKey: "",
            properties: properties,
            body: body
        )
        let event = try EventEnvelope(delivery)
        let handler =
            handlers.first { $0.eventType == event.type } ?? handlers.first { $0.eventType == EventEnvelope.anyType }
        guard let handler else {
            throw UndecodableEvent("the worker has no handler for \(event.type)")
        }
        return try await handler.handle(EventContext(envelope: event)).result
    }

    /// Handles the timers that are due within a time, in their order, and moves the others closer by that time.
    package func advance(by duration: Duration) async throws -> [HandlerResult] {
        var (results, remaining): ([HandlerResult], Int64) = ([], max(0, duration.milliseconds))
        while true {
            let (row, step) = try await database.write { [self, remaining] tx in
                for timer in repeatingTimers {
                    try timer.storeNext(after: .now, skipped: skipped.load(ordering: .relaxed), in: tx)
                }
                return try Self.takeTimer(within: remaining, in: tx)
            }
            skipped.add(step, ordering: .relaxed)
            guard let row else { return results }
            remaining -= step
            let (id, message) = (try row.text("id"), try Timers.message(row, service: "test"))
            let result = try await handle(message.properties, body: message.body, attempt: 1)
            if case .deadLetter = result {
                try await database.write { try $0.enqueue(sql: "DELETE FROM event_timers WHERE id = \(id)") }
            }
            results.append(result)
            guard results.count < 100_000 else { throw UndecodableEvent("the timers schedule each other endlessly") }
        }
    }

    /// Without a further timer, it lets those that have failed wait for the next call.
    private static func takeTimer(within milliseconds: Int64, in tx: Transaction) throws -> (Row?, step: Int64) {
        let now = Timestamp.now.milliseconds
        let row =
            try tx.query(
                sql: """
                    SELECT \(unescaped: Timers.columns) FROM event_timers WHERE send_ms <= \(now + milliseconds)
                    ORDER BY send_ms, type, key LIMIT 1
                    """
            )
            .first
        let step = try row.map { max(0, try $0.integer("due_ms") - now) } ?? milliseconds
        try tx.enqueue(sql: "UPDATE event_timers SET due_ms = due_ms - \(step), send_ms = send_ms - \(step)")
        if let id = try row?.text("id") {
            try tx.enqueue(sql: "UPDATE event_timers SET send_ms = NULL WHERE id = \(id)")
        } else {
            try tx.enqueue(sql: "UPDATE event_timers SET send_ms = due_ms WHERE send_ms IS NULL")
        }
        return (row, step)
    }

    /// The events that wait for the broker, in the order of their causes' ids.
    package func published() async throws -> [StoredEvent] {
        try await database.read { transaction in
            try transaction.query(sql: "SELECT events.* FROM outbox JOIN events ON id = event_id ORDER BY id")
                .map { try StoredEvent(row: $0) }
        }
    }

    /// Calls a route with the operator's key.
    package func respond(to request: Request) async throws -> Response {
        var head = request.head
        head.headerFields[.authorization] = "Bearer \(Self.key)"
        let request = Request(head: head, body: request.body)
        let requestContext = ServiceRequestContext(logger: context.logger)
        do {
            return try await responder.respond(to: request, context: requestContext)
        } catch let error as any HTTPResponseError {
            return try error.response(from: request, context: requestContext)
        }
    }
}
