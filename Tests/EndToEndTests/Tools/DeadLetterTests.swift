import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import SystemPackage
import TestSupport
import Testing

@Suite("Dead letters, and a killed orderctl up", .serialized, .broker, .tags(.core))
struct DeadLetterTests {
    private struct Done: Decodable {
        var done: Int
    }

    private let host: VirtualHost

    init() throws {
        host = try TestBroker.current().host
    }

    private func orderctl(_ arguments: String...) async throws -> FinishedProgram {
        try await ProgramUnderTest.runOrderctl(arguments, environment: host.environment)
    }

    private func publishDeadLetters(_ count: Int, of service: String) async throws {
        #expect(try await orderctl("topology", "apply", service).exit == .code(0))
        for number in 1...count {
            try await host.publish(
                "{}",
                to: "\(service).failures",
                key: "dead",
                properties: ["message_id": "m\(number)"]
            )
        }
    }

    @Test("discard and replay remove all of many dead letters from the queue")
    func many() async throws {
        for (service, command) in [("bin", "discard"), ("again", "replay")] {
            try await publishDeadLetters(150, of: service)
            var arguments = ["dead-letters", command, service, "--json"]
            if command == "discard" { arguments.append("--all") }
            let finished = try await ProgramUnderTest.runOrderctl(arguments, environment: host.environment)
            #expect(try decode(Done.self, finished.output).done == 150)
            let left = try await orderctl("dead-letters", "list", service, "--json")
            #expect(try decode([DeadLetter].self, left.output).count == 0, "\(command)")
        }
    }

    @Test("repairs settle dead letters in the order of their delivery, and an interrupted discard is undone exactly")
    func repairs() async throws {
        try await Scenario.run("repairs", "DeadLetters", python: Scenario.pythonWithPackages)
    }

    @Test("commands that read the same dead letters at the same time each get all of them")
    func simultaneousReaders() async throws {
        try await publishDeadLetters(200, of: "shared")
        async let first = orderctl("dead-letters", "export", "shared")
        async let second = orderctl("dead-letters", "export", "shared")
        async let third = orderctl("dead-letters", "replay", "shared", "--dry-run")
        for export in try await [first, second] {
            #expect(export.output.split(separator: "\n").count == 200, "\(export.error)")
        }
        #expect(try await third.output.hasSuffix("\n200 would be replayed."))
    }

    @Test("a replay that starts while the Failures page reads the dead letters replays all of them")
    func replayWithOpenPage() async throws {
        try await publishDeadLetters(200, of: "watched")
        let directory = try TemporaryDirectory()
        let environment = [
            "RABBITMQ_URL": host.url, "MANAGEMENT_URL": host.managementURL,
            "ORDER_SERVICE_URL": "http://127.0.0.1:\(try FreePort.reserve())",
            "DASHBOARD_PORT": "\(try FreePort.reserve())", "DASHBOARD_DATABASE": "sqlite:\(directory.text(of: "d.db"))",
            "CONFIG_DIRECTORY": PackageLayout.configuration.string,
        ]
        let dashboard = try await ProgramUnderTest.start(
            "orderctl",
            ["dashboard"],
            environment: environment,
            in: directory.path
        )
        let address = try await dashboard.line(containing: "Dashboard: ").trimmingPrefix("Dashboard: ")
        let page = HTTPRequest("GET", String(address.replacing("/?", with: "/failures?")), timeout: .seconds(40))
        let http = HTTPClient()
        try await eventually("the page shows the dead letters") { try await http.send(page).text.contains("watched") }
        // One more message makes the page read the queue again.
        try await publishDeadLetters(1, of: "watched")
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { while !Task.isCancelled { _ = try? await http.send(page) } }
            defer { group.cancelAll() }
            let replay = try await orderctl("dead-letters", "replay", "watched", "--json")
            #expect(try decode(Done.self, replay.output).done == 201)
        }
        await dashboard.stop()
        withExtendedLifetime(directory) {}
    }

    @Test("a gzipped body is shown as Base64 with all properties, and replayed unchanged")
    func encodedBody() async throws {
        #expect(try await orderctl("topology", "apply", "zipped").exit == .code(0))
        let body = Data([0x1F, 0x8B, 0x08, 0x00, 0x00, 0xFF, 0x0A]).base64EncodedString()
        let properties = [
            "content_encoding": "gzip", "content_type": "application/json", "correlation_id": "c",
            "message_id": "z",
            "reply_to": "r", "type": "order.created", "app_id": "shop",
        ]
        let fields = properties.map { #""\#($0)":"\#($1)""# }.joined(separator: ",")
        let published = try await host.manage(
            "POST",
            "exchanges/{vhost}/zipped.failures/publish",
            #"{"routing_key":"dead","payload_encoding":"base64","payload":"\#(body)","properties":{\#(fields)}}"#
        )
        #expect(published.contains("true"))

        struct Letter: Decodable {
            var properties: [String: String]
            var body: String
            var body_encoding: String
        }
        let shown = try await orderctl("dead-letters", "show", "zipped", "--json")
        let letter = try #require(try decode([Letter].self, shown.output).first)
        #expect(letter.properties == properties)
        #expect(letter.body == body && letter.body_encoding == "base64")
        let text = try await orderctl("dead-letters", "show", "zipped", "--id", "z").output
        #expect(text.contains(body) && text.contains("content_encoding") && text.contains("gzip"))
        #expect(try await orderctl("dead-letters", "show", "--help").output.contains("base64 --decode"))

        #expect(try await orderctl("dead-letters", "replay", "zipped").exit == .code(0))
        let replayed = try await host.manage(
            "POST",
            "queues/{vhost}/zipped/get",
            #"{"count":1,"ackmode":"ack_requeue_false","encoding":"base64"}"#
        )
        #expect(replayed.contains(body) && replayed.contains(#""content_encoding":"gzip""#))
    }

    @Test("after up was killed, the next up deletes the stale up.json before it ends the remaining processes")
    func staleFile() async throws {
        let environment = host.environment
        let none = [
            "--inventory-workers", "0", "--notification-workers", "0", "--analytics-workers", "0",
        ]
        let directory = try TemporaryDirectory("order-system")
        var left: Int32 = 0
        try await OrderSystem.run(none, in: directory) { system in
            left = try system.pid(of: "order-service")
            _ = await system.up.process.kill()
        }
        // A stopped process does not react to SIGTERM, so the next `up` waits 10 s for it.
        kill(left, SIGSTOP)
        let arguments = ["up", "--directory", directory.text] + none
        try await ProgramUnderTest.with("orderctl", arguments, environment: environment) { up in
            try await eventually("the old file is gone") {
                !FileManager.default.fileExists(atPath: directory.text(of: "up.json"))
            }
            #expect(isRunning(left))
            // While the system is starting, `orderctl` does not use the broker in the settings instead.
            let early = try await ProgramUnderTest.run(
                "orderctl",
                ["topology", "check", "--directory", directory.text],
                environment: environment
            )
            #expect(early.exit == .code(69))
            #expect(early.error.contains("\(directory.text) is starting"), "\(early.error)")
            _ = try await up.line(containing: "Everything is ready", within: .seconds(60))
            #expect(!isRunning(left))
            up.process.send(SIGTERM)
            #expect(try await up.exit() == .code(0))
        }
    }

    @Test("a replay in steps reports that an unclear payment has failed again")
    func unclearPayment() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service", ["EVENT_TYPES": "payment.completed"])
            for _ in 1...2 {
                let order = try await shop.order("8")
                try await shop.paste(
                    #"orderctl events publish payment.completed --subject \#(order) --data '{"amount":"n/a"}'"#
                )
            }
            try await eventually("both are dead letters") { try await shop.messages(in: "order-service.dead") == 2 }
            let replay = try await shop.orderctl("dead-letters", "replay", "order-service", "--rate", "5")
            #expect(replay.exit == .code(1) && replay.error.contains("1 of 1 failed again"), "\(replay)")
        }
    }
}
