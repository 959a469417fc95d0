import RabbitMQ
import TestSupport
import Testing

@Suite("An exclusive queue on a real broker", .broker, .tags(.rabbitMQ4))
struct ExclusiveQueueTests {
    private let name = "exclusive.own"

    private var topology: Topology {
        Topology(
            exchanges: [ExchangeDeclaration(name, kind: .direct)],
            queues: [
                QueueDeclaration(name, lifetime: .exclusive, arguments: ["x-queue-type": "classic"])
            ],
            bindings: [Binding(exchange: name, queue: name, routingKey: "key")]
        )
    }

    @Test("only the connection that declared the queue can use it; it is deleted with the connection")
    func lifetime() async throws {
        let settings = try BrokerSettings.suite()
        let publisher = Publisher(settings: settings, topology: Topology(), logger: quiet)
        let consumer = Consumer(
            settings: settings,
            queue: name,
            prefetch: 10,
            topology: topology,
            logger: quiet
        )
        let inspector = BrokerAdmin(settings: settings, logger: quiet)
        try await running(publisher, inspector) {
            try await running(consumer) {
                try await eventually("the consumer works") { consumer.status.isOpen }
                let outcome = await publisher.publish(message(name, id: "1"), within: .seconds(20))
                #expect(outcome == .confirmed)
                let delivery = try await #require(consumer.next())
                #expect(delivery.properties.messageID == "1")
                consumer.settle(delivery.tag, .acknowledge)
                // 405 RESOURCE_LOCKED
                let error = await #expect(throws: RabbitMQError.self) {
                    _ = try await inspector.queue(name, within: .seconds(20))
                }
                #expect(error?.kind == .refused(ReplyCode(rawValue: 405)))
                consumer.stop()
            }
            try await eventually("the queue is gone") {
                do {
                    return try await inspector.queue(name, within: .seconds(20)) == nil
                } catch {
                    return false
                }
            }
            try await inspector.deleteExchange(name, within: .seconds(20))
        }
    }
}
