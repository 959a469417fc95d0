import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import TestSupport
import Testing

@Suite("Commands that the tools print for the Debian package and for containers", .serialized, .broker)
struct PastedAdviceTests {
    private static let package = ["ORDER_EVENTS_DEBIAN": "1"]
    private static let containers = ["ORDER_EVENTS_CONTAINER": "1"]

    @Test("audit and the dashboard adapt their commands once, and the audit's JSON keeps orderctl")
    func missingEvents() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let worker = try await shop.startReady("notification-worker")
            try await shop.waitForOutcome("done", of: shop.order("8"), at: "notification")
            await worker.stop()
            try await shop.order("8")
            try await shop.purge("notification")
            try await shop.startReady("notification-worker")
            try await shop.finding("notification: 1 event is missing")

            let cases = [
                (Self.package, "sudo order-events-ctl"), (Self.containers, "docker compose exec operator orderctl"),
            ]
            for (settings, program) in cases {
                let replay = "run: \(program) events replay --to notification"
                let audit = try await shop.orderctl("audit", settings: settings)
                #expect(audit.output.contains(replay), "\(audit)")
                let json = try await shop.orderctl("audit", "--json", settings: settings)
                #expect(json.output.contains("run: orderctl events replay"), "\(json)")
                let dashboard = try await shop.startDashboard(settings)
                _ = try await dashboard.program.line(containing: "\(program) events replay")
                try await eventually("the banner has the command") {
                    try await shop.http.send(HTTPRequest("GET", dashboard.url)).text.contains(replay)
                }
                await dashboard.program.stop()
            }
        }
    }

    @Test("the error about an API key names order-events-ctl only if it is installed")
    func missingKey() async throws {
        try await Terminals.run { shop in
            var settings = ["ORDER_SERVICE_URL": try await shop.startReady("order-service").address()]
            settings["PATH"] = shop.directory.text
            for isInstalled in [FileManager.default.fileExists(atPath: "/usr/sbin/order-events-ctl"), true] {
                if isInstalled { try await shop.paste("touch order-events-ctl") }
                let run = try await ProgramUnderTest.runOrderctl(["events", "list"], environment: settings)
                #expect(run.exit == .code(78) && run.error.contains("sudo order-events-ctl") == isInstalled, "\(run)")
            }
        }
    }

    @Test("doctor names the file of the event types, and leaves a killed worker to systemd")
    func systemd() async throws {
        try await Terminals.run { shop in
            let orders = try await shop.startReady("order-service")
            let settings = ["ORDER_SERVICE_URL": try await orders.address(), "SHIPPING_MANUAL": "false"]
            try await shop.start("fulfillment-worker", settings)
            let frozen = try await shop.startReady("inventory-worker")
            frozen.process.send(SIGSTOP)
            let text = try await shop.orderctl("doctor", settings: Self.package).output
            #expect(text.contains(/EVENT_TYPES=\S+ \/etc\/order-events\/order-service.env/), "\(text)")
            #expect(
                text.contains(/sudo kill -KILL [0-9]+ .*systemd restarts it/) && !text.contains("export "),
                "\(text)"
            )
            let inContainer = try await shop.orderctl("doctor", settings: Self.containers).output
            #expect(inContainer.contains(/docker compose up --detach .*EVENT_TYPES=\S+ in .env/), "\(inContainer)")
        }
    }

    @Test(
        "hints and errors have the command of the installation, and JSON keeps orderctl",
        .sqliteOnly,
        arguments: [
            ("ORDER_EVENTS_CONTAINER", "docker compose exec operator orderctl"),
            ("ORDER_EVENTS_DEBIAN", "sudo order-events-ctl"),
        ]
    )
    func hints(variable: String, program: String) async throws {
        try await Terminals.run { shop in
            func output(of command: String) async throws -> String {
                try await shop.paste("\(variable)=1 orderctl \(command) 2>&1 || true").output
            }
            let service = try await shop.startReady("order-service")
            let worker = try await shop.startReady("inventory-worker")
            let order = try await shop.order()
            let hints = [
                ("backup saved", "events replay --to notification"),
                ("events replay --to other", "topology apply other"),
                ("erase --email ann@example.com", "services retire notification"), ("jobs list other", "services"),
                ("dead-letters list inventory --id \(order)", "dead-letters list inventory --order"),
            ]
            for (command, hint) in hints {
                let text = try await output(of: command)
                #expect(text.contains("\(program) \(hint)"))
            }
            await worker.stop()
            await service.stop()
            let text = try await output(of: "restore saved --force")
            #expect(text.contains("run: \(program) events replay"))
            let json = try await output(of: "restore saved --force --json")
            #expect(json.contains("run: orderctl events replay"))
        }
    }

    @Test(
        "doctor says how to restart a broker that runs, but accepts no connections",
        arguments: [
            ("ORDER_EVENTS_CONTAINER", "docker compose restart rabbitmq"),
            ("ORDER_EVENTS_DEBIAN", "sudo systemctl restart rabbitmq-server"),
        ]
    )
    func brokenBroker(variable: String, command: String) async throws {
        let server = """
            import os, socket
            listener = socket.create_server(("127.0.0.1", 0))
            os.write(1, b"Listening on 127.0.0.1:%d\\n" % listener.getsockname()[1])
            while True:
                listener.accept()[0].close()
            """
        try await ProgramUnderTest.with(Scenario.systemPython, ["-c", server]) { broker in
            let url = try await broker.address()
            let settings = [
                variable: "1", "RABBITMQ_URL": url.replacing("http", with: "amqp"), "MANAGEMENT_URL": url,
                "ORDER_SERVICE_URL": url,
            ]
            let run = try await ProgramUnderTest.runOrderctl(["doctor"], environment: settings)
            #expect(run.output.contains("already running, run \(command)"))
        }
    }

    @Test("with the broker down, doctor does not advise enabling its plugin")
    func brokerDown() async throws {
        let settings = [
            "RABBITMQ_URL": "amqp://127.0.0.1:1", "MANAGEMENT_URL": "http://127.0.0.1:1",
            "ORDER_SERVICE_URL": "http://127.0.0.1:1",
        ]
        let run = try await ProgramUnderTest.runOrderctl(["doctor"], environment: settings)
        #expect(run.output.contains("✗ broker") && !run.output.contains("rabbitmq-plugins"), "\(run)")
    }
}
