import Synchronization

/// The server that external handlers call. It runs a handler, and interprets how that has ended.
final class ExternalServer: Sendable {
    /// What has reported the last failure, and so what shows that the server works.
    private enum Source {
        /// Each result.
        case serverUnavailable
        /// A ``CallFailure`` of the handler's own: `done` and `rejected`.
        case handler
        /// One of our clients: only its success. A handler may skip an event without a call, even during an outage.
        case client
    }

    let breaker: CircuitBreaker
    /// False if the service has not created the breaker. It then reacts only to ``CallFailure``.
    private let hasOwnBreaker: Bool
    /// Whether the service has named the server with a breaker or a rate limit.
    let isDeclared: Bool
    private let source: Mutex<Source> = Mutex(.serverUnavailable)

    init(_ breaker: CircuitBreaker, hasOwnBreaker: Bool, hasLimit: Bool) {
        self.breaker = breaker
        self.hasOwnBreaker = hasOwnBreaker
        isDeclared = hasOwnBreaker || hasLimit
    }

    /// - Parameter enforcesTimeout: If false, the handler must return by itself after the timeout or a cancellation.
    func run(
        for event: EventContext,
        within timeout: Duration,
        enforcesTimeout: Bool = true,
        _ handle: @escaping @Sendable () async throws -> HandlerResult
    ) async -> CallOutcome<HandlerResult> {
        let calls = HandlerCalls(eventID: event.eventID, deadline: .now + timeout)
        @Sendable func work() async -> Result<HandlerResult, any Error> {
            do {
                return .success(try await HandlerCalls.$current.withValue(calls) { try await handle() })
            } catch {
                return .failure(error)
            }
        }
        var ending: Result<HandlerResult, any Error>? =
            enforcesTimeout ? await withTimeout(timeout, work) : await work()
        // A call that the cancellation has interrupted is not a failure of its job.
        if !enforcesTimeout, Task.isCancelled, (try? ending?.get())?.keepsEffect != true { ending = nil }
        switch ending {
        case .success(let result): return outcome(of: result, after: calls.latest)
        case .failure(let failure as CallFailure):
            return failed(failure, source: calls.latest == nil ? .handler : .client)
        case .failure(let error as ServerUnavailable):
            let result: HandlerResult =
                error.usesAttempt
                ? .retry(error.reason, after: error.retryAfter)
                : .postpone(error.reason, after: error.retryAfter ?? .seconds(1))
            return unavailable(error.reason, result, retryAfter: error.retryAfter, mayWait: true)
        case .failure(let error): return .inconclusive(.failure(error))
        case nil:
            if Task.isCancelled { return .inconclusive(.release) }
            let reason = "the handler did not finish within \(timeout.text)"
            if case .running(let kind) = calls.latest { return failed(CallFailure(kind, reason), source: .client) }
            // The effect may have happened, so it is not repeated with each probe.
            return unavailable(reason, .retry(reason), retryAfter: nil, mayWait: false)
        }
    }

    private func outcome(of result: HandlerResult, after call: HandlerCalls.Call?) -> CallOutcome<HandlerResult> {
        switch (call, source.withLock { $0 }) {
        case (.accepted, _): .accepted(result)
        // The handler has caught the failure, and taken the response as a valid one.
        case (.failed, _) where result.keepsEffect: .accepted(result)
        case (nil, .handler) where result.keepsEffect: .accepted(result)
        case (nil, .serverUnavailable): .accepted(result, isCertain: false)
        default: .inconclusive(result)
        }
    }

    private func failed(_ failure: CallFailure, source: Source) -> CallOutcome<HandlerResult> {
        self.source.withLock { $0 = source }
        return .failed(failure)
    }

    private func unavailable(
        _ reason: String,
        _ result: HandlerResult,
        retryAfter: Duration?,
        mayWait: Bool
    ) -> CallOutcome<HandlerResult> {
        guard hasOwnBreaker else { return .inconclusive(result) }
        let failure: CallFailure = CallFailure(
            .declaredOutage(result, mayWait: mayWait),
            reason,
            retryAfter: retryAfter
        )
        return failed(failure, source: .serverUnavailable)
    }
}
