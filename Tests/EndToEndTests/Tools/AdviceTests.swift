import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import OrderEvents
import SystemPackage
import TestSupport
import Testing

@Suite("What the tools answer and advise if a part is missing", .serialized, .broker)
struct AdviceTests {
    @Test("a wrong path in MANAGEMENT_URL is named, and the retries are moved nevertheless")
    func wrongPath() async throws {
        try await BackOffice.run { office in
            let id = try await office.post("fail")
            try await office.result(of: id, is: "retrying")
            try office.repair()
            let state = try office.system.state()
            let arguments = ["jobs", "run", "jobs", "--all", "--directory", office.system.directory.text]
            let flags = ["--rabbitmq-url", state.rabbitmq]
            let result = try await ProgramUnderTest.run(
                "orderctl",
                arguments + flags,
                environment: ["MANAGEMENT_URL": "\(state.management)/wrong"]
            )
            #expect(result.output.contains("Moved 1 ") && result.output.contains("MANAGEMENT_URL"), "\(result)")
            try await office.result(of: id, is: "done", within: .seconds(20))
        }
    }

    @Test("the search for an unknown id does not wait for a frozen worker or broker, and names what it has not checked")
    func frozen() async throws {
        try await BackOffice.run { office in
            let system = office.system
            let timer = try await office.timerOfOrder().timer
            let unknown = "\(UUIDv7.next())"
            let search = try #require(try system.state().dashboard).replacing("/?", with: "/search?q=\(unknown)&")
            try await system.scale("jobs=2")
            let worker = try system.pid(of: "jobs-worker-1")
            kill(worker, SIGSTOP)
            defer { kill(worker, SIGCONT) }
            // Waits for the worker would take 10 s, and one for the management API 15 s.
            func show(_ id: String, _ flags: String..., management: String = "") async throws -> String {
                let arguments = ["events", "show", id, "--directory", system.directory.text] + flags
                let settings = management.isEmpty ? [:] : ["MANAGEMENT_URL": management]
                return try await ProgramUnderTest.run("orderctl", arguments, environment: settings, within: .seconds(8))
                    .error
            }
            #expect(try await show(unknown).contains("did not respond: jobs"))
            #expect(try await show(timer).contains("is scheduled at jobs"))
            let page = try await system.http.send(HTTPRequest("GET", search, timeout: .seconds(8)))
            #expect(page.status == 404 && page.text.contains("did not respond: jobs"), "\(page.text)")

            // Like a frozen broker, the frozen worker accepts connections and never responds.
            let silent = try #require(try system.state().processes.first { $0.pid == worker }?.admin)
            let error = try await show(timer, "--rabbitmq-url", system.state().rabbitmq, management: silent)
            #expect(error.contains("is scheduled at jobs"))
        }
    }

    @Test("without a worker, jobs list asks for one, and jobs fail mentions a timer only if the job can be one")
    func withoutWorker() async throws {
        try await BackOffice.run { office in
            let id = try await office.post("fail")
            try await office.result(of: id, is: "retrying")
            try await office.perform("fail", id)
            try await office.result(of: id, is: "dead-lettered")
            try await office.system.scale("jobs=0")
            let list = try await office.system.orderctl("jobs", "list", "jobs").output
            #expect(list.contains("its timers are unknown. No worker of jobs is running"), "\(list)")
            let failed = try await office.system.orderctl("jobs", "fail", "jobs", "--id", id)
            #expect(failed.exit == .code(1) && failed.error.contains("is dead-lettered"), "\(failed)")
            #expect(!failed.error.contains("timer"))
        }
    }

    @Test("with the management port in RABBITMQ_URL, the advice is to check the port")
    func managementPort() async throws {
        let host = try TestBroker.current().host
        let url = host.managementURL.replacing("http://", with: "amqp://")
        let result = try await ProgramUnderTest.runOrderctl(
            ["dead-letters", "list", "inventory"],
            environment: ["RABBITMQ_URL": url]
        )
        #expect(result.error.contains("AMQP port") && !result.error.contains("amqps"), "\(result)")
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

    @Test("for the Debian package, doctor advises systemctl")
    func debianPackage() async throws {
        let settings = [
            "ORDER_EVENTS_DEBIAN": "1", "ORDER_SERVICE_URL": "http://127.0.0.1:1",
            "INVENTORY_URL": "http://127.0.0.1:1",
        ]
        let environment = try TestBroker.current().host.environment.merging(settings) { $1 }
        let result = try await ProgramUnderTest.runOrderctl(["doctor"], environment: environment)
        #expect(result.output.contains("sudo systemctl start order-events-inventory@1"), "\(result)")
        #expect(!result.output.contains("orderctl up"), "\(result)")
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
}
