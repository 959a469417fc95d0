internal import Synchronization

/// The result that a thread sends to the one task that waits for it.
///
/// The thread must always send a result, at the latest when the task's timeout ends. Only the first result counts.
final class OnceReply<Value: Sendable>: Sendable {
    private enum State {
        case open
        case awaited(CheckedContinuation<Value?, Never>)
        case finished(Value?)
    }

    private let state = Mutex(State.open)

    init() {}

    func send(_ value: Value) {
        finish(value)
    }

    /// Waits for the result, which is `nil` if the calling task is cancelled.
    func value() async -> Value? {
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let result: Value?? = state.withLock { state in
                    if case .finished(let value) = state { return .some(value) }
                    state = .awaited(continuation)
                    return nil
                }
                if let result { continuation.resume(returning: result) }
            }
        } onCancel: {
            finish(nil)
        }
    }

    private func finish(_ value: Value?) {
        let waiting: CheckedContinuation<Value?, Never>? = state.withLock { state in
            if case .finished = state { return nil }
            defer { state = .finished(value) }
            return if case .awaited(let continuation) = state { continuation } else { nil }
        }
        waiting?.resume(returning: value)
    }
}
