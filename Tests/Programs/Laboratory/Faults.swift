import Curl
import FoundationEssentials
import Glibc
import QueueDepths
import ServiceKit
import SystemPackage

/// A running `orderctl up`.
struct PrivateSystem: Sendable {
    /// `up.json`.
    struct State: Decodable {
        struct Process: Decodable {
            var name: String
            var pid: Int32
            var admin: String?
        }

        var order_service: String
        var rabbitmq: String
        var management: String
        var processes: [Process]

        func admin(of service: String) throws -> String {
            guard let url = processes.first(where: { $0.name.hasPrefix("\(service)-worker") })?.admin else {
                throw Failure("up.json contains no worker of \(service)")
            }
            return url
        }
    }

    let directory: FilePath
    /// The process id of `orderctl up`.
    let up: Int32
    private let http = HTTPClient(connections: 1)

    init(directory: FilePath, up: Int32) {
        self.directory = directory
        self.up = up
    }

    func state() throws -> State {
        let file = try Data(contentsOf: URL(filePath: directory.appending("up.json").string))
        return try JSONDecoder().decode(State.self, from: file)
    }

    func waitUntilReady() async throws {
        for _ in 0..<1_800 {
            if (try? state()) != nil { return }
            let status = FileManager.default.contents(atPath: "/proc/\(up)/status") ?? Data()
            guard !String(decoding: status, as: UTF8.self).contains("\nState:\tZ") else {
                throw Failure("`orderctl up` has ended; see \(directory)/up.log")
            }
            try await Task.sleep(for: .milliseconds(100))
        }
        throw Failure("`orderctl up` is not ready after 3 min; see \(directory)/up.log")
    }

    /// Sends a signal to a program with its children.
    ///
    /// Returns whether the program was running.
    func send(_ signal: Int32, to name: String) -> Bool {
        guard let pid = try? state().processes.first(where: { $0.name == name })?.pid,
            // Otherwise the program has ended, and the id may belong to another process.
            let status = FileManager.default.contents(atPath: "/proc/\(pid)/status"),
            String(decoding: status, as: UTF8.self).contains("\nPPid:\t\(up)\n")
        else { return false }
        return kill(-pid, signal) == 0
    }

    /// Sends a request to the management API.
    func manage(_ method: String, _ path: String) async throws -> HTTPResponse {
        let state = try state()
        guard let url = URL(string: state.rabbitmq), let user = url.user(percentEncoded: false),
            let password = url.password(percentEncoded: false)
        else {
            throw Failure("up.json contains no login for the broker")
        }
        return try await http.send(
            HTTPRequest(method, "\(state.management)/api/\(path)", login: (user: user, password: password))
        )
    }

    /// Waits until no event is in a queue or in an outbox, and returns the number of dead letters.
    func waitUntilIdle() async throws -> Int {
        let deadline: ContinuousClock.Instant = .now + .seconds(300)
        while true {
            do {
                let node: FilePath = directory.appending("rabbitmq")
                let depths: QueueDepths = try await .ifIdle(node: node, virtualHost: "/") {
                    try await eventsInOutbox(of: "order-service") + eventsInOutbox(of: "inventory")
                }
                // The audit needs both.
                try await checkThatProgramsAreReady()
                guard try await depths.matchStatistics(manage("GET", "queues").body) else {
                    throw Failure("the broker's statistics are not up to date")
                }
                return depths.totals.values.reduce(0, +)
            } catch {
                // The broker and the programs may still be starting.
                guard .now < deadline else { throw Failure("the system is not idle after 5 min: \(error)") }
                try await Task.sleep(for: .milliseconds(500))
            }
        }
    }

    private func checkThatProgramsAreReady() async throws {
        let state: State = try state()
        let workers: [String] = try ["inventory", "notification", "analytics"].map(state.admin(of:))
        for address in [state.order_service] + workers + state.processes.compactMap(\.admin) {
            guard try await http.send(HTTPRequest("GET", address + "/health/ready")).status == 200 else {
                throw Failure("the program at \(address) is not ready")
            }
        }
    }

    private func eventsInOutbox(of service: String) async throws -> Int {
        let url: String? = ProcessInfo.processInfo.environment["DATABASE_URL"]
        let location: DatabaseLocation =
            url.map { .postgres(url: $0, schema: service) } ?? .sqlite(path: "\(directory)/\(service).db")
        let database: Database = try .open(location, migrations: [])
        defer { database.close() }
        return try await database.read { try $0.query(sql: "SELECT event_id FROM outbox LIMIT 1000").count }
    }
}

/// Every 5 to 15 s, kills or freezes a program or the broker, or closes the connections of a service.
///
/// Returns the number of faults when the task is cancelled. `Tests/Scripts/laboratory` tests faults of single
/// connections.
func injectFaults(into system: PrivateSystem, seed: UInt64) async throws -> Int {
    var random = SeededGenerator(state: seed)
    var count = 0
    let names = try system.state().processes.map(\.name)
        .filter { $0 == "order-service" || $0 == "rabbitmq" || $0.contains("-worker-") }.sorted()
    while !Task.isCancelled {
        let pause = Duration.milliseconds(Int.random(in: 5_000...15_000, using: &random))
        let name = names.randomElement(using: &random) ?? "rabbitmq"
        let kind = Int.random(in: 0...2, using: &random)
        let freeze = Duration.seconds(Int.random(in: 2...10, using: &random))
        guard (try? await Task.sleep(for: pause)) != nil else { break }
        let fault: String
        let wasRunning: Bool
        switch kind {
        case 0:
            fault = "kill \(name)"
            wasRunning = system.send(SIGKILL, to: name)
        case 1:
            fault = "freeze \(name) for \(freeze)"
            wasRunning = system.send(SIGSTOP, to: name)
            try? await Task.sleep(for: freeze)
            _ = system.send(SIGCONT, to: name)
        default:
            // The login of a service has the name of the service.
            let user = name == "rabbitmq" ? "order-service" : name.split(separator: "-worker-")[0]
            fault = "close the connections of \(user)"
            let response = try? await system.manage("DELETE", "connections/username/\(user)")
            wasRunning = response?.status == 204
        }
        print(wasRunning ? fault : "\(fault): not running")
        if wasRunning { count += 1 }
    }
    return count
}

/// SplitMix64.
private struct SeededGenerator: RandomNumberGenerator {
    var state: UInt64

    mutating func next() -> UInt64 {
        state &+= 0x9e37_79b9_7f4a_7c15
        var mixed = state
        mixed = (mixed ^ (mixed >> 30)) &* 0xbf58_476d_1ce4_e5b9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94d0_49bb_1331_11eb
        return mixed ^ (mixed >> 31)
    }
}
