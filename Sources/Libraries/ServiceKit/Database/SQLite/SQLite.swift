import Dispatch
import FoundationEssentials
import GRDB
import GRDBSQLite

/// SQLite through GRDB: one connection that writes, four that read.
///
/// With a write-ahead log and `synchronous=FULL`, a commit that has returned survives a power failure.
final class SQLite: StorageEngine {
    private static let openTimeout = 5.0

    private let pool: DatabasePool
    private let log: WriteAheadLog
    private let lockTimeout: Duration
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
        self.lockTimeout = lockTimeout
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
            log = try WriteAheadLog(of: pool)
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
            // See `WriteAheadLog`.
            try connection.execute(sql: "PRAGMA wal_autocheckpoint = 0")
        }
        let pool = try DatabasePool(path: path, configuration: configuration)
        try pool.writeWithoutTransaction { connection in
            // After opening, because GRDB sets NORMAL, which may lose the last commits in a power failure.
            try connection.execute(sql: "PRAGMA synchronous = FULL")
            // Overwrites deleted rows with zeros. It is the default in Debian, but not in SQLite's own builds.
            try connection.execute(sql: "PRAGMA secure_delete = ON")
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
                    do {
                        try connection.execute(sql: migration.sql)
                    } catch {
                        throw migration.failure(DatabaseError(translating: error, during: .migrate))
                    }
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
        pool.asyncWriteWithoutTransaction { [commits, log] connection in
            var continues = true
            while continues {
                continues = commits.commitNext(on: SQLiteSession(connection: connection))
                log.checkpointIfLarge(on: connection)
            }
        }
    }

    /// `secure_delete` misses the copies that remain when rows move between pages, so only `VACUUM` removes everything.
    /// It blocks all writes and holds the database in memory, so it is limited to 128 MiB.
    func purge(completion: @escaping @Sendable (Result<Bool, any Error>) -> Void) {
        pool.asyncWriteWithoutTransaction { [log, lockTimeout] connection in
            do {
                let sql = "SELECT page_count * page_size FROM pragma_page_count, pragma_page_size"
                let isSmall = try Int.fetchOne(connection, sql: sql) ?? 0 <= 128 << 20
                if isSmall { try connection.execute(sql: "VACUUM") }
                try log.truncate(timeout: lockTimeout)
                completion(.success(isSmall))
            } catch {
                completion(.failure(DatabaseError(translating: error, during: .statement)))
            }
        }
    }

    func read<Value>(
        _ body: @escaping @Sendable (Transaction) throws -> Value,
        completion: @escaping @Sendable (Result<Value, any Error>) -> Void
    ) {
        pool.asyncRead { result in
            let connection = result.mapError { DatabaseError(translating: $0, during: .begin) }
            completion(Result { try body(Transaction(on: SQLiteSession(connection: connection.get()))) })
        }
    }

    func close() {
        guard commits.close() else { return }
        // GRDB closes the readers last, and they cannot copy the write-ahead log into the file.
        pool.asyncWriteWithoutTransaction { [log] in log.checkpoint(on: $0) }
        // Waits for all accepted writes.
        try? pool.close()
        log.close()
        removeWriteAheadLog()
    }

    /// A remaining `-wal` file would override a database that an operator copies to the same path.
    ///
    /// SQLite deletes it when the last connection closes, but only if that one can write. Processes that close at the
    /// same moment each leave it to the other, so there are several attempts.
    private func removeWriteAheadLog() {
        for attempt in 0..<3 where [pool.path, "\(pool.path)-wal"].allSatisfy(FileManager.default.fileExists(atPath:)) {
            if attempt > 0 { _ = DispatchSemaphore(value: 0).wait(timeout: .now() + .random(in: 0...0.02)) }
            try? DatabaseQueue(path: pool.path).close()
        }
    }
}

/// Runs statements on one connection, on its thread.
private final class SQLiteSession: WritingSession {
    private let connection: GRDB.Database
    private(set) var rollbackCause: DatabaseError?

    init(connection: GRDB.Database) {
        self.connection = connection
    }

    var isInTransaction: Bool { connection.isInsideTransaction }
    var hasOutdatedStatements: Bool { false }

    func begin(_ lock: WriteLock) throws(DatabaseError) {
        rollbackCause = nil
        try run("BEGIN IMMEDIATE TRANSACTION", during: .begin)
    }

    func commit() throws(DatabaseError) { try run("COMMIT TRANSACTION", during: .commit) }
    func rollback() { try? connection.rollback() }
    func flush() {}

    /// GRDB's own methods prepare these statements each time.
    private func run(_ sql: String, during operation: DatabaseError.Operation) throws(DatabaseError) {
        do {
            try connection.cachedStatement(sql: sql).execute()
        } catch {
            throw DatabaseError(translating: error, during: operation)
        }
    }

    func execute(_ sql: String, _ arguments: [SQLValue]) throws(DatabaseError) -> Int {
        _ = try query(sql, arguments)
        return connection.changesCount
    }

    func query(_ sql: String, _ arguments: [SQLValue]) throws(DatabaseError) -> [Row] {
        // If the caller has ignored the error that caused a rollback, SQLite would commit this statement on its own.
        guard isInTransaction else { throw rollbackCause ?? .rolledBack }
        try rejectNUL(in: arguments)
        do {
            let statement = try connection.cachedStatement(sql: sql)
            defer {
                unsafe sqlite3_reset(statement.sqliteStatement)
                unsafe sqlite3_clear_bindings(statement.sqliteStatement)
            }
            try bind(arguments, to: statement)
            return try rows(of: statement)
        } catch {
            let failure = DatabaseError(translating: error, during: .statement)
            if !isInTransaction { rollbackCause = failure }
            throw failure
        }
    }

    // The next two methods call SQLite directly. In a profile of `Config/bench flow`, GRDB's `StatementArguments` and
    // cursors took about as much time as SQLite itself.

    /// SQLite reads `$2` as a name and numbers the parameters by first appearance, so the name selects the argument:
    /// https://www.sqlite.org/lang_expr.html#varparam
    private func bind(_ arguments: [SQLValue], to statement: Statement) throws {
        let handle = unsafe statement.sqliteStatement
        let mismatch = DatabaseError(.misuse, during: .statement, "the arguments do not match the placeholders")
        var highest = 0
        for parameter in stride(from: 1, through: unsafe sqlite3_bind_parameter_count(handle), by: 1) {
            var number = Int(parameter)
            if let name = unsafe sqlite3_bind_parameter_name(handle, parameter) {
                number = Int(unsafe String(cString: name + 1)) ?? number
            }
            guard arguments.indices.contains(number - 1) else { throw mismatch }
            let code = unsafe arguments[number - 1].databaseValue.bind(to: handle, at: parameter)
            guard code == SQLITE_OK else { throw failure(code) }
            highest = max(highest, number)
        }
        guard highest == arguments.count else { throw mismatch }
    }

    private func rows(of statement: Statement) throws -> [Row] {
        let handle = unsafe statement.sqliteStatement
        var rows: [Row] = []
        while case let code = unsafe sqlite3_step(handle), code != SQLITE_DONE {
            guard code == SQLITE_ROW else { throw failure(code) }
            let columns = statement.columnNames
            let values = columns.indices.map {
                SQLValue(unsafe DatabaseValue(sqliteStatement: handle, index: CInt($0)))
            }
            rows.append(Row(columns: columns, values: values))
        }
        return rows
    }

    private func failure(_ code: CInt) -> GRDB.DatabaseError {
        GRDB.DatabaseError(resultCode: ResultCode(rawValue: code), message: connection.lastErrorMessage)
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

extension DatabaseError {
    init(translating error: any Error, during operation: Operation) {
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
