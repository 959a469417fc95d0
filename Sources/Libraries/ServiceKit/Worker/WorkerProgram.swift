internal import FoundationEssentials
internal import Hummingbird
public import Logging
internal import OrderEvents
package import RabbitMQ
internal import ServiceLifecycle
internal import Synchronization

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
    private let service: String
    private let summary: String
    private let migrations: [Migration]
    private let readSettings: @Sendable (inout SettingsReader) -> Settings
    private let setUp: @Sendable (Settings, WorkerSetup) async throws -> Void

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
            // Each round trip then serves more events, and no other server gets more requests at a time; see
            // `Config/bench scale`.
            if hasDefaultConcurrency, setup.handlers.count == setup.batchHandlerCount {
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

    private var libraryMigrations: [Migration] {
        EventReceipts.migrations + [PoisonMessages.migration] + Outbox.migrations + Timers.migrations
            + [RateLimit.migration, Subscriptions.migration, ServerRecord.migration] + HandlerLeases.migrations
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
            deadline: settings.worker.deadline,
            context: context
        )
        setup.isOffline = isOffline
        setup.addReceiptsRoute()
        try await setUp(settings.own, setup)
        try setup.checkHandlers()
        setup.addDataRoutes(hasFilter: settings.worker.filter != nil)
        return setup
    }

    var program: Program<AllSettings> {
        Program(
            name: name,
            summary: summary,
            settings: { allSettings(reading: &$0) },
            // The worker needs a few seconds after `worker.drain` to close its connections.
            shutdownTimeout: { $0.worker.drain + .seconds(15) },
            services: { try await services($0, $1) }
        )
    }

    private func allSettings(reading reader: inout SettingsReader) -> AllSettings {
        AllSettings(
            system: reader.useRunningSystem(as: service),
            broker: BrokerSettings(reading: &reader, connectionName: name).namedAfterInstance(),
            database: DatabaseLocation(reading: &reader, service: service),
            connections: reader.databaseConnections(),
            retention: reader.dataRetention(),
            worker: WorkerSettings(reading: &reader),
            hasDefaultConcurrency: !reader.isSet("worker.concurrency"),
            hasDefaultPrefetch: !reader.isSet("worker.prefetch"),
            admin: AdminSettings(reading: &reader),
            own: readSettings(&reader)
        )
    }

    private func services(_ settings: AllSettings, _ context: ProgramContext) async throws -> [any Service] {
        let logger: Logger = context.logger
        settings.system?.logUse(broker: settings.broker, database: settings.database, to: logger)
        let shared: [Migration] = libraryMigrations + [.databaseID, .durableOutcomes]
        try await SharedFile.checkBeforeJoining(
            settings.database,
            as: service,
            migrations: Set(migrations.map(\.name)).subtracting(shared.map(\.name)),
            hasFilter: settings.worker.filter != nil,
            handledTypes: { try? await handledTypes(settings) }
        )
        let database = try await Database.openAtStart(
            settings.database,
            migrations: allMigrations,
            connections: settings.connections,
            logger: logger
        )
        database.addMetrics(to: context.metrics)
        var broker = settings.broker.identifying(settings.database)
        let outbox = Outbox(database, broker: broker.named("events"), metrics: context.metrics, logger: logger)
        let folder: InstanceFolder? =
            settings.system.map { InstanceFolder(in: $0.directory) } ?? .standalone(broker: settings.broker)
        var keys: APIKeys = settings.admin.keys
        if settings.system == nil, settings.admin.port != nil { folder?.addKey(to: &keys, host: settings.admin.host) }
        let setup: WorkerSetup = try await database.runAtStart(storing: "a new product, database id or other data") {
            try await runSetUp(settings, database: database, outbox: outbox, keys: keys, context: context)
        }
        for (key, value) in try await compareSettings(settings, setup, in: folder) {
            broker.clientProperties[BrokerSettings.settingPropertyPrefix + key] = .string(value)
        }
        let leases = HandlerLeases(setup.subscriptions, database: database, logger: logger)
        let firstStart: ClosedRange<Timestamp>? = try await database.runAtStart(storing: "a new handler") {
            try await leases.acquire()
        }
        let subscriptionStart: SubscriptionStart? = firstStart.map {
            SubscriptionStart(
                types: setup.subscriptions.handled,
                stored: $0,
                creation: QueueCreation(of: service),
                database: database
            )
        }
        broker.queueCreation = subscriptionStart?.creation
        broker.clientProperties[BrokerSettings.awaitedTypesProperty] =
            .string(setup.subscriptions.awaited.joined(separator: ","))
        setup.shareHandlers(settings.worker(for: setup).concurrency)
        let worker = Worker(
            WorkerDefinition(service: service, setup, leases: leases),
            settings: settings.worker(for: setup),
            broker: broker,
            database: database,
            metrics: context.metrics,
            logger: logger
        )
        addHealthChecks(worker, outbox, setup)
        LiveJobRoutes(
            service: service,
            name: broker.consumerTag,
            worker: worker,
            attempts: setup.attempts,
            breakers: setup.breakers,
            durableOutcomes: setup.durableOutcomes,
            database: database
        )
        .add(to: setup.routes)
        setup.conflictCheck.conflict.withLock { $0 = { worker.databaseConflict } }
        let admin = AdminServer(
            settings.admin,
            router: setup.routes,
            health: context.health,
            metrics: context.metrics,
            logger: logger,
            onListening: { folder?.register(service, host: settings.admin.host, port: $0, logger: logger) }
        )
        let retention = DataRetention(
            database,
            tables: setup.expiringTables,
            period: settings.retention,
            metrics: context.metrics,
            logger: logger
        )
        let deadline: DeadlineService = DeadlineService(
            watchdog: setup.watchdog,
            deadline: settings.worker.deadline,
            worker: worker,
            logger: logger
        )
        let recovery: RecoveryService = RecoveryService(breakers: setup.breakers)
        let sharedFile = SharedFile(
            subscriptions: setup.subscriptions,
            hasFilter: settings.worker.filter != nil,
            database: database,
            logger: logger
        )
        // They stop in the reverse order.
        let services: [(any Service)?] = [
            DatabaseService(database: database), retention, recovery, sharedFile, leases, subscriptionStart, admin,
            outbox, deadline, worker,
        ]
        return services.compactMap(\.self)
    }

    /// Returns the values that all workers of the service should share.
    private func compareSettings(
        _ settings: AllSettings,
        _ setup: WorkerSetup,
        in folder: InstanceFolder?
    ) async throws -> [String: String] {
        setup.compareWithOtherWorkers("worker.filter", settings.worker.filter?.expression, isSecret: true)
        let values: [String: String] = try await setup.comparedSettings.published(by: setup.database)
        guard let folder, let check = setup.checkLocalWorker else { return values }
        let process: ProcessInfo = .processInfo
        for worker in await folder.workers(of: service, database: settings.database) {
            try check(worker, settings.system != nil || process.isContainer || process.isDebianPackage)
        }
        if settings.admin.port != nil { folder.share(values, of: service, database: settings.database) }
        return values
    }

    /// Runs the setup on a temporary database, because only the setup registers the handlers, and it needs the tables.
    private func handledTypes(_ settings: AllSettings) async throws -> [String] {
        let folder: URL = URL.temporaryDirectory.appending(path: "\(name)-\(UUIDv7.next())")
        defer { try? FileManager.default.removeItem(at: folder) }
        let database: Database = try .open(.sqlite(path: "\(folder.path)/trial.db"), migrations: allMigrations)
        defer { database.close() }
        let context = ProgramContext(name: name, logger: .silent)
        let outbox = Outbox(database, broker: settings.broker, metrics: context.metrics, logger: .silent)
        return try await runSetUp(
            settings,
            database: database,
            outbox: outbox,
            keys: .open,
            context: context,
            isOffline: true
        )
        .subscriptions.handled
    }

    private func addHealthChecks(_ worker: Worker, _ outbox: Outbox, _ setup: WorkerSetup) {
        setup.health.register("broker") { worker.brokerHealth }
        setup.health.register("running_handler") { [watchdog = setup.watchdog] in watchdog.health }
        setup.health.register("outbox") { outbox.failure.map { .failing("events are not published: \($0)") } ?? .ok }
        setup.health.register("database") { [database = setup.database, databaseGuard = setup.databaseGuard] in
            databaseGuard.health == .ok ? await database.health() : databaseGuard.health
        }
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
