import BrokerNode
import FoundationEssentials
import Logging
import Operations
import RabbitMQ
import ServiceKit
import TestSupport
import Testing

/// A real worker, with a publisher and access to the results.
final class FloodRig: Sendable {
    private let service: String
    private let publisher: Publisher
    private let inspector: BrokerAdmin
    private let system: LooseSystem
    private let worker: ProgramUnderTest

    /// In KiB. This is far above the 64 messages with 128 KiB of headers that a worker holds at most.
    private static let memoryLimit = 400 << 10

    private init(service: String, settings: BrokerSettings, system: LooseSystem, worker: ProgramUnderTest) {
        self.service = service
        self.system = system
        self.worker = worker
        var logger = Logger(label: "flood")
        logger.logLevel = .critical
        publisher = Publisher(settings: settings, topology: Topology(), logger: logger)
        inspector = BrokerAdmin(settings: settings, logger: logger)
    }

    /// Runs the worker of a service while the body runs.
    static func run(_ service: String, _ body: (FloodRig) async throws -> Void) async throws {
        let system = try LooseSystem(database: nil)
        let products = "product_id,name,stock\n1,A,1000000\n2,B,1000000\n3,C,1000000\n"
        let environment = ["RETRY_DELAYS": "200ms,1s", "CATALOG_FILE": try system.write(products, to: "catalog.csv")]
        try await system.runWorker(of: service, environment) { worker in
            let settings = BrokerSettings(
                endpoints: try Endpoint.parseList(system.host.url),
                heartbeat: .seconds(30),
                connectionName: "flood"
            )
            try await FloodRig(service: service, settings: settings, system: system, worker: worker).run(body)
        }
    }

    private func run(_ body: (FloodRig) async throws -> Void) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { [publisher] in try await publisher.run() }
            group.addTask { [inspector] in try await inspector.run() }
            defer { group.cancelAll() }
            try await body(self)
        }
    }

    /// Publishes directly to the service's queue, and returns when the broker has confirmed all messages.
    func publish(_ messages: [FloodMessage]) async throws {
        for start in stride(from: 0, to: messages.count, by: 500) {
            let chunk = messages[start..<min(start + 500, messages.count)]
                .map {
                    OutgoingMessage(
                        exchange: "",
                        routingKey: service,
                        properties: $0.properties,
                        body: $0.body
                    )
                }
            let outcomes = await publisher.publish(contentsOf: chunk, within: .seconds(60))
            guard outcomes.allSatisfy({ $0 == .confirmed }) else {
                throw TestFailure(description: "not confirmed: \(Set(outcomes.map(\.description)))")
            }
        }
    }

    /// Waits until the worker has finished `count` messages, including their retries.
    /// - Returns: The number of messages per outcome.
    func settled(_ count: Int) async throws -> [String: Int] {
        try await eventualValue(
            within: .seconds(60 + count / 100),
            every: .milliseconds(200),
            "\(service) has settled \(count) messages"
        ) {
            let outcomes = try await outcomes()
            let sum = outcomes.values.reduce(0, +)
            // For each rejected order, the worker publishes an event that is also delivered to the worker itself.
            guard sum >= count + (outcomes["rejected"] ?? 0) else {
                throw TestFailure(description: "\(outcomes)")
            }
            return outcomes
        }
    }

    private func outcomes() async throws -> [String: Int] {
        guard worker.process.exit == nil else { throw TestFailure(description: "the worker ended") }
        return try await system.outcomes(at: worker.address())
            // These messages are delivered again, and are counted with their final outcome.
            .filter { !["retried", "postponed", "requeued"].contains($0.key) }
    }

    /// Returns all dead letters, and leaves them in the queue.
    func deadLetters() async throws -> [Operations.DeadLetter] {
        // A message that the worker rejects reaches the dead-letter queue a moment later.
        let expected = try #require(await outcomes()["dead_lettered"])
        try await eventually("\(expected) dead letters") { [inspector, service] in
            try await inspector.queue("\(service).dead", within: .seconds(20))?.messages == expected
        }
        return try await DeadLetterQueue(service: service, reader: QueueReader(inspector)).take()
    }

    /// The ids of the events that the service has applied.
    func handledEvents() async throws -> [String] {
        try await system.rows("SELECT event_id AS x FROM event_receipts", of: service)
    }

    /// Checks that the worker is running and has used little memory, and that every log line is a JSON object.
    func checkWorker() throws {
        #expect(worker.process.exit == nil)
        let status = FileManager.default.contents(atPath: "/proc/\(worker.process.pid)/status") ?? Data()
        let peak = String(decoding: status, as: UTF8.self).firstMatch(of: /VmHWM:\s+([0-9]+) kB/)
            .flatMap { Int($0.1) }
        #expect((peak ?? .max) < Self.memoryLimit, "\(service) used \(peak ?? 0) KiB")
        struct Line: Decodable { var level: String }
        for line in worker.lines {
            #expect(throws: Never.self, "\(line.prefix(300))") {
                try JSONDecoder().decode(Line.self, from: Data(line.utf8))
            }
        }
    }
}
