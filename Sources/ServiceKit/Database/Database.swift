internal import Synchronization

/// One open database, shared by all tasks of a program.
///
/// Writes run one at a time and share commits. Reads run at the same time as writes, each on a snapshot. Several
/// processes can open one SQLite file.
public final class Database: Sendable {
    private let engine: any StorageEngine
    private let timeouts = Timeouts()

    /// Where the database is.
    public let location: DatabaseLocation

    /// Opens a database, creates it if it does not exist, and runs the missing migrations.
    ///
    /// Blocks its thread. If several processes start at the same time, one runs the migrations and the others wait for
    /// it, at most 5 s.
    ///
    /// - Parameters:
    ///   - location: A SQLite file, or a schema of a PostgreSQL database.
    ///   - migrations: The history of the schema. All of them take effect, or none.
    ///   - lockTimeout: How long a write waits for a lock that another process holds, at least 1 ms.
    public static func open(
        _ location: DatabaseLocation,
        migrations: [Migration],
        lockTimeout: Duration = .seconds(5)
    ) throws(DatabaseError) -> Database {
        switch location {
        case .sqlite(let path):
            return try Database(SQLite(path: path, migrations: migrations, lockTimeout: lockTimeout), at: location)
        case .postgres(let url, let schema):
            let engine = try PostgreSQL(url: url, schema: schema, migrations: migrations, lockTimeout: lockTimeout)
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
    ///     throws, or after a deadlock, so put all other side effects in `Transaction.onCommit`.
    /// - Returns: The result of `body`.
    /// - Throws: The error that `body` threw, or `DatabaseError`. Nothing was written unless the error is
    ///   `outcomeUnknown`, which is also thrown after the timeout: the writes may then have been committed. At most
    ///   10,000 callers wait; others get `busy` at once.
    public func write<Value: Sendable>(
        timeout: Duration? = nil,
        _ body: @escaping @Sendable (Transaction) throws -> Value
    ) async throws -> Value {
        let late = DatabaseError(.outcomeUnknown, during: .commit, "the disk did not respond in time")
        let (value, actions) = try await reply(within: timeout, or: late) { [engine] (reply: Reply<Committed<Value>>) in
            engine.enqueue(
                PendingWrite(body) { result in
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

    /// Runs a function that only reads, on a snapshot of the last commit. Four can run at the same time.
    ///
    /// - Throws: The error that `body` threw, or `DatabaseError`; after the timeout `unavailable`.
    public func read<Value: Sendable>(
        timeout: Duration? = nil,
        _ body: @escaping @Sendable (Transaction) throws -> Value
    ) async throws -> Value {
        let late = DatabaseError(.unavailable, during: .statement, "the disk did not respond in time")
        return try await reply(within: timeout, or: late) { [engine] (reply: Reply<Value>) in
            engine.read { transaction in _ = reply.resume(with: Result { try body(transaction.get()) }) }
        }
    }

    private func reply<Value: Sendable>(
        within timeout: Duration?,
        or late: DatabaseError,
        _ begin: (Reply<Value>) -> Void
    ) async throws -> Value {
        try await withCheckedThrowingContinuation { continuation in
            let reply = Reply(continuation)
            if let timeout { timeouts.add(reply, timeout: timeout, error: late) }
            begin(reply)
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
    /// Provides a transaction for reading.
    func read(_ body: @escaping @Sendable (Result<Transaction, DatabaseError>) -> Void)
    func close()
}

/// A write that waits for its commit, whatever its result's type.
protocol PendingWork: AnyObject, Sendable {
    /// Runs the function, keeps its result, and returns the error that it threw. Running it again replaces the result.
    func run(on session: any SQLSession, group: Int) -> (any Error)?
    /// Replies after the commit; with an error if the commit failed.
    func reply(_ failure: DatabaseError?)
}

typealias Committed<Value> = (value: Value, actions: [@Sendable () -> Void])

private final class PendingWrite<Value: Sendable>: PendingWork {
    private let body: @Sendable (Transaction) throws -> Value
    private let completion: @Sendable (Result<Committed<Value>, any Error>) -> Void
    private let result = Mutex<Result<Committed<Value>, any Error>?>(nil)

    init(
        _ body: @escaping @Sendable (Transaction) throws -> Value,
        completion: @escaping @Sendable (Result<Committed<Value>, any Error>) -> Void
    ) {
        self.body = body
        self.completion = completion
    }

    func run(on session: any SQLSession, group: Int) -> (any Error)? {
        let actions = CommitActions()
        let outcome = Result {
            (value: try body(Transaction(on: session, actions: actions, group: group)), actions: actions.list)
        }
        result.withLock { $0 = outcome }
        return if case .failure(let error) = outcome { error } else { nil }
    }

    func reply(_ failure: DatabaseError?) {
        let outcome = result.withLock { $0 }
        switch (outcome, failure) {
        // The function's own error is more specific than that of the commit.
        case (.failure(let error), _): completion(.failure(error))
        case (_, let failure?): completion(.failure(failure))
        case (let outcome?, nil): completion(outcome)
        case (nil, nil): completion(.failure(DatabaseError(.misuse, during: .commit, "the write did not run")))
        }
    }
}

/// Lets `Timeouts` store replies with different result types in one list.
private protocol PendingReply: AnyObject, Sendable {
    var isSent: Bool { get }
    func fail(with error: DatabaseError)
}

/// Resumes a caller once: with its result or at its timeout.
private final class Reply<Value: Sendable>: PendingReply {
    private let continuation: Mutex<CheckedContinuation<Value, any Error>?>

    init(_ continuation: CheckedContinuation<Value, any Error>) {
        self.continuation = Mutex(continuation)
    }

    var isSent: Bool { continuation.withLock { $0 == nil } }

    func fail(with error: DatabaseError) { _ = resume(with: .failure(error)) }

    /// - Returns: Whether the caller was still waiting.
    func resume(with result: Result<Value, any Error>) -> Bool {
        let waiting = continuation.withLock { $0.take() }
        waiting?.resume(with: result)
        return waiting != nil
    }
}

/// Handles all timeouts with one sleeping task. With one task per write, each timer would stay in the system until its
/// deadline, even after a cancellation.
private final class Timeouts: Sendable {
    private static let interval = Duration.milliseconds(50)

    private struct Wait {
        let deadline: ContinuousClock.Instant
        let reply: any PendingReply
        let error: DatabaseError
    }

    private let waits = Mutex<(list: [Wait], isRunning: Bool)>(([], false))

    func add(_ reply: any PendingReply, timeout: Duration, error: DatabaseError) {
        let wait = Wait(deadline: .now.advanced(by: timeout), reply: reply, error: error)
        let mustStart = waits.withLock { waits in
            waits.list.append(wait)
            defer { waits.isRunning = true }
            return !waits.isRunning
        }
        // Unstructured because it serves all callers; it ends when none waits.
        if mustStart { Task { await run() } }
    }

    private func run() async {
        while true {
            try? await Task.sleep(for: Self.interval)
            let now = ContinuousClock.now
            let expired: [Wait]? = waits.withLock { waits in
                waits.list.removeAll { $0.reply.isSent }
                guard !waits.list.isEmpty else {
                    waits.isRunning = false
                    return nil
                }
                return waits.list.filter { $0.deadline <= now }
            }
            guard let expired else { return }
            for wait in expired { wait.reply.fail(with: wait.error) }
        }
    }
}
