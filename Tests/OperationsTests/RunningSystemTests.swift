import FoundationEssentials
import RabbitMQ
import TestSupport
import Testing

@testable import Operations
@testable import ServiceKit

@Suite("How a worker finds a running system", .withoutDatabase)
struct RunningSystemTests {
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory()
        let variables = ["RABBITMQ_URL": "amqp://inventory:s3cret@127.0.0.1:1"]
        try UpFile(
            orderService: "",
            rabbitmq: "",
            management: "",
            key: "s3cret",
            processes: [],
            settings: [:],
            environments: ["inventory": variables]
        )
        .save(in: directory.path)
    }

    /// The user with which an inventory worker would log in to the broker.
    private func login(_ arguments: [String] = [], _ environment: [String: String] = [:]) throws -> String {
        let environment = environment.merging(["UP_DIRECTORY": directory.text, "CONFIG_DIRECTORY": directory.text]) {
            $1
        }
        var reader = SettingsReader(SettingsSources(program: "worker", arguments: arguments, environment: environment))
        _ = reader.useRunningSystem(as: "inventory")
        let broker = BrokerSettings(reading: &reader, connectionName: "")
        try reader.finish()
        return broker.endpoints[0].user
    }

    @Test("the file of a system that has ended is ignored")
    func stale() throws {
        let lock = try UpLock(in: directory.path)
        #expect(try login() == "inventory")
        _ = consume lock
        #expect(try login() == "guest")
    }

    @Test("a broker in a flag, a variable or the settings file has priority")
    func explicit() throws {
        let lock = try UpLock(in: directory.path)
        #expect(try login(["--rabbitmq-url", "amqp://flag:x@broker"]) == "flag")
        #expect(try login([], ["RABBITMQ_URL": "amqp://variable:x@broker"]) == "variable")
        try "rabbitmq:\n  url: amqp://file:x@broker\n"
            .write(toFile: directory.text(of: "worker.yaml"), atomically: true, encoding: .utf8)
        #expect(try login() == "file")
        _ = consume lock
    }

    @Test("while the system starts, a worker does not use the default broker")
    func starting() throws {
        let lock = try UpLock(in: directory.path)
        UpFile.remove(in: directory.path)
        let error = #expect(throws: SettingsError.self) { try login() }
        #expect(error?.explanation.contains("is starting or stopping") == true)
        _ = consume lock
    }
}
