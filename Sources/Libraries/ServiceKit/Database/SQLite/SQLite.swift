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
            // While a reader is open, the log grows. Without a limit, its file would keep that size.
            try connection.execute(sql: "PRAGMA journal_size_limit = \(WriteAheadLog.fileLimit)")
            // Overwrites deleted rows with zeros. It is the default in Debian, but not in SQLite's own builds.
            try connection.execute(sql: "PRAGMA secure_delete = ON")
        }
        return pool
    }

    /// Runs the missing migrations in one transaction.
    private static func migrate(_ pool: DatabasePool, _ migrations: [Migration]) throws {
        try pool.writeWithoutTransaction { connection in
            // A service with a backlog hardly ever releases the write lock, so it is taken only for a missing migration.
            if try connection.tableExists("schema_migrations"), try missing(migrations, in: connection).isEmpty {
                return
            }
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
                for migration in try missing(migrations, in: connection) {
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

    private static func missing(_ migrations: [Migration], in connection: GRDB.Database) throws -> [Migration] {
        let applied = try Set(String.fetchAll(connection, sql: "SELECT name FROM schema_migrations"))
        return migrations.filter { !applied.contains($0.name) }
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
