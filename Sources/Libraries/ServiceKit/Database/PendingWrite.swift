import Synchronization

/// A write that waits for its commit, whatever its result's type.
protocol PendingWork: AnyObject, Sendable {
    var lock: WriteLock { get }
    /// Whether no client waits for it, so that other writes may go first.
    var isBackground: Bool { get }
    /// Runs the function, keeps its result, and returns the error that it threw. Running it again replaces the result.
    func run(on session: any SQLSession) -> (any Error)?
    /// Replies after the commit; with an error if the commit failed.
    func reply(_ failure: DatabaseError?)
}

typealias Committed<Value> = (value: Value, actions: [@Sendable () -> Void])

final class PendingWrite<Value: Sendable>: PendingWork {
    let lock: WriteLock
    let isBackground: Bool
    private let body: @Sendable (Transaction) throws -> Value
    private let completion: @Sendable (Result<Committed<Value>, any Error>) -> Void
    private let result = Mutex<Result<Committed<Value>, any Error>?>(nil)

    init(
        _ lock: WriteLock,
        isBackground: Bool = false,
        _ body: @escaping @Sendable (Transaction) throws -> Value,
        completion: @escaping @Sendable (Result<Committed<Value>, any Error>) -> Void
    ) {
        self.lock = lock
        self.isBackground = isBackground
        self.body = body
        self.completion = completion
    }

    func run(on session: any SQLSession) -> (any Error)? {
        let actions = CommitActions()
        let outcome = Result {
            (value: try body(Transaction(on: session, actions: actions)), actions: actions.list)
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
