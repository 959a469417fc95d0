import BrokerNode
import FoundationEssentials
import Glibc
import TestSupport
import Testing

@Suite("The causes and remedies that orderctl doctor names", .serialized, .broker)
struct DoctorRemedyTests {
    @Test("doctor names the process of a frozen worker")
    func frozenWorker() async throws {
        try await OrderSystem.run { system in
            let pid = try system.pid(of: "analytics-worker-1")
            kill(pid, SIGSTOP)
            defer { kill(pid, SIGCONT) }
            let output = try await system.orderctl("doctor").output
            #expect(output.contains("analytics-worker-1 (process \(pid))") && output.contains("kill -KILL \(pid)"))
            #expect(!output.contains("orderctl up"), "\(output)")
        }
    }

    @Test("doctor does not advise retiring a service whose running worker the broker refuses")
    func refusedWorker() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let url = try await shop.host.setUser(password: "right").replacing(":right@", with: ":wrong@")
            try await shop.start("inventory-worker", ["RABBITMQ_URL": url])
            let output = try await shop.orderctl("doctor").output
            #expect(output.contains(/queue inventory .* although a worker is running/), "\(output)")
            #expect(!output.contains("retire inventory"), "\(output)")
        }
    }

    @Test("doctor and audit do not advise retiring inventory, or a service whose worker is frozen")
    func retirement() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            try await shop.order()
            let frozen = try await shop.startReady("loyalty-worker", ["RABBITMQ_HEARTBEAT": "2s"])
            frozen.process.send(SIGSTOP)
            try await eventually(within: .seconds(60), every: .seconds(1), "the broker has closed its connection") {
                try await shop.doctor().contains { $0.check == "queue loyalty" }
            }
            let doctor = try await shop.orderctl("doctor").output
            let audit = try await shop.orderctl("audit").output
            for text in [doctor, audit] {
                #expect(text.contains("retire notification"))
                #expect(!text.contains("retire inventory"))
                #expect(!text.contains("retire loyalty"))
            }
        }
    }

    @Test("for the Debian package, doctor advises systemctl")
    func debianPackage() async throws {
        let settings = [
            "ORDER_EVENTS_DEBIAN": "1", "ORDER_SERVICE_URL": "http://127.0.0.1:1",
            "INVENTORY_URL": "http://127.0.0.1:1",
        ]
        let environment = try TestBroker.current().host.environment.merging(settings) { $1 }
        let result = try await ProgramUnderTest.runOrderctl(["doctor"], environment: environment)
        #expect(result.output.contains("sudo systemctl start order-events-inventory@1"), "\(result)")
        #expect(result.output.contains("sudo journalctl -n 30 -u 'order-events-inventory*'"), "\(result)")
        #expect(!result.output.contains("orderctl up"), "\(result)")
    }

    @Test("in containers, doctor names the log of a program that does not respond")
    func containers() async throws {
        let settings = [
            "ORDER_EVENTS_CONTAINER": "1", "ORDER_SERVICE_URL": "http://127.0.0.1:1",
            "INVENTORY_URL": "http://127.0.0.1:1",
        ]
        let environment = try TestBroker.current().host.environment.merging(settings) { $1 }
        let output = try await ProgramUnderTest.runOrderctl(["doctor"], environment: environment).output
        for container in ["order-service", "inventory-worker"] {
            #expect(output.contains("docker compose logs --tail 30 \(container)"), "\(output)")
        }
    }

    @Test("doctor says that LavinMQ is not supported")
    func lavinMQ() async throws {
        let folder = try TemporaryDirectory("lavinmq")
        try FileManager.default.createDirectory(atPath: folder.text(of: "api"), withIntermediateDirectories: false)
        try Data(#"{"lavinmq_version":"2.4.0","product_name":"LavinMQ"}"#.utf8)
            .write(to: URL(filePath: folder.text(of: "api/overview")))
        let arguments = ["-u", "-m", "http.server", "0", "--bind", "127.0.0.1", "--directory", folder.text]
        try await ProgramUnderTest.with(Scenario.systemPython, arguments) { server in
            let address = try #require(try await server.line(containing: "Serving").firstMatch(of: /http:[^)]+/))
            let settings = [
                "RABBITMQ_URL": try TestBroker.current().host.url, "MANAGEMENT_URL": String(address.0),
                "ORDER_SERVICE_URL": "http://127.0.0.1:1",
            ]
            let result = try await ProgramUnderTest.runOrderctl(["doctor"], environment: settings)
            #expect(result.exit == .code(1) && result.output.contains("only RabbitMQ is supported"), "\(result)")
        }
    }

    @Test("doctor does not take a slow broker for one with a wrong clock")
    func slowBroker() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let url = shop.host.managementURL
            let port = try #require(url.firstMatch(of: /127\.0\.0\.1:([0-9]+)/)).1
            try await FaultProxy.with(upstream: #require(UInt16(port))) { proxy in
                await proxy.apply(.delay(.milliseconds(600)), to: [.toServer])
                let slow = url.replacing(":\(port)", with: ":\(proxy.port)")
                let doctor = try await shop.orderctl("doctor", "--management-url", slow).output
                #expect(doctor.contains(/clock of the broker +agrees/), "\(doctor)")
            }
        }
    }
}
