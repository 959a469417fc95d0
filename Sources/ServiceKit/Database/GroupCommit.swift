import Synchronization

/// A connection that writes, on its own thread.
protocol WritingSession: SQLSession {
    /// False if the database has rolled back the transaction itself.
    var isInTransaction: Bool { get }
    /// Waits for the results of all statements that were enqueued.
    func flush() throws(DatabaseError)
    /// Waits until no other transaction writes to the same tables.
    func begin() throws(DatabaseError)
    /// If an enqueued statement failed, nothing is committed, and the error's `operation` is `.statement`.
    func commit() throws(DatabaseError)
    func rollback()
}

/// Combines the writes of many callers into few commits.
///
/// While one group is being flushed to disk, new writes form the next group. A single write commits at once; under
/// load, each commit contains what arrived during the previous one.
final class GroupCommit: Sendable {
    /// Enough to make the flush cheap for each write, and few enough to hold the lock briefly.
    private static let groupLimit = 256
    private static let waitingLimit = 10_000

    private struct State {
        var waiting: [any PendingWork] = []
        var isRunning = false
        var isClosed = false
    }

    private let state = Mutex(State())
    private let commits = Atomic<Int>(0)
    private let begun = Atomic<Int>(0)

    var count: Int { commits.load(ordering: .relaxed) }

    /// - Returns: Whether the caller must schedule `run(on:)`.
    func add(_ write: any PendingWork) -> Bool {
        let (refusal, mustRun): (DatabaseError?, Bool) = state.withLock { state in
            guard !state.isClosed else {
                return (DatabaseError(.closed, during: .begin, "the database is closed"), false)
            }
            guard state.waiting.count < Self.waitingLimit else {
                return (DatabaseError(.busy, during: .begin, "\(Self.waitingLimit) writes are waiting"), false)
            }
            state.waiting.append(write)
            defer { state.isRunning = true }
            return (nil, !state.isRunning)
        }
        if let refusal { write.reply(refusal) }
        return mustRun
    }

    /// - Returns: Whether it was open.
    func close() -> Bool {
        state.withLock { !exchange(&$0.isClosed, with: true) }
    }

    /// Commits group after group until no write is left. Runs on the writer's thread.
    func run(on session: some WritingSession) {
        while let group = nextGroup() {
            var rest = group[...]
            while !rest.isEmpty { rest = commit(rest, on: session) }
        }
    }

    private func nextGroup() -> [any PendingWork]? {
        state.withLock { state in
            guard !state.waiting.isEmpty else {
                state.isRunning = false
                return nil
            }
            return state.waiting.takeFirst(Self.groupLimit)
        }
    }

    /// Runs and commits a group.
    ///
    /// Writes rarely throw, so at first they run without savepoints, for which SQLite would copy every page that they
    /// change. If one throws, the group runs once more with a savepoint for each.
    ///
    /// - Returns: The writes that still have to run, because the database rolled back the transaction before their
    ///   turn.
    private func commit(
        _ group: ArraySlice<any PendingWork>,
        on session: some WritingSession
    ) -> ArraySlice<any PendingWork> {
        commitTogether(group, on: session) ?? commitWithSavepoints(group, on: session)
    }

    /// Returns nil, without a reply, if the group was rolled back and must run again: one of several writes failed, or
    /// the database reported a deadlock.
    private func commitTogether(
        _ group: ArraySlice<any PendingWork>,
        on session: some WritingSession
    ) -> ArraySlice<any PendingWork>? {
        guard let number = begin(group, on: session) else { return [] }
        var error: (any Error)?
        for index in group.indices {
            error = group[index].run(on: session, group: number)
            guard session.isInTransaction else { return abandon(group, at: index, error, on: session) }
            if error != nil { break }
        }
        var failure: DatabaseError?
        if error == nil {
            do throws(DatabaseError) {
                try finish(group, on: session)
                return []
            } catch {
                // A failed commit may have taken effect, so the group must not run again.
                guard error.operation == .statement else {
                    return abandon(group, at: group.endIndex - 1, error, on: session)
                }
                failure = error
            }
        }
        session.rollback()
        guard group.count == 1, (failure ?? error as? DatabaseError)?.kind != .conflict else { return nil }
        group[group.startIndex].reply(failure)
        return []
    }

    private func commitWithSavepoints(
        _ group: ArraySlice<any PendingWork>,
        on session: some WritingSession
    ) -> ArraySlice<any PendingWork> {
        guard let number = begin(group, on: session) else { return [] }
        var failures: [Int: DatabaseError] = [:]
        for index in group.indices {
            do throws(DatabaseError) {
                _ = try session.execute("SAVEPOINT write", [])
                var error = group[index].run(on: session, group: number)
                // Also after an error, because an enqueued statement that fails would prevent the rollback.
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

    /// Returns the number of the group, or nil after replying to all writes that the transaction could not begin.
    private func begin(_ group: ArraySlice<any PendingWork>, on session: some WritingSession) -> Int? {
        do throws(DatabaseError) {
            try session.begin()
            return begun.add(1, ordering: .relaxed).newValue
        } catch {
            // The lock timeout has expired. Writes that arrived in the meantime would wait just as long.
            session.rollback()
            for write in group + state.withLock({ exchange(&$0.waiting, with: []) }) { write.reply(error) }
            return nil
        }
    }

    /// Some errors roll back the whole transaction: https://www.sqlite.org/lang_transaction.html
    private func abandon(
        _ group: ArraySlice<any PendingWork>,
        at index: Int,
        _ error: (any Error)?,
        on session: some WritingSession
    ) -> ArraySlice<any PendingWork> {
        session.rollback()
        for write in group[...index] { write.reply(error as? DatabaseError ?? .rolledBack) }
        return group[(index + 1)...]
    }

    private func finish(
        _ group: ArraySlice<any PendingWork>,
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
}

extension Array {
    /// Removes up to `limit` elements from the beginning and returns them.
    mutating func takeFirst(_ limit: Int) -> [Element] {
        let batch = Array(prefix(limit))
        removeFirst(batch.count)
        return batch
    }
}
