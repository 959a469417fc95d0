import ArgumentParser
import FoundationEssentials
import Glibc
import OrderEvents
import RabbitMQ
import ServiceKit
import Synchronization

// These commands do the same work as the C program in Tests/Benchmarks/Yardstick and print the same line. They run as
// SCHED_BATCH (`chrt --batch 0`), as the services do.

/// The processor time counts all threads of this process.
private func printResult(messages: Int, seconds: Double, processorTime: clock_t) {
    let rate = (Double(messages) / seconds).rounded()
    let processor = Double(processorTime) / 1e6
    print(#"{"messages":\#(messages),"seconds":\#(seconds),"rate":\#(rate),"cpu_seconds":\#(processor)}"#)
}

struct Publish: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Publishes messages with confirms and prints the rate."
    )

    enum Target: String, CaseIterable, ExpressibleByArgument {
        case nowhere, queue, fanout

        var queues: Int {
            switch self {
            case .nowhere: 0
            case .queue: 1
            case .fanout: 3
            }
        }
    }

    @Option(help: "An exchange without queues, with one quorum queue, or with three.") var to = Target.queue
    @Option var messages = 100_000
    @Option(help: "The maximum number of unconfirmed messages.") var window = 1_000
    @Option(help: "The size of a body in bytes.") var size = 256

    func run() async throws {
        let name = temporaryName()
        let queues = (0..<to.queues).map { "\(name).\($0)" }
        let topology = Topology(
            exchanges: [ExchangeDeclaration(name, kind: .fanout)],
            queues: queues.map { QueueDeclaration($0, arguments: ["x-queue-type": "quorum"]) },
            bindings: queues.map { Binding(exchange: name, queue: $0) }
        )
        let message = OutgoingMessage(
            exchange: name,
            routingKey: "",
            properties: MessageProperties(
                deliveryMode: .persistent,
                type: "bench.message",
                appID: "laboratory"
            ),
            body: [UInt8](repeating: UInt8(ascii: "x"), count: size)
        )
        try await withTopology(topology) { _ in
            let (seconds, processorTime) = try await publish(message, count: messages, window: window)
            printResult(messages: messages, seconds: seconds, processorTime: processorTime)
        }
    }
}

/// Publishes a message many times, and returns the time from the first publish to the last confirm.
@discardableResult
private func publish(
    _ message: OutgoingMessage,
    count: Int,
    window: Int
) async throws -> (seconds: Double, processorTime: clock_t) {
    let publisher = Publisher(settings: try brokerSettings(), topology: Topology(), logger: silentLogger)
    return try await withThrowingTaskGroup(of: Void.self) { group in
        group.addTask { try await publisher.run() }
        defer { group.cancelAll() }
        // Opens the connection. No queue has this name.
        let probe = OutgoingMessage(
            exchange: "",
            routingKey: temporaryName(),
            properties: message.properties,
            body: []
        )
        guard case .unroutable = await publisher.publish(probe, within: .seconds(10)) else {
            throw Failure("no connection to the broker: \(publisher.status)")
        }
        let processorTime = clock()
        let started = ContinuousClock.now
        // In four parts, so that some messages are written while others wait for their confirms.
        try await withThrowingTaskGroup(of: Void.self) { parts in
            for part in 0..<4 {
                let share = count / 4 + (part < count % 4 ? 1 : 0)
                let batch = [OutgoingMessage](repeating: message, count: max(window / 4, 1))
                parts.addTask {
                    for sent in stride(from: 0, to: share, by: batch.count) {
                        let messages = share - sent < batch.count ? Array(batch.prefix(share - sent)) : batch
                        for outcome in await publisher.publish(contentsOf: messages, within: .seconds(30)) {
                            switch outcome {
                            case .confirmed, .unroutable: break
                            default: throw Failure("a message was not confirmed: \(outcome)")
                            }
                        }
                    }
                }
            }
            try await parts.waitForAll()
        }
        return (started.duration(to: .now) / .seconds(1), clock() - processorTime)
    }
}

struct Consume: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Handles the messages of a queue with a worker that does nothing, and prints the rate.",
        discussion: "The time from the first to the last message counts."
    )

    @Option var messages = 100_000
    @Option(help: "The size of a body in bytes.") var size = 256
    @Option(help: "The maximum number of unacknowledged messages.") var prefetch = 256

    func run() async throws {
        let name = temporaryName()
        let retry = try RetrySchedule(delays: [])
        let topology =
            Topology(exchanges: [ExchangeDeclaration("\(name).events", kind: .fanout)])
            + ServiceTopology(name).topology(exchange: "\(name).events", retry: retry)
        try await withTopology(topology) { admin in
            try await publish(event(to: name), count: messages, window: 4_000)
            let counter = MessageCounter(expected: messages)
            let directory = FileManager.default.temporaryDirectory.appending(path: name)
            try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
            defer { try? FileManager.default.removeItem(at: directory) }
            let location = DatabaseLocation.sqlite(path: directory.appending(path: "worker.db").path)
            let worker = Worker(
                WorkerDefinition(service: name, handlers: [counter.handler]),
                settings: WorkerSettings(prefetch: prefetch, retry: retry, exchange: "\(name).events"),
                broker: try brokerSettings(),
                database: try Database.open(location, migrations: [PoisonMessages.migration]),
                metrics: PrometheusRegistry(),
                logger: silentLogger
            )
            let processorTime = clock()
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { try await worker.run() }
                defer { group.cancelAll() }
                var handled = 0
                var progress = ContinuousClock.now
                while handled < messages {
                    try await Task.sleep(for: .milliseconds(20))
                    if counter.count > handled { progress = .now }
                    handled = counter.count
                    guard progress.duration(to: .now) < .seconds(30) else {
                        throw Failure("only \(handled) of \(messages) messages were handled")
                    }
                }
            }
            printResult(messages: messages, seconds: counter.seconds, processorTime: clock() - processorTime)
            // The worker has sent its last acks.
            guard try await admin.queue(name, within: .seconds(10))?.messages == 0 else {
                throw Failure("the queue is not empty")
            }
        }
    }

    /// A message with the headers of an event.
    private func event(to queue: String) -> OutgoingMessage {
        let padding = String(repeating: "x", count: max(size - #"{"padding":""}"#.utf8.count, 0))
        return OutgoingMessage(
            exchange: "",
            routingKey: queue,
            properties: MessageProperties(
                contentType: "application/json",
                headers: [
                    "cloudEvents_specversion": "1.0",
                    "cloudEvents_id": .string(queue),
                    "cloudEvents_source": "/laboratory",
                    "cloudEvents_type": .string(IdleMessage.eventType),
                    "cloudEvents_time": "2026-01-01T00:00:00Z",
                    "cloudEvents_subject": .string(queue),
                    "event-version": .int64(1),
                ],
                deliveryMode: .persistent,
                correlationID: queue,
                messageID: queue,
                timestamp: 1_767_225_600,
                type: IdleMessage.eventType,
                appID: "laboratory"
            ),
            body: Array(#"{"padding":"\#(padding)"}"#.utf8)
        )
    }
}

/// An event whose body is not read.
private struct IdleMessage: EventPayload {
    static let eventType = "bench.message"

    init(json body: [UInt8], version: Int) {}
    func json() -> [UInt8] { [] }
}

/// Counts messages and measures the time from the first to the last.
private final class MessageCounter: Sendable {
    private struct State {
        var count = 0
        var first = ContinuousClock.now
        var last = ContinuousClock.now
    }

    private let expected: Int
    private let state = Mutex(State())

    init(expected: Int) {
        self.expected = expected
    }

    var count: Int { state.withLock { $0.count } }
    var seconds: Double { state.withLock { $0.first.duration(to: $0.last) } / .seconds(1) }

    var handler: EventHandler {
        EventHandler(IdleMessage.self) { _, _ in
            self.state.withLock { state in
                state.count += 1
                if state.count == 1 { state.first = .now }
                if state.count == self.expected { state.last = .now }
            }
            return .done
        }
    }
}
