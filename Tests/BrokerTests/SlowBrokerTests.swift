import BrokerNode
import RabbitMQ
import TestSupport
import Testing

@Suite("A broker that responds slowly", .serialized, .broker)
struct SlowBrokerTests {
    @Test("a client connects although all its declarations together take longer than the connect timeout")
    func longSetup() async throws {
        var settings = try BrokerSettings.suite()
        settings.connectTimeout = .seconds(3)
        let bindings = (1...20).map { Binding(exchange: "slow", queue: "slow", routingKey: "\($0)") }
        try await FaultProxy.with(upstream: settings.endpoints[0].port) { proxy in
            settings.endpoints[0].port = proxy.port
            await proxy.apply(.delay(.milliseconds(200)), to: [.toClient])
            let topology = Topology.single("slow") + Topology(bindings: bindings)
            let publisher = Publisher(settings: settings, topology: topology, logger: quiet)
            try await running(publisher) {
                try await eventually("it connects; its status is \(publisher.status)") { publisher.status.isOpen }
                #expect(
                    await publisher.publish(message("slow", id: "1", key: "20"), within: .seconds(20)) == .confirmed
                )
            }
        }
    }

    @Test("a quorum queue that does not respond for a while is not reported as empty")
    func stalledQueue() async throws {
        let broker = try TestBroker.current()
        let publisher = Publisher(settings: try .suite(), topology: .single("busy"), logger: quiet)
        let admin = BrokerAdmin(settings: try .suite(), logger: quiet)
        func signal(_ function: String) async throws {
            let name = #"rabbit_misc:r(<<"\#(broker.host.name)">>, queue, <<"busy">>)"#
            let script = "{ok, Q} = rabbit_amqqueue:lookup(\(name)), sys:\(function)(amqqueue:get_pid(Q))."
            try await broker.rabbitmqctl("eval", script)
        }
        try await running(publisher, admin) {
            #expect(await publisher.publish(message("busy", id: "1"), within: .seconds(20)) == .confirmed)
            try await signal("suspend")
            let error = await #expect(throws: RabbitMQError.self) { try await admin.queue("busy", within: .seconds(1)) }
            #expect(error?.kind == .deadlineExceeded)
            async let status = admin.queue("busy", within: .seconds(60))
            try await signal("resume")
            #expect(try await status?.messages == 1)
        }
    }

    @Test("an empty queue of a distant broker is reported as empty")
    func distantQueue() async throws {
        var settings = try BrokerSettings.suite()
        try await FaultProxy.with(upstream: settings.endpoints[0].port) { proxy in
            settings.endpoints[0].port = proxy.port
            let admin = BrokerAdmin(settings: settings, logger: quiet)
            try await running(admin) {
                try await admin.apply(.single("distant"), within: .seconds(20))
                await proxy.apply(.delay(.milliseconds(300)), to: [.toClient])
                #expect(try await admin.queue("distant", within: .seconds(10))?.messages == 0)
            }
        }
    }

    @Test("a declaration without a reply ends the attempt")
    func unansweredDeclaration() async throws {
        var settings = try BrokerSettings.suite()
        settings.connectTimeout = .seconds(3)
        let exchanges = (1...100).map { ExchangeDeclaration("stalled.\($0)", kind: .fanout) }
        try await FaultProxy.with(upstream: settings.endpoints[0].port) { proxy in
            settings.endpoints[0].port = proxy.port
            // After the login, and before the last declaration.
            await proxy.apply(.stallAfter(bytes: 1_200), to: [.toClient])
            let publisher = Publisher(settings: settings, topology: Topology(exchanges: exchanges), logger: quiet)
            try await running(publisher) {
                try await eventually("it gives up; its status is \(publisher.status)") {
                    "\(publisher.status)".contains(/the setup of exchange stalled\.\d+ timed out/)
                }
                await proxy.heal()
                try await eventually("it connects") { publisher.status.isOpen }
            }
        }
    }
}
