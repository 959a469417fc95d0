import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import TestSupport
import Testing

@Suite(
    "Starting the system and placing a first order",
    .serialized,
    .brokerInstalled,
    .tags(.everyday, .postgreSQL, .rabbitMQ4)
)
struct FirstOrderTests {
    @Test(
        "every service handles the order, the topology is as documented, and the system stops completely"
    )
    func firstOrder() async throws {
        try await OrderSystem.run { system in
            try await bindWatchers(system)
            try await placeFirstOrder(system)
            try checkScheduling(system)
            try await refuseBadInput(system)
            try await checkTopology(system)
            try await refuseSecondInstance(system)
            try await restartWorker(system)
            try await stop(system)
        }
    }

    /// Binds queues from which `checkEvent` reads the event with third-party clients.
    private func bindWatchers(_ system: OrderSystem) async throws {
        for (path, body) in [
            ("queues/{vhost}/watcher", #"{"durable":true}"#), ("queues/{vhost}/plain-watcher", #"{"durable":true}"#),
        ] {
            #expect(try await system.management("PUT", path, body).status == 201)
        }
        for queue in ["watcher", "plain-watcher"] {
            let bound = try await system.management("POST", "bindings/{vhost}/e/orders.events/q/\(queue)", "{}")
            #expect(bound.status == 201)
        }
    }

    private func placeFirstOrder(_ system: OrderSystem) async throws {
        let response = try await system.place(#"{"user_id":123,"product_id":1,"quantity":2,"price":999.99}"#)
        #expect(response.status == 201)
        #expect(response.text.contains(#""total":1999.98"#))
        _ = try await system.up.line(containing: "📢 Published to 'order.created': {\"user_id\": 123")
        _ = try await system.up.line(containing: "Message: Your order of $1999.98 has been confirmed!")
        _ = try await system.up.line(containing: "📦 INVENTORY: Updated product 1")
        _ = try await system.up.line(containing: "Remaining stock: 48")
        #expect(try await system.stock(of: 1) == 48)
        let location = try #require(response.header("Location"))
        let id = try #require(location.split(separator: "/").last.map(String.init))
        try await system.published()
        let shown = try await system.orderctl("show", id, "--json")
        #expect(shown.exit == .code(0))
        #expect(shown.output.contains(#""state":"published""#))
        try await checkEvent(system, orderID: id)
    }

    /// All threads use the batch scheduling policy, so that a thread that wakes does not preempt another.
    private func checkScheduling(_ system: OrderSystem) throws {
        for name in ["order-service", "inventory-worker-1", "notification-worker-1"] {
            let policies = try SchedulingPolicies.ofThreads(of: "\(system.pid(of: name))")
            #expect(policies == [SchedulingPolicies.batch], "\(name)")
        }
    }

    private func checkEvent(_ system: OrderSystem, orderID: String) async throws {
        let got = try await system.management(
            "POST",
            "queues/{vhost}/watcher/get",
            #"{"count":1,"ackmode":"ack_requeue_false","encoding":"auto"}"#
        )
        let message = try #require(decode([WatchedMessage].self, got.text).first)
        #expect(message.properties.content_type == "application/json")
        #expect(message.properties.delivery_mode == 2)
        #expect(message.properties.type == "order.created")
        #expect(message.properties.app_id == "order-service")
        #expect(message.properties.correlation_id == orderID)
        #expect(message.properties.headers.cloudEvents_specversion == "1.0")
        #expect(message.properties.headers.cloudEvents_id == message.properties.message_id)
        #expect(message.properties.headers.cloudEvents_source == "/order-service")
        #expect(message.properties.headers.cloudEvents_type == "order.created")
        #expect(message.properties.headers.cloudEvents_subject == orderID)
        #expect(message.properties.headers.cloudEvents_time.isEmpty == false)
        #expect(message.properties.headers.version == 1)
        #expect(message.payload.contains(#""user_id":123"#))
        let client = "/usr/bin/amqp-consume"
        let url = try system.state().rabbitmq
        let consumed = try await ProgramUnderTest.run(
            client,
            ["--url", url, "--queue", "plain-watcher", "--count", "1", "cat"],
            within: .seconds(20)
        )
        #expect(consumed.exit == .code(0))
        #expect(consumed.output == message.payload)
    }

    private func refuseBadInput(_ system: OrderSystem) async throws {
        let response = try await system.place(#"{"user_id":0,"product_id":"x","quantity":0,"price":1.234}"#)
        #expect(response.status == 422)
        #expect(response.header("Content-Type")?.hasPrefix("application/problem+json") == true)
        for field in ["user_id", "product_id", "quantity", "price"] {
            #expect(response.text.contains("\"field\":\"\(field)\""), "the response names \(field)")
        }
    }

    private func checkTopology(_ system: OrderSystem) async throws {
        let exchange = try await system.management("GET", "exchanges/{vhost}/orders.events")
        #expect(exchange.text.contains(#""type":"fanout""#) && exchange.text.contains(#""durable":true"#))
        let good = try await system.orderctl("topology", "check")
        #expect(good.exit == .code(0), "\(good.output)\(good.error)")
        try await eventually("a classic queue has replaced the dead-letter queue") {
            // The worker may declare the queue again in between.
            _ = try await system.management("DELETE", "queues/{vhost}/inventory.dead")
            return try await system.management("PUT", "queues/{vhost}/inventory.dead", #"{"durable":true}"#)
                .status == 201
        }
        let bad = try await system.orderctl("topology", "check", "--json")
        #expect(bad.exit == .code(1))
        #expect(
            bad.output.contains(#""object":"queue inventory.dead","what":"argument x-queue-type""#),
            "\(bad.output)"
        )
        _ = try await system.management("DELETE", "queues/{vhost}/inventory.dead")
        #expect(try await system.orderctl("topology", "apply").exit == .code(0))
        #expect(try await system.orderctl("topology", "check").exit == .code(0))
    }

    private func refuseSecondInstance(_ system: OrderSystem) async throws {
        let second = try await system.orderctl("up")
        #expect(second.exit == .code(1))
        #expect(second.error.contains("already running"))
        #expect(try system.state().processes.count == 6)
    }

    private func restartWorker(_ system: OrderSystem) async throws {
        try await system.killAndAwaitRestart("analytics-worker-1")
        #expect(try system.state().processes.count == 6)
    }

    private func stop(_ system: OrderSystem) async throws {
        let pids = try system.state().processes.map(\.pid)
        #expect(try allProcesses(of: system).count > pids.count, "epmd is another process")
        system.up.process.send(SIGTERM)
        #expect(try await system.up.exit() == .code(0))
        for pid in pids { #expect(!isRunning(pid)) }
        try await eventually("no process of the system is left") { try allProcesses(of: system).isEmpty }
        #expect(!FileManager.default.fileExists(atPath: system.directory.text(of: "up.json")))
        guard !TestDatabase.isPostgreSQL else { return }
        let path = system.directory.text(of: "inventory.db")
        let attributes = try FileManager.default.attributesOfItem(atPath: path)
        // Orders are personal data, so only the owner may read the file.
        #expect(attributes[.posixPermissions].map { "\($0)" } == "\(0o600)")
    }

    private func allProcesses(of system: OrderSystem) throws -> [Int32] {
        let mark = Data("ORDERCTL_UP=\(system.directory.text)/".utf8)
        let files = FileManager.default
        return try files.contentsOfDirectory(atPath: "/proc").compactMap { Int32($0) }
            .filter { files.contents(atPath: "/proc/\($0)/environ")?.firstRange(of: mark) != nil }
    }
}

/// A message as the management API returns it.
private struct WatchedMessage: Decodable {
    struct Properties: Decodable {
        var content_type: String?
        var delivery_mode: Int?
        var message_id: String?
        var type: String?
        var app_id: String?
        var correlation_id: String?
        var headers: Headers
    }
    struct Headers: Decodable {
        var cloudEvents_specversion: String
        var cloudEvents_id: String
        var cloudEvents_source: String
        var cloudEvents_type: String
        var cloudEvents_subject: String
        var cloudEvents_time: String
        var version: Int

        enum CodingKeys: String, CodingKey {
            case cloudEvents_specversion, cloudEvents_id, cloudEvents_source, cloudEvents_type
            case cloudEvents_subject, cloudEvents_time
            case version = "event-version"
        }
    }
    var properties: Properties
    var payload: String
}
