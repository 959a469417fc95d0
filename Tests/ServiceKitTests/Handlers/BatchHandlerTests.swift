import OrderEvents
import ServiceKit
import Synchronization
import TestSupport
import Testing

@Suite("Handlers for batches of events")
struct BatchHandlerTests {
    private struct Broken: Error {}

    private static let notes = Migration(
        "notes-1",
        sql: "CREATE TABLE notes (text TEXT NOT NULL CHECK (text <> 'bad'))"
    )

    /// Writes a note for each order, and asks `result` for its result.
    private func worker(
        _ result: @escaping @Sendable (BatchedEvent<ShortOrderCreated>, _ batchSize: Int) throws -> HandlerResult
    ) async throws -> WorkerFixture {
        try await WorkerFixture("notes", migrations: [Self.notes], repeatsWrites: false) { worker in
            worker.onBatch(ShortOrderCreated.self) { events, tx in
                try events.map { event in
                    try tx.enqueue(unsafeSQL: "INSERT INTO notes (text) VALUES ($1)", [.text(event.payload.id)])
                    return try result(event, events.count)
                }
            }
        }
    }

    private func deliver(_ ids: [String], to worker: WorkerFixture) async throws -> [HandlerResult] {
        try await together(ids, waitingFor: [worker.database]) {
            try await worker.handle(order(id: $0), id: "event-\($0.singleLine())")
        }
    }

    @Test("events that wait at the same time form one batch, and each gets its own result")
    func oneBatch() async throws {
        let worker = try await worker { event, size in .done("\(event.context.eventID) of \(size)") }
        let ids = (1...50).map(String.init)
        #expect(try await deliver(ids, to: worker) == ids.map { .done("event-\($0) of 50") })
    }

    @Test("an event takes effect once, also if it is repeated within a batch")
    func repeated() async throws {
        let commits = Atomic(0)
        let worker = try await worker { event, _ in
            event.onCommit { commits.add(1, ordering: .relaxed) }
            return .rejected(event.payload.id)
        }
        #expect(try await deliver(["a", "b", "a"], to: worker) == ["a", "b", "a"].map { .rejected($0) })
        #expect(try await deliver(["c", "b"], to: worker) == ["c", "b"].map { .rejected($0) })
        #expect(try await worker.number("SELECT COUNT(*) FROM notes") == 3)
        #expect(commits.load(ordering: .relaxed) == 3)
    }

    @Test("events that fail, in whatever way, leave no trace and do not affect the others")
    func failures() async throws {
        let worker = try await worker { event, _ in
            try event.publish(ShortOrderRejected(event.payload, productName: "Laptop", remaining: 0, rejectedAt: .now))
            switch event.payload.id {
            case "throws": throw Broken()
            case "later": return .retry("later")
            case "never": return .deadLetter("never")
            default: return .done
            }
        }
        let results = try await deliver(["1", "throws", "2", "bad", "later", "3", "never", "4\0", "5"], to: worker)
        #expect([0, 2, 5, 8].allSatisfy { results[$0] == .done })
        #expect([results[1], results[4], results[6]] == [.retry("Broken()"), .retry("later"), .deadLetter("never")])
        for index in [3, 7] { #expect("\(results[index])".hasPrefix("deadLetter")) }
        #expect(try await worker.number("SELECT COUNT(*) FROM notes") == 4)
        #expect(try await worker.number("SELECT COUNT(*) FROM event_receipts") == 4)
        #expect(try await worker.published().map(\.subject).sorted() == ["1", "2", "3", "5"])
    }

    @Test("a result that is due to the undone writes of another event does not count")
    func dependentFailure() async throws {
        let worker = try await WorkerFixture("notes", migrations: [Self.notes], repeatsWrites: false) { worker in
            worker.onBatch(ShortOrderCreated.self) { events, tx in
                try events.map { event in
                    guard try tx.query(sql: "SELECT text FROM notes").isEmpty else { return .deadLetter("taken") }
                    try tx.execute(sql: "INSERT INTO notes (text) VALUES ('mine')")
                    return event.payload.id == "1" ? .retry("later") : .done
                }
            }
        }
        #expect(try await deliver(["1", "2"], to: worker) == [.retry("later"), .done])
    }

    @Test("a handler that returns too few results fails, and changes nothing")
    func missingResults() async throws {
        let worker = try await WorkerFixture("notes", migrations: []) {
            $0.onBatch(ShortOrderCreated.self) { _, _ in [] }
        }
        for result in try await deliver(["1", "2"], to: worker) { #expect("\(result)".contains("as many results")) }
        #expect(try await worker.number("SELECT COUNT(*) FROM event_receipts") == 0)
    }
}
