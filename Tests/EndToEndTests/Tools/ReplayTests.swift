import BrokerNode
import Curl
import FoundationEssentials
import Glibc
import Logging
import RabbitMQ
import TestSupport
import Testing

@Suite("Replaying history to one service", .serialized, .brokerInstalled)
struct ReplayTests {
    private struct Report: Decodable {
        var dry_run: Bool
        var resumed: Bool
        var finished: Bool
        var replayed: Int
        var total: Int
    }

    private struct Message: Decodable {
        struct Properties: Decodable {
            struct Headers: Decodable {
                var replayed: Bool?
            }
            var message_id: String
            var headers: Headers
        }
        var properties: Properties
    }

    private struct Event: Decodable {
        var id: String
        var state: String
    }

    @Test(
        "it publishes only to that service's queue, keeps the rate, and resumes after a crash, Ctrl-C or broker failure"
    )
    func replay() async throws {
        let workers = [
            "--inventory-workers", "0", "--notification-workers", "0", "--analytics-workers", "0",
        ]
        try await OrderSystem.run(workers) { system in
            // Without a bound queue, the events would stay in the outbox, and there would be nothing to replay.
            #expect(try await system.orderctl("topology", "apply", "bystander").exit == .code(0))
            let placed = try await ProgramUnderTest.run(
                "orderctl",
                ["submit", "--user", "1", "--product", "2", "--quantity", "1", "--price", "5"]
                    + ["--count", "400", "--directory", system.directory.text]
            )
            #expect(placed.exit == .code(0))
            try await eventually("all are published") {
                try await events(system).allSatisfy { $0.state == "published" }
            }
            let ids = try await events(system).map { $0.id }
            #expect(ids.count == 400)
            #expect(try await count(system, "bystander") == 400)

            try await refusals(system)
            #expect(try await system.orderctl("topology", "apply", "archive").exit == .code(0))
            let dry = try await run(system, "--dry-run")
            #expect(dry.dry_run && !dry.resumed && dry.total == 400 && dry.replayed == 0)
            try await kill(system, with: SIGKILL)
            try await kill(system, with: SIGINT)
            let report = try await finish(system)
            #expect(report.resumed && report.finished && report.replayed == 400 && report.total == 400)
            // `peek` changes the order of the messages, so the order is checked below, in another queue.
            let messages = try await peek(system, "archive")
            let received = Set(messages.map { $0.properties.message_id })
            #expect(received.count == 400, "\(messages.count) messages")
            #expect(received.symmetricDifference(ids).isEmpty)
            // One batch may be repeated for each crash: 10 events for that of the replay, and 25 for that of the broker.
            #expect(messages.count <= 435)
            #expect(messages.allSatisfy { $0.properties.headers.replayed == true })
            #expect(try await count(system, "bystander") == 400)
            #expect(try await count(system, "order-service") == 0)

            #expect(try await system.orderctl("topology", "apply", "second").exit == .code(0))
            for round in 1...2 {
                let again = try await run(system, to: "second", "--rate", "100000", "--type", "order.created")
                #expect(!again.resumed && again.finished && again.replayed == 400)
                // The last replay has finished, so the same command starts a new one.
                let order = try await peek(system, "second").map { $0.properties.message_id }
                #expect(round == 1 ? order == ids : order.count == 800)
            }
        }
    }

    /// Invalid arguments, a missing queue and an unreachable service are reported before anything is published.
    private func refusals(_ system: OrderSystem) async throws {
        let nowhere = try await system.orderctl("events", "replay", "--to", "archive")
        #expect(nowhere.exit == .code(1))
        #expect(nowhere.error.contains("There is no queue archive."))
        let wrong = [
            ["--to", "archive.dead"], ["--to", "archive", "--rate", "0"],
            ["--to", "archive", "--since", "soon"],
        ]
        for arguments in wrong {
            let refused = try await ProgramUnderTest.run("orderctl", ["events", "replay"] + arguments)
            #expect(refused.exit == .code(64), "\(arguments)")
        }
        let list = ["events", "list", "--order-service", "http://127.0.0.1:1"]
        let unreachable = try await ProgramUnderTest.run("orderctl", list)
        #expect(unreachable.exit == .code(69))
        #expect(unreachable.error.contains("http://127.0.0.1:1"))
    }

    /// Starts or resumes the replay at 40 events per second, and sends the signal after some batches.
    private func kill(_ system: OrderSystem, with signal: Int32) async throws {
        let before = try await count(system, "archive")
        let begin = ContinuousClock.now
        let environment = ["UP_DIRECTORY": system.directory.text]
        try await ProgramUnderTest.with(
            "orderctl",
            ["events", "replay", "--to", "archive", "--rate", "40"],
            environment: environment
        ) { replay in
            try await eventually(every: .milliseconds(10), "some batches") {
                try await count(system, "archive") >= before + 40
            }
            // At 40 events per second in batches of 10, the fourth batch is published after 750 ms.
            #expect(begin.duration(to: .now) >= .milliseconds(700))
            replay.process.send(signal)
            let exit = try await replay.exit()
            if signal == SIGINT {
                #expect(exit == .code(1))
                let advice = "The same command resumes the replay. With --restart, it starts over."
                #expect(replay.errorLines.contains { $0.contains(advice) })
            }
        }
    }

    /// Resumes the replay, kills the broker, and completes the replay, if necessary with a second command.
    private func finish(_ system: OrderSystem) async throws -> Report {
        let before = try await count(system, "archive")
        let arguments = ["events", "replay", "--to", "archive", "--rate", "100", "--json"]
        let environment = ["UP_DIRECTORY": system.directory.text]
        return try await ProgramUnderTest.with("orderctl", arguments, environment: environment) { replay in
            _ = try await replay.line(containing: "Resuming the replay to archive that began at")
            try await eventually(every: .milliseconds(10), "a batch") {
                try await count(system, "archive") > before
            }
            try await system.killAndAwaitRestart("rabbitmq")
            _ = try await replay.exit()
            // The replay either survived the restart of the broker, or explains how to resume it.
            if let report = try? decode(Report.self, replay.lines.joined()) { return report }
            #expect(replay.errorLines.contains { $0.contains("The same command resumes the replay.") })
            return try await run(system)
        }
    }

    private func run(
        _ system: OrderSystem,
        to service: String = "archive",
        _ arguments: String...
    ) async throws -> Report {
        let finished = try await ProgramUnderTest.run(
            "orderctl",
            ["events", "replay", "--to", service, "--json"] + arguments,
            environment: ["UP_DIRECTORY": system.directory.text]
        )
        #expect(finished.exit == .code(0), "\(finished.error)")
        return try decode(Report.self, finished.output)
    }

    private func events(_ system: OrderSystem) async throws -> [Event] {
        let listed = try await system.orderctl("events", "list", "--json", "--limit", "1000")
        return try decode([Event].self, listed.output)
    }

    /// The number of messages in a queue, from a passive declaration. To get and requeue the messages would increase
    /// their delivery count, and the broker dead-letters them after 20 deliveries.
    private func count(_ system: OrderSystem, _ queue: String) async throws -> Int {
        let broker = BrokerAdmin(
            settings: BrokerSettings(
                endpoints: try Endpoint.parseList(try system.state().rabbitmq),
                heartbeat: .seconds(10),
                connectionName: "replay-tests"
            ),
            logger: Logger(label: "replay-tests") { _ in SwiftLogNoOpLogHandler() }
        )
        return try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await broker.run() }
            defer { group.cancelAll() }
            return try #require(try await broker.queue(queue, within: .seconds(20))).messages
        }
    }

    /// Returns every message of a queue, and requeues them.
    private func peek(_ system: OrderSystem, _ queue: String) async throws -> [Message] {
        let answer = try await system.management(
            "POST",
            "queues/{vhost}/\(queue)/get",
            #"{"count":2000,"ackmode":"ack_requeue_true","encoding":"auto","truncate":10}"#
        )
        return try decode([Message].self, answer.text)
    }
}
