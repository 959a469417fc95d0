import Operations
import OrderEvents
import RabbitMQ
import Synchronization
import SystemPackage
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Timers on a real broker", .serialized, .broker, .tags(.core, .postgreSQL, .rabbitMQ4))
struct TimerRelayTests {
    private func database(of rig: WorkerRig) throws -> Database {
        try Database.open(
            TestDatabase.location(rig.directory.text(of: "timers.db")),
            migrations: EventReceipts.migrations + [PoisonMessages.migration] + Timers.migrations
        )
    }

    private func worker(_ rig: WorkerRig, _ database: Database, handlers: [EventHandler]) throws -> Worker {
        let filter = try EventFilter("false")
        var definition = WorkerDefinition(service: rig.service, handlers: handlers)
        definition.hasTimers = true
        return Worker(
            definition,
            settings: WorkerSettings(retry: rig.retry, exchange: rig.exchange, outcomesExchange: nil, filter: filter),
            broker: try .suite(),
            database: database,
            metrics: PrometheusRegistry(),
            logger: quiet
        )
    }

    private func count(_ rows: String, in database: Database) async throws -> Int64? {
        try await database.read {
            try $0.queryOne(unsafeSQL: "SELECT COUNT(*) AS count FROM \(rows)")?.integer("count")
        }
    }

    @Test("three instances handle each timer once and never early, despite a filter and a claim that was abandoned")
    func once() async throws {
        let rig = try WorkerRig("timers") { _, _ in .done }
        let databases = try (0..<3).map { _ in try database(of: rig) }
        let handled = Mutex<[Int]>([])
        let start = Timestamp.now
        @Sendable func due(_ number: Int) -> Timestamp { start + .milliseconds(number * 5) }
        let workers = try databases.map { database in
            let handlers = TransactionalHandlers(
                service: rig.service,
                database: database,
                databaseGuard: DatabaseGuard(logger: quiet, metrics: PrometheusRegistry()),
                outbox: Outbox(database, broker: try .suite(), metrics: PrometheusRegistry(), logger: quiet)
            )
            let handler = handlers.single(Probe.self, key: { "\($0.number)" }) { probe, tx, _ in
                tx.onCommit { handled.withLock { $0.append(probe.number) } }
                return .now >= due(probe.number) ? .done : .rejected("early")
            }
            return try worker(rig, database, handlers: [handler])
        }
        try await databases[0]
            .write { tx in
                for number in 0..<600 { try tx.schedule(Probe(number: number), at: due(number), key: "\(number)") }
                try tx.enqueue(sql: "UPDATE event_timers SET send_ms = send_ms + 2000 WHERE key = '0'")
            }
        try await rig.run {
            try await running(workers[0], workers[1], workers[2]) {
                try await eventually(within: .seconds(90), "all are handled") { handled.withLock { $0.count } >= 600 }
            }
            #expect(handled.withLock { $0.sorted() } == Array(0..<600))
            #expect(try await count("event_receipts WHERE state = 'done'", in: databases[0]) == 600)
            #expect(try await count("event_timers", in: databases[0]) == 0)
        }
    }

    @Test("a timer without a handler is retried, becomes a dead letter, and is not sent again")
    func withoutHandler() async throws {
        let rig = try WorkerRig("timers-unknown") { _, _ in .done }
        let database = try database(of: rig)
        try await database.write { try $0.schedule(Probe(number: 1), at: .now, key: "order-1") }
        try await rig.run {
            try await running(worker(rig, database, handlers: [])) {
                try await eventually("its row is deleted") { try await count("event_timers", in: database) == 0 }
            }
            let letter = try await eventualValue("it is a dead letter") { try await rig.deadLetters().first }
            #expect(letter.message.properties.headers["cloudEvents_subject"] == "order-1")
            #expect(RetryHeaders.attempts(in: letter.message.properties.headers) == 2)
        }
    }
}
