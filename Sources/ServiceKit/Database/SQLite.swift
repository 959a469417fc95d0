import Dispatch
import FoundationEssentials
import GRDB
import OrderEvents
import Synchronization

/// SQLite through GRDB: one connection that writes, four that read.
///
/// With a write-ahead log and `synchronous=FULL`, a commit that has returned survives a power failure.
final class SQLite: StorageEngine {
    private static let openTimeout = 5.0

    private let pool: DatabasePool
    private let commits = GroupCommit()

    init(path: String, migrations: [Migration], lockTimeout: Duration) throws(DatabaseError) {
        if let slash = path.lastIndex(of: "/"), slash > path.startIndex {
            do {
                try FileManager.default.createDirectory(
                    atPath: String(path[..<slash]),
                    withIntermediateDirectories: true
                )
            } catch {
                throw DatabaseError(.unavailable, during: .open, "the directory of \(path) cannot be created")
            }
        }
        pool = try Self.openWaiting(path: path)
        do {
            try Self.migrate(pool, migrations)
        } catch {
            throw DatabaseError(translating: error, during: .migrate)
        }
        do {
            try pool.writeWithoutTransaction { connection in
                let milliseconds = max(1, Int(lockTimeout / .milliseconds(1)))
                try connection.execute(sql: "PRAGMA busy_timeout = \(milliseconds)")
            }
        } catch {
            throw DatabaseError(translating: error, during: .open)
        }
    }

    /// If another process enables the write-ahead log of a new file, SQLite fails at once instead of waiting for it.
    private static func openWaiting(path: String) throws(DatabaseError) -> DatabasePool {
        let deadline = ContinuousClock.now.advanced(by: .seconds(openTimeout))
        while true {
            do {
                return try open(path: path)
            } catch {
                let failure = DatabaseError(translating: error, during: .open)
                guard failure.kind == .busy, ContinuousClock.now < deadline else { throw failure }
                _ = DispatchSemaphore(value: 0).wait(timeout: .now() + 0.05)
            }
        }
    }

    private static func open(path: String) throws -> DatabasePool {
        var configuration = Configuration()
        configuration.label = "database"
        configuration.busyMode = .timeout(openTimeout)
        configuration.maximumReaderCount = 4
        configuration.prepareDatabase { connection in
            // Savepoints then need no temporary files.
            try connection.execute(sql: "PRAGMA temp_store = MEMORY")
        }
        let pool = try DatabasePool(path: path, configuration: configuration)
        try pool.writeWithoutTransaction { connection in
            // After opening, because GRDB sets NORMAL, which may lose the last commits in a power failure.
            try connection.execute(sql: "PRAGMA synchronous = FULL")
            // In pages, 16 MB. With the default of 4 MB, frequently written pages are copied four times as often.
            try connection.execute(sql: "PRAGMA wal_autocheckpoint = 4000")
        }
        return pool
    }

    /// Runs the missing migrations in one transaction.
    private static func migrate(_ pool: DatabasePool, _ migrations: [Migration]) throws {
        try pool.writeWithoutTransaction { connection in
            // IMMEDIATE: if several processes start at the same time, one migrates and the others wait.
            try connection.inTransaction(.immediate) {
                try connection.execute(
                    sql: """
                        CREATE TABLE IF NOT EXISTS schema_migrations (
                            name TEXT PRIMARY KEY,
                            applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
                        ) WITHOUT ROWID
                        """
                )
                let seen = try Set(String.fetchAll(connection, sql: "SELECT name FROM schema_migrations"))
                for migration in migrations where !seen.contains(migration.name) {
                    try connection.execute(sql: migration.sql)
                    try connection.execute(
                        sql: "INSERT INTO schema_migrations (name) VALUES (?)",
                        arguments: [migration.name]
                    )
                }
                return .commit
            }
        }
    }

    var commitCount: Int { commits.count }

    func enqueue(_ write: any PendingWork) {
        guard commits.add(write) else { return }
        pool.asyncWriteWithoutTransaction { [commits] in commits.run(on: SQLiteSession(connection: $0)) }
    }

    func read(_ body: @escaping @Sendable (Result<Transaction, DatabaseError>) -> Void) {
        pool.asyncRead { result in
            body(
                result
                    .map { Transaction(on: SQLiteSession(connection: $0)) }
                    .mapError { DatabaseError(translating: $0, during: .begin) }
            )
        }
    }

    func close() {
        guard commits.close() else { return }
        // GRDB closes the readers last, and they cannot copy the write-ahead log into the file.
        pool.asyncWriteWithoutTransaction { _ = try? $0.checkpoint() }
        // Waits for all accepted writes.
        try? pool.close()
    }
}

/// Runs statements on one connection, on its thread.
private struct SQLiteSession: WritingSession {
    let connection: GRDB.Database

    var isInTransaction: Bool { connection.isInsideTransaction }

    func begin() throws(DatabaseError) { try run("BEGIN IMMEDIATE TRANSACTION", during: .begin) }
    func commit() throws(DatabaseError) { try run("COMMIT TRANSACTION", during: .commit) }
    func rollback() { try? connection.rollback() }
    func flush() {}
    func currentTime() -> Timestamp { .now }

    /// GRDB's own methods prepare these statements each time.
    private func run(_ sql: String, during operation: DatabaseError.Operation) throws(DatabaseError) {
        do {
            try connection.cachedStatement(sql: sql).execute()
        } catch {
            throw DatabaseError(translating: error, during: operation)
        }
    }

    func execute(_ sql: String, _ arguments: [SQLValue]) throws(DatabaseError) -> Int {
        do {
            let statement = try connection.cachedStatement(sql: Placeholders.translate(sql))
            try statement.execute(arguments: try bindings(arguments))
            return connection.changesCount
        } catch {
            throw DatabaseError(translating: error, during: .statement)
        }
    }

    func query(_ sql: String, _ arguments: [SQLValue]) throws(DatabaseError) -> [Row] {
        do {
            let statement = try connection.cachedStatement(sql: Placeholders.translate(sql))
            let columns = statement.columnNames
            var result: [Row] = []
            let rows = try GRDB.Row.fetchCursor(statement, arguments: try bindings(arguments))
            while let row = try rows.next() {
                result.append(Row(columns: columns, values: row.databaseValues.map { SQLValue($0) }))
            }
            return result
        } catch {
            throw DatabaseError(translating: error, during: .statement)
        }
    }

    /// Appends the values as array literals of four, because GRDB reads a sequence of unknown type one element at a
    /// time, with a protocol witness call for each.
    private func bindings(_ arguments: [SQLValue]) throws(DatabaseError) -> StatementArguments {
        try rejectNUL(in: arguments)
        var bindings = StatementArguments()
        var rest = arguments.map(\.databaseValue)[...]
        while rest.count >= 4 {
            let first = rest.startIndex
            _ = bindings.append(contentsOf: [rest[first], rest[first + 1], rest[first + 2], rest[first + 3]])
            rest = rest.dropFirst(4)
        }
        for value in rest { _ = bindings.append(contentsOf: [value]) }
        return bindings
    }
}

extension SQLValue {
    fileprivate var databaseValue: DatabaseValue {
        switch self {
        case .integer(let integer): integer.databaseValue
        case .text(let text): text.databaseValue
        case .blob(let bytes): Data(bytes).databaseValue
        case .real(let real): real.databaseValue
        case .null: .null
        }
    }

    fileprivate init(_ value: DatabaseValue) {
        switch value.storage {
        case .null: self = .null
        case .int64(let integer): self = .integer(integer)
        case .double(let real): self = .real(real)
        case .string(let text): self = .text(text)
        case .blob(let data): self = .blob([UInt8](data))
        }
    }
}

/// Translates `$1` to SQLite's `?1`.
///
/// SQLite reads `$1` as a name and numbers names by first appearance, so `$2` before `$1` would swap the arguments:
/// https://www.sqlite.org/lang_expr.html#varparam
private enum Placeholders {
    /// Programs use a few dozen constant statements.
    private static let cacheLimit = 1_024
    private static let cache = Mutex<[String: String]>([:])

    static func translate(_ sql: String) -> String {
        if let known = cache.withLock({ $0[sql] }) { return known }
        var bytes = Array(sql.utf8)
        var quote: UInt8?
        for index in bytes.indices {
            let byte = bytes[index]
            if let open = quote {
                if byte == open { quote = nil }
            } else if byte == UInt8(ascii: "'") || byte == UInt8(ascii: "\"") {
                quote = byte
            } else if byte == UInt8(ascii: "$"), index + 1 < bytes.count, (0x31...0x39).contains(bytes[index + 1]) {
                bytes[index] = UInt8(ascii: "?")
            }
        }
        let translated = String(decoding: bytes, as: UTF8.self)
        cache.withLock { if $0.count < cacheLimit { $0[sql] = translated } }
        return translated
    }
}

extension DatabaseError {
    fileprivate init(translating error: any Error, during operation: Operation) {
        switch error {
        case let error as DatabaseError: self = error
        case let error as GRDB.DatabaseError:
            let message = "\(error.message ?? "no message") (SQLite \(error.extendedResultCode.rawValue))"
            self.init(Self.kind(of: error, during: operation), during: operation, message)
        default: self.init(.unavailable, during: operation, String(describing: type(of: error)))
        }
    }

    /// https://www.sqlite.org/rescode.html
    private static func kind(of error: GRDB.DatabaseError, during operation: Operation) -> Kind {
        switch error.resultCode {
        case .SQLITE_BUSY, .SQLITE_LOCKED: .busy
        // GRDB reports a closed connection like this.
        case .SQLITE_MISUSE where operation == .begin: .closed
        case .SQLITE_FULL: .full
        case .SQLITE_READONLY, .SQLITE_PERM: .readOnly
        case .SQLITE_CONSTRAINT: .constraint
        case .SQLITE_CORRUPT, .SQLITE_NOTADB: .corrupt
        // The disk became read-only, or a quota or file size limit was reached. A page is missing from the log, so the
        // commit has no effect, not even after a crash.
        case .SQLITE_IOERR where error.extendedResultCode == .SQLITE_IOERR_WRITE: .unavailable
        // The pages may have reached the disk although the flush failed.
        case .SQLITE_IOERR where operation == .commit: .outcomeUnknown
        case .SQLITE_IOERR, .SQLITE_CANTOPEN, .SQLITE_NOMEM, .SQLITE_AUTH, .SQLITE_INTERRUPT, .SQLITE_NOLFS,
            .SQLITE_PROTOCOL, .SQLITE_ABORT:
            .unavailable
        default: .misuse
        }
    }
}
