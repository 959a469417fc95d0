import FoundationEssentials
package import ServiceKit
package import Testing

/// The databases of a test run: files, or schemas of the PostgreSQL server that `TEST_POSTGRES_URL` names.
///
/// `Tests/Scripts/postgresql swift test …` starts such a server.
package enum TestDatabase {
    static let url = ProcessInfo.processInfo.environment["TEST_POSTGRES_URL"]

    package static var isPostgreSQL: Bool { url != nil }

    /// - Parameter path: The path of the file. It contains the unique name of the test's directory.
    package static func location(_ path: String) -> DatabaseLocation {
        // The name of a schema has at most 63 bytes.
        url.map { .postgres(url: $0, schema: String(path.suffix(60))) } ?? .sqlite(path: path)
    }

    /// The URL of an empty PostgreSQL database for a system with all its services; nil if they use files.
    package static func createDatabase(named name: String) async throws -> String? {
        isPostgreSQL ? try await TestPostgreSQL.shared().createDatabase(named: name).url : nil
    }
}

extension Trait where Self == ConditionTrait {
    /// For faults of files, and for SQLite's own statements.
    package static var sqliteOnly: Self { .disabled(if: TestDatabase.isPostgreSQL) }

    /// For suites that use no database, so that `Config/test all` runs them only once.
    package static var withoutDatabase: Self {
        .disabled(if: SuiteSelection.current == .postgresql, "not selected; it uses no database")
    }

    /// For tests that use ``TestPostgreSQL/shared()``.
    package static var postgreSQLOnly: Self { .enabled(if: TestDatabase.isPostgreSQL) }
}
