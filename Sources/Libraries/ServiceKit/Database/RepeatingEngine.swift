/// For tests: runs each write, rolls it back, and runs it again, as happens in production after a failure of another
/// write in the same commit.
struct RepeatingEngine: StorageEngine {
    let base: any StorageEngine

    var commitCount: Int { base.commitCount }

    func enqueue(_ write: any PendingWork) { base.enqueue(RepeatedWrite(write)) }

    func read<Value>(
        _ body: @escaping @Sendable (Transaction) throws -> Value,
        completion: @escaping @Sendable (Result<Value, any Error>) -> Void
    ) {
        base.read(body, completion: completion)
    }

    func close() { base.close() }
}

private final class RepeatedWrite: PendingWork {
    private let write: any PendingWork

    init(_ write: any PendingWork) {
        self.write = write
    }

    var lock: WriteLock { write.lock }
    var isBackground: Bool { write.isBackground }

    func run(on session: any SQLSession) -> (any Error)? {
        if (try? session.execute("SAVEPOINT first_run", [])) != nil {
            _ = write.run(on: session)
            // An enqueued statement that fails would prevent the rollback.
            try? (session as? any WritingSession)?.flush()
            _ = try? session.execute("ROLLBACK TO SAVEPOINT first_run", [])
        }
        return write.run(on: session)
    }

    func reply(_ failure: DatabaseError?) { write.reply(failure) }
}
