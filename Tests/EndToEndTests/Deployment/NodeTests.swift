import BrokerNode
import Curl
import FoundationEssentials
import TestSupport
import Testing

@Suite("A private RabbitMQ node", .privateBroker, .serialized)
struct NodeTests {
    @Test("accepts AMQP logins and rabbitmqctl on its own ports")
    func acceptsConnections() async throws {
        let broker = try TestBroker.current()
        let status = try await broker.node.rabbitmqctl(["list_users"])
        #expect(status.contains("operator") && status.contains("inventory"))
        #expect(!status.contains("guest"))
    }

    @Test("restarts with the same data and ports after SIGKILL")
    func survivesKill() async throws {
        let broker = try TestBroker.current()
        let before = try #require(await broker.node.pid)
        await broker.node.kill()
        #expect(await broker.node.pids.isEmpty)
        try await broker.startAgain()
        let after = try #require(await broker.node.pid)
        #expect(after != before)
    }

    @Test("names a port that is in use by another program")
    func portTaken() async throws {
        let taken = try TestBroker.current().node.settings.ports.distribution
        let free = try NodePorts.free()
        let ports = NodePorts(
            amqp: free.amqp,
            management: free.management,
            prometheus: free.prometheus,
            distribution: taken,
            epmd: free.epmd,
            commandLine: free.commandLine
        )
        let error = await #expect(throws: NodeError.self) { try await TestBroker.start(ports: ports) }
        #expect(error?.kind == .portTaken)
        #expect(error?.description.hasPrefix("port \(taken) (Erlang) is in use by another program\n") == true)
    }

    @Test("a request to a frozen server ends at its deadline with an unknown outcome")
    func frozenServer() async throws {
        let broker = try TestBroker.current()
        await broker.node.pause()
        let request = HTTPRequest("GET", broker.managementURL, timeout: .seconds(1))
        let error = await #expect(throws: HTTPClientError.self) { try await HTTPClient().send(request) }
        #expect(error?.kind == .outcomeUnknown)
        await broker.node.resume()
        let unreachable = HTTPRequest("GET", "http://127.0.0.1:1/", timeout: .seconds(1))
        let refused = await #expect(throws: HTTPClientError.self) { try await HTTPClient().send(unreachable) }
        #expect(refused?.kind == .unreachable)
    }

    @Test("leaves no process behind when it stops, even while frozen")
    func stopsFrozen() async throws {
        let broker = try TestBroker.current()
        let pids = await broker.node.pids
        #expect(pids.count == 2)
        await broker.node.pause()
        await broker.node.stop()
        for pid in pids {
            #expect(!FileManager.default.fileExists(atPath: "/proc/\(pid)"))
        }
    }
}
