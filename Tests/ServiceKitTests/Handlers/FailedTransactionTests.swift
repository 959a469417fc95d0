import OrderEvents
import ServiceKit
import TestSupport
import Testing

@Suite("Events that make a whole transaction fail", .timeLimit(.minutes(2)))
struct FailedTransactionTests {
    enum Handler: CaseIterable { case single, keyed, batch }

    enum Mistake: CaseIterable {
        case deferredKey, rollback, ignoredRollback

        /// PostgreSQL has no `OR ROLLBACK`; there, every failed statement aborts the transaction.
        private var insert: String {
            "INSERT \(TestDatabase.isPostgreSQL ? "" : "OR ROLLBACK") INTO notes VALUES (NULL)"
        }

        func make(in tx: Transaction) throws {
            switch self {
            case .deferredKey: try tx.execute(sql: "INSERT INTO links VALUES ('missing')")
            case .rollback: try tx.execute(unsafeSQL: insert)
            case .ignoredRollback: _ = try? tx.execute(unsafeSQL: insert)
            }
        }
    }

    private static let tables = Migration(
        "notes-1",
        sql: """
            CREATE TABLE notes (text TEXT NOT NULL UNIQUE);
            CREATE TABLE links (note TEXT REFERENCES notes (text) DEFERRABLE INITIALLY DEFERRED)
            """
    )

    @Test(
        "4 among 200 fail, and the other events and writes take effect once",
        arguments: Handler.allCases,
        Mistake.allCases
    )
    func others(handler: Handler, mistake: Mistake) async throws {
        let bad = [10, 11, 120, 199]
        @Sendable func note(_ order: ShortOrderCreated, _ tx: Transaction) throws -> HandlerResult {
            try tx.execute(sql: "INSERT INTO notes VALUES (\(order.id))")
            if bad.map(String.init).contains(order.id) { try mistake.make(in: tx) }
            return .done
        }
        let worker = try await WorkerFixture("notes", migrations: [Self.tables], repeatsWrites: false) { worker in
            switch handler {
            case .single: worker.on(ShortOrderCreated.self, note)
            case .keyed: worker.on(ShortOrderCreated.self, key: { $0.id }, note)
            case .batch:
                worker.onBatch(ShortOrderCreated.self) { events, tx in try events.map { try note($0.payload, tx) } }
            }
        }
        // The first and the last writes are not those of handlers.
        let results = try await together(Array(-5..<205), waitingFor: [worker.database]) { number in
            if (0..<200).contains(number) { return try await worker.handle(order(id: "\(number)"), id: "e\(number)") }
            return try await worker.database.write { try note(order(id: "\(number)"), $0) }
        }
        let failures = zip(-5..<205, results).filter { $1 != .done }
        #expect(failures.map(\.0) == bad)
        // After an ignored error, PostgreSQL reports only that the transaction is aborted.
        let expected = mistake == .ignoredRollback && TestDatabase.isPostgreSQL ? "retry" : "deadLetter"
        #expect(failures.allSatisfy { "\($1)".hasPrefix(expected) })
        #expect(try await worker.number("SELECT COUNT(*) FROM notes") == 206)
        #expect(try await worker.number("SELECT COUNT(*) FROM event_receipts") == 196)
    }

    @Test("a write that is not a handler fails alone, and not as an outage", arguments: Mistake.allCases)
    func plainWrites(mistake: Mistake) async throws {
        let worker = try await WorkerFixture("notes", migrations: [Self.tables], repeatsWrites: false) { worker in
            worker.on(ShortOrderCreated.self) { _, _ in .done }
        }
        let errors = try await together(Array(0..<10), waitingFor: [worker.database]) { number -> DatabaseError? in
            do {
                try await worker.database.write { tx in
                    try tx.execute(sql: "INSERT INTO notes VALUES (\(String(number)))")
                    if number % 5 == 4 { try mistake.make(in: tx) }
                }
                return nil
            } catch let error as DatabaseError {
                return error
            }
        }
        #expect(errors.map { $0?.isOutage } == (0..<10).map { $0 % 5 == 4 ? false : nil })
        #expect(try await worker.number("SELECT COUNT(*) FROM notes") == 8)
    }
}
