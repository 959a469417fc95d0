import Curl
import FoundationEssentials
import RabbitMQ
import ServiceKit
import SystemPackage
import TestSupport
import Testing

@testable import BrokerNode
@testable import Operations

@Suite("The plugin for older brokers", .privateBroker, .serialized, .tags(.core, .rabbitMQ4, .onDisk))
struct BrokerPluginTests {
    private let broker: TestBroker
    private let location: SystemLocation

    init() throws {
        broker = try TestBroker.current()
        var reader = SettingsReader(of: "orderctl", environment: broker.host.environment)
        location = SystemLocation(reading: &reader)
    }

    /// The button "Get Message(s)" of the management UI. Returns the ids.
    private func get(_ count: Int, from queue: String, requeue: Bool) async throws -> [String] {
        struct Message: Decodable {
            struct Properties: Decodable { var message_id: String }
            var properties: Properties
        }
        let request = #"{"count":\#(count),"ackmode":"ack_requeue_\#(requeue)","encoding":"auto"}"#
        let response = try await broker.host.manage("POST", "queues/{vhost}/\(queue)/get", request)
        return try JSONDecoder().decode([Message].self, from: Data(response.utf8)).map(\.properties.message_id)
    }

    private func waitUntilReady(_ count: Int, in queue: String) async throws {
        try await BrokerSession.withAdmin(location.broker) { admin in
            try await eventually(within: .seconds(120), "\(queue) has \(count) messages") {
                (try? await admin.queue(queue, within: .seconds(5)))?.messages == count
            }
        }
    }

    @Test("a look at 100 messages in the management UI, the removal of 50 and a restart lose none of the others")
    func look() async throws {
        let topology = ServiceTopology("viewed").topology(exchange: "amq.fanout", retry: location.retry)
        _ = try await BrokerSession.withAdmin(location.broker) { try await $0.apply(topology, within: .seconds(60)) }
        let ids = (0..<100).map(String.init)
        var remaining: [String: Set<String>] = [:]
        for queue in ["viewed", "viewed.retry.10m", "viewed.dead"] {
            let outcomes = try await BrokerSession.withPublisher(location.broker) {
                await $0.publish(contentsOf: ids.map { message("", id: $0, key: queue) }, within: .seconds(60))
            }
            try #require(Set(outcomes) == [.confirmed])
            #expect(try await get(100, from: queue, requeue: true).count == 100)
            try await waitUntilReady(100, in: queue)
            remaining[queue] = Set(ids).subtracting(try await get(50, from: queue, requeue: false))
        }

        await broker.node.stop()
        try await broker.startAgain()

        for (queue, expected) in remaining {
            try await waitUntilReady(50, in: queue)
            #expect(Set(try await get(50, from: queue, requeue: false)) == expected, "\(queue)")
        }
    }

    @Test("only a broker that needs the plugin has its server property, and doctor accepts both")
    func property() async throws {
        let properties = try await BrokerSession.withAdmin(location.broker) { $0.serverProperties }
        let isNeeded = BrokerPlugin.isNeeded(by: try #require(properties["version"]?.text)) == true
        #expect((properties[BrokerPlugin.name] != nil) == isNeeded)
        let check = BrokerPluginCheck(
            serverProperties: properties,
            isCluster: false,
            installation: .other,
            usesBrokerOfUp: false
        )
        #expect(check.findings.map(\.state) == (isNeeded ? [.ok] : []))
    }

    @Test("the boot step succeeds on a broker whose code is not as expected, and doctor reports that broker")
    func unexpectedCode() async throws {
        let properties = try await BrokerSession.withAdmin(location.broker) { $0.serverProperties }
        guard properties[BrokerPlugin.name] != nil else { return }
        // A copy of the module without its debug information, which Erlang finds first.
        let folder = broker.node.settings.directory.appending("stripped")
        try await broker.rabbitmqctl(
            "eval",
            """
            {_, Beam, _} = code:get_object_code(rabbit_fifo), {ok, {_, Stripped}} = beam_lib:strip(Beam),
            ok = filelib:ensure_dir("\(folder)/"), ok = file:write_file("\(folder)/rabbit_fifo.beam", Stripped),
            true = code:add_patha("\(folder)"), ok = application:set_env(rabbit, server_properties, []),
            ok = rabbit_boot_steps:run_boot_steps([\(BrokerPlugin.name)]).
            """
        )
        try await eventually("it is logged") { !broker.logLines(containing: "has changed nothing").isEmpty }
        let environment = broker.host.environment.merging(["ORDER_SERVICE_URL": "http://127.0.0.1:1"]) { $1 }
        let doctor = try await ProgramUnderTest.run("orderctl", ["doctor"], environment: environment)
        #expect(doctor.output.contains(/can lose messages at a restart.*\n.*orderctl broker fix/), "\(doctor)")
    }
}
