import OrderEvents
import ServiceKit
import Synchronization
import TestSupport
import Testing

@Suite("Handlers whose effect is in the database")
struct TransactionalHandlerTests {
    private static let notes = Migration("notes-1", sql: "CREATE TABLE notes (text TEXT NOT NULL UNIQUE)")

    /// Writes a note, then returns the result.
    private func worker(
        in directory: TemporaryDirectory? = nil,
        _ result: @escaping @Sendable (Transaction) throws -> HandlerResult
    ) async throws -> WorkerFixture {
        try await WorkerFixture("notes", migrations: [Self.notes], in: directory, repeatsWrites: false) { worker in
            worker.on(ShortOrderCreated.self) { order, tx in
                try tx.execute(unsafeSQL: "INSERT INTO notes (text) VALUES ($1)", [.text(order.id)])
                return try result(tx)
            }
        }
    }

    @Test(
        "an event takes effect once; a repeated delivery gets the same result",
        arguments: [.done("noted"), .rejected("no")] as [HandlerResult]
    )
    func twice(result: HandlerResult) async throws {
        let worker = try await worker { _ in result }
        for _ in 0..<3 { #expect(try await worker.handle(order(), id: "e1") == result) }
        #expect(try await worker.number("SELECT COUNT(*) FROM notes") == 1)
    }

    @Test("if several instances receive an event at the same time, one runs the handler")
    func concurrently() async throws {
        let runs = Atomic(0)
        func instance(_ directory: TemporaryDirectory?) async throws -> WorkerFixture {
            try await worker(in: directory) { tx in
                tx.onCommit { runs.add(1, ordering: .relaxed) }
                return .done("ran")
            }
        }
        let first = try await instance(nil)
        let second = try await instance(first.directory)
        let results = try await withThrowingTaskGroup(of: HandlerResult.self) { group in
            for index in 0..<40 {
                group.addTask { try await (index.isMultiple(of: 2) ? first : second).handle(order(), id: "e1") }
            }
            return try await group.reduce(into: []) { $0.append($1) }
        }
        #expect(results == Array(repeating: .done("ran"), count: 40))
        #expect(runs.load(ordering: .relaxed) == 1)
    }

    @Test(
        "other results undo the writes and the published events, and the event can be applied later",
        arguments: [.retry("later"), .postpone("soon", after: .seconds(1)), .release, .deadLetter("never")]
            as [HandlerResult]
    )
    func undone(result: HandlerResult) async throws {
        let isFirst = Atomic(true)
        let worker = try await worker { tx in
            guard isFirst.exchange(false, ordering: .relaxed) else { return .done }
            try tx.publish(ShortOrderRejected(order(), productName: "Laptop", remaining: 0, rejectedAt: .now))
            return result
        }
        #expect(try await worker.handle(order(), id: "e1") == result)
        #expect(try await worker.number("SELECT COUNT(*) FROM notes") == 0)
        #expect(try await worker.published().isEmpty)
        #expect(try await worker.handle(order(), id: "e1") == .done)
    }

    @Test("a row that violates the schema results in a dead letter; other errors are retried")
    func errors() async throws {
        let worker = try await worker { tx in
            try tx.execute(sql: "INSERT INTO notes (text) VALUES (NULL)")
            return .done
        }
        guard case .deadLetter = try await worker.handle(order(), id: "e1") else {
            Issue.record("not a dead letter")
            return
        }
        let other = try await self.worker { tx in
            try tx.execute(sql: "INSERT INTO missing VALUES (1)")
            return .done
        }
        guard case .retry = try await other.handle(order(), id: "e1") else {
            Issue.record("not retried")
            return
        }
        #expect(try await other.number("SELECT COUNT(*) FROM notes") == 0)
    }

    @Test("an event that a handler publishes has the same id when history is replayed into an empty database")
    func publishedID() async throws {
        var ids: [String] = []
        for _ in 0..<2 {
            let worker = try await worker { tx in
                for _ in 0..<2 {
                    try tx.publish(ShortOrderRejected(order(), productName: "Laptop", remaining: 0, rejectedAt: .now))
                }
                return .done
            }
            _ = try await worker.handle(order(), id: "018f0000-0000-7000-8000-000000000001")
            ids += try await worker.published().map(\.id)
        }
        #expect(ids.count == 4 && Set(ids).count == 2)
    }

    @Test("an event that no broker accepts is not published, so it cannot block the outbox")
    func oversized() async throws {
        struct Note: EventPayload, Codable {
            static let eventType = "note.written"
            let subject: String
            let text: String
        }
        for note in [
            Note(subject: String(repeating: "é", count: 128), text: ""),
            Note(subject: "1", text: String(repeating: "x", count: 16 << 20)),
        ] {
            let worker = try await worker { tx in
                try tx.publish(note)
                return .done
            }
            guard case .retry(let reason, _) = try await worker.handle(order(), id: "e1") else {
                Issue.record("published")
                continue
            }
            #expect(reason.contains("note.written"))
            #expect(try await worker.published().isEmpty)
        }
    }

    @Test("services that publish one type for the same cause use different ids; that of inventory's rejection is fixed")
    func twoPublishers() async throws {
        let cause = "018f0000-0000-7000-8000-000000000001"
        var ids: [String] = []
        for service in ["inventory", "warehouse", "shipping"] {
            let worker = try await WorkerFixture(service, migrations: []) { worker in
                worker.on(ShortOrderCreated.self) { _, tx in
                    try tx.publish(ShortOrderRejected(order(), productName: "Laptop", remaining: 0, rejectedAt: .now))
                    return .done
                }
            }
            _ = try await worker.handle(order(), id: cause)
            ids += try await worker.published().map(\.id)
        }
        #expect(Set(ids).count == 3)
        #expect(ids.first == UUIDv7(derivedFrom: cause, for: "inventory.rejected").description)
    }
}
