import FoundationEssentials
import Logging
import OrderEvents
import RabbitMQ
import ServiceLifecycle

/// The stages in which a ``WorkerProgram`` prepares its services. None of them needs the broker.
struct WorkerStart<Settings: Sendable> {
    let program: WorkerProgram<Settings>
    let settings: WorkerProgram<Settings>.AllSettings
    let context: ProgramContext

    private var service: String { program.service }
    private var logger: Logger { context.logger }
    private var hasFilter: Bool { settings.worker.filter != nil }

    /// The services start in the order of the result, and stop in the reverse order.
    func services() async throws -> [any Service] {
        settings.system?.logUse(broker: settings.broker, database: settings.database, to: logger)
        let database: Database = try await openDatabase()
        let databaseID = try await DatabaseID(of: service, in: database)
        var broker: BrokerSettings = settings.broker.identifying(settings.database)
        broker.sharedValue = databaseID.value
        let outbox = Outbox(database, broker: broker.named("events"), metrics: context.metrics, logger: logger)
        let folder: InstanceFolder? =
            settings.system.map { InstanceFolder(in: $0.directory) } ?? .standalone(broker: settings.broker)
        let setup: WorkerSetup = try await registerHandlers(database: database, outbox: outbox, folder: folder)
        let compared: [String: String] = try await compareWithOtherWorkers(setup, in: folder)
        let (leases, firstStart) = try await acquireLeases(setup)
        let consuming: BrokerSettings = broker.forConsumer(compared: compared, firstStart: firstStart)
        let worker: Worker = try await makeWorker(setup, broker: consuming, leases: leases)
        let bindings: TypeBindings? = setup.jobs.map { TypeBindings(of: worker, $0, leases: leases, broker: broker) }
        let pauses = PauseWatch(worker, breakers: setup.breakers, metrics: context.metrics)
        pauses.addRoute(to: setup.routes)
        let admin: AdminServer = makeAdminServer(setup, worker: worker, outbox: outbox, folder: folder)
        let deadline = DeadlineService(
            watchdog: setup.watchdog,
            deadline: settings.worker.deadline,
            worker: worker,
            logger: logger
        )
        let services: [(any Service)?] = [
            DatabaseService(database: database), databaseID, makeRetention(setup),
            RecoveryService(breakers: setup.breakers),
            SharedFile(subscriptions: setup.subscriptions, hasFilter: hasFilter, database: database, logger: logger),
            leases, firstStart, bindings, pauses, admin, outbox, deadline, worker,
        ]
        return services.compactMap(\.self)
    }

    private func openDatabase() async throws -> Database {
        try await SharedFile.checkBeforeJoining(
            settings.database,
            as: service,
            migrations: program.ownMigrations,
            hasFilter: hasFilter,
            handledTypes: { try? await handledTypes() }
        )
        try await DatabaseID.checkNewDatabase(of: service, at: settings.database, broker: settings.broker)
        let database = try await Database.openAtStart(
            settings.database,
            migrations: program.allMigrations,
            connections: settings.connections,
            logger: logger
        )
        database.addMetrics(to: context.metrics)
        return database
    }

    /// Returns the event types that the service handles, without changing its database. Only the service's setup
    /// registers the handlers, and the setup needs the tables, so it runs on a temporary database.
    private func handledTypes() async throws -> [String] {
        let folder: URL = URL.temporaryDirectory.appending(path: "\(program.name)-\(UUIDv7.next())")
        defer { try? FileManager.default.removeItem(at: folder) }
        let database = try Database.open(.sqlite(path: "\(folder.path)/trial.db"), migrations: program.allMigrations)
        defer { database.close() }
        let context = ProgramContext(name: program.name, logger: .silent)
        let outbox = Outbox(database, broker: settings.broker, metrics: context.metrics, logger: .silent)
        return
            try await program
            .runSetUp(settings, database: database, outbox: outbox, keys: .open, context: context, isOffline: true)
            .subscriptions.handled
    }

    /// Completes the API keys, and then runs the service's setup. The keys come first because the setup adds the HTTP routes.
    private func registerHandlers(
        database: Database,
        outbox: Outbox,
        folder: InstanceFolder?
    ) async throws -> WorkerSetup {
        var keys: APIKeys = settings.admin.keys
        if settings.system == nil, settings.admin.port != nil { folder?.addKey(to: &keys, host: settings.admin.host) }
        return try await database.runAtStart(storing: "a new product or other data") {
            try await program.runSetUp(settings, database: database, outbox: outbox, keys: keys, context: context)
        }
    }

    /// Returns the values that all workers of the service should share. Throws if the service refuses to start beside
    /// another worker of this machine.
    private func compareWithOtherWorkers(
        _ setup: WorkerSetup,
        in folder: InstanceFolder?
    ) async throws -> [String: String] {
        setup.compareWithOtherWorkers("worker.filter", settings.worker.filter?.expression, isSecret: true)
        let values: [String: String] = try await setup.comparedSettings.published(by: setup.database)
        guard let folder, let check = setup.checkLocalWorker else { return values }
        let process: ProcessInfo = .processInfo
        let isSupervised: Bool = settings.system != nil || process.isContainer || process.isDebianPackage
        for worker in await folder.workers(of: service, database: settings.database) { try check(worker, isSupervised) }
        if settings.admin.port != nil { folder.share(values, of: service, database: settings.database) }
        return values
    }

    /// Stores which types this worker handles. `firstStart` is nil unless it is the first worker of a new service.
    private func acquireLeases(_ setup: WorkerSetup) async throws -> (HandlerLeases, firstStart: SubscriptionStart?) {
        let removals: HandlerLeases.Removals? = setup.jobs == nil ? nil : RemovedTypes.removals(of: service)
        let leases = HandlerLeases(setup.subscriptions, removals: removals, database: setup.database, logger: logger)
        let stored: ClosedRange<Timestamp>? = try await setup.database.runAtStart(storing: "a new handler") {
            try await leases.acquire()
        }
        guard let stored else { return (leases, nil) }
        let types: [String] = setup.subscriptions.handled
        let creation = QueueCreation(of: service)
        return (leases, SubscriptionStart(types: types, stored: stored, creation: creation, database: setup.database))
    }

    private func makeWorker(_ setup: WorkerSetup, broker: BrokerSettings, leases: HandlerLeases) async throws -> Worker
    {
        let adapted: WorkerSettings = settings.worker(for: setup)
        setup.shareHandlers(adapted.concurrency)
        var definition = WorkerDefinition(service: service, setup, leases: leases)
        definition.pause = try await setup.database.runAtStart(storing: "nothing") {
            try await ServicePause.read(of: service, in: setup.database)
        }
        return Worker(
            definition,
            settings: adapted,
            broker: broker,
            database: setup.database,
            metrics: context.metrics,
            logger: logger
        )
    }

    /// Completes the health checks and the routes with those parts that need the worker.
    private func makeAdminServer(
        _ setup: WorkerSetup,
        worker: Worker,
        outbox: Outbox,
        folder: InstanceFolder?
    ) -> AdminServer {
        setup.health.register("broker") { worker.brokerHealth }
        setup.health.register("running_handler") { [watchdog = setup.watchdog] in watchdog.health }
        setup.health.register("outbox") { outbox.failure.map { .failing("events are not published: \($0)") } ?? .ok }
        setup.health.register("database") { [database = setup.database, databaseGuard = setup.databaseGuard] in
            databaseGuard.health == .ok ? await database.health() : databaseGuard.health
        }
        setup.routes.addLiveJobRoutes(for: setup, worker: worker, name: settings.broker.consumerTag)
        return AdminServer(
            settings.admin,
            router: setup.routes,
            health: context.health,
            metrics: context.metrics,
            logger: logger,
            onListening: { folder?.register(service, host: settings.admin.host, port: $0, logger: logger) }
        )
    }

    private func makeRetention(_ setup: WorkerSetup) -> DataRetention {
        DataRetention(
            setup.database,
            tables: setup.expiringTables,
            period: settings.retention,
            metrics: context.metrics,
            logger: logger
        )
    }
}

extension BrokerSettings {
    /// Adds the client properties that `orderctl` reads from the worker's connection, and reports the creation of the
    /// queue to `firstStart`.
    fileprivate func forConsumer(compared: [String: String], firstStart: SubscriptionStart?) -> BrokerSettings {
        var settings = self
        for (key, value) in compared { settings.clientProperties[Self.settingPropertyPrefix + key] = .string(value) }
        settings.queueCreation = firstStart?.creation
        return settings
    }
}
