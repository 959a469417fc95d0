import BrokerNode
import FoundationEssentials
import SystemPackage
import TestSupport
import Testing

/// Runs the same commands as the one-shot services in compose.yaml, without containers.
@Suite("Logins for an external broker", .serialized, .brokerInstalled)
struct LoginFolderTests {
    private let folder: TemporaryDirectory

    init() throws {
        folder = try TemporaryDirectory("logins")
    }

    /// The environment of a program in the container image, with the URL file of a user.
    private func entry(_ user: String, _ settings: [String: String] = [:]) -> [String: String] {
        let usual = [
            "RABBITMQ_URL_FILE": folder.text(of: "\(user)/url"),
            "PATH": "\(PackageLayout.programs):/usr/bin:/bin", "LOG_FORMAT": "json",
        ]
        return usual.merging(settings) { $1 }
    }

    private let script = PackageLayout.configuration.appending("container").appending("entry").string

    @Test("each service gets only its own file of variables, and a variable of compose.yaml wins unless it is empty")
    func variables() async throws {
        let files = [
            "env/notification.env": "# Mail\r\nSMTP_URL=\"smtp://a:$(id)@b\"\r\nTZ=Europe/Oslo\nEMPTY=file\nSET=file",
            "env/inventory.env": "not a variable", "logins/notification/url": "", "logins/analytics/variables": "OLD=1",
            "logins/inventory/url": "",
        ]
        for (name, text) in files {
            let path = folder.path.pushing(FilePath(name))
            try FileManager.default.createDirectory(
                atPath: path.removingLastComponent().string,
                withIntermediateDirectories: true
            )
            try Data(text.utf8).write(to: URL(filePath: path.string))
        }
        let logins = ["VARIABLES_DIRECTORY": folder.text(of: "env"), "LOGINS_DIRECTORY": folder.text(of: "logins")]
        #expect(try await ProgramUnderTest.run(script, ["true"], environment: logins).exit == .code(0))
        func start(_ service: String) async throws -> FinishedProgram {
            let settings = entry("logins/\(service)", ["TZ": "UTC", "EMPTY": "", "SET": "compose"])
            let command = ["sh", "-c", "echo $SMTP_URL $TZ $EMPTY $SET $OLD"]
            return try await ProgramUnderTest.run(script, command, environment: settings)
        }
        #expect(try await start("notification").output == "smtp://a:$(id)@b Europe/Oslo file compose")
        #expect(try await start("analytics").output == "UTC compose")
        #expect(try await start("inventory").exit == .code(78))
    }

    @Test("an invalid name in other.services is an error", arguments: ["Not Valid", "orders"])
    func invalidService(name: String) async throws {
        let result = try await ProgramUnderTest.run(
            "orderctl",
            ["broker", "logins", "--into", folder.text],
            environment: ["OTHER_SERVICES": name]
        )
        #expect(result.exit == .code(78) && result.error.contains("other.services"), "\(result.error)")
    }

    @Test("a worker with its own login waits for the shared exchanges, then declares its own queues")
    func compose() async throws {
        let ports = try NodePorts.free()
        let made = try await ProgramUnderTest.run(
            "orderctl",
            ["broker", "logins", "--into", folder.text, "--address", "127.0.0.1:\(ports.amqp)"]
        )
        #expect(made.exit == .code(0), "\(made.error)")
        for name in ["rabbitmq.conf", "enabled_plugins"] {
            try FileManager.default.copyItem(
                atPath: "\(PackageLayout.configuration)/rabbitmq/\(name)",
                toPath: folder.text(of: "broker/\(name)")
            )
        }
        let logins = try #require(
            try BrokerLogins.read(FilePath(folder.text(of: "operator/logins.json")))
        )
        let broker = try await TestBroker.start(
            in: folder.path.appending("node"),
            configuration: folder.path.appending("broker"),
            ports: ports,
            logins: logins
        )
        do {
            try await work(broker)
        } catch {
            await broker.stop()
            throw error
        }
        await broker.stop()
    }

    @Test(
        "if no service is reachable, the error message recommends a command that works in containers",
        arguments: ["stock", "events list", "events replay --to inventory", "audit"]
    )
    func unreachable(command: String) async throws {
        try Data("amqp://operator:secret@127.0.0.1:1/".utf8).write(to: URL(filePath: folder.text(of: "url")))
        let finished = try await ProgramUnderTest.run(
            script,
            ["orderctl"] + command.split(separator: " ").map(String.init),
            environment: entry(
                ".",
                ["ORDER_SERVICE_URL": "http://127.0.0.1:1", "INVENTORY_URL": "http://127.0.0.1:1"]
            ),
            in: folder.path
        )
        #expect(finished.exit == .code(69))
        #expect(finished.error.contains("docker compose ps"), "\(finished.error)")
        #expect(!finished.error.contains("orderctl up"))
    }

    private func work(_ broker: TestBroker) async throws {
        let settings = ["DATABASE_URL": "sqlite:\(folder.text(of: "inventory.db"))"]
        let environment = entry("inventory", settings)
        try await ProgramUnderTest.with(script, ["inventory-worker"], environment: environment) { worker in
            _ = try await worker.line(containing: "no exchange 'orders.events'")
            let applied = try await ProgramUnderTest.run(
                script,
                ["orderctl", "topology", "apply", "order-service"],
                environment: entry("operator"),
                in: folder.path
            )
            #expect(applied.exit == .code(0), "\(applied.error)")
            _ = try await worker.line(containing: "Broker connection established")
            let password = try #require(broker.password(of: "inventory"))
            #expect(!(worker.lines + worker.errorLines).contains { $0.contains(password) })
            let doctor = try await ProgramUnderTest.run(
                script,
                ["orderctl", "doctor", "--management-url", broker.managementURL],
                environment: entry("operator"),
                in: folder.path
            )
            #expect(doctor.output.contains("each service has exactly the permissions that it needs"))
            let refused = try await ProgramUnderTest.run(
                script,
                ["orderctl", "topology", "apply", "analytics"],
                environment: entry("inventory"),
                in: folder.path
            )
            #expect(refused.exit == .code(1))
            #expect(refused.error.contains("ACCESS_REFUSED"), "\(refused.error)")
        }
    }
}
