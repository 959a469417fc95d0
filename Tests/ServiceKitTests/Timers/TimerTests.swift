import OrderEvents
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Timers, without a broker", .timeLimit(.minutes(2)))
struct TimerTests {
    private struct Reminder: EventPayload, Codable {
        static let eventType = "clock.reminder"
        var text: String
        var repeats = 0
    }

    private func worker(isBatch: Bool = false) async throws -> WorkerFixture {
        @Sendable func handle(_ reminder: Reminder, _ tx: Transaction) throws -> HandlerResult {
            if reminder.repeats > 0 {
                let next = Reminder(text: reminder.text, repeats: reminder.repeats - 1)
                try tx.schedule(next, at: .now + .seconds(3_600), key: "a")
            }
            if reminder.text == "dead" { return .deadLetter("dead") }
            return reminder.text == "retry" ? .retry("retry") : .done(reminder.text)
        }
        return try await WorkerFixture("clock", migrations: []) { worker in
            if isBatch {
                worker.onBatch(Reminder.self) { events, tx in try events.map { try handle($0.payload, tx) } }
            } else {
                worker.on(Reminder.self, handle)
            }
        }
    }

    private func schedule(
        _ reminder: Reminder,
        in seconds: Int,
        key: String = "a",
        _ worker: WorkerFixture
    ) async throws {
        try await worker.database.write { try $0.schedule(reminder, at: .now + .seconds(seconds), key: key) }
    }

    @Test("they fire once, in the order of their times, and a key has one timer", arguments: [false, true])
    func order(isBatch: Bool) async throws {
        let worker = try await worker(isBatch: isBatch)
        try await schedule(Reminder(text: "replaced"), in: 600, worker)
        try await schedule(Reminder(text: "year"), in: 366 * 86_400, worker)
        try await schedule(Reminder(text: "second"), in: 2_000, key: "b", worker)
        try await schedule(Reminder(text: "first"), in: 1_000, key: "c", worker)
        #expect(try await worker.advance(by: 900).isEmpty)
        #expect(try await worker.advance(by: 1_100) == [.done("first"), .done("second")])
        #expect(try await worker.advance(by: 366 * 86_400) == [.done("year")])
        #expect(try await worker.number("SELECT COUNT(*) FROM event_timers") == 0)
    }

    @Test("a handler can schedule its own key again", arguments: [false, true])
    func repeating(isBatch: Bool) async throws {
        let worker = try await worker(isBatch: isBatch)
        try await schedule(Reminder(text: "hourly", repeats: 5), in: 0, worker)
        #expect(try await worker.advance(by: 3 * 3_600 + 600) == Array(repeating: .done("hourly"), count: 4))
        #expect(try await worker.advance(by: 86_400).count == 2)
    }

    @Test("a cancellation stops a timer that is in the queue, and leaves no receipt for one that waits")
    func cancellation() async throws {
        let worker = try await worker()
        for key in ["queued", "waiting"] { try await schedule(Reminder(text: key), in: 0, key: key, worker) }
        let id = try await worker.database.write {
            try $0.query(sql: "UPDATE event_timers SET send_ms = NULL WHERE key = 'queued' RETURNING id")[0].text("id")
        }
        let found = try await worker.database.write { tx in
            try ["queued", "waiting", "waiting"].map { try tx.cancelScheduled(Reminder.self, key: $0) }
        }
        #expect(found == [true, true, false])
        #expect(try await worker.handle(Reminder(text: "queued"), id: id) == .done("The timer was canceled"))
        #expect(try await worker.number("SELECT COUNT(*) FROM event_receipts") == 1)
    }

    @Test(
        "a timer that is canceled while its external handler runs has the handler's result, and reports discarded writes",
        arguments: [false, true]
    )
    func canceledWhileRunning(hasWrites: Bool) async throws {
        let worker = try await WorkerFixture("clock", migrations: []) { worker in
            worker.onExternal(Reminder.self, timeout: .seconds(30)) { [database = worker.database] _, context in
                _ = try await database.write { try $0.cancelScheduled(Reminder.self, key: "a") }
                if hasWrites { context.publish(Reminder(text: "discarded")) }
                return .rejected("Called")
            }
        }
        try await schedule(Reminder(text: "call"), in: 0, worker)
        try await worker.database.write { try $0.enqueue(sql: "UPDATE event_timers SET id = 'a', send_ms = NULL") }
        let text = "The handler ran, but a cancellation of its timer discarded its writes. Its result: Called"
        let expected: HandlerResult = hasWrites ? .done(text) : .rejected("Called")
        // The second result is that of the receipt.
        for _ in 1...2 { #expect(try await worker.handle(Reminder(text: "call"), id: "a") == expected) }
    }

    @Test(
        "a removed occurrence is stored again, unless it is due or was canceled",
        arguments: [(20, false, 1), (-1, false, 0), (20, true, 0)]
    )
    func storedAgain(seconds: Int, isCanceled: Bool, rows: Int) async throws {
        let worker = try await worker()
        let time = Timestamp.now + .seconds(seconds)
        let timer = RepeatingTimer(event: Reminder(text: "daily")) { _ in time }
        let stored = try await worker.database.write { tx in
            try timer.storeNext(after: .now, in: tx)
            let id = try tx.query(sql: "DELETE FROM event_timers RETURNING id")[0].text("id")
            if isCanceled { try EventReceipts.insert(id, JobCancellation.result, in: tx) }
            for _ in 1...2 { try timer.storeAgain(time, in: tx) }
            return try tx.query(sql: "SELECT id FROM event_timers").count
        }
        #expect(stored == rows)
    }

    @Test("a failed timer stays, unless it is a dead letter")
    func failures() async throws {
        let worker = try await worker()
        try await schedule(Reminder(text: "retry"), in: 100, worker)
        try await schedule(Reminder(text: "dead"), in: 200, key: "b", worker)
        #expect(try await worker.advance(by: 200) == [.retry("retry"), .deadLetter("dead")])
        #expect(try await worker.advance(by: 0) == [.retry("retry")])
    }

    @Test("data.retention does not expire a timer that was scheduled long ago, or for a time long past")
    func retention() async throws {
        let worker = try await worker()
        let start = Timestamp.now
        try await schedule(Reminder(text: "past"), in: -86_400 * 400, worker)
        try await schedule(Reminder(text: "future"), in: 86_400, key: "b", worker)
        func setHorizon(_ time: Timestamp) async throws {
            try await worker.database.write {
                try RetentionHorizon.advance(.data, past: ["\(UUIDv7(at: time))"], in: $0)
            }
        }
        try await setHorizon(start + .seconds(-60))
        #expect(try await worker.advance(by: 0) == [.done("past")])
        try await setHorizon(start + .seconds(80_000))
        #expect(try await worker.advance(by: 86_400) == [.done("future")])
    }

    @Test(
        "a timer past a limit is refused",
        arguments: [
            ("", 1, 0), ("a\nb", 1, 0), (String(repeating: "k", count: 256), 1, 0), ("a", 256 << 10, 0),
            ("a", 1, 3_651),
        ]
    )
    func limits(key: String, size: Int, days: Int) async throws {
        let worker = try await worker()
        let error = await #expect(throws: DatabaseError.self) {
            try await schedule(Reminder(text: String(repeating: "x", count: size)), in: days * 86_400, key: key, worker)
        }
        #expect(error?.detail.contains("cannot schedule clock.reminder") == true)
    }

    @Test("only a queued timer is sent again, and a cancellation then still stops its earlier copy")
    func resent() async throws {
        let worker = try await worker()
        for key in ["queued", "waiting"] { try await schedule(Reminder(text: key), in: 0, key: key, worker) }
        try await worker.database.write {
            try $0.enqueue(sql: "UPDATE event_timers SET id = key, send_ms = CASE WHEN key = 'waiting' THEN due_ms END")
        }
        #expect(try await worker.request("/queued-timers") == #"{"timers":[{"id":"queued","type":"clock.reminder"}]}"#)
        for count in [1, 0] {
            let response = try await worker.request("/queued-timers/resend", json: #"{"ids":["queued","waiting"]}"#)
            #expect(response == #"{"resent":\#(count)}"#)
        }
        #expect(try await worker.database.write { try $0.cancelScheduled(Reminder.self, key: "queued") })
        #expect(try await worker.handle(Reminder(text: "queued"), id: "queued") == .done("The timer was canceled"))
    }
}
