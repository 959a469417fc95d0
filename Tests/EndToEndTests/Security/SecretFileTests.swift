import BrokerNode
import FoundationEssentials
import TestSupport
import Testing

@Suite("Secrets in files", .serialized, .throttled)
struct SecretFileTests {
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory()
    }

    private func file(_ name: String, _ content: String) throws -> String {
        try Data(content.utf8).write(to: URL(filePath: directory.text(of: name)))
        return directory.text(of: name)
    }

    @Test("a worker uses the broker and the database in the files, and logs the database")
    func worker() async throws {
        let port = try FreePort.reserve()
        let database = directory.text(of: "stock.db")
        // Without a configured broker, the worker would read this file, and fail.
        _ = try file("up.json", "invalid")
        let environment = [
            "RABBITMQ_URL_FILE": try file("broker", "amqp://shop:madeup@127.0.0.1:\(port)/\n"),
            "DATABASE_URL_FILE": try file("database", "sqlite:\(database)\r\n"), "UP_DIRECTORY": directory.text,
        ]
        try await ProgramUnderTest.with("inventory-worker", environment: environment) { worker in
            #expect(try await worker.line(containing: "Database opened").contains(database))
            _ = try await worker.line(containing: "127.0.0.1:\(port)")
            #expect(!worker.transcript.contains("madeup"))
        }
    }

    @Test("each secret reports a file that cannot be read, without its name")
    func unreadable() async throws {
        let variables = [
            "RABBITMQ_URL", "DATABASE_URL", "HTTP_KEYS", "SMTP_URL", "SMTP_PASSWORD", "WEBHOOK_URL", "WEBHOOK_SECRET",
        ]
        let environment = Dictionary(uniqueKeysWithValues: variables.map { ("\($0)_FILE", "madeup") })
        let finished = try await ProgramUnderTest.run(
            "notification-worker",
            ["--check-settings"],
            environment: environment
        )
        #expect(finished.exit == .code(78) && !finished.error.contains("madeup"))
        for variable in variables { #expect(finished.error.contains("(\(variable)_FILE)")) }
    }

    @Test("an empty file is an error, unless the variable itself is set")
    func priority() async throws {
        var environment = ["DATABASE_URL_FILE": try file("database", "\n")]
        let empty = try await ProgramUnderTest.run("order-service", ["--check-settings"], environment: environment)
        #expect(empty.error.contains("database.url: the file is empty (DATABASE_URL_FILE)"))
        environment["DATABASE_URL"] = "sqlite:\(directory.text(of: "orders.db"))"
        let both = try await ProgramUnderTest.run("order-service", ["--check-settings"], environment: environment)
        #expect(both.exit == .code(0))
    }
}
