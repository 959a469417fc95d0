internal import Curl
public import Hummingbird
public import Logging
public import OrderEvents
internal import RabbitMQ
internal import ServiceLifecycle

/// Registers the handlers of a worker, and provides what they need.
public final class WorkerSetup {
    private(set) var transactional: TransactionalHandlers
    /// Before their defaults are adapted to the handlers.
    package let workerSettings: WorkerSettings
    let attempts: RunningAttempts
    private(set) var handlers: [EventHandler] = []
    private var prefetchLimit: Int?
    private(set) var durableOutcomes: DurableOutcomes?
    private(set) var expiringTables: [DataRetention.Table] = [
        DataRetention.Table("event_receipts", id: "event_id"),
        DataRetention.Table("possible_poison_messages", id: "event_id"),
    ]
    private(set) var erasers: [@Sendable ([String], Transaction) throws -> Void] = []
    private(set) var customerErasers: [ErasedCustomer.Eraser] = []
    var repeatingTimers: [RepeatingTimer] = []
    /// Calls that prevent the start.
    var mistakes: [String] = []
    private var optionalTypes: Set<String> = []
    /// Their handlers decide themselves whether they write receipts.
    private(set) var typesWithoutReceipts: [String] = []
    private(set) var breakers: [CircuitBreaker] = []
    /// By the breaker, or else the rate limit, that their handlers share.
    private var servers: [ObjectIdentifier: ExternalServer] = [:]
    /// Set by ``mailer(_:)``.
    var mailer: Mailer?
    /// True in a `TestWorker`, and in the trial run before a service joins a shared SQLite file. Calls then wait neither for
    /// rate limits nor for other events, and the mailer records its emails instead of sending them.
    var isOffline: Bool = false
    var comparedSettings: ComparedSettings = ComparedSettings()
    /// Runs for each other worker before this one consumes. If it throws, the program does not start, so it must not throw if
    /// `orderctl up`, the package's units or Docker Compose supervise the system.
    package var checkLocalWorker: ((LocalWorker, _ isSupervised: Bool) throws -> Void)?
    package var barrier: DeliveryBarrier?
    /// Nil unless `endpoint.mode` is `jobs`.
    private(set) var jobs: HTTPJobs?

    var service: String { transactional.service }
    var watchdog: HandlerWatchdog { transactional.watchdog }
    var permitsRepeats: Bool { transactional.permitsRepeats }

    var subscriptions: Subscriptions {
        Subscriptions(
            service: transactional.service,
            handled: handlers.map(\.eventType),
            optional: optionalTypes,
            isJobsMode: jobs != nil
        )
    }

    var record: ServiceRecord {
        ServiceRecord(
            version: ProgramVersion.text,
            types: subscriptions.handled,
            awaited: subscriptions.awaited,
            hasTimers: handlers.contains { $0.eventType.hasPrefix("\(transactional.service).") },
            hasErasure: !erasers.isEmpty || !customerErasers.isEmpty,
            isJobsMode: jobs != nil
        )
    }

    /// The service's own database, with all migrations applied.
    public let database: Database
    /// The program's logger.
    public let logger: Logger
    /// Lets a handler of ``onExternalWithoutReceipt(_:_:)`` wait while the database is unavailable, as other handlers do.
    public let databaseGuard: DatabaseGuard
    /// The metrics behind `/metrics`.
    public let metrics: PrometheusRegistry
    /// The checks behind `/health/ready`.
    public let health: HealthRegistry
    /// The routes of the admin HTTP server. If `http.keys` is set, they need a key with the scope `admin`; methods other
    /// than `GET` always do.
    public let routes: Router<ServiceRequestContext>

    init(
        service: String,
        database: Database,
        outbox: Outbox,
        keys: APIKeys,
        settings: WorkerSettings,
        context: ProgramContext
    ) {
        workerSettings = settings
        attempts = RunningAttempts(deadline: settings.deadline)
        routes = Router(keys: keys, metrics: context.metrics)
        self.database = database
        logger = context.logger
        metrics = context.metrics
        health = context.health
        databaseGuard = DatabaseGuard(logger: context.logger, metrics: context.metrics)
        transactional = TransactionalHandlers(
            service: service,
            database: database,
            databaseGuard: databaseGuard,
            outbox: outbox
        )
    }

    /// Handles one type of event whose effect is in the service's database.
    ///
    /// The handler runs in a transaction. `done` and `rejected` commit its writes together with a receipt, so each
    /// event takes effect once, however often it is delivered; for a repeated delivery, the worker uses the same result
    /// and does not run the handler. Other results, and errors, roll the writes back. While the database is
    /// unavailable, events wait in the queue.
    ///
    /// No other handler of the service writes at the same time, in any instance. If the handler runs for longer than
    /// `worker.deadline`, the attempt fails, and the process ends.
    ///
    /// - Parameters:
    ///   - type: The events to handle.
    ///   - handle: Must not block, and may run more than once before the commit. Use `Transaction.onCommit` for
    ///     logging and counting.
    public func on<Event: EventPayload>(
        _ type: Event.Type,
        _ handle: @escaping @Sendable (Event, Transaction) throws -> HandlerResult
    ) {
        handlers.append(transactional.single(type) { event, transaction, _ in try handle(event, transaction) })
    }

    /// Like ``on(_:_:)``, but on PostgreSQL, events with different keys are handled at the same time, in all instances.
    ///
    /// Events with the same key, whatever their type, are handled one at a time, though not in a certain order.
    /// Handlers without a key still run alone.
    ///
    /// - Parameters:
    ///   - type: The events to handle.
    ///   - key: Names the data that the handler reads and writes, such as a customer. For nil, only repeated deliveries
    ///     of the event wait for each other.
    ///   - handle: As in ``on(_:_:)``. It can run on several threads at the same time.
    public func on<Event: EventPayload>(
        _ type: Event.Type,
        key: @escaping @Sendable (Event) -> String?,
        _ handle: @escaping @Sendable (Event, Transaction) throws -> HandlerResult
    ) {
        on(type, key: key) { event, transaction, _ in try handle(event, transaction) }
    }

    /// Like ``on(_:_:)`` or, with a key, like the method above; the handler also receives the event's id and attempt.
    public func on<Event: EventPayload>(
        _ type: Event.Type,
        key: (@Sendable (Event) -> String?)? = nil,
        _ handle: @escaping @Sendable (Event, Transaction, EventContext) throws -> HandlerResult
    ) {
        handlers.append(transactional.single(type, key: key, handle))
    }

    /// Like ``on(_:_:)``, but the handler receives all waiting events of the type, so that it can read and write their
    /// rows with a few statements.
    ///
    /// A batch has 1 to 256 events, at most `worker.concurrency`, and about 1 MiB at most. None of them has been applied
    /// before. One event does not affect the others: if its result is neither `done` nor `rejected`, the writes are
    /// rolled back and the handler runs again, without that event and then with it alone. After an error, the handler runs with each half of the batch,
    /// until the error concerns one event.
    ///
    /// - Parameters:
    ///   - type: The events to handle.
    ///   - handle: Returns one result for each event, in the same order. Must not block, and may run more than
    ///     once before the commit.
    public func onBatch<Event: EventPayload>(
        _ type: Event.Type,
        _ handle: @escaping @Sendable ([BatchedEvent<Event>], Transaction) throws -> [HandlerResult]
    ) {
        handlers.append(transactional.batch(type, handle))
    }

    /// Like `onBatch(_:_:)`, but `done` and `rejected` reach the order service even after a crash. A service can have
    /// one such handler, and needs `Migration.durableOutcomes`.
    public func onBatchReportingDurably<Event: EventPayload>(
        _ type: Event.Type,
        _ handle: @escaping @Sendable ([BatchedEvent<Event>], Transaction) throws -> [HandlerResult]
    ) {
        if durableOutcomes != nil { mistakes.append("only one handler can report durably") }
        durableOutcomes = DurableOutcomes(eventType: type.eventType, database: database)
        handlers.append(transactional.batch(type, durableOutcomes: durableOutcomes, handle))
    }

    /// Handles one type of event whose effect is outside the database, such as a payment.
    ///
    /// `done` and `rejected` are stored in a receipt, together with what the handler has published and stored through
    /// its context. An event with a receipt does not run the handler again. Until then, a crash, a timeout or a second
    /// delivery can repeat the handler, so send `context.eventID` to the other server as an idempotency key. After
    /// SIGTERM, no further handler starts.
    ///
    /// The handler may block its thread. If it then outlives its timeout, the event's retry does not run in this process
    /// until the handler has returned, or has run for `worker.deadline`.
    ///
    /// - Parameters:
    ///   - type: The events to handle.
    ///   - timeout: After this time, the handler is cancelled and the event is retried. Keep it below 20 minutes,
    ///     because RabbitMQ closes the channel of a worker that holds a message for 30.
    ///   - breaker: The server that the handler calls. Without it, the handler gets a breaker of its own, which reacts
    ///     only to ``CallFailure``.
    ///   - handle: Throws ``CallFailure`` if the server does not accept its call. Another error causes a retry.
    public func onExternal<Event: EventPayload>(
        _ type: Event.Type,
        timeout: Duration,
        breaker: CircuitBreaker? = nil,
        _ handle: @escaping @Sendable (Event, ExternalContext) async throws -> HandlerResult
    ) {
        onExternal(type, timeout: timeout, breaker: breaker, limit: nil, handle)
    }

    /// Like ``onExternal(_:timeout:breaker:_:)``, but each run of the handler waits for its turn in a rate limit.
    ///
    /// The wait uses up no attempt, is not part of the timeout, and does not open the breaker.
    public func onExternal<Event: EventPayload>(
        _ type: Event.Type,
        timeout: Duration,
        breaker: CircuitBreaker? = nil,
        limit: RateLimit?,
        _ handle: @escaping @Sendable (Event, ExternalContext) async throws -> HandlerResult
    ) {
        let external = ExternalHandlers(transactional: transactional, attempts: attempts)
        let server: ExternalServer = server(type.eventType, breaker, limit)
        handlers.append(external.handler(type, timeout: timeout, server: server, limit: limit, handle))
    }

    /// Like ``onExternal(_:timeout:breaker:limit:_:)``, for a handler that reads `context.envelope` itself.
    ///
    /// If `types` is nil, it receives all types that have no other handler. The body can have any version, and need not
    /// be JSON.
    public func onAnyExternal(
        types: [String]? = nil,
        timeout: Duration,
        breaker: CircuitBreaker? = nil,
        limit: RateLimit? = nil,
        _ handle: @escaping @Sendable (ExternalContext) async throws -> HandlerResult
    ) {
        onAnyExternal(types: types, timeout: timeout, breaker: breaker, limit: limit, jobs: nil, handle)
    }

    package func onAnyExternal(
        types: [String]?,
        timeout: Duration,
        breaker: CircuitBreaker?,
        limit: RateLimit?,
        jobs: HTTPJobs?,
        _ handle: @escaping @Sendable (ExternalContext) async throws -> HandlerResult
    ) {
        if let jobs { self.jobs = jobs }
        let server: ExternalServer = server(types?.first ?? "all-events", breaker, limit)
        handlers += ExternalHandlers(transactional: transactional, attempts: attempts, shortcuts: jobs)
            .handler(UntypedEvent.self, timeout: timeout, server: server, limit: limit) { try await handle($1) }
            .copies(for: types)
    }

    private func server(_ type: String, _ breaker: CircuitBreaker?, _ limit: RateLimit?) -> ExternalServer {
        let key: ObjectIdentifier? = breaker.map(ObjectIdentifier.init) ?? limit.map(ObjectIdentifier.init)
        if let known = key.flatMap({ servers[$0] }) { return known }
        let server = ExternalServer(
            breaker ?? circuitBreaker(type),
            hasOwnBreaker: breaker != nil,
            hasLimit: limit != nil
        )
        servers[key ?? ObjectIdentifier(server.breaker)] = server
        return server
    }

    /// The number of events that the worker can start soon; nil if its handlers only use the database, and take no time.
    func usefulConcurrency(standard: Int) -> Int? {
        if let prefetchLimit { return prefetchLimit }
        let needs: [Int] = handlers.compactMap { $0.limits?.concurrency(standard: standard) }
        guard let largest = needs.max() else { return nil }
        guard needs.count == handlers.count else { return standard }
        // Several servers get equal shares of the handlers.
        let groups: Int = Set(handlers.map(\.limits?.group)).count
        return groups == 1 ? largest : min(largest * (groups + 1), standard)
    }

    /// Gives each server an equal share of the handlers, and one more share to the events that need none of them.
    func shareHandlers(_ concurrency: Int) {
        for breaker in breakers {
            let count: Int = handlers.count { $0.server?.breaker === breaker }
            let sharesWorker: Bool = count > 0 && count < handlers.count
            breaker.changeLimits { $0.handlers = sharesWorker ? concurrency / (servers.count + 1) : concurrency }
        }
    }

    /// Creates a limit that all instances of the service share. Calls are spaced evenly, without bursts.
    ///
    /// - Parameters:
    ///   - name: One word for the server. Limits with the same name share their calls.
    ///   - rate: 0.01 to 10,000. Each call costs a write to the database.
    public func rateLimit(_ name: String, perSecond rate: Double) -> RateLimit {
        let isValid = RateLimit.range.contains(rate)
        if !isValid { mistakes.append("the rate limit \(name) must be 0.01 to 10,000 per second") }
        return RateLimit(name, perSecond: isValid ? rate : 1, scope: isOffline ? .none : .service(database))
    }

    /// Declares that the service also works if it never receives a type that it handles. `orderctl up` then does not add
    /// the type to `event.types`, and `orderctl doctor` does not miss it there.
    public func markOptional(_ type: (some EventPayload).Type) {
        markOptional(type: type.eventType)
    }

    package func markOptional(type: String) {
        optionalTypes.insert(type)
    }

    /// Creates a circuit breaker for one server. While it is open, `/health/ready` fails.
    ///
    /// - Parameters:
    ///   - name: One word for the server, in the log, the health checks and the metric `circuit_breaker_open`.
    ///   - policy: When the breaker opens, and for how long.
    ///   - addsHealthCheck: False if the service reports `CircuitBreaker.outage` in a check of its own, or not at all.
    public func circuitBreaker(
        _ name: String,
        policy: BreakerPolicy = BreakerPolicy(),
        addsHealthCheck: Bool = true
    ) -> CircuitBreaker {
        let breaker = CircuitBreaker(name, policy, database: database, logger: logger, metrics: metrics)
        if isOffline { breaker.changeLimits { $0.comparisonTime = .zero } }
        breakers.append(breaker)
        if addsHealthCheck { health.register(name) { breaker.outage.map { .failing("events wait: \($0)") } ?? .ok } }
        return breaker
    }

    /// Handles one type of event without a receipt or a timeout, for a handler that manages both itself; see
    /// ``EventReceipts``.
    ///
    /// The event can arrive again after a crash, a lost connection or a replay. The handler must use `context.eventID`
    /// to recognize repeated deliveries.
    public func onExternalWithoutReceipt<Event: EventPayload>(
        _ type: Event.Type,
        _ handle: @escaping @Sendable (Event, EventContext) async -> HandlerResult
    ) {
        typesWithoutReceipts.append(type.eventType)
        onExternalWithoutReceipt(type, limits: CallLimits(), takesBatches: false) { events, contexts in
            [HandlerReport(await BlockingExecutor.run { await handle(events[0], contexts[0]) })]
        }
    }

    /// Like the method above, for a handler that never blocks its thread, and always writes its receipts.
    ///
    /// - Parameters:
    ///   - limits: Nil if the handler takes as little time as one that only uses the database.
    ///   - takesBatches: False if each call must have exactly one event.
    package func onExternalWithoutReceipt<Event: EventPayload>(
        _ type: Event.Type,
        limits: CallLimits?,
        takesBatches: Bool,
        _ handle: @escaping @Sendable ([Event], [EventContext]) async -> [HandlerReport]
    ) {
        var handler = EventHandler(batchesOf: type) { [database] events, contexts in
            if Task.isStoppingOrPaused { return contexts.map { _ in HandlerReport(.release) } }
            let reports: [HandlerReport] = await handle(events, contexts)
            for (context, report) in zip(contexts, reports) where report.result.keepsEffect {
                await Timers.remove(context.envelope, from: database)
            }
            return reports
        }
        handler.takesBatches = takesBatches
        handler.limits = limits
        handlers.append(handler)
    }

    /// Makes the worker take and handle only this many events at a time, unless `worker.prefetch` is set.
    ///
    /// Use it if fewer jobs than the default of `worker.concurrency` should run at the same time. The other events then
    /// stay in the queue, where a worker that is started later receives them.
    ///
    /// - Parameter count: 1 to 1,000. If `worker.concurrency` is set, that value is used instead.
    public func limitPrefetch(to count: Int) {
        prefetchLimit = min(max(count, 1), 1_000)
    }

    /// A second handler would never run, because an event has one receipt.
    func checkHandlers() throws(StartError) {
        if let mistake = mistakes.first { throw StartError(.failure, mistake) }
        var types: Set<String> = []
        for type in handlers.map(\.eventType) where !types.insert(type).inserted {
            throw StartError(.failure, "two handlers are registered for \(type); combine them into one")
        }
        for timer in repeatingTimers where types.isDisjoint(with: [timer.type, EventEnvelope.anyType]) {
            throw StartError(.failure, "the periodic job \(timer.type) has no handler")
        }
    }

    /// Lets `data.retention` delete from a table with a row per order or event. Events of an order that is older than
    /// the deleted rows then become dead letters, except in ``onExternalWithoutReceipt(_:_:)``, whose handler must check this itself.
    /// Call it before the handlers are registered.
    ///
    /// - Parameters:
    ///   - table: The name of the table.
    ///   - id: The column with the id of the order or event. It needs an index, and
    ///     `Migration.comparingBytes(_:in:)`.
    public func expireOrders(in table: String, id: String) {
        if !handlers.isEmpty { mistakes.append("call expireOrders before the handlers are registered") }
        expiringTables.append(DataRetention.Table(table, id: id))
        transactional.hasRowsPerOrder = true
    }

    /// Lets `orderctl events replay --again` run the external handlers for events that were handled before. What they
    /// store and publish still takes effect only once. Call it before the handlers are registered.
    public func permitRepeats() {
        if !handlers.isEmpty { mistakes.append("call permitRepeats before the handlers are registered") }
        transactional.permitsRepeats = true
    }

    /// Adds a function that deletes the service's rows about a customer, for `orderctl erase`.
    ///
    /// - Parameter erase: Runs again if the command is repeated, and for each further 10,000 orders. The rules of
    ///   `Database.write` apply.
    public func onCustomerErasure(_ erase: @escaping @Sendable (ErasedCustomer, Transaction) throws -> Void) {
        customerErasers.append(erase)
    }

    /// Adds a function that deletes the service's rows about customers whose ids are email addresses, for
    /// `orderctl erase`. For other ids, use ``onCustomerErasure(_:)``. All functions run in one transaction.
    ///
    /// - Parameter erase: Receives 1 to 1,000 ids. The rules of `Database.write` apply.
    public func onErasure(_ erase: @escaping @Sendable (_ customerIDs: [String], Transaction) throws -> Void) {
        erasers.append(erase)
    }
}
