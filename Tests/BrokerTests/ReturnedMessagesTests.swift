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

    /// Searches for a retry, and ends the connection as soon as it is found.
    private func interruptSearch(for id: String, of service: String) async {
        _ = try? await DeadLetterQueue.withLock(of: service, at: location) { _, reader in
            let queues = try await RetryQueues(of: service, reader, location)
            return try await BrokerSession.withPublisher(location.broker) { publisher in
                try await queues.replace(id, delay: .seconds(600), through: publisher) {
                    reader.broker.stop()
                    return $0.copy(exchange: "", routingKey: service)
                }
            }
        }
    }

    @Test("running some of many retries removes only those, also after an interruption", arguments: [false, true])
    func retries(isInterrupted: Bool) async throws {
        let service = isInterrupted ? "interrupted" : "waiting"
        let queue = "\(service).retry.10m"
        var ids = try await fill(queue, of: service, count: 2_000)
        if isInterrupted {
            await interruptSearch(for: "1998", of: service)
            try await BrokerSession.withAdmin(location.broker) { admin in
                try await eventually("all retries are back") {
                    try await admin.queue(queue, within: .seconds(5))?.messages == 2_000
                }
            }
        }
        for id in ["1999", "1500", "1000"] {
            let replaced = try await RetryQueues.withLock(of: service, at: location) { queues, publisher in
                try await queues.replace(id, delay: .seconds(600), through: publisher) {
                    $0.copy(exchange: "", routingKey: service)
                }
            }
            #expect(replaced == [id])
            ids.remove(id)
        }
        #expect(try await lost(ids, from: queue).isEmpty)
    }

    @Test("a search finds a retry although those behind it expire as soon as they reach the head of the queue")
    func expiring() async throws {
        let queue = "expiring.retry.10m"
        _ = try await fill(queue, of: "expiring", count: 5)
        try await BrokerSession.withPublisher(location.broker) { publisher in
            var overdue = message("", id: "overdue", key: queue)
            overdue.properties.expiration = "1"
            let outcomes = await publisher.publish(contentsOf: [overdue, overdue, overdue], within: .seconds(60))
            try #require(Set(outcomes) == [.confirmed])
        }
        let replaced = try await RetryQueues.withLock(of: "expiring", at: location) { queues, publisher in
            try await queues.replace("4", delay: .seconds(600), through: publisher) {
                $0.copy(exchange: "", routingKey: "expiring")
            }
        }
        #expect(replaced == ["4"])
        #expect(try await lost(["0", "1", "2", "3"], from: queue).isEmpty)
    }

    @Test("a search ends when it has emptied the queue, although counted retries have expired and new ones arrive")
    func arrivals() async throws {
        let queue = "arriving.retry.10m"
        _ = try await fill(queue, of: "arriving", count: 100)
        let moved = try await RetryQueues.withLock(of: "arriving", at: location) { queues, publisher in
            try await BrokerSession.withAdmin(location.broker) { admin in
                _ = try await admin.get(98, from: queue, within: .seconds(30))
                // Each copy is a new arrival.
                return try await queues.replace(nil, delay: nil, through: publisher) {
                    message("", id: "after-\($0.properties.messageID ?? "")", key: queue)
                }
            }
        }
        // The batches have 1, 1 and 2 messages, and the last one is the first to empty the queue.
        #expect(moved == ["98", "99", "after-98", "after-99"])
    }
}
