/// What a failed call means for its event.
///
/// A response rarely shows the cause: `400` is the reply to a bad event and to a wrong secret. So **a failure uses up an
/// attempt only if the server has accepted another event since an earlier failure of this one**, at any instance.
///
/// The default retries last only 13 minutes, so if every failure counted, a longer outage would turn all waiting events into
/// dead letters.
enum CallVerdict: Equatable {
    case deadLetter
    case attempt
    /// The server is the cause. The event waits in a retry queue, and uses up no attempt.
    case postpone
    /// The event keeps its place in the worker and calls again, because the server has not processed it.
    case keep
    /// The event waits in the worker until the responses to other events show whether the event or the server is the cause.
    case compare

    struct Evidence {
        /// Whether a call was accepted between an earlier failure of the event and this call.
        var othersPassed: Bool
        /// Whether ``CallWindow`` has reduced the number of concurrent calls, and this call was one of several.
        var mayBeOverload: Bool
        /// Whether other calls are running, so that ``CallWindow`` limits how fast the event is repeated.
        var hasOtherCalls: Bool
        var isBreakerOpen: Bool
        /// The event's calls that may have reached the server without a reply, counting the current call as one.
        var unknownOutcomes: Int
        /// The number of the event's refusals, including this one. Nil unless this instance saw all of them and also an
        /// accepted call, because otherwise the server may refuse only this instance, or may have had two outages.
        var refusalsHere: Int?
    }

    init(_ failure: CallFailure, _ evidence: Evidence) {
        self =
            switch failure.kind {
            case .final: .deadLetter
            case .unknownOutcome: evidence.unknownOutcomes > 1 ? .deadLetter : .postpone
            case .declaredOutage(_, let mayWait): mayWait && evidence.isBreakerOpen ? .keep : .postpone
            case .busy:
                evidence.isBreakerOpen || evidence.hasOtherCalls && failure.retryAfter == nil ? .keep : .postpone
            case .server: evidence.othersPassed && !evidence.mayBeOverload ? .attempt : .postpone
            case .recipientDeferred: evidence.othersPassed ? .attempt : .compare
            case .content: evidence.othersPassed && !evidence.mayBeOverload ? .attempt : .compare
            case .permanent where !evidence.othersPassed || evidence.mayBeOverload: .compare
            case .permanent: evidence.refusalsHere.map { $0 > 3 ? .deadLetter : .compare } ?? .attempt
            }
    }
}

extension CallFailure {
    /// The handler's result; nil if the event stays in the worker.
    func result(_ verdict: CallVerdict) -> HandlerResult? {
        switch (verdict, kind) {
        case (.keep, _), (.compare, _): nil
        case (_, .declaredOutage(let result, _)): result
        case (.deadLetter, .unknownOutcome):
            .deadLetter("not sent a third time, because it may have arrived twice: \(reason)")
        case (.deadLetter, _): .deadLetter(reason)
        case (.attempt, _): .retry(reason, after: retryAfter)
        case (.postpone, _): .postpone(reason, after: retryAfter ?? .seconds(1))
        }
    }
}

extension CallHistory {
    /// - Parameter isCounted: Whether the failure has counted against the event. The next failure then counts only after the
    ///   server has accepted another event.
    mutating func add(_ failure: CallFailure, isCounted: Bool, at time: Duration) {
        failures += 1
        if failure.kind == .unknownOutcome { unknownOutcomes += 1 }
        guard failure.mayConcernEvent else { return }
        // If the server has deferred a named recipient, `refusedAt` keeps the time of the first refusal. One accepted
        // call after that time is then enough for all later failures to count.
        refusedAt = isCounted && failure.kind != .recipientDeferred ? time : min(refusedAt ?? time, time)
    }
}
