import BrokerNode
import Curl
import FoundationEssentials
import Logging
import RabbitMQ
import SystemPackage
import TestSupport
import Testing

@Suite("orderctl doctor on a real broker", .serialized, .privateBroker)
struct DoctorTests {
    private struct Finding: Decodable {
        var check: String
        var state: String
        var detail: String
        var remedy: String?
    }

    private func orderctl(
        _ arguments: String...,
        environment: [String: String] = [:]
    ) async throws -> FinishedProgram {
        let usual = [
            "RABBITMQ_URL": try TestBroker.current().url,
            "MANAGEMENT_URL": try TestBroker.current().managementURL,
            "ORDER_SERVICE_URL": "http://127.0.0.1:1",
        ]
        return try await ProgramUnderTest.runOrderctl(
            arguments,
            environment: usual.merging(environment) { $1 }
        )
    }

    private func problems(
        _ environment: [String: String] = [:],
        of service: String = "inventory"
    ) async throws -> [Finding] {
        let finished = try await orderctl("doctor", service, "--json", environment: environment)
        #expect(finished.exit == .code(1))
        return try decode([Finding].self, finished.output).filter { $0.state == "problem" }
    }

    private func rabbitmqctl(_ arguments: String...) async throws {
        _ = try await TestBroker.current().node.rabbitmqctl(arguments)
    }

    /// Runs a remedy in a shell, as an operator who pastes it.
    private func run(_ remedy: String?) async throws -> FinishedProgram {
        let broker = try TestBroker.current()
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        let environment = [
            "RABBITMQ_URL": broker.url, "CONFIG_DIRECTORY": PackageLayout.configuration.string,
            "PATH": "\(PackageLayout.programs):\(broker.node.settings.directory):/usr/sbin:/usr/bin:/bin",
        ]
        let command = try #require(remedy)
        return try await ProgramUnderTest.run("/bin/sh", ["-c", command], environment: environment, in: directory.path)
    }

    private func manage(_ method: String, _ path: String, _ body: String = "") async throws {
        try await TestBroker.current().host.manage(method, path, body)
    }

    @Test("it reports missing queues with the command that declares them, and none after that command")
    func missing() async throws {
        let before = try await problems()
        #expect(before.contains { $0.check == "queue inventory" && $0.detail == "is missing" })
        #expect(before.contains { $0.check == "order service" })
        #expect(before.allSatisfy { $0.remedy?.isEmpty == false })

        #expect(try await run(before.first { $0.check == "queue inventory" }?.remedy).exit == .code(0))
        let after = try await problems()
        #expect(after.map(\.check) == ["order service"])
        #expect(after.first?.detail == "no response at http://127.0.0.1:1")

        let text = try await orderctl("doctor", "inventory")
        #expect(text.output.contains("✓ broker version"))
        #expect(text.output.contains("→ orderctl up  # or set ORDER_SERVICE_URL"))
    }

    @Test("the remedy for wrong arguments replaces a quorum queue, but only if it is empty")
    func wrongArguments() async throws {
        #expect(try await orderctl("topology", "apply", "inventory").exit == .code(0))
        let queue = "queues/{vhost}/inventory.dead"
        try await manage("DELETE", queue)
        try await manage("PUT", queue, #"{"durable":true,"arguments":{"x-queue-type":"quorum"}}"#)
        let message = #"{"properties":{},"routing_key":"inventory.dead","payload":"{}","payload_encoding":"string"}"#
        try await manage("POST", "exchanges/{vhost}/amq.default/publish", message)
        let remedy = try await eventualValue("the argument is named") {
            try await problems().first { $0.detail.hasPrefix("argument x-delivery-limit") }?.remedy
        }
        let refused = try await run(remedy)
        #expect(refused.exit == .code(1) && refused.error.contains("it has 1 message"), "\(refused.error)")
        #expect(try await run("orderctl dead-letters discard inventory --all").exit == .code(0))
        try await eventually("the remedy succeeds") { try await run(remedy).exit == .code(0) }
        try await eventually("no problem is left") { try await problems().map(\.check) == ["order service"] }
    }

    @Test(
        "with a login that lacks the tag administrator, it checks what it may and names the rest",
        arguments: [
            ("monitoring", "logins and permissions", "alarms"),
            ("management", "nodes, alarms, consumers", "topology"),
            ("", "everything that needs the management API", "broker"),
        ]
    )
    func limitedLogin(tag: String, skipped: String, checked: String) async throws {
        #expect(try await orderctl("topology", "apply", "inventory").exit == .code(0))
        try await manage("PUT", "users/limited", #"{"password":"made-up","tags":"\#(tag)"}"#)
        try await manage("PUT", "permissions/{vhost}/limited", #"{"configure":".*","write":".*","read":".*"}"#)
        let broker = try TestBroker.current()
        let url = broker.url.replacing("operator:\(broker.login.password)", with: "limited:made-up")
        let finished = try await orderctl("doctor", "inventory", "--json", environment: ["RABBITMQ_URL": url])
        let findings = try decode([Finding].self, finished.output)
        #expect(findings.filter { $0.state == "problem" }.map(\.check) == ["order service"], "\(findings)")
        #expect(findings.contains { $0.check == "skipped" && $0.detail.contains(skipped) }, "\(findings)")
        #expect(findings.contains { $0.check == checked && $0.state == "ok" })
        #expect(!findings.contains { $0.check == "permissions" })
        guard !tag.isEmpty else { return }
        try await manage(
            "PUT",
            "policies/{vhost}/expiring",
            #"{"pattern":"^inventory$","definition":{"message-ttl":1}}"#
        )
        try await eventually("the login sees policies") {
            try await problems(["RABBITMQ_URL": url]).contains { $0.detail.hasPrefix("policy expiring") }
        }
        try await manage("DELETE", "policies/{vhost}/expiring")
        try await eventually("the policy is gone") { try await problems().map(\.check) == ["order service"] }
    }

    @Test("it names each policy that makes a queue lose messages, and the command that removes the policy")
    func policies() async throws {
        #expect(try await orderctl("topology", "apply", "inventory").exit == .code(0))
        try await rabbitmqctl("set_policy", "short", ".*", #"{"message-ttl":1000}"#)
        try await rabbitmqctl("set_operator_policy", "small", "^inventory$", #"{"delivery-limit":1}"#)
        var found: [Finding] = []
        // The broker applies policies asynchronously. The shortest retry delay is also 1 s, so its queue is not named.
        try await eventually("six queues with one policy and one with the other are named, not \(found)") {
            found = try await problems().filter { $0.detail.contains("policy") }
            return found.count == 7
        }
        let short = found.filter { $0.detail.hasPrefix("policy short sets message-ttl to 1000: ") }
        #expect(short.count == 6)
        #expect(short.contains { $0.check == "queue inventory" })
        #expect(short.contains { $0.check == "queue inventory.dead" })
        let small = try #require(
            found.first { $0.detail.hasPrefix("operator policy small sets delivery-limit to 1: ") }
        )
        #expect(small.check == "queue inventory")
        for remedy in Set(found.compactMap(\.remedy)) {
            #expect(try await run(remedy).exit == .code(0))
        }
        // The management API caches responses for a moment.
        try await eventually("no policy is left") { try await problems().map(\.check) == ["order service"] }
    }

    @Test("it names consumers of other programs, and workers that use different databases")
    func consumers() async throws {
        #expect(try await orderctl("topology", "apply", "analytics").exit == .code(0))
        let directory = try TemporaryDirectory()
        func worker(_ database: String) async throws -> ProgramUnderTest {
            try await ProgramUnderTest.start(
                "analytics-worker",
                environment: [
                    "RABBITMQ_URL": try TestBroker.current().url,
                    "DATABASE_URL": "sqlite:\(directory.text(of: database))",
                ]
            )
        }
        func consumerProblems() async throws -> [Finding] {
            try await problems(of: "analytics").filter { $0.check == "queue analytics" }
        }
        let workers = [try await worker("a.db"), try await worker("a.db")]
        for worker in workers { _ = try await worker.line(containing: "Broker connection established") }
        var settings = BrokerSettings(
            endpoints: try Endpoint.parseList(TestBroker.current().url),
            connectionName: "billing"
        )
        settings.clientProperties = ["product": "Billing"]
        let consumer = Consumer(
            settings: settings,
            queue: "analytics",
            prefetch: 1,
            topology: Topology(),
            logger: Logger(label: "billing")
        )
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await consumer.run() }
            // The management API lists consumers after some seconds. Two workers may share a database.
            try await eventually("the other program is named") {
                try await consumerProblems().map(\.detail)
                    .contains { $0.contains("another program") && $0.contains("billing") }
            }
            #expect(try await consumerProblems().count == 1)
            consumer.stop()
            try await group.waitForAll()
        }
        // Without this record, the broker accepts a second database.
        try await TestBroker.current().host.manage("DELETE", "exchanges/{vhost}/analytics.database-id")
        let other = try await worker("b.db")
        var details: [String] = []
        try await eventually("workers with different databases are named, not \(details)") {
            details = try await consumerProblems().map(\.detail)
            return details.count { $0.contains("different databases") } == 3 && details.contains { $0.contains("b.db") }
        }
        for worker in workers + [other] { await worker.stop() }
    }

    @Test("it names a refused login and a deleted virtual host, with the commands that repair them")
    func refusals() async throws {
        let broker = try TestBroker.current()
        let wrong = try await problems([
            "RABBITMQ_URL": broker.url.replacing(broker.login.password, with: "wrong")
        ])
        #expect(wrong.first { $0.check == "broker" }?.remedy?.contains("change_password operator") == true)

        // As in a container: the operator's URL is in a file, and the passwords of all services are next to it.
        let directory = try TemporaryDirectory()
        let passwords = ["operator", "inventory"]
            .compactMap { user in
                broker.password(of: user).map { #""\#(user)":"\#($0)""# }
            }
        try Data("{\(passwords.joined(separator: ","))}".utf8)
            .write(to: URL(filePath: directory.text(of: "logins.json")))
        let container = ["RABBITMQ_URL_FILE": directory.text(of: "url")]
        #expect(try await !problems(container).contains { $0.check == "login inventory" })
        try await rabbitmqctl("change_password", "inventory", "another")
        let changed = try await problems(container).first { $0.check == "login inventory" }
        #expect(changed?.detail.contains("another password") == true)

        try await rabbitmqctl("delete_vhost", "/")
        let missing = try await problems()
        #expect(missing.first { $0.check == "virtual host /" }?.remedy?.contains("add_vhost /") == true)
        #expect(missing.first { $0.check == "broker" }?.remedy?.contains("add_vhost /") == true)
        try await rabbitmqctl("add_vhost", "/")
        let empty = try await problems()
        #expect(
            empty.first { $0.check == "permissions" }?.remedy?.contains("set_permissions operator") == true
        )
        #expect(
            empty.first { $0.check == "login inventory" }?.remedy?.contains("set_permissions inventory")
                == true
        )
        #expect(empty.contains { $0.check == "queue inventory" && $0.detail == "is missing" })
        for check in ["permissions", "queue inventory"] {
            #expect(try await run(empty.first { $0.check == check }?.remedy).exit == .code(0))
        }
        #expect(try await !problems().contains { ["permissions", "queue inventory"].contains($0.check) })
    }
}
