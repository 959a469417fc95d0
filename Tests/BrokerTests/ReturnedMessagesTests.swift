import BrokerNode
import RabbitMQ
import ServiceKit
import TestSupport
import Testing

@testable import Operations

/// See ``BrokerAdmin`` for the fault of RabbitMQ that these tests would trigger.
@Suite(
    "Messages that a tool has only read survive a restart of the broker",
    .privateBroker,
    .serialized,
    .tags(.core, .rabbitMQ4, .onDisk)
)
struct ReturnedMessagesTests {
    private let location: SystemLocation

    init() throws {
        var reader = SettingsReader(of: "orderctl", environment: try TestBroker.current().host.environment)
        location = SystemLocation(reading: &reader)
    }

    private func fill(_ queue: String, of service: String, count: Int) async throws -> Set<String> {
        let topology = ServiceTopology(service).topology(exchange: "amq.fanout", retry: location.retry)
        _ = try await BrokerSession.withAdmin(location.broker) { try await $0.apply(topology, within: .seconds(60)) }
        try await TestBroker.current().waitUntilRegistered(queue)
        let ids = (0..<count).map(String.init)
        try await BrokerSession.withPublisher(location.broker) { publisher in
            for batch in ids.batches(of: 2_000) {
                let messages = batch.map { message("", id: $0, key: queue) }
                let outcomes = await publisher.publish(contentsOf: messages, within: .seconds(60))
                try #require(Set(outcomes) == [.confirmed])
            }
        }
        return Set(ids)
    }

    /// Restarts the broker, and returns those of the ids that the queue no longer has.
    private func lost(_ ids: Set<String>, from queue: String) async throws -> Set<String> {
        let broker = try TestBroker.current()
        await broker.node.kill()
        try await broker.startAgain()
        return try await BrokerSession.withAdmin(location.broker) { admin in
            try await eventually(within: .seconds(120), "all messages are ready") {
                (try? await admin.queue(queue, within: .seconds(5)))?.messages == ids.count
            }
            let messages = try await admin.get(ids.count, from: queue, within: .seconds(30))
            return ids.subtracting(messages.compactMap(\.properties.messageID))
        }
    }

    @Test("discarding one of very many dead letters removes only that one")
    func deadLetters() async throws {
        var ids = try await fill("large.dead", of: "large", count: 65_000)
        _ = try await DeadLetterQueue.withLock(of: "large", at: location) { queue, _ in try await queue.take() }
        let discarded = try await DeadLetterQueue.withLock(of: "large", at: location) { queue, _ in
            let letters = try await queue.take(limit: 1)
            #expect(await queue.discard(letters).done == 1)
            return letters.compactMap(\.id)
        }
        ids.subtract(discarded)
        #expect(try await lost(ids, from: "large.dead").isEmpty)
    }

    @Test("running some of many retries removes only those")
    func retries() async throws {
        let queue = "waiting.retry.10m"
        var ids = try await fill(queue, of: "waiting", count: 2_000)
        for id in ["1999", "1500", "1000"] {
            let replaced = try await RetryQueues.withLock(of: "waiting", at: location) { queues, publisher in
                try await queues.replace(id, delay: .seconds(600), through: publisher) {
                    $0.copy(exchange: "", routingKey: "waiting")
                }
            }
            #expect(replaced == [id])
            ids.remove(id)
        }
        #expect(try await lost(ids, from: queue).isEmpty)
    }
}
