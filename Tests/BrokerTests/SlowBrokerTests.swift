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
