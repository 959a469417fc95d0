import Logging
import OrderEvents

/// Runs transactions on one connection. It connects again at the beginning of a transaction if necessary.
///
/// All settings and locks end with their transaction, so a pooler can run each one in another session of the server.
final class PostgreSQLSession: WritingSession {
    private static let rowsPerInsert: Int = 16

    let connection: PostgreSQLConnection
    let schema: String
    let logger: Logger
    private let lockTimeout: Duration
    /// The rows that are not in the pipeline yet, by statement.
    private var inserts: [String: [[SQLValue]]] = [:]
    /// The text of each insert, by its number of rows.
    private var insertTexts: [String: [Int: String]] = [:]

    init(url: String, schema: String, lockTimeout: Duration, logger: Logger = .silent) {
        connection = PostgreSQLConnection(url: url)
        self.schema = schema
        self.lockTimeout = lockTimeout
        self.logger = logger
    }

    var isInTransaction: Bool { connection.isInTransaction }
    /// A failed transaction lasts until its rollback, unless the connection is lost.
    var rollbackCause: DatabaseError? { nil }
    var hasOutdatedStatements: Bool { connection.hasOutdatedStatements }

    // MARK: - Transactions

    func begin(_ lock: WriteLock) throws(DatabaseError) {
        try begin(isWriting: true, lock)
    }

    func beginReading() throws(DatabaseError) {
        try begin(isWriting: false, .none)
    }

    private func begin(isWriting: Bool, _ lock: WriteLock) throws(DatabaseError) {
        connection.isWriting = isWriting
        if connection.isConnected {
            do throws(DatabaseError) {
                // After a switchover, a new connection finds the new primary.
                if try sendBegin(lock) { return }
            } catch {
                guard !connection.isConnected else { throw error }
            }
        }
        try connection.connect()
        _ = try sendBegin(lock)
    }

    /// Needs one round trip, and returns whether the server accepts writes.
    private func sendBegin(_ lock: WriteLock) throws(DatabaseError) -> Bool {
        try connection.trimCache()
        try connection.enqueue(connection.isWriting ? SQL.beginWriting : SQL.beginReading)
        try connection.enqueue(
            connection.isWriting ? SQL.settingsForWriting : SQL.settingsForReading,
            [.text(schema), .text("\(max(1, lockTimeout.milliseconds))")]
        )
        let service = SQLValue.text("order-events \(schema)")
        switch lock {
        case .exclusive: try connection.enqueue(SQL.lockService, [service])
        case .keys(let keys):
            // All transactions take their locks in the same order, so they cannot deadlock.
            let numbers = Set(keys.map(number(ofKey:))).sorted().map(String.init).joined(separator: ",")
            try connection.enqueue(SQL.shareService, [service])
            try connection.enqueue(SQL.lockKeys, [.text("{\(numbers)}")])
        case .none: break
        }
        return try connection.flush(during: .begin)[1].rows.first?.integer("is_read_only") == 0
    }

    /// FNV-1a. All releases must compute the same number, because they can run at the same time.
    private func number(ofKey key: String) -> Int64 {
        var hash: UInt64 = 0xCBF2_9CE4_8422_2325
        for byte in "\(schema) \(key)".utf8 { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01B3 }
        return Int64(bitPattern: hash)
    }

    func commit() throws(DatabaseError) {
        // PostgreSQL reports no error for the COMMIT of a failed transaction; it rolls the transaction back.
        guard try run("COMMIT", [], during: .commit).command == "COMMIT" else {
            throw DatabaseError(.misuse, during: .commit, "a statement had failed, so nothing was committed")
        }
    }

    func rollback() {
        inserts = [:]
        connection.discardPipeline()
        if isInTransaction { _ = try? connection.run("ROLLBACK", during: .statement) }
        guard exchange(&connection.hasLockTimeout, with: false), connection.isConnected else { return }
        guard let ended = try? connection.run(SQL.endStalledSessions, during: .statement).rows.count, ended > 0 else {
            return
        }
        logger.warning("Terminated the database session of an instance that stalled while it held a lock")
    }

    // MARK: - Statements

    func execute(_ sql: String, _ arguments: [SQLValue]) throws(DatabaseError) -> Int {
        try run(sql, arguments).changes
    }

    func query(_ sql: String, _ arguments: [SQLValue]) throws(DatabaseError) -> [Row] {
        try run(sql, arguments).rows
    }

    func query(all statements: [(String, [SQLValue])]) throws(DatabaseError) -> [[Row]] {
        // Otherwise, the pipeline could reach its limit between these statements.
        try flush()
        for (sql, arguments) in statements { try connection.enqueue(sql, arguments) }
        return try connection.flush().map(\.rows)
    }

    /// Needs one round trip for this statement and those that were enqueued before it.
    private func run(
        _ sql: String,
        _ arguments: [SQLValue],
        during operation: DatabaseError.Operation = .statement
    ) throws(DatabaseError) -> PostgreSQLResult {
        try enqueue(sql, arguments)
        return try connection.flush(during: operation).last ?? PostgreSQLResult()
    }

    func enqueue(_ sql: String, _ arguments: [SQLValue]) throws(DatabaseError) {
        try enqueueInserts()
        try connection.enqueue(sql, arguments)
    }

    func enqueueInsert(_ sql: String, _ row: [SQLValue]) throws(DatabaseError) {
        // A later error would affect the rows of other callers.
        try rejectNUL(in: row)
        inserts[sql, default: []].append(row)
    }

    func flush() throws(DatabaseError) {
        try enqueueInserts()
        try connection.flush()
    }

    /// Combines rows into few statements, which makes `POST /orders` faster.
    private func enqueueInserts() throws(DatabaseError) {
        for (sql, all) in exchange(&inserts, with: [:]) {
            for start in stride(from: 0, to: all.count, by: Self.rowsPerInsert) {
                let rows = all[start...].prefix(Self.rowsPerInsert)
                // With inferred types, rows with and without nulls share a prepared statement.
                try connection.enqueue(insert(sql, rows), rows.flatMap(\.self), infersTypes: true)
            }
        }
    }

    /// Repeats the list of values, `($1, $2, …)`, of an `INSERT`.
    private func insert(_ sql: String, _ rows: ArraySlice<[SQLValue]>) -> String {
        guard rows.count > 1, let columns = rows.first?.count else { return sql }
        if let known = insertTexts[sql]?[rows.count] { return known }
        let lists = (0..<rows.count).map { row in placeholders(row * columns..<(row + 1) * columns) }
        let text = sql.replacing(lists[0], with: lists.joined(separator: ", "))
        insertTexts[sql, default: [:]][rows.count] = text
        return text
    }
}

private enum SQL {
    static let beginWriting: String = "BEGIN ISOLATION LEVEL READ COMMITTED"
    static let beginReading: String = "BEGIN ISOLATION LEVEL REPEATABLE READ, READ ONLY"

    static let settingsForReading: String = settings([])
    /// Writes find rows by index, as on SQLite. Otherwise, a statement that was planned for an empty outbox still scans
    /// it under load, which slows down `POST /orders`. These settings inflate the estimated cost of
    /// unavoidable scans, so JIT must be off.
    static let settingsForWriting: String = settings([
        ("enable_seqscan", "'off'"), ("enable_mergejoin", "'off'"), ("enable_hashjoin", "'off'"), ("jit", "'off'"),
        // All other values, such as `remote_apply`, wait for the disk.
        ("synchronous_commit", "replace(current_setting('synchronous_commit'), 'off', 'on')"),
    ])

    private static func settings(_ others: [(name: String, value: String)]) -> String {
        let common = [
            ("search_path", "quote_ident($1)"), ("lock_timeout", "$2"), ("statement_timeout", "'30s'"),
            // Releases the locks of a process that is frozen or disconnected.
            ("idle_in_transaction_session_timeout", "'5s'"), ("client_min_messages", "'error'"),
        ]
        return """
            SELECT pg_is_in_recovery() OR current_setting('default_transaction_read_only')::bool AS is_read_only,
                concat(\((common + others).map { "set_config('\($0)', \($1), true)" }.joined(separator: ", ")))
            """
    }

    static let lockService: String = "SELECT pg_advisory_xact_lock(hashtext($1))"
    static let shareService: String = "SELECT pg_advisory_xact_lock_shared(hashtext($1))"
    static let lockKeys: String = "SELECT count(pg_advisory_xact_lock(key)) FROM unnest($1::bigint[]) AS key"

    /// No timeout of the server applies to a client that stops in the middle of a large pipeline. Only the login itself,
    /// not the role that it has set, may see and terminate its sessions.
    static let endStalledSessions: String = """
        SET LOCAL ROLE NONE;
        SELECT pg_terminate_backend(pid) FROM pg_stat_activity
        WHERE usename = session_user AND datname = current_database()
            AND application_name = current_setting('application_name')
            AND state = 'active' AND wait_event IN ('ClientRead', 'ClientWrite') AND state_change < now() - interval '3 s'
            AND pid IN (SELECT pid FROM pg_locks WHERE granted AND (locktype = 'advisory' OR mode = 'RowExclusiveLock'))
        """
}
