import BrokerNode
import Logging
import Operations
import RabbitMQ
import ServiceKit
import TestSupport
import Testing

/// The real `inventory-worker` on the test's broker, which the tests restart after each crash.
struct CrashingMessageRig {
    let system: LooseSystem
    let publisher: Publisher
    let inspector: BrokerAdmin

    private let environment: [String: String]
    private let retry: RetrySchedule

    /// Prepares a worker with these retry delays, and starts nothing.
    init(delays: [Duration]) throws {
        let system = try LooseSystem(database: nil)
        self.system = system
        let settings = BrokerSettings(
            endpoints: try Endpoint.parseList(system.host.url),
            connectionName: "end-to-end-tests"
        )
        retry = try RetrySchedule(delays: delays)
        publisher = Publisher(settings: settings, topology: .sharedExchanges, logger: Self.quiet)
        inspector = BrokerAdmin(settings: settings, logger: Self.quiet)
        environment = [
            "ADMIN_PORT": "off", "WORKER_PREFETCH": "100",
            "CATALOG_FILE": try system.write("product_id,name,stock\n1,Laptop,1000\n", to: "catalog.csv"),
            "RETRY_DELAYS": delays.map { $0.text }.joined(separator: ","),
        ]
    }

    private static let quiet: Logger = {
        var logger = Logger(label: "end-to-end-tests")
        logger.logLevel = .critical
        return logger
    }()

    /// Opens the rig's connections, declares the queues, and runs the body.
    func run(_ body: () async throws -> Void) async throws {
        try await withThrowingTaskGroup(of: Void.self) { [publisher, inspector] group in
            group.addTask { try await publisher.run() }
            group.addTask { try await inspector.run() }
            defer { group.cancelAll() }
            try await system.host.declareSharedExchanges()
            let topology = ServiceTopology("inventory").topology(retry: retry)
            try await inspector.apply(topology, within: .seconds(30))
            try await body()
        }
    }

    /// Publishes `event-1`, `event-2` and so on. Each orders one unit of product 1.
    func publish(_ count: Int) async throws {
        let messages = (1...count)
            .map { number in
                OutgoingMessage(
                    exchange: "orders.events",
                    routingKey: "",
                    properties: MessageProperties(
                        contentType: "application/json",
                        deliveryMode: .persistent,
                        messageID: "event-\(number)",
                        type: "order.created"
                    ),
                    body: Array(
                        (#"{"id":"order-\#(number)","user_id":1,"product_id":1,"quantity":1,"price":2,"#
                            + #""total":2,"currency":"USD","created_at":"2026-01-02T03:04:05.678Z"}"#)
                            .utf8
                    )
                )
            }
        let outcomes = await publisher.publish(contentsOf: messages, within: .seconds(60))
        #expect(outcomes.allSatisfy { $0.isConfirmed })
    }

    /// Starts the worker and waits until it crashes.
    func runUntilCrash(_ settings: [String: String]) async throws -> ChildProcess.Exit {
        let worker = try await system.start("inventory-worker", environment.merging(settings) { $1 })
        do {
            let exit = try await worker.exit(within: .seconds(90))
            guard exit == .signal(9) else {
                throw TestFailure(description: "the worker ended with \(exit); output:\n\(worker.transcript)")
            }
            return exit
        } catch {
            await worker.stop(within: .zero)
            throw error
        }
    }

    /// Runs a worker, and restarts it whenever it ends, until the body returns.
    ///
    /// - Returns: The number of starts.
    func withRestartedWorker(_ settings: [String: String], _ body: () async throws -> Void) async throws -> Int {
        let environment = environment.merging(settings) { $1 }
        return try await withThrowingTaskGroup(of: Int.self) { group in
            group.addTask { [system] in
                var starts = 0
                while !Task.isCancelled {
                    let worker = try await system.start("inventory-worker", environment)
                    starts += 1
                    _ = await worker.process.waitForExit()
                    await worker.stop(within: .zero)
                }
                return starts
            }
            do {
                try await body()
            } catch {
                group.cancelAll()
                throw error
            }
            group.cancelAll()
            return try await group.next() ?? 0
        }
    }

    /// Waits until the broker has requeued the crashed worker's messages, so that all queues together hold `count`.
    ///
    /// Otherwise, the next worker would start with another message, and their delivery counts would differ.
    func awaitReturn(of count: Int) async throws {
        let names = ServiceTopology("inventory")
        let queues = [names.queue, names.deadLetters] + retry.delays.map { names.retryQueue($0) }
        var counts: [Int] = []
        try await eventually(every: .milliseconds(10), "\(count) messages wait; \(queues) have \(counts)") {
            counts = []
            for queue in queues { counts.append(try #require(await ready(queue))) }
            // A crash between the confirm of a copy and the ack of its original leaves both.
            return counts.reduce(0, +) >= count
        }
    }

    func ready(_ queue: String) async throws -> Int? {
        try await inspector.queue(queue, within: .seconds(30))?.messages
    }

    func deadLetters() async throws -> [Operations.DeadLetter] {
        let queue = DeadLetterQueue(service: "inventory", reader: QueueReader(inspector))
        let letters = try await queue.take()
        for letter in letters { inspector.settle(letter.message.tag, .requeue) }
        return letters
    }

    /// The remaining stock of product 1.
    func stock() async throws -> Int {
        try await system.number("SELECT stock AS x FROM stock WHERE sku = '1'", of: "inventory")
    }
}
