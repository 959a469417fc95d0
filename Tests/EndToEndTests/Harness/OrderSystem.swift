import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import SystemPackage
import TestSupport
import Testing

/// The whole system as a user runs it: `orderctl up` with every program, in a directory of its own.
///
/// It uses the broker of the test. With the trait `.brokerInstalled`, there is none, and `up` starts its own.
final class OrderSystem: TestSystem {
    /// `up.json` as scripts read it.
    struct State: Decodable, Sendable {
        struct Process: Decodable, Sendable {
            var name: String
            var pid: Int32
            var admin: String?
        }
        var order_service: String
        var rabbitmq: String
        var management: String
        var dashboard: String?
        var processes: [Process]
    }

    let directory: TemporaryDirectory
    let up: ProgramUnderTest
    /// The `DATABASE_URL` of `up`; nil if the services use files.
    let databaseURL: String?
    let http = HTTPClient(connections: 16)

    private init(directory: TemporaryDirectory, up: ProgramUnderTest, databaseURL: String?) {
        self.directory = directory
        self.up = up
        self.databaseURL = databaseURL?.hasPrefix("postgres") == true ? databaseURL : nil
    }

    /// Starts the system, runs the body when the system is ready, and always stops it.
    ///
    /// With `isHangupIgnored`, it is started through `nohup`.
    static func run(
        _ arguments: [String] = [],
        environment: [String: String] = [:],
        in directory: TemporaryDirectory? = nil,
        isHangupIgnored: Bool = false,
        _ body: (OrderSystem) async throws -> Void
    ) async throws {
        if let installationProblem = RabbitMQNode.installationProblem {
            throw TestFailure(description: installationProblem)
        }
        let directory = try directory ?? TemporaryDirectory("order-system")
        var environment = environment.merging(TestBroker.inScope?.host.environment ?? [:]) { given, _ in given }
        if environment["DATABASE_URL"] == nil,
            let url = try await TestDatabase.createDatabase(named: directory.path.lastComponent?.string ?? "")
        {
            environment["DATABASE_URL"] = url
        }
        var (program, all) = ("orderctl", ["up", "--directory", directory.text] + arguments)
        if isHangupIgnored {
            all.insert("\(PackageLayout.programs)/\(program)", at: 0)
            program = "/usr/bin/nohup"
        }
        try await ProgramUnderTest.with(program, all, environment: environment) { up in
            let system = OrderSystem(directory: directory, up: up, databaseURL: environment["DATABASE_URL"])
            _ = try await up.line(containing: "Everything is ready", within: .brokerStart)
            try await body(system)
        }
    }

    /// The current contents of `up.json`.
    func state() throws -> State {
        let path = directory.text(of: "up.json")
        return try JSONDecoder().decode(State.self, from: Data(contentsOf: URL(filePath: path)))
    }

    /// The current process id of a program.
    func pid(of name: String) throws -> Int32 {
        guard let process = try state().processes.first(where: { $0.name == name }) else {
            throw TestFailure(description: "\(name) is not running")
        }
        return process.pid
    }

    /// Kills a process of the system and waits until `up` has started it again.
    func killAndAwaitRestart(_ name: String) async throws {
        let before = try pid(of: name)
        kill(before, SIGKILL)
        let timeout: Duration = name == "rabbitmq" ? .brokerStart : .seconds(90)
        try await eventually(within: timeout, "\(name) runs again; output of up:\n\(up.transcript)") {
            try pid(of: name) != before
        }
    }

    /// Runs `orderctl` against this system.
    func orderctl(_ arguments: String...) async throws -> FinishedProgram {
        try await ProgramUnderTest.run(
            "orderctl",
            arguments,
            environment: ["UP_DIRECTORY": directory.text]
        )
    }

    /// Sends an order to the order service of `up`.
    func place(_ order: String, key: String? = nil, trace: String? = nil) async throws -> HTTPResponse {
        try await place(order, key: key, trace: trace, at: state().order_service)
    }

    var host: VirtualHost {
        get throws {
            let state = try state()
            return try VirtualHost(url: state.rabbitmq, managementURL: state.management)
        }
    }

    /// The remaining stock of a product, from `orderctl stock`.
    func stock(of product: Int) async throws -> Int {
        struct Product: Decodable { var stock: Int }
        let answer = try await orderctl("stock", "\(product)", "--json")
        return try #require(decode([Product].self, answer.output).first).stock
    }

    /// The dead letters of a service, from `orderctl dead-letters list`.
    func deadLetters(of service: String) async throws -> [DeadLetter] {
        try decode([DeadLetter].self, await orderctl("dead-letters", "list", service, "--json").output)
    }
}

/// One entry of `orderctl dead-letters list --json`.
struct DeadLetter: Decodable {
    var id: String?
    var type: String?
    var reason: String
    var error: String?
    var attempts: Int
}

/// Decodes the JSON output of a program.
func decode<Value: Decodable>(_ type: Value.Type, _ text: String) throws -> Value {
    do {
        return try JSONDecoder().decode(type, from: Data(text.utf8))
    } catch {
        throw TestFailure(description: "no \(type) in: \(text.prefix(500))")
    }
}

/// Whether a process exists and is not a zombie.
func isRunning(_ pid: Int32) -> Bool {
    guard let data = FileManager.default.contents(atPath: "/proc/\(pid)/stat") else { return false }
    let stat = String(decoding: data, as: UTF8.self)
    guard let end = stat.lastIndex(of: ")") else { return false }
    return !stat[end...].hasPrefix(") Z")
}
