package import Logging
import Synchronization

/// Logs one line when an operation begins to fail and one when it works again, instead of one line per failure.
///
/// An operation counts as working again if no failure follows a success for ``quietPeriod``, because a full disk
/// accepts a small write now and then.
package final class OutageLog: Sendable {
    private struct State {
        var isFailing = false
        var failures = 0
        var lastSucceeded = false
        var isWaiting = false
    }

    private let began: Logger.Message
    private let ended: Logger.Message
    private let quietPeriod: Duration
    private let logger: Logger
    private let state = Mutex(State())

    package init(
        began: Logger.Message,
        ended: Logger.Message,
        quietPeriod: Duration = .seconds(5),
        logger: Logger
    ) {
        self.began = began
        self.ended = ended
        self.quietPeriod = quietPeriod
        self.logger = logger
    }

    /// Runs the operation, and records whether it has worked. Returns nil after an error. A cancellation is not logged.
    @discardableResult
    package func attempt<Value>(_ operation: () async throws -> Value) async -> Value? {
        do {
            let value = try await operation()
            succeeded()
            return value
        } catch {
            if !Task.isCancelled { failed(["error": "\(error)"]) }
            return nil
        }
    }

    /// Logs the first failure, as an error.
    package func failed(_ metadata: @autoclosure () -> Logger.Metadata) {
        let isFirst = state.withLock { state in
            state.failures += 1
            state.lastSucceeded = false
            return !exchange(&state.isFailing, with: true)
        }
        if isFirst { logger.error(began, metadata: metadata()) }
    }

    package func succeeded() {
        let mustWait = state.withLock { state in
            state.lastSucceeded = true
            guard state.isFailing, !state.isWaiting else { return false }
            state.isWaiting = true
            return true
        }
        guard mustWait else { return }
        // Unstructured because the caller must not wait for the end of the quiet period.
        Task {
            while true {
                let failures = state.withLock { $0.failures }
                try? await Task.sleep(for: quietPeriod)
                let works: Bool? = state.withLock { state in
                    // It failed in between, but the last operation succeeded.
                    if state.failures != failures, state.lastSucceeded { return nil }
                    state.isWaiting = false
                    state.isFailing = state.failures != failures
                    return !state.isFailing
                }
                guard let works else { continue }
                if works { logger.info(ended) }
                return
            }
        }
    }
}
