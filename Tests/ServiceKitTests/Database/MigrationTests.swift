import InMemoryLogging
import Logging
import TestSupport
import Testing

@testable import ServiceKit

@Suite("The migrations of a program that starts")
struct MigrationTests {
    private let directory: TemporaryDirectory
    private let log = InMemoryLogHandler()
    private let first = Migration("notes-1", sql: "CREATE TABLE notes (text TEXT NOT NULL)")
    private let second = Migration("notes-2", sql: "INSERT INTO notes VALUES ('a')")

    init() throws { directory = try TemporaryDirectory("migrations") }

    private var warnings: [String] { log.entries.filter { $0.level == .warning }.map { "\($0.metadata)" } }

    /// Returns the number of notes.
    @discardableResult
    private func start(_ migrations: [Migration]) async throws -> Int {
        let database = try await Database.openAtStart(
            TestDatabase.location(directory.text(of: "notes.db")),
            migrations: migrations,
            connections: 1,
            logger: Logger(label: "test") { [log] _ in log }
        )
        defer { database.close() }
        return try await database.read { try $0.query(sql: "SELECT text FROM notes").count }
    }

    @Test(
        "the error names the migration that failed, not the database's setting",
        arguments: ["CRATE TABLE tags (name TEXT)", "INSERT INTO notes VALUES (NULL)"]
    )
    func failure(sql: String) async throws {
        let error = try await #require(throws: StartError.self) {
            try await start([first, second, Migration("notes-3", sql: sql)])
        }
        #expect(error.exitCode == .failure)
        #expect(error.explanation.contains("the migration notes-3 failed"))
        #expect(!error.explanation.contains("database.url") && !error.explanation.contains("start the program again"))
        #expect(try await start([first]) == 0)
    }

    @Test("two different migrations with one name prevent the start", arguments: [true, false])
    func sameName(isNew: Bool) async throws {
        if !isNew { try await start([first]) }
        let error = await #expect(throws: StartError.self) {
            try await start([first, Migration(first.name, sql: second.sql)])
        }
        #expect(error?.explanation.contains("two different migrations have the name notes-1") == true)
    }

    @Test("a migration that the list repeats runs once")
    func repeated() async throws {
        let copy = Migration(first.name, sql: "CREATE TABLE notes\n    (text TEXT NOT NULL)\n")
        for _ in 1...2 { #expect(try await start([first, second, copy, second]) == 1) }
    }

    @Test("a database with a migration that the program does not have causes a warning")
    func newerDatabase() async throws {
        try await start([first, second])
        #expect(warnings.isEmpty)
        #expect(try await start([first]) == 1)
        #expect(warnings.count == 1 && warnings[0].contains("notes-2") && !warnings[0].contains("notes-1"))
    }

    @Test("the migrations of the first release and of a copy between engines cause no warning")
    func formerMigrations() async throws {
        let names = ["suspect-journal-1", "outbox-lease-1", "event-log-2-orders", "database-copy"]
        try await start([first] + names.map { Migration($0, sql: "") })
        try await start([first])
        #expect(warnings.isEmpty)
    }
}
