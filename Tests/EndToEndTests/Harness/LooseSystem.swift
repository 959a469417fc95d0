import Curl
import FoundationEssentials
import TestSupport

/// Programs that a test starts one by one, on its broker.
struct LooseSystem: TestSystem {
    let directory: TemporaryDirectory
    let broker: TestBroker
    let databaseURL: String?
    let http = HTTPClient(connections: 16)

    init() async throws {
        try self.init(
            database: await TestDatabase.createDatabase(named: "loose-system-\(UInt64.random(in: 0...(.max)))")
        )
    }

    init(database: String?) throws {
        directory = try TemporaryDirectory("loose-system")
        broker = try TestBroker.current()
        databaseURL = database
    }

    var host: VirtualHost { broker.host }

    func databasePath(of service: String) -> String {
        // The first program creates the directory.
        directory.text(of: "data/\(service).db")
    }

    /// Starts a program without waiting until it is ready.
    func start(_ program: String, _ settings: [String: String] = [:]) async throws -> ProgramUnderTest {
        try await ProgramUnderTest.start(program, environment: environment(of: program, settings))
    }

    /// Runs a program while the body uses it and the URL at which it listens.
    func run(
        _ program: String,
        _ settings: [String: String] = [:],
        _ body: (ProgramUnderTest, _ address: String) async throws -> Void
    ) async throws {
        try await ProgramUnderTest.with(program, environment: environment(of: program, settings)) {
            try await body($0, $0.address())
        }
    }

    /// Runs a worker without an order service. The body starts when the worker consumes.
    func runWorker<Result>(
        of service: String,
        _ settings: [String: String] = [:],
        _ body: (ProgramUnderTest) async throws -> Result
    ) async throws -> Result {
        let program = "\(service)-worker"
        try await host.declareSharedExchanges()
        return try await ProgramUnderTest.with(program, environment: environment(of: program, settings)) { worker in
            _ = try await worker.line(containing: "established", "\(program) consume")
            return try await body(worker)
        }
    }

    func environment(of program: String, _ settings: [String: String]) -> [String: String] {
        let file = databasePath(of: program.replacing("-worker", with: ""))
        let usual = [
            "RABBITMQ_URL": host.url, "LOG_FORMAT": "json", "HTTP_PORT": "0",
            "DATABASE_URL": databaseURL ?? "sqlite:\(file)",
        ]
        return usual.merging(settings) { $1 }
    }

    /// Writes a file into the directory, and returns its path.
    func write(_ text: String, to name: String) throws -> String {
        try Data(text.utf8).write(to: URL(filePath: directory.text(of: name)))
        return directory.text(of: name)
    }

    /// Declares a queue that receives a copy of every event from now on.
    func tap(_ queue: String) async throws {
        try await eventually("the exchange exists") {
            try await management("GET", "exchanges/{vhost}/orders.events").status == 200
        }
        let arguments = #"{"durable":true,"arguments":{"x-queue-type":"quorum"}}"#
        try await host.manage("PUT", "queues/{vhost}/\(queue)", arguments)
        try await host.manage("POST", "bindings/{vhost}/e/orders.events/q/\(queue)", "{}")
    }

    /// Removes all events from a queue, and returns their ids in order.
    func eventIDs(in queue: String) async throws -> [String] {
        struct Message: Decodable {
            struct Properties: Decodable { var message_id: String }
            var properties: Properties
        }
        let body = #"{"count":100000,"ackmode":"ack_requeue_false","encoding":"auto"}"#
        let answer = try await host.manage("POST", "queues/{vhost}/\(queue)/get", body)
        return try decode([Message].self, answer).map(\.properties.message_id)
    }
}
