import OrderEvents
package import RabbitMQ

/// What a ``Worker`` does for its service, apart from the settings. Set the optional parts after creating it.
package struct WorkerDefinition: Sendable {
    /// Names the queue.
    let service: String
    /// By the type of event. The worker acks events of types that no worker handles.
    let handlers: [String: EventHandler]
    /// Declared together with the service's own exchanges and queues.
    package var topology = Topology()
    package var origins: OriginCheck?
    /// Whether the database has their table.
    package var hasTimers: Bool = false
    var repeatingTimers: [RepeatingTimer] = []
    /// Set if failures to send timers count as an outage of the database.
    var databaseGuard: DatabaseGuard?
    var durableOutcomes: DurableOutcomes?
    var record: ServiceRecord?
    var barrier: DeliveryBarrier?
    /// The types that reach the queue; nil for all.
    var boundTypes: [String]?
    /// Whether the worker has an empty queue of its own, by which tools count the workers.
    var hasMarkerQueue: Bool = false
    /// By the type of a timer, the server that its handler calls. The timer is sent only if that server can take more events.
    var timerServers: [String: CircuitBreaker]
    /// Whether the periodic jobs come from a setting. One that no worker handles then ends instead of being retried.
    var hasScheduleSetting: Bool = false
    /// Nil unless `endpoint.mode` is `jobs`.
    var jobs: HTTPJobs?
    /// The pause at the worker's start.
    var pause: ServicePause?
    /// Whether another worker has a handler for a type; nil if that is unknown.
    var isHandledElsewhere: @Sendable (_ type: String) async -> Bool? = { _ in false }
    /// Whether an event that no worker handles is a job of one of the ``RemovedTypes``; nil if that is unknown.
    var isJobOfRemovedType: @Sendable (EventEnvelope) async -> Bool? = { _ in false }
    /// The stored result of an event.
    var receipt: @Sendable (_ eventID: String) async throws -> HandlerResult? = { _ in nil }

    package init(service: String, handlers: [EventHandler]) {
        self.service = service
        self.handlers = Dictionary(uniqueKeysWithValues: handlers.map { ($0.eventType, $0) })
        timerServers = self.handlers.compactMapValues { $0.server?.isDeclared == true ? $0.server?.breaker : nil }
    }

    func handler(for type: String) -> EventHandler? { handlers[type] ?? handlers[EventEnvelope.anyType] }

    /// Nil if the event needs no check.
    func originCheck(for event: EventEnvelope, from exchange: String) -> OriginCheck? {
        origins?.applies(event.type, exchange) == true && handlers[event.type] != nil ? origins : nil
    }
}

extension WorkerDefinition {
    /// That of a ``WorkerProgram``.
    init(service: String, _ setup: WorkerSetup, leases: HandlerLeases) {
        self.init(service: service, handlers: setup.handlers)
        hasTimers = true
        repeatingTimers = setup.repeatingTimers
        durableOutcomes = setup.durableOutcomes
        record = setup.record
        barrier = setup.barrier
        if let jobs = setup.jobs { use(jobs, databaseGuard: setup.databaseGuard) }
        isHandledElsewhere = { await leases.isHandled($0) }
        isJobOfRemovedType = { await leases.isJobOfRemovedType($0) }
        receipt = { [database = setup.database] id in
            try await database.read(timeout: .seconds(5)) { try EventReceipts.results(of: [id], in: $0)[id] }
        }
    }
}
