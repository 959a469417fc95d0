import Logging
import Operations
import OrderEvents
import RabbitMQ
import ServiceLifecycle
import Synchronization
import TestSupport

@testable import ServiceKit

/// The event that these tests publish.
struct Probe: EventPayload, Codable {
    static let eventType = "probe.sent"
    let number: Int
}

/// A handler that runs the test's closure and records the context of every call.
final class ScriptedHandler: Sendable {
    private let seen = Mutex<[EventContext]>([])
    private let script: @Sendable (Probe, EventContext) async -> HandlerResult

    init(_ script: @escaping @Sendable (Probe, EventContext) async -> HandlerResult) {
        self.script = script
    }

    var contexts: [EventContext] { seen.withLock { $0 } }

    var handler: EventHandler {
        EventHandler(Probe.self) { event, context in
            self.seen.withLock { $0.append(context) }
            return await self.script(event, context)
        }
    }
}

/// A service with its worker, a publisher and an admin connection, on the suite's broker.
struct WorkerRig: Sendable {
    let service: String
    let exchange: String
    let outcomes: String?
    let retry: RetrySchedule
    let handler: ScriptedHandler
    let publisher: Publisher
    let inspector: BrokerAdmin
    let directory: TemporaryDirectory
    let database: Database

    init(
        _ service: String,
        exchange: String? = nil,
        outcomes: String? = nil,
        delays: [Duration] = [.milliseconds(100)],
        script: @escaping @Sendable (Probe, EventContext) async -> HandlerResult
    ) throws {
        self.service = service
        self.exchange = exchange ?? "\(service).events"
        self.outcomes = outcomes
        retry = try RetrySchedule(delays: delays)
        handler = ScriptedHandler(script)
        directory = try TemporaryDirectory("worker")
        database = try Database.open(
            TestDatabase.location(directory.text(of: "worker.db")),
            migrations: [PoisonMessages.migration]
        )
        publisher = Publisher(
            settings: try .suite(),
            topology: Topology(exchanges: [ExchangeDeclaration(self.exchange, kind: .fanout)]),
            logger: quiet
        )
        inspector = BrokerAdmin(settings: try .suite(), logger: quiet)
    }

    func worker(
        drain: Duration = .seconds(25),
        prefetch: Int = 64,
        concurrency: Int = 4,
        heartbeat: Duration = .seconds(10),
        filter: String? = nil,
        handlers: [EventHandler]? = nil,
        barrier: DeliveryBarrier? = nil,
        jobs: HTTPJobs? = nil,
        logger: Logger = quiet
    ) throws -> Worker {
        var definition = WorkerDefinition(service: service, handlers: handlers ?? [handler.handler])
        definition.barrier = barrier
        if let jobs { definition.use(jobs, databaseGuard: DatabaseGuard(logger: quiet, metrics: PrometheusRegistry())) }
        let settings = WorkerSettings(
            prefetch: prefetch,
            concurrency: concurrency,
            drain: drain,
            retry: retry,
            exchange: exchange,
            outcomesExchange: outcomes,
            filter: try filter.map { try EventFilter($0) }
        )
        return Worker(
            definition,
            settings: settings,
            broker: try .suite(heartbeat: heartbeat),
            database: database,
            metrics: PrometheusRegistry(),
            logger: logger
        )
    }

    /// Opens the rig's connections, declares the topology, and runs the body.
    func run(_ body: () async throws -> Void) async throws {
        try await running(publisher, inspector) {
            let exchanges = [exchange, outcomes].compactMap(\.self).map { ExchangeDeclaration($0, kind: .fanout) }
            let topology =
                Topology(exchanges: exchanges) + ServiceTopology(service).topology(exchange: exchange, retry: retry)
            try await inspector.apply(topology, within: .seconds(20))
            try await body()
        }
    }

    func publish(
        id: String,
        type: String? = Probe.eventType,
        body: String = #"{"number":1}"#,
        headers: FieldTable = [:]
    ) async -> PublishOutcome {
        var properties = MessageProperties(contentType: "application/json", deliveryMode: .persistent)
        properties.headers = headers
        properties.messageID = id.isEmpty ? nil : id
        properties.type = type
        let message = OutgoingMessage(
            exchange: exchange,
            routingKey: "",
            properties: properties,
            body: Array(body.utf8)
        )
        return await publisher.publish(message, within: .seconds(20))
    }

    func count(_ queue: String) async throws -> Int? {
        try await inspector.queue(queue, within: .seconds(20))?.messages
    }

    func deadLetters() async throws -> [DeadLetter] {
        let queue = DeadLetterQueue(service: service, reader: QueueReader(inspector))
        let letters = try await queue.take()
        for letter in letters { inspector.settle(letter.message.tag, .requeue) }
        return letters
    }
}
