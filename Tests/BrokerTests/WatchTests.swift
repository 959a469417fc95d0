import BrokerNode
import RabbitMQ
import TestSupport
import Testing

@Suite("A consumer that receives no deliveries", .serialized, .broker, .tags(.rabbitMQ4))
struct WatchTests {
    private func topology(_ name: String) -> Topology {
        Topology(
            exchanges: [ExchangeDeclaration(name, kind: .fanout)],
            queues: [QueueDeclaration(name, arguments: ["x-queue-type": "quorum"])],
            bindings: [Binding(exchange: name, queue: name)]
        )
    }

    /// Runs a publisher that declares nothing, and a consumer that checks its topology every second.
    private func run(
        _ name: String,
        declaring declared: Topology? = nil,
        _ body: (Publisher, Consumer, BrokerAdmin, RecordingLog) async throws -> Void
    ) async throws {
        let log = RecordingLog()
        let publisher = Publisher(settings: try .suite(), topology: Topology(), logger: quiet)
        let inspector = BrokerAdmin(settings: try .suite(), logger: quiet)
        let consumer = Consumer(
            settings: try .suite(),
            queue: name,
            prefetch: 10,
            topology: declared ?? topology(name),
            checkInterval: .seconds(1),
            logger: log.logger
        )
        try await running(publisher, inspector, consumer) {
            try await eventually("the consumer works") { consumer.status.isOpen }
            try await body(publisher, consumer, inspector, log)
        }
    }

    /// Publishes a message until a queue accepts it, and waits for the delivery.
    private func deliver(
        _ id: String,
        _ name: String,
        _ publisher: Publisher,
        _ consumer: Consumer
    ) async throws {
        try await eventually("\(id) reaches a queue") {
            await publisher.publish(message(name, id: id, key: ""), within: .seconds(20)) == .confirmed
        }
        var received: String?
        while received != id {
            let delivery = try await #require(consumer.next())
            consumer.settle(delivery.tag, .acknowledge)
            received = delivery.properties.messageID
        }
    }

    @Test("if the broker loses a subscription, the consumer logs it and subscribes again")
    func lostSubscription() async throws {
        try await run("watch.subscription") { publisher, consumer, _, log in
            try await deliver("before", "watch.subscription", publisher, consumer)
            try await TestBroker.current().forgetConsumers(of: "watch.subscription")
            #expect(
                await publisher.publish(message("watch.subscription", id: "undelivered", key: ""), within: .seconds(20))
                    == .confirmed
            )
            try await eventually("the consumer subscribes again") { consumer.resubscriptions == 1 }
            let delivery = try await #require(consumer.next())
            #expect(delivery.properties.messageID == "undelivered")
            consumer.settle(delivery.tag, .acknowledge)
            #expect(consumer.resubscriptions == 1)
            #expect(log.lines(containing: "but the broker does not deliver them").count == 1)
        }
    }

    @Test("a deleted exchange of events is declared again with its binding, and the log says so")
    func exchange() async throws {
        try await run("watch.exchange") { publisher, consumer, inspector, log in
            try await deliver("before", "watch.exchange", publisher, consumer)
            try await inspector.deleteExchange("watch.exchange", within: .seconds(20))
            try await deliver("after", "watch.exchange", publisher, consumer)
            let losses = log.lines(containing: "Broker connection lost")
            #expect(losses.count == 1 && losses[0].contains("'watch.exchange'"), "\(log.lines)")
        }
    }

    @Test(
        "messages are routed again after an exchange was deleted while another instance declared its binding",
        arguments: [false, true]
    )
    func exchangeDeletedWhileBinding(bindsExchange: Bool) async throws {
        let name = "watch.race.\(bindsExchange)"
        let binding =
            bindsExchange
            ? Topology(exchangeBindings: [ExchangeBinding(source: name, destination: "\(name).inner")])
            : Topology(bindings: [Binding(exchange: name, queue: name)])
        let inner = Topology(
            exchanges: [ExchangeDeclaration(name, kind: .fanout), ExchangeDeclaration("\(name).inner", kind: .fanout)],
            queues: topology(name).queues,
            bindings: [Binding(exchange: "\(name).inner", queue: name)]
        )
        let other = BrokerAdmin(settings: try .suite(), logger: quiet)
        let declared = (bindsExchange ? inner : topology(name)) + binding
        try await run(name, declaring: declared) { publisher, consumer, inspector, _ in
            try await running(other) {
                // The deletion usually overlaps with one of the requests, but not always.
                for round in 1...3 {
                    try await eventually("the consumer works") { consumer.status.isOpen }
                    try await other.apply(binding, within: .seconds(20))
                    async let deletion: Void = inspector.deleteExchange(name, within: .seconds(20))
                    for _ in 0..<20 {
                        guard (try? await other.apply(binding, within: .seconds(20))) != nil else { break }
                    }
                    try await deletion
                    try await deliver("round-\(round)", name, publisher, consumer)
                }
            }
        }
    }

    @Test(
        "an instance that reconnects late does not interrupt a binding that another instance has restored",
        arguments: [
            (.fanout, false), (.fanout, true), (.direct, false), (.topic, false), (.headers, false),
        ] as [(ExchangeDeclaration.Kind, Bool)]
    )
    func lateInstance(kind: ExchangeDeclaration.Kind, bindsExchange: Bool) async throws {
        let name = "watch.late.\(kind).\(bindsExchange)"
        let inner = "\(name).inner"
        let declared = Topology(
            exchanges: [ExchangeDeclaration(name, kind: kind), ExchangeDeclaration(inner, kind: .fanout)],
            queues: [QueueDeclaration(name)],
            exchangeBindings: bindsExchange ? [ExchangeBinding(source: name, destination: inner)] : [],
            bindings: [Binding(exchange: bindsExchange ? inner : name, queue: name)]
        )
        let event = message(name, id: "event", key: "")
        var settings = try BrokerSettings.suite()
        let publisher = Publisher(settings: settings, topology: Topology(), logger: quiet)
        let other = BrokerAdmin(settings: settings, logger: quiet)
        try await FaultProxy.with(upstream: settings.endpoints[0].port) { proxy in
            settings.endpoints[0].port = proxy.port
            let late = Publisher(settings: settings, topology: declared, logger: quiet)
            try await running(publisher, other, late) {
                try await eventually("the instance works") { late.status.isOpen }
                await proxy.refuseConnections()
                try await other.deleteExchange(name, within: .seconds(20))
                #expect(await late.publish(event, within: .seconds(20)) != .confirmed)
                try await eventually("the instance is disconnected") { !late.status.isOpen }
                try await other.apply(declared, within: .seconds(20))

                // Several messages are published between any two of its requests.
                await proxy.apply(.delay(.milliseconds(100)), to: [.toClient])
                try await proxy.acceptConnections()
                var outcomes: [PublishOutcome] = []
                try await eventually(every: .milliseconds(5), "the instance works again") {
                    let isOpen = late.status.isOpen
                    outcomes.append(await publisher.publish(event, within: .seconds(20)))
                    return isOpen
                }
                #expect(outcomes.count { $0 != .confirmed } == 0)
                #expect(try await other.queue(name, within: .seconds(20)).map { Int($0.messages) } == outcomes.count)
            }
        }
        let bindings = try await TestBroker.current().host.manage("GET", "exchanges/{vhost}/\(name)/bindings/source")
        #expect(bindings.ranges(of: #""destination":"#).count == 1, "\(bindings)")
    }

    @Test("a missing binding is restored")
    func binding() async throws {
        try await run("watch.binding") { publisher, consumer, _, _ in
            try await deliver("before", "watch.binding", publisher, consumer)
            try await TestBroker.current().host.manage("DELETE", "bindings/{vhost}/e/watch.binding/q/watch.binding/~")
            try await deliver("after", "watch.binding", publisher, consumer)
        }
    }
}

extension TestBroker {
    /// Removes the consumers of a queue without notifying their channels, which simulates a fault in the broker.
    fileprivate func forgetConsumers(of queue: String) async throws {
        let script = """
            {ok, Q} = rabbit_amqqueue:lookup(rabbit_misc:r(<<"\(host.name)">>, queue, <<"\(queue)">>)),
            [{ok, _, _} = ra:process_command(amqqueue:get_pid(Q),
                rabbit_fifo:make_checkout({element(2, C), element(1, C)}, cancel, #{}))
             || C <- rabbit_amqqueue:consumers(Q)], ok.
            """
        try await rabbitmqctl("eval", script)
    }
}
