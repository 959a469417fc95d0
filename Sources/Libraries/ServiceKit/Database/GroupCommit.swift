import Synchronization

/// A connection that writes, on its own thread.
protocol WritingSession: SQLSession {
    /// False if the database has rolled back the transaction itself.
    var isInTransaction: Bool { get }
    /// The error of the statement that caused that rollback, even if the caller has ignored the error.
    var rollbackCause: DatabaseError? { get }
    /// Whether a statement has failed because its tables were altered. The next transaction prepares the statement again.
    var hasOutdatedStatements: Bool { get }
    /// Waits for the results of all statements that were enqueued.
    func flush() throws(DatabaseError)
    /// Waits for the lock.
    func begin(_ lock: WriteLock) throws(DatabaseError)
    /// If an enqueued statement failed, nothing is committed, and the error's `operation` is `.statement`.
    func commit() throws(DatabaseError)
    func rollback()
}

/// Combines the writes of many callers into few commits.
///
/// While one group is being flushed to disk, new writes form the next group. A single write commits at once; under
/// load, each commit contains what arrived during the previous one.
final class GroupCommit: Sendable {
    private typealias Group = ArraySlice<any PendingWork>

    private static let waitingLimit = 10_000

    private struct State {
        var waiting: [any PendingWork] = []
        /// The number of connections that work on the writes, or have been asked to.
        var runners = 0
        var isClosed = false
        var hasDeferred: Bool = false

        /// Moves background writes behind the urgent ones, and returns the number of urgent writes; nil if nothing is
        /// deferred. Writes are not deferred again until a background write has run, so background writes cannot
        /// starve. See `Config/bench drain`.
        mutating func deferBackgroundWrites() -> Int? {
            guard !hasDeferred, waiting.contains(where: \.isBackground), !waiting.allSatisfy(\.isBackground) else {
                return nil
            }
            hasDeferred = true
            let urgent: [any PendingWork] = waiting.filter { !$0.isBackground }
            waiting = urgent + waiting.filter(\.isBackground)
            return urgent.count
        }

        mutating func take(_ limit: Int) -> [any PendingWork] {
            let writes: [any PendingWork] = waiting.takeFirst(limit)
            if writes.contains(where: \.isBackground) { hasDeferred = false }
            return writes
        }
    }

    private let state = Mutex(State())
    private let commits = Atomic<Int>(0)
    private let groupLimit: Int
    private let concurrency: Int

    /// - Parameters:
    ///   - groupLimit: The most writes in a group; a group takes only the lock of its first write. The default is large
    ///     enough to make the flush cheap for each write, and small enough to hold the lock briefly.
    ///   - concurrency: The number of groups that are written at the same time.
    init(groupLimit: Int = 256, concurrency: Int = 1) {
        self.groupLimit = groupLimit
        self.concurrency = concurrency
    }

    var count: Int { commits.load(ordering: .relaxed) }

    /// - Returns: Whether the caller must schedule `commitNext(on:)`.
    func add(_ write: any PendingWork) -> Bool {
        let (refusal, mustRun): (DatabaseError?, Bool) = state.withLock { state in
            guard !state.isClosed else {
                return (DatabaseError(.closed, during: .begin, "the database is closed"), false)
            }
            guard state.waiting.count < Self.waitingLimit else {
                return (.tooManyWrites(Self.waitingLimit), false)
            }
            state.waiting.append(write)
            guard state.runners < concurrency else { return (nil, false) }
            state.runners += 1
            return (nil, true)
        }
        if let refusal { write.reply(refusal) }
        return mustRun
    }

    /// Refuses all further writes. Returns false if `close` was called before.
    func close() -> Bool {
        state.withLock { !exchange(&$0.isClosed, with: true) }
    }

    /// Commits one group, on the connection's thread.
    ///
    /// - Returns: Whether the caller must call this method again.
    func commitNext(on session: some WritingSession) -> Bool {
        let (urgent, first) = state.withLock { ($0.deferBackgroundWrites(), $0.take(1)) }
        if !first.isEmpty, begin(first[...], on: session) {
            // Writes that arrive while the lock is being taken join the group.
            let others = state.withLock { $0.take(min(groupLimit, urgent ?? .max) - 1) }
            var rest = commit(ArraySlice(first + others), on: session)
            // If a transaction cannot begin, all remaining writes fail.
            while !rest.isEmpty, begin(Group(rest.joined()), on: session) {
                rest = commit(rest[0], on: session) + rest.dropFirst()
            }
        }
        return state.withLock { state in
            if state.waiting.isEmpty { state.runners -= 1 }
            return !state.waiting.isEmpty
        }
    }

    /// Runs a group in the transaction that has begun, and commits it.
    ///
    /// Writes rarely throw, so at first they run without savepoints, for which SQLite would copy every page that they
    /// change. If one throws, the group runs once more with a savepoint for each.
    ///
    /// - Returns: The groups that still have to run, in order, because the whole transaction failed.
    private func commit(_ group: Group, on session: some WritingSession) -> [Group] {
        commitTogether(group, on: session) ?? commitWithSavepoints(group, on: session)
    }

    /// Returns nil, without a reply, if the group was rolled back and must run again: one of several writes failed,
    /// the database reported a deadlock, or a prepared statement was outdated.
    private func commitTogether(_ group: Group, on session: some WritingSession) -> [Group]? {
        var error: (any Error)?
        for index in group.indices {
            error = group[index].run(on: session)
            guard session.isInTransaction else { return abandon(group, at: index, error, on: session) }
            if error != nil { break }
        }
        var failure: DatabaseError?
        if error == nil {
            do throws(DatabaseError) {
                try finish(group, on: session)
                return []
            } catch {
                // If the commit itself has failed, the retry with savepoints is skipped: the commit may have taken
                // effect, and savepoints would not prevent the failure.
                guard error.operation == .statement else {
                    return abandon(group, at: group.endIndex - 1, error, on: session)
                }
                failure = error
            }
        }
        session.rollback()
        let isConflict = (failure ?? error as? DatabaseError)?.kind == .conflict
        guard group.count == 1, !isConflict, !session.hasOutdatedStatements else { return nil }
        group[group.startIndex].reply(failure)
        return []
    }

    private func commitWithSavepoints(_ group: Group, on session: some WritingSession) -> [Group] {
        guard begin(group, on: session) else { return [] }
        var failures: [Int: DatabaseError] = [:]
        for index in group.indices {
            do throws(DatabaseError) {
                _ = try session.execute("SAVEPOINT write", [])
                var error = group[index].run(on: session)
                // Flushes even if the write has thrown, because an enqueued statement that fails later would prevent
                // the rollback to the savepoint.
                do throws(DatabaseError) {
                    try session.flush()
                } catch let failure {
                    failures[index] = failure
                    error = error ?? failure
                }
                guard session.isInTransaction else { return abandon(group, at: index, error, on: session) }
                if error != nil { _ = try session.execute("ROLLBACK TO SAVEPOINT write", []) }
                _ = try session.execute("RELEASE SAVEPOINT write", [])
            } catch {
                return abandon(group, at: index, error, on: session)
            }
        }
        do throws(DatabaseError) {
            try finish(group, failures, on: session)
            return []
        } catch {
            return abandon(group, at: group.endIndex - 1, error, on: session)
        }
    }

    /// Begins the group's transaction. If that fails, the group's writes fail with the error, and the result is false.
    private func begin(_ group: Group, on session: some WritingSession) -> Bool {
        let lock = group[group.startIndex].lock
        do throws(DatabaseError) {
            try session.begin(lock)
            return true
        } catch {
            session.rollback()
            let others = lock.blocksOthers(with: error) ? state.withLock { exchange(&$0.waiting, with: []) } : []
            for write in group + others { write.reply(error) }
            return false
        }
    }

    /// Ends a transaction that has failed as a whole, during or after the write at `index`.
    ///
    /// If the error is an outage, the writes that have run fail, and do not run again. Any other error, such as that of
    /// a deferred constraint or of `INSERT OR ROLLBACK`, is due to one write, and nothing was committed. Each half of
    /// the group then runs in a transaction of its own, until the error concerns one write.
    ///
    /// - Returns: The groups that still have to run.
    private func abandon(
        _ group: Group,
        at index: Int,
        _ error: (any Error)?,
        on session: some WritingSession
    ) -> [Group] {
        let failure = session.rollbackCause ?? error as? DatabaseError ?? .rolledBack
        session.rollback()
        if !failure.isOutage, index > group.startIndex {
            let middle = (group.startIndex + index + 1) / 2
            return [group[..<middle], group[middle...]]
        }
        for write in group[...index] { write.reply(failure) }
        return index + 1 < group.endIndex ? [group[(index + 1)...]] : []
    }

    private func finish(
        _ group: Group,
        _ failures: [Int: DatabaseError] = [:],
        on session: some WritingSession
    ) throws(DatabaseError) {
        try session.commit()
        commits.add(1, ordering: .relaxed)
        for index in group.indices { group[index].reply(failures[index]) }
    }
}

extension DatabaseError {
    static let rolledBack = DatabaseError(.unavailable, during: .statement, "the transaction was rolled back")
    static let writeTimeout = DatabaseError(.outcomeUnknown, during: .commit, "the disk did not respond in time")

    static func tooManyWrites(_ count: Int) -> DatabaseError {
        DatabaseError(.busy, during: .begin, "\(count) writes are waiting")
    }
}

extension Array {
    /// Removes up to `limit` elements from the beginning and returns them.
    mutating func takeFirst(_ limit: Int) -> [Element] {
        let batch = Array(prefix(limit))
        removeFirst(batch.count)
        return batch
    }
}
