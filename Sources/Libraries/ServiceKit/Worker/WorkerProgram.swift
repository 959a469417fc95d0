public import Logging
package import RabbitMQ

/// A complete worker program: it consumes the queue of one service and applies each event once.
///
/// ```swift
/// await WorkerProgram(service: "loyalty", summary: "awards points", migrations: [points]) { worker in
///     worker.on(Order.Created.self) { order, tx in
///         try tx.execute(sql: "INSERT INTO points (order_id, points) VALUES (\(order.id), \(order.units))")
///         return .done("Points: +\(order.units)")
///     }
/// }.main()
/// ```
///
/// The program reads its settings, opens the service's database, declares its queues, serves `/health/live`,
/// `/health/ready`, `/metrics` and `/receipts` on its admin port, and stops gracefully. It starts even if the broker is
/// unavailable, and waits for it. If no broker is configured, it uses the broker and the database of a running
/// `orderctl up` (`UP_DIRECTORY`, default `.run`).
public struct WorkerProgram<Settings: Sendable>: Sendable {
    let service: String
    private let summary: String
    private let migrations: [Migration]
    private let readSettings: @Sendable (inout SettingsReader) -> Settings
    private let setUp: @Sendable (Settings, WorkerSetup) async throws -> Void
    /// Whether the service reads ``EndpointMode``. Other services may use its keys for something else.
    package var hasEndpointMode: Bool = false

    /// Describes a worker with settings of its own. Nothing runs yet.
    ///
    /// - Parameters:
    ///   - service: Names the queue, the default database and, followed by `-worker`, the program.
    ///   - summary: What the worker does, for `--help`.
    ///   - migrations: The tables of the service.
    ///   - settings: Reads the service's own settings.
    ///   - setUp: Registers the handlers. If it throws, the program does not start. It can run twice, so it must have no
    ///     other effect that cannot be repeated: before a service joins the SQLite file of another one, it runs on a
    ///     temporary database.
    public init(
        service: String,
        summary: String,
        migrations: [Migration] = [],
        settings: @escaping @Sendable (inout SettingsReader) -> Settings,
        setUp: @escaping @Sendable (Settings, WorkerSetup) async throws -> Void
    ) {
        self.service = service
        self.summary = summary
        self.migrations = migrations
        readSettings = settings
        self.setUp = setUp
    }

    /// Runs until SIGTERM or SIGINT, then finishes the events in progress within `worker.drain` and ends the process.
    public func main() async -> Never {
        await program.main()
    }

    /// Runs like ``main()``. With `--check-settings`, it also calls `check`, which reads the files that the settings
    /// name and changes nothing.
    public func main(checkingFiles check: @escaping @Sendable (Settings, Logger) throws -> Void) async -> Never {
        var program = program
        program.checkFiles = { try check($0.own, $1) }
        await program.main()
    }

    /// Reads the settings, runs a command with them instead of the worker, and ends the process.
    package func main(command: @escaping @Sendable (Settings, Logger) throws -> Void) async -> Never {
        var program: Program<AllSettings> = program
        (program.arguments, program.checkFiles) = (["--check-settings"], { try command($0.own, $1) })
        await program.main()
    }

    struct AllSettings: Sendable {
        var system: RunningSystem?
        var broker: BrokerSettings
        var database: DatabaseLocation
        var connections: Int
        var retention: Duration?
        var worker: WorkerSettings
        var hasDefaultConcurrency: Bool
        var hasDefaultPrefetch: Bool
        var admin: AdminSettings
        var own: Settings

        /// Adapts the defaults of prefetch and concurrency to the handlers.
        func worker(for setup: WorkerSetup) -> WorkerSettings {
            var worker: WorkerSettings = worker
            if setup.jobs != nil { return worker }
            // Each round trip then serves more events, and no other server gets more requests at a time; see
            // `Config/bench scale`.
            if hasDefaultConcurrency, setup.handlers.allSatisfy(\.takesBatches) {
                worker.concurrency = max(worker.concurrency, worker.prefetch / 2)
            }
            guard hasDefaultPrefetch, let useful = setup.usefulConcurrency(standard: worker.concurrency) else {
                return worker
            }
            // An event that waits in this worker cannot go to one that is started later.
            if hasDefaultConcurrency { worker.concurrency = useful }
            worker.prefetch = worker.concurrency
            return worker
        }
    }

    var name: String { "\(service)-worker" }

    var allMigrations: [Migration] { libraryMigrations + migrations }

    /// The names of the migrations that no other service has.
    var ownMigrations: Set<String> {
        Set(migrations.map(\.name)).subtracting((libraryMigrations + [.durableOutcomes]).map(\.name))
    }

    private var libraryMigrations: [Migration] {
        EventReceipts.migrations + [PoisonMessages.migration] + Outbox.migrations + Timers.migrations
            + [RateLimit.migration, Subscriptions.migration, ServerRecord.migration] + HandlerLeases.migrations
            + [.databaseID, ServicePause.migration] + (hasEndpointMode ? [RemovedTypes.migration] : [])
    }

    func runSetUp(
        _ settings: AllSettings,
        database: Database,
        outbox: Outbox,
        keys: APIKeys,
        context: ProgramContext,
        isOffline: Bool = false
    ) async throws -> WorkerSetup {
        let setup = WorkerSetup(
            service: service,
            database: database,
            outbox: outbox,
            keys: keys,
            settings: settings.worker,
            context: context
        )
        setup.isOffline = isOffline
        setup.routes.addReceiptsRoute(database: database)
        try await setUp(settings.own, setup)
        try setup.checkHandlers()
        setup.routes.addDataRoutes(for: setup, hasFilter: settings.worker.filter != nil)
        return setup
    }

    var program: Program<AllSettings> {
        Program(
            name: name,
            summary: summary,
            settings: { allSettings(reading: &$0) },
            // The worker needs a few seconds after `worker.drain` to close its connections.
            shutdownTimeout: { $0.worker.drain + .seconds(15) },
            services: { try await WorkerStart(program: self, settings: $0, context: $1).services() }
        )
    }

    private func allSettings(reading reader: inout SettingsReader) -> AllSettings {
        let system = reader.useRunningSystem(as: service)
        var broker = BrokerSettings(reading: &reader, connectionName: name).namedAfterInstance()
        if !reader.isSet("rabbitmq.url") {
            broker.remedyForRefusedLogin =
                "this worker uses the default URL; start it in the folder of Config/run, or set RABBITMQ_URL"
        }
        return AllSettings(
            system: system,
            broker: broker,
            database: DatabaseLocation(reading: &reader, service: service),
            connections: reader.databaseConnections(),
            retention: reader.dataRetention(),
            worker: hasEndpointMode ? WorkerSettings(readingForEndpoint: &reader) : WorkerSettings(reading: &reader),
            hasDefaultConcurrency: !reader.isSet("worker.concurrency"),
            hasDefaultPrefetch: !reader.isSet("worker.prefetch"),
            admin: AdminSettings(reading: &reader),
            own: readSettings(&reader)
        )
    }
}

extension WorkerProgram where Settings == Void {
    /// Describes a worker without settings of its own. Nothing runs yet.
    public init(
        service: String,
        summary: String,
        migrations: [Migration] = [],
        setUp: @escaping @Sendable (WorkerSetup) async throws -> Void
    ) {
        self.init(
            service: service,
            summary: summary,
            migrations: migrations,
            settings: { _ in },
            setUp: { _, worker in try await setUp(worker) }
        )
    }
}

extension BrokerSettings {
    /// Adds the id of the service's database to the client properties, so that `orderctl doctor` can check that all
    /// workers of a service share one database.
    package func identifying(_ database: DatabaseLocation) -> BrokerSettings {
        var settings = self
        settings.clientProperties["database"] = .string(database.fullDescription)
        settings.clientProperties[Self.databaseIDProperty] = database.identity.map { .string($0) }
        return settings
    }

    package static let databaseIDProperty = "database_id"
}
