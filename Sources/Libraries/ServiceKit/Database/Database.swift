internal import Logging
internal import Metrics
internal import Synchronization

/// One open database, shared by all tasks of a program.
///
/// Writes run one at a time and share commits; on PostgreSQL, only handlers with keys write concurrently. Reads run at
/// the same time as writes, each on a snapshot. Several processes can open one SQLite file.
public final class Database: Sendable {
    /// The default of `database.connections`.
    package static let defaultConnections: Int = 5

    private let engine: any StorageEngine
    private let timeouts = Timeouts()
    private let lastErrors: Mutex<[DatabaseError.Kind: ContinuousClock.Instant]> = Mutex([:])

    /// Where the database is.
    public let location: DatabaseLocation

    /// Opens a database, creates it if it does not exist, and runs the missing migrations.
    ///
    /// Blocks its thread. It takes the write lock only if a migration is missing. If several processes start at the same
    /// time, one runs the migrations and the others wait for it, at most 5 s.
    ///
    /// - Parameters:
    ///   - location: A SQLite file, or a schema of a PostgreSQL database.
    ///   - migrations: The history of the schema. All of them take effect, or none. Different ones must not share a
    ///     name.
    ///   - lockTimeout: How long a write waits for a lock that another process holds, at least 1 ms.
    public static func open(
        _ location: DatabaseLocation,
        migrations: [Migration],
        lockTimeout: Duration = .seconds(5)
    ) throws(DatabaseError) -> Database {
        try open(location, migrations, lockTimeout: lockTimeout, connections: defaultConnections, logger: .silent)
    }

    static func open(
        _ location: DatabaseLocation,
        _ migrations: [Migration],
        lockTimeout: Duration,
        connections: Int,
        logger: Logger
    ) throws(DatabaseError) -> Database {
        let migrations = try Migration.distinct(migrations)
        switch location {
        case .sqlite(let path):
            return try Database(SQLite(path: path, migrations: migrations, lockTimeout: lockTimeout), at: location)
        case .postgres(let url, let schema):
            let engine = try PostgreSQL(
                url: url,
                schema: schema,
                migrations: migrations,
                lockTimeout: lockTimeout,
                connections: connections,
                logger: logger
            )
            return Database(engine, at: location)
        }
    }

    private init(_ engine: any StorageEngine, at location: DatabaseLocation) {
        self.engine = engine
        self.location = location
    }

    /// Runs a function in a write transaction, and returns after the commit is on disk.
    ///
    /// Callers that wait at the same time share one commit. If a function throws, only its own writes are rolled back.
    ///
    /// - Parameters:
    ///   - timeout: How long to wait for the disk, accurate to 50 ms; nil waits as long as it takes.
    ///   - body: Runs on the database's thread and must not block. It runs again if another function in the same commit
    ///     fails, or after a deadlock, so put all other side effects in `Transaction.onCommit`.
    /// - Returns: The result of `body`.
    /// - Throws: The error that `body` threw, or `DatabaseError`. Nothing was written unless the error is
    ///   `outcomeUnknown`, which is also thrown after the timeout: the writes may then have been committed. At most
    ///   10,000 callers wait; others get `busy` at once.
    public func write<Value: Sendable>(
        timeout: Duration? = nil,
        _ body: @escaping @Sendable (Transaction) throws -> Value
    ) async throws -> Value {
        try await write(lock: .exclusive, timeout: timeout, body)
    }

    /// Like ``write(timeout:_:)``, but on PostgreSQL, other writes may run at the same time.
    package func write<Value: Sendable>(
        lock: WriteLock,
        timeout: Duration? = nil,
        _ body: @escaping @Sendable (Transaction) throws -> Value
    ) async throws -> Value {
        let (value, actions) = try await reply(within: timeout, or: .writeTimeout) { (reply: Reply<Committed<Value>>) in
            enqueue(
                PendingWrite(lock, body) { result in
                    if !reply.resume(with: result), case .success(let (_, actions)) = result {
                        // The caller no longer waits, but the commit has happened.
                        for action in actions { action() }
                    }
                }
            )
        }
        for action in actions { action() }
        return value
    }

    /// Like a write with `WriteLock.none`, but returns nil if the database is busy, and records no error for that.
    ///
    /// It is for periodic writes, which a long handler of another process blocks in normal operation. It has no timeout,
    /// and does not run commit actions.
    func writeUnlessBusy<Value: Sendable>(
        _ body: @escaping @Sendable (Transaction) throws -> Value
    ) async throws -> Value? {
        try await reply(within: nil, or: .writeTimeout) { (reply: Reply<Value?>) in
            enqueue(
                PendingWrite(.none, body) { result in
                    if case .failure(let error as DatabaseError) = result, error.kind == .busy {
                        _ = reply.resume(with: .success(nil))
                    } else {
                        _ = reply.resume(with: result.map(\.value))
                    }
                }
            )
        }
    }

    /// The same database, for tests; see ``RepeatingEngine``.
    func repeatingWrites() -> Database { Database(RepeatingEngine(base: engine), at: location) }

    func enqueue(_ write: any PendingWork) { engine.enqueue(write) }

    /// Runs a function that only reads, on a snapshot of the last commit. Several can run at the same time.
    ///
    /// - Throws: The error that `body` threw, or `DatabaseError`; after the timeout `unavailable`.
    public func read<Value: Sendable>(
        timeout: Duration? = nil,
        _ body: @escaping @Sendable (Transaction) throws -> Value
    ) async throws -> Value {
        let late = DatabaseError(.unavailable, during: .statement, "the disk did not respond in time")
        return try await reply(within: timeout, or: late) { [engine] (reply: Reply<Value>) in
            engine.read(body) { _ = reply.resume(with: $0) }
        }
    }

    func reply<Value: Sendable>(
        within timeout: Duration?,
        or late: DatabaseError,
        _ begin: (Reply<Value>) -> Void
    ) async throws -> Value {
        do {
            return try await withCheckedThrowingContinuation { continuation in
                let reply = Reply(continuation)
                if let timeout { timeouts.add(reply, timeout: timeout, error: late) }
                begin(reply)
            }
        } catch let error as DatabaseError {
            record(error)
            throw error
        }
    }

    /// Records the time of the error for the metric `database_last_error_age_seconds`.
    func record(_ error: DatabaseError) {
        if error.kind != .closed { lastErrors.withLock { $0[error.kind] = .now } }
    }

    /// Removes deleted and overwritten data from the files of SQLite. Writes wait for it.
    ///
    /// - Returns: False if fragments may remain, because the file is too large to be rebuilt.
    package func purge() async throws -> Bool {
        guard let sqlite = engine as? SQLite else { return true }
        return try await reply(within: .seconds(60), or: .writeTimeout) { (reply: Reply<Bool>) in
            sqlite.purge { _ = reply.resume(with: $0) }
        }
    }

    /// Lets `orderctl doctor` find statements that fail although the database is available.
    package func addMetrics(to metrics: PrometheusRegistry) {
        metrics.addCollector { [self, unowned metrics] in
            for (kind, time) in lastErrors.withLock({ $0 }) {
                metrics.gauge(
                    "database_last_error_age_seconds",
                    help: "Time since a read or write last failed with this kind of error.",
                    labels: ["kind": "\(kind)"]
                )
                .set((.now - time) / .seconds(1))
            }
        }
    }

    /// Closes the database after all accepted writes have been committed. Blocks its thread. Later calls fail with
    /// `closed`.
    public func close() {
        engine.close()
    }

    /// The number of commits; each contains the writes of one or more callers.
    package var commitCount: Int { engine.commitCount }
}

/// A storage engine: SQLite or PostgreSQL.
protocol StorageEngine: Sendable {
    var commitCount: Int { get }
    /// Accepts a write and replies to it exactly once.
    func enqueue(_ write: any PendingWork)
    func read<Value>(
        _ body: @escaping @Sendable (Transaction) throws -> Value,
        completion: @escaping @Sendable (Result<Value, any Error>) -> Void
    )
    func close()
}

extension Logger {
    static let silent: Logger = Logger(label: "silent") { _ in SwiftLogNoOpLogHandler() }
}
