import OrderEvents
import RabbitMQ
import TestSupport
import Testing

@testable import Operations
@testable import ServiceKit

@Suite("What a restore sends to a service")
struct RestoredWorkerTests {
    private static let start = Timestamp(milliseconds: 1_767_323_045_000)

    private static func time(_ seconds: Int64) -> Timestamp {
        Timestamp(milliseconds: start.milliseconds + seconds * 1_000)
    }

    private func withDatabase(_ migrations: [Migration], _ body: (Database) async throws -> Void) async throws {
        let directory = try TemporaryDirectory("restored")
        // One database stands for that of the worker and for the log.
        let database = try Database.open(
            TestDatabase.location(directory.text(of: "billing.db")),
            migrations: EventReceipts.migrations + Outbox.migrations + migrations
        )
        defer { database.close() }
        try await body(database)
    }

    /// Each receipt has the time of its event and that of its handling, in seconds after the start of the service.
    @Test(
        "it gets the events since its start, and the rest of the queue that it found then",
        arguments: [
            ("added later", [], true, 0),
            ("working through a backlog", [[-60, 1], [-50, 2]], true, -60),
            ("upgraded with a backlog", [[-90, -89], [-60, -59]], true, -60),
            ("one old order was replayed", [[-60, 9], [5, 5]], true, 0),
            ("a canceled timer is no progress", [[-60, 1], [1_800, 2]], false, -60),
        ] as [(String, [[Int64]], Bool, Int64)]
    )
    func backlog(situation: String, receipts: [[Int64]], areLogged: Bool, expected: Int64) async throws {
        try await withDatabase([Subscriptions.migration]) { database in
            try await database.write { tx in
                try tx.execute(sql: "INSERT INTO event_subscriptions VALUES ('order.created', \(Self.start))")
                for receipt in receipts {
                    let (id, handled) = (UUIDv7(at: Self.time(receipt[0])), Self.time(receipt[1]))
                    try tx.execute(sql: "INSERT INTO event_receipts VALUES (\(id), 'done', NULL, \(handled))")
                    guard areLogged else { continue }
                    try tx.execute(sql: "INSERT INTO events VALUES (\(id), 0, 'order.created', 1, '', '', NULL, '{}')")
                }
            }
            let types = try await RestoredWorker(service: "billing", database: database)
                .expectedEvents(in: RestoredLog(database: database))
            #expect(types.since == ["order.created": Self.time(expected)])
            let withEmptyQueue = try await RestoredWorker(service: "billing", database: database)
                .expectedEvents(in: RestoredLog(database: database), mayHaveBacklog: false)
            #expect(withEmptyQueue.since == ["order.created": Self.start])
        }
    }

    @Test("a database of release 1.0.0 gets all types since its creation, and a standard service all of its events")
    func earlierRelease() async throws {
        try await withDatabase([]) { database in
            let log = RestoredLog(database: database)
            let billing = RestoredWorker(service: "billing", database: database)
            let types = try await billing.expectedEvents(in: log)
            #expect(types.includes("payment.completed", at: .now) && !types.includes("order.created", at: Self.start))
            #expect(try await billing.resetTimers(RepairHistory(nil, at: .now)) == 0)
            let inventory = try await RestoredWorker(service: "inventory", database: database).expectedEvents(in: log)
            #expect(inventory.includes("order.created", at: Self.start))
            #expect(!inventory.includes("payment.completed", at: .now))
        }
    }

    @Test("a type keeps its time when the service handles further types")
    func subscriptions() async throws {
        try await withDatabase([Subscriptions.migration]) { database in
            _ = try await database.write { tx in
                try tx.execute(sql: "INSERT INTO event_subscriptions VALUES ('a', \(Self.start)), ('b', \(Self.start))")
            }
            let before = Timestamp.now
            try await Subscriptions(service: "billing", handled: ["b", "c"], optional: []).store(in: database)
            let types = try await RestoredWorker(service: "billing", database: database)
                .expectedEvents(in: RestoredLog(database: database))
            #expect(types.start(of: "a") == nil && types.start(of: "b") == Self.start)
            #expect(try #require(types.start(of: "c")) >= before)
        }
    }

    @Test("queued and claimed timers wait again, unless they are dead letters of this service")
    func timers() async throws {
        try await withDatabase(Timers.migrations) { database in
            let later = Timestamp.now + .seconds(3_600)
            let rows: [(String, Timestamp, Timestamp?)] = [
                ("claimed", Self.start, later), ("dead", Self.start, nil), ("queued", Self.start, nil),
                ("waiting", later, later),
            ]
            try await database.write { tx in
                for (id, due, send) in rows {
                    try tx.execute(
                        sql: "INSERT INTO event_timers VALUES (\(id), 't', \(id), 1, '', NULL, '{}', \(due), \(send))"
                    )
                }
            }
            var repairs = try await RepairHistory(nil, at: .now)
            repairs.addDeadLetters(
                [("dead", "billing.dead"), ("queued", "other.dead")]
                    .map { OutgoingMessage(exchange: "", routingKey: $1, properties: .init(messageID: $0), body: []) }
            )
            #expect(try await RestoredWorker(service: "billing", database: database).resetTimers(repairs) == 2)
            let waiting = try await database.read {
                try $0.query(sql: "SELECT id FROM event_timers WHERE send_ms = due_ms ORDER BY id", as: String.self)
            }
            #expect(waiting == ["claimed", "queued", "waiting"])
        }
    }
}
