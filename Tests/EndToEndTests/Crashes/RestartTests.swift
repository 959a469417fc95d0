import BrokerNode
import Curl
import Glibc
import TestSupport
import Testing

@Suite(
    "Starting the programs and the broker in any order",
    .serialized,
    .privateBroker,
    .timeLimit(.minutes(8)),
    .tags(.onDisk)
)
struct RestartTests {
    private static let programs = [
        "order-service", "inventory-worker", "notification-worker", "analytics-worker",
    ]

    /// The delays are short, because a mail whose worker was killed is retried until its claim expires after a minute.
    private static let settings = ["RETRY_DELAYS": "1s,2s,5s,5s,5s,10s"]

    @Test(
        "after everything is killed and started in a random order, every order is handled without intervention",
        arguments: [UInt64.random(in: 0...UInt64.max)]
    )
    func anyOrder(seed: UInt64) async throws {
        var dice = SeededGenerator(seed: seed)
        let system = try await LooseSystem()
        // At the first start, there is no broker, no queue and no data directory.
        await system.broker.node.kill()
        var running: [ProgramUnderTest] = []
        do {
            try await rounds(system, &dice, &running)
        } catch {
            let state = await state(of: system, running)
            for program in running { await program.stop(within: .zero) }
            throw TestFailure(description: "\(error); \(state)")
        }
    }

    /// Where the events are, in the first line; then the problems that the programs and the broker have logged.
    private func state(of system: LooseSystem, _ running: [ProgramUnderTest]) async -> String {
        struct Queue: Decodable {
            var name: String
            var state: String?
            var messages: Int?
            var consumers: Int?
        }
        var facts: [String] = []
        let receipts = Self.programs.dropFirst().map { ($0.replacing("-worker", with: ""), "event_receipts") }
        for (service, table) in [("order-service", "orders"), ("order-service", "outbox")] + receipts {
            let count = try? await system.count(table, of: service)
            facts.append("\(table == "event_receipts" ? service : table) \(count.map(String.init) ?? "?")")
        }
        let queues = try? await decode([Queue].self, system.management("GET", "queues/{vhost}").text)
        facts.append("\(queues?.count ?? 0) queues")
        for queue in queues ?? [] where queue.state != "running" || queue.messages != 0 {
            let counts = "\(queue.messages ?? -1) messages and \(queue.consumers ?? -1) consumers"
            facts.append("queue \(queue.name) (\(queue.state ?? "?")) has \(counts)")
        }
        facts += running.compactMap { program in program.process.exit.map { "\(program.name) ended (\($0))" } }
        let problems = running.flatMap {
            ($0.lines + $0.errorLines).filter { !$0.contains(#""level":"info""#) }.suffix(3)
        }
        let errors = system.broker.logLines(containing: "[error]").suffix(40)
        return ([facts.joined(separator: ", ")] + problems + errors).joined(separator: "\n")
    }

    private func rounds(
        _ system: LooseSystem,
        _ dice: inout SeededGenerator,
        _ running: inout [ProgramUnderTest]
    ) async throws {
        for round in 1...3 {
            var service: ProgramUnderTest?
            for name in (Self.programs + ["broker"]).shuffled(using: &dice) {
                guard name != "broker" else {
                    try await system.broker.startAgain()
                    continue
                }
                let program = try await system.start(name, Self.settings)
                running.append(program)
                if name == "order-service" { service = program }
            }
            let address = try await #require(service).address()
            // A service receives only events that are published after its queue was bound.
            if round == 1 { try await everyQueueIsBound(system) }
            for number in 0..<10 {
                #expect(
                    try await system.place(orderBody(product: 2), key: "\(round)-\(number)", at: address).status == 201
                )
            }
            // Orders that are unfinished at the end of the first two rounds are handled in the next one.
            if round == 3 { try await expectHandled(30, system) }
            // If the broker is killed before a new quorum queue is registered, the queue never gets a leader (3.10).
            for service in ["inventory", "notification", "analytics", "order-service"] {
                try await system.broker.waitUntilRegistered("\(service).retry.10s")
            }
            for program in running { program.process.send(SIGKILL) }
            for program in running { _ = try await program.exit() }
            running = []
            if round < 3 { await system.broker.node.kill() }
        }
    }

    private func everyQueueIsBound(_ system: LooseSystem) async throws {
        for service in ["inventory", "notification", "analytics"] {
            try await eventually(within: .seconds(60), "\(service) is bound") {
                let bindings = try await system.management("GET", "queues/{vhost}/\(service)/bindings")
                return bindings.text.contains("\"source\":\"orders.events\"")
            }
        }
    }

    private func expectHandled(_ orders: Int, _ system: LooseSystem) async throws {
        for program in Self.programs.dropFirst() {
            try await eventually(within: .seconds(180), "\(program) handled all") {
                try await system.count("event_receipts", of: program.replacing("-worker", with: "")) == orders
            }
        }
        try await system.waitUntilIdle(Self.programs.map { $0.replacing("-worker", with: "") }, within: .seconds(180))
        for queue in ["inventory.dead", "notification.dead", "analytics.dead"] {
            #expect(try await system.messages(in: queue) == 0)
        }
    }
}
