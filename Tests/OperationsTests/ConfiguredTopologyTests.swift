import FoundationEssentials
import OrderEvents
import RabbitMQ
import ServiceKit
import TestSupport
import Testing

@testable import Operations

@Suite("The topology according to a service's settings", .withoutDatabase)
struct ConfiguredTopologyTests {
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory()
    }

    private func topology(
        _ service: String = "inventory",
        _ file: String = "",
        _ environment: [String: String] = [:],
        _ flags: [String] = []
    ) throws -> Topology {
        let program = service == OrderEvents.orderService ? service : "\(service)-worker"
        try Data(file.utf8).write(to: URL(filePath: directory.text(of: "\(program).yaml")))
        let all = environment.merging(["CONFIG_DIRECTORY": directory.text]) { $1 }
        return ConfiguredTopology(of: service, environment: all, flags: flags).topology
    }

    private func retryQueues(_ topology: Topology) -> [String] {
        topology.queues.map(\.name).filter { $0.contains(".retry.") }
    }

    @Test("the retry delays come from flag, environment, file, default, in this order")
    func delays() throws {
        let file = "retry:\n  delays: 2s\n"
        #expect(try retryQueues(topology()).count == 5)
        #expect(try retryQueues(topology("inventory", file)) == ["inventory.retry.2s"])
        let environment = ["RETRY_DELAYS": "3s"]
        #expect(try retryQueues(topology("inventory", file, environment)) == ["inventory.retry.3s"])
        let flags = ["--retry-delays=4s"]
        #expect(try retryQueues(topology("inventory", file, environment, flags)) == ["inventory.retry.4s"])
        let own = try topology(OrderEvents.orderService, file)
        #expect(retryQueues(own) == ["order-service.retry.2s"])
    }

    @Test("invalid settings result in the default topology")
    func broken() throws {
        let usual = try topology()
        #expect(try topology("inventory", "retry:\n  delays: often\nworker: 7\n") == usual)
        #expect(try topology("inventory", "- no\n- settings") == usual)
    }
}
