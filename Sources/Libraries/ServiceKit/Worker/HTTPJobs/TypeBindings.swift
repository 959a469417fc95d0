import Logging
import OrderEvents
import RabbitMQ
import ServiceLifecycle
import Synchronization

/// Keeps the queue of an HTTP service bound to the types of all its workers, and to no others.
///
/// Each connection of a worker binds the worker's own types. The tools do not know the types, and bind the queue to the fanout
/// exchange instead, as workers of 2.0.0 do. Every 10 s, this service replaces that binding:
///
///     bind the types of all workers ▶ unbind the fanout and the expired types ▶ bind the types of all workers again
///
/// The last step repairs a binding that a new worker has made in the meantime. A worker stores its leases before it binds.
final class TypeBindings: Service {
    private struct Mismatch: Error, CustomStringConvertible {
        let description: String
    }

    private static let interval: Duration = .seconds(10)
    private static let timeout: Duration = .seconds(10)

    private let service: ServiceTopology
    private let exchange: String
    private let consumer: Consumer
    private let leases: HandlerLeases
    private let database: Database
    private let broker: BrokerAdmin
    private let log: OutageLog
    private let jobs: HTTPJobs

    init(of worker: Worker, _ jobs: HTTPJobs, leases: HandlerLeases, broker: BrokerSettings) {
        service = worker.service
        exchange = worker.settings.exchange
        consumer = worker.consumer
        database = worker.database
        self.jobs = jobs
        self.leases = leases
        // The other connections log an outage of the broker.
        self.broker = BrokerAdmin(settings: broker, logger: .silent)
        log = OutageLog(
            began: "Updating the queue's bindings failed; retrying",
            ended: "Updating the queue's bindings recovered",
            logger: worker.logger
        )
    }

    func run() async throws {
        try await withThrowingDiscardingTaskGroup { group in
            group.addTask { try await self.broker.run() }
            await cancelWhenGracefulShutdown { await self.updateRegularly() }
        }
    }

    private func updateRegularly() async {
        var unbound: Set<String> = []
        var next: ContinuousClock.Instant = .now
        repeat {
            // An open consumer has bound this worker's types.
            guard consumer.status.isOpen, .now >= next else { continue }
            let hasSucceeded: Bool = await log.attempt { try await update(&unbound) } != nil
            if hasSucceeded { jobs.hasBoundTypes.store(true, ordering: .relaxed) }
            next = .now + (hasSucceeded ? Self.interval : .seconds(1))
        } while (try? await Task.sleep(for: jobs.isBound ? .seconds(1) : .milliseconds(20))) != nil
    }

    /// - Parameter unbound: The expired types that this worker has unbound. Doing that only once keeps it from interfering
    ///   with a worker that puts the type back.
    private func update(_ unbound: inout Set<String>) async throws {
        let types: RemovedTypes.Routing = try await readTypes()
        try await bind(types.bound)
        // During a change of `endpoint.mode`, an old worker can need all types.
        if !types.bound.contains(EventEnvelope.anyType) {
            try await broker.unbind(Binding(exchange: exchange, queue: service.queue), within: Self.timeout)
        }
        for type in types.expired.subtracting(unbound) {
            try await broker.unbind(service.binding(of: type), within: Self.timeout)
        }
        unbound = types.expired
        let added: Set<String> = try await readTypes().bound.subtracting(types.bound)
        if !added.isEmpty { try await bind(added) }
        try await leases.storeSubscriptions()
    }

    private func readTypes() async throws -> RemovedTypes.Routing {
        try await database.read(timeout: Self.timeout) { try RemovedTypes.routing(of: self.service.name, in: $0) }
    }

    private func bind(_ types: Set<String>) async throws {
        let route: Topology = service.filteredRoute(from: exchange, types: types.subtracting([EventEnvelope.anyType]))
        if let mismatch = try await broker.apply(route, within: Self.timeout).first {
            throw Mismatch(description: "the \(mismatch.name) exists with different arguments; delete it")
        }
    }
}
