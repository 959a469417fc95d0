import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import OrderPlan
import ServiceKit
import Synchronization
import SystemPackage
import TestSupport

/// The order service and the workers, on a virtual host of their own: one instance of each on SQLite, two on PostgreSQL.
///
/// They connect to a single broker through a ``FaultProxy``, and to a cluster directly.
final class FaultSystem: TestSystem {
    static let services = ["inventory", "notification", "analytics"]
    static let retryDelays = ["200ms", "500ms", "1s", "2s", "5s"]
    /// The event log needs a key.
    static let key = "key-of-the-fault-tests"

    let brokers: [TestBroker]
    let proxy: FaultProxy
    /// On SQLite, contains `<service>.db` of each service.
    let directory: TemporaryDirectory
    let databaseURL: String?
    /// On the first broker, without the proxy.
    let host: VirtualHost
    /// Also the name of the programs' user, and its password at first.
    let virtualHost: String
    /// The order service, then the workers.
    let programs: [RestartedProgram]

    let http = HTTPClient(connections: 4)

    private init(_ brokers: [TestBroker], _ proxy: FaultProxy) async throws {
        self.brokers = brokers
        self.proxy = proxy
        let directory = try TemporaryDirectory("faults")
        self.directory = directory
        let name = "faults-\(UInt32.random(in: 0...UInt32.max))"
        virtualHost = name
        let postgreSQL = try await TestDatabase.createDatabase(named: name)
        databaseURL = postgreSQL
        host = try VirtualHost(url: "\(brokers[0].url)/\(name)", managementURL: brokers[0].managementURL)
        let ports = brokers.count == 1 ? [proxy.port] : brokers.map(\.node.settings.ports.amqp)
        let environment = [
            "RABBITMQ_URL": ports.map { "amqp://\(name):\(name)@127.0.0.1:\($0)/\(name)" }
                .joined(separator: ","),
            // A stalled connection is closed after 4 s.
            "RABBITMQ_HEARTBEAT": "2s",
            "RETRY_DELAYS": Self.retryDelays.joined(separator: ","),
            "LOG_FORMAT": "json",
            "HTTP_KEYS": "open," + APIKeys.entry(name: "tests", scopes: "admin", key: Self.key),
            "CATALOG_FILE": directory.text(of: "catalog.csv"),
        ]
        programs = try (["order-service"] + Self.services)
            .map { service in
                var environment = environment
                environment["DATABASE_URL"] = postgreSQL ?? "sqlite:\(directory.text(of: "\(service).db"))"
                let count = postgreSQL == nil ? 1 : 2
                return try RestartedProgram(service: service, instances: count, in: directory, environment: environment)
            }
        try Data(PlannedOrder.catalog.utf8)
            .write(to: URL(filePath: directory.text(of: "catalog.csv")))
    }

    /// The only broker, or the first one of a cluster.
    var broker: TestBroker { brokers[0] }

    var nodeDirectory: FilePath { broker.node.settings.directory }

    var orderService: RestartedProgram { programs[0] }

    func program(of service: String) -> RestartedProgram {
        programs.first { $0.service == service } ?? orderService
    }

    func load(rate: Int) -> OrderLoad {
        OrderLoad(to: orderService.url, and: Array(orderService.urls.dropFirst()), rate: rate)
    }

    /// Runs everything while `body` uses it, then repairs the broker for the next test.
    static func run<Result: Sendable>(
        on brokers: [TestBroker],
        _ body: (FaultSystem) async throws -> Result
    ) async throws -> Result {
        try await FaultProxy.with(upstream: brokers[0].node.settings.ports.amqp) { proxy in
            let system = try await FaultSystem(brokers, proxy)
            try await system.manage("PUT", "vhosts/\(system.virtualHost)")
            try await system.setPassword(system.virtualHost)
            try await system.setPermissions(isAllowed: true)
            let result: Swift.Result<Result, any Error>
            do {
                result = .success(
                    try await withThrowingTaskGroup(of: Void.self) { group in
                        for program in system.programs { group.addTask { try await program.run() } }
                        defer { group.cancelAll() }
                        for program in system.programs { try await program.waitUntilReady() }
                        return try await body(system)
                    }
                )
            } catch {
                result = .failure(error)
            }
            for broker in brokers {
                await broker.node.resume()
                try? await broker.startAgain()
            }
            _ = try? await system.manage("DELETE", "vhosts/\(system.virtualHost)")
            _ = try? await system.manage("DELETE", "users/\(system.virtualHost)")
            return try result.get()
        }
    }

    /// Changes the password of the programs' user.
    func setPassword(_ password: String) async throws {
        try await manage("PUT", "users/\(virtualHost)", #"{"password":"\#(password)","tags":""}"#)
    }

    /// Gives the programs' user all permissions or none.
    func setPermissions(isAllowed: Bool) async throws {
        let pattern = isAllowed ? ".*" : ""
        try await manage(
            "PUT",
            "permissions/\(virtualHost)/\(virtualHost)",
            #"{"configure":"\#(pattern)","write":"\#(pattern)","read":"\#(pattern)"}"#
        )
    }

    /// Sends a request to the management API of the first broker that responds.
    @discardableResult
    func manage(_ method: String, _ path: String, _ body: String? = nil) async throws -> HTTPResponse {
        var failure = ""
        for broker in brokers {
            do {
                let response = try await broker.host.management(method, path, body)
                if (200..<300).contains(response.status) { return response }
                failure = "\(response.status) \(response.text)"
            } catch {
                failure = "\(error)"
            }
        }
        throw TestFailure(description: "\(method) \(path): \(failure)")
    }

    /// The queues that are bound to the event exchange.
    func boundQueues() async throws -> Set<String> {
        struct Binding: Decodable { var destination: String }
        let response = try await manage("GET", "exchanges/\(virtualHost)/orders.events/bindings/source")
        return Set(try JSONDecoder().decode([Binding].self, from: Data(response.body)).map(\.destination))
    }
}

/// The instances of one service. Each is started again whenever it ends, as `orderctl up` or systemd would.
final class RestartedProgram: Sendable {
    private struct State {
        /// By port.
        var running: [UInt16: ProgramUnderTest] = [:]
        var starts = 0
    }

    let service: String
    let name: String

    private let ports: [UInt16]
    private let environment: [String: String]
    /// An empty file with the name of a crash point ends the first instance that reaches it.
    private let crashPoints: String
    private let state = Mutex(State())
    private let http = HTTPClient(connections: 1)

    init(service: String, instances: Int, in directory: TemporaryDirectory, environment: [String: String]) throws {
        self.service = service
        name = service == "order-service" ? service : "\(service)-worker"
        ports = try (0..<instances).map { _ in try FreePort.reserve() }
        crashPoints = directory.text(of: "crash-\(service)")
        try FileManager.default.createDirectory(atPath: crashPoints, withIntermediateDirectories: true)
        self.environment = environment.merging(["CRASH_AT": "@\(crashPoints)/"]) { $1 }
    }

    /// The base URLs of the order service, or of a worker's admin HTTP.
    var urls: [String] { ports.map { "http://127.0.0.1:\($0)" } }

    /// The base URL of the first instance.
    var url: String { urls[0] }

    /// Runs the instances until the task is cancelled.
    func run() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            for port in ports { group.addTask { try await self.run(on: port) } }
            for try await _ in group {}
        }
    }

    private func run(on port: UInt16) async throws {
        var environment = environment
        environment[service == "order-service" ? "HTTP_PORT" : "ADMIN_PORT"] = "\(port)"
        while !Task.isCancelled {
            let program = try await ProgramUnderTest.start(name, environment: environment)
            state.withLock { state in
                state.running[port] = program
                state.starts += 1
            }
            let exit = await program.process.waitForExit()
            await program.stop(within: .zero)
            // Wrong settings or flags: it would never start.
            if exit == .code(78) || exit == .code(64) {
                throw TestFailure(description: "\(name) cannot start:\n\(program.transcript)")
            }
        }
    }

    /// The number of starts of all instances so far.
    var starts: Int { state.withLock { $0.starts } }

    /// Sends a signal to all instances.
    func send(_ signal: Int32) {
        for program in state.withLock({ $0.running }).values { program.process.send(signal) }
    }

    /// Whether a running instance has logged the text.
    func hasLogged(_ text: String) -> Bool {
        state.withLock { $0.running }.values.contains { ($0.lines + $0.errorLines).contains { $0.contains(text) } }
    }

    /// Ends the instance that next reaches the crash point.
    func crash(at point: String) throws {
        try Data().write(to: URL(filePath: "\(crashPoints)/\(point)"))
    }

    /// Whether no instance has reached the crash point yet.
    func willCrash(at point: String) -> Bool {
        FileManager.default.fileExists(atPath: "\(crashPoints)/\(point)")
    }

    func waitUntilReady() async throws {
        for (port, url) in zip(ports, urls) {
            func transcript() -> String { state.withLock { $0.running[port] }?.transcript ?? "" }
            try await eventually(within: .seconds(90), "\(name) is ready; it printed:\n\(transcript())") {
                let request = HTTPRequest("GET", url + "/health/ready", timeout: .seconds(5))
                return try await http.send(request).status == 200
            }
        }
    }
}
