public import OrderEvents

/// Runs SQL statements in one transaction.
///
/// The methods with the label `sql:` bind interpolated values; see ``SQLStatement``. Those with `unsafeSQL:` take text
/// with the placeholders `$1`, `$2` and so on, in any order. That text must never contain data from an event or a request,
/// and should be constant, because each connection keeps the statements that it has prepared.
public struct Transaction {
    private let session: any SQLSession
    private let actions: CommitActions?
    /// What a later layer keeps with the transaction while an event handler runs.
    var attachment: AnyObject?

    init(on session: any SQLSession, actions: CommitActions? = nil) {
        self.session = session
        self.actions = actions
    }

    package var isPostgreSQL: Bool { type(of: session) == PostgreSQLSession.self }

    /// The same transaction with another list for ``onCommit(_:)``.
    func collecting(_ actions: CommitActions) -> Transaction { Transaction(on: session, actions: actions) }

    /// Runs one statement.
    ///
    /// - Returns: The number of rows that were inserted, updated or deleted.
    @discardableResult
    public func execute(unsafeSQL sql: String, _ arguments: [SQLValue] = []) throws(DatabaseError) -> Int {
        try session.execute(sql, arguments)
    }

    /// Runs one statement without waiting for its result. Its error is thrown by a later statement, or by the commit.
    ///
    /// On PostgreSQL, up to 100 such statements share one round trip to the server.
    public func enqueue(unsafeSQL sql: String, _ arguments: [SQLValue] = []) throws(DatabaseError) {
        try session.enqueue(sql, arguments)
    }

    /// Enqueues an `INSERT … VALUES ($1, $2, …)` of one row.
    ///
    /// On PostgreSQL, consecutive inserts are grouped by table, so they must not depend on each other.
    func enqueueInsert(unsafeSQL sql: String, _ row: [SQLValue]) throws(DatabaseError) {
        try session.enqueueInsert(sql, row)
    }

    /// Runs one statement, which may contain `RETURNING`, and returns all rows.
    public func query(unsafeSQL sql: String, _ arguments: [SQLValue] = []) throws(DatabaseError) -> [Row] {
        try session.query(sql, arguments)
    }

    /// Runs a few statements in one round trip, and returns the rows of each.
    func query(all statements: [(String, [SQLValue])]) throws(DatabaseError) -> [[Row]] {
        try session.query(all: statements)
    }

    /// Runs one statement and returns its first row.
    public func queryOne(unsafeSQL sql: String, _ arguments: [SQLValue] = []) throws(DatabaseError) -> Row? {
        try session.query(sql, arguments).first
    }

    /// An SQL expression for the database's clock in milliseconds, which is the same for the instances on all hosts.
    var currentTime: String {
        isPostgreSQL
            ? "CAST(extract(epoch FROM clock_timestamp()) * 1000 AS BIGINT)"
            : "CAST((julianday('now') - 2440587.5) * 86400000 AS BIGINT)"
    }

    /// The time at which a migration was applied; nil if it was not.
    public func timeOfMigration(_ name: String) throws(DatabaseError) -> Timestamp? {
        // In JSON, PostgreSQL writes times as RFC 3339, whatever its settings.
        let time = isPostgreSQL ? "to_json(applied_at) #>> '{}'" : "applied_at"
        let row = try queryOne(sql: "SELECT \(unescaped: time) AS applied FROM schema_migrations WHERE name = \(name)")
        return try Timestamp(row?.text("applied") ?? "")
    }

    /// Runs a function once after the commit, for example to log or to count.
    ///
    /// It does not run if the transaction fails. Ignored in a transaction that only reads.
    public func onCommit(_ action: @escaping @Sendable () -> Void) {
        actions?.list.append(action)
    }
}

/// A connection of a storage engine, on the connection's own thread.
protocol SQLSession {
    func enqueue(_ sql: String, _ arguments: [SQLValue]) throws(DatabaseError)
    func enqueueInsert(_ sql: String, _ row: [SQLValue]) throws(DatabaseError)
    func execute(_ sql: String, _ arguments: [SQLValue]) throws(DatabaseError) -> Int
    func query(_ sql: String, _ arguments: [SQLValue]) throws(DatabaseError) -> [Row]
    func query(all statements: [(String, [SQLValue])]) throws(DatabaseError) -> [[Row]]
}

extension SQLSession {
    func query(all statements: [(String, [SQLValue])]) throws(DatabaseError) -> [[Row]] {
        try statements.map { sql, arguments throws(DatabaseError) in try query(sql, arguments) }
    }

    func enqueue(_ sql: String, _ arguments: [SQLValue]) throws(DatabaseError) {
        _ = try execute(sql, arguments)
    }

    func enqueueInsert(_ sql: String, _ row: [SQLValue]) throws(DatabaseError) {
        try enqueue(sql, row)
    }
}

/// Both engines receive text as a C string, which would end at the first NUL.
func rejectNUL(in arguments: [SQLValue]) throws(DatabaseError) {
    for case .text(let text) in arguments where text.containsNUL { throw .textWithNUL }
}

extension String {
    var containsNUL: Bool { containsByte { $0 == 0 } }
}

extension DatabaseError {
    static let textWithNUL: DatabaseError = DatabaseError(.constraint, during: .statement, "text must not contain NUL")
}

/// The placeholders for the arguments at these indices, such as `($1, $2)` for `0..<2`.
package func placeholders(_ indices: Range<Int>) -> String {
    "(\(indices.map { "$\($0 + 1)" }.joined(separator: ", ")))"
}

/// Used only on the writer's thread.
final class CommitActions {
    var list: [@Sendable () -> Void] = []
}
