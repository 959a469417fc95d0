import GRDB

/// Operations on an existing SQLite file as a whole. They block their thread.
package struct SQLiteFile {
    private let path: String

    package init(_ path: String) {
        self.path = path
    }

    /// Runs a query for one value in a file of a backup. Unlike `Database.open`, it leaves the file unchanged.
    package func text(selectedBy sql: String) throws -> String? {
        var configuration = Configuration()
        configuration.readonly = true
        return try DatabaseQueue(path: path, configuration: configuration).read { try String.fetchOne($0, sql: sql) }
    }

    /// Like ``text(selectedBy:)``, for all rows and columns.
    package func rows(selectedBy sql: String) throws -> [[String]] {
        var configuration = Configuration()
        configuration.readonly = true
        configuration.busyMode = .timeout(5)
        return try DatabaseQueue(path: path, configuration: configuration)
            .read { try GRDB.Row.fetchAll($0, sql: sql).map { $0.databaseValues.compactMap(String.fromDatabaseValue) } }
    }

    /// Writes one snapshot to a file that needs no `-wal` file, and checks it. Other processes can continue to write:
    /// https://www.sqlite.org/backup.html
    package func backUp(to target: String) throws(DatabaseError) {
        var configuration = Configuration()
        configuration.busyMode = .timeout(30)
        let result: String?
        do {
            let copy = try DatabaseQueue(path: target)
            // In one step, because each write of another process would restart a copy in several steps.
            try DatabaseQueue(path: path, configuration: configuration).backup(to: copy, pagesPerStep: -1)
            try copy.close()
            result = try DatabaseQueue(path: target)
                .writeWithoutTransaction { connection in
                    try connection.execute(sql: "PRAGMA journal_mode = DELETE")
                    // Unlike `quick_check`, it compares the indexes with their tables, which differ after a lost page.
                    return try String.fetchOne(connection, sql: "PRAGMA integrity_check(1)")
                }
        } catch {
            throw DatabaseError(translating: error, during: .statement)
        }
        guard result == "ok" else { throw DatabaseError(.corrupt, during: .statement, "the integrity check failed") }
    }

    /// Whether a program has the file open. With a write-ahead log, even an idle connection holds a shared lock.
    package var isInUse: Bool {
        var configuration = Configuration()
        configuration.prepareDatabase { try $0.execute(sql: "PRAGMA locking_mode = EXCLUSIVE") }
        do {
            try DatabaseQueue(path: path, configuration: configuration).close()
            return false
        } catch {
            return DatabaseError(translating: error, during: .open).kind == .busy
        }
    }
}
