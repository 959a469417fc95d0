import ServiceLifecycle

/// How a worker settles a delivery: the decision between ack, retry and dead letter.
///
/// A `delay` is that of a retry queue. If it is nil, there is none, and the copy goes to the end of the service's queue. A `pause`
/// is a wait in the worker, without which the event would circulate as fast as the broker delivers it.
enum Disposition: Equatable {
    case acknowledge(ReportedState, detail: String?)
    /// Acks the message, and reports that the filter has skipped it.
    case skip
    /// Acks a message for which no worker has a handler.
    case ignore
    case retry(error: String, delay: Duration)
    /// Retries without counting the attempt. The reason is for the log, and the detail for the journey.
    case postpone(reason: String, detail: String, pause: Duration, delay: Duration?)
    /// Publishes a copy for later, or for another worker, which may have the handler. No outcome is reported: if the handler has been
    /// removed, no final outcome would follow, and the job would be shown as retrying forever.
    case passOn(pause: Duration, delay: Duration?)
    /// Publishes a copy at the end of the queue. During an outage, the detail reports that the event waits for its server.
    case moveToEndOfQueue(detail: String?)
    case deadLetter(DeadLetterReason, error: String)
    /// Publishes a copy, because the broker counts a requeued message like one of a worker that has crashed.
    case returnAsCopy
    case requeue
    case leaveUnsettled

    enum Shutdown {
        /// A pause counts as `graceful`.
        case notBegun, graceful, canceled

        /// The shutdown state of the current task. A graceful shutdown stays graceful when the drain timeout cancels the task.
        static var current: Shutdown {
            if Task.isStoppingOrPaused { .graceful } else if Task.isCancelled { .canceled } else { .notBegun }
        }
    }

    /// - Parameters:
    ///   - attempt: The number of this attempt, starting at 1.
    ///   - postponesBriefly: Whether a postponed event takes the shortest retry delay, whatever it has requested.
    init(
        after run: HandlerRun,
        attempt: Int,
        schedule: RetrySchedule,
        shutdown: Shutdown,
        postponesBriefly: Bool = false
    ) {
        switch run {
        case .returned(.done(let detail), _): self = .acknowledge(.done, detail: detail)
        case .returned(.rejected(let detail), _): self = .acknowledge(.rejected, detail: detail)
        case .returned(.retry(let error, var requested), let note):
            // A server's `Retry-After` can only extend the scheduled delay. A handler's own request can also shorten it.
            if note?.failure?.isDeclaredOutage == false {
                requested = requested.map { max($0, schedule.delay(afterAttempts: attempt) ?? .zero) }
            }
            let delay: Duration? = schedule.delay(afterAttempts: attempt, requested: requested)
            self = delay.map { .retry(error: error, delay: $0) } ?? .deadLetter(.exhausted, error: error)
        case .returned(.postpone(let reason, let requested), let note):
            let delay: Duration? = schedule.delay(roundingUp: postponesBriefly ? .zero : requested)
            let detail: String = note == nil ? reason : Outcome.detail(waitingForServer: reason)
            let pause: Duration = Self.pause(requested: requested, delay: delay, note)
            self = .postpone(reason: reason, detail: detail, pause: pause, delay: delay)
        case .snoozed(let reason, let requested):
            let delay: Duration? = schedule.delay(roundingUp: max(requested, Snooze.minimum))
            self = .postpone(
                reason: reason,
                detail: Outcome.detail(waitingForServer: reason),
                pause: .zero,
                delay: delay
            )
        case .returned(.deadLetter(let error), _): self = .deadLetter(.permanent, error: error)
        case .returned(.release, _) where shutdown == .graceful: self = .returnAsCopy
        case .returned(.release, let note?) where shutdown == .notBegun:
            self = .moveToEndOfQueue(detail: note.outage.map(Outcome.detail(waitingForServer:)))
        case .returned(.release, _): self = .requeue
        case .undecodable(let error): self = .deadLetter(.undecodable, error: error)
        case .filtered: self = .skip
        case .unknownType: self = .ignore
        case .otherWorker, .notDue:
            let delay: Duration? = schedule.delay(roundingUp: .zero)
            self = .passOn(pause: delay == nil ? .milliseconds(100) : .zero, delay: delay)
        case .stale, .pending, .leftBatch: self = .leaveUnsettled
        }
    }

    /// How long a postponed event waits in the worker first, because there is no retry queue or its delay is too short.
    private static func pause(requested: Duration, delay: Duration?, _ note: CallNote?) -> Duration {
        // No pause after the event's first server error without `Retry-After`, because the pause would only occupy a handler.
        if note?.history.failures == 1, note?.failure?.kind == .server, note?.failure?.retryAfter == nil {
            return .zero
        }
        let minimum: Duration = min(max(requested, .milliseconds(10)), delay == nil ? .seconds(5) : .seconds(1))
        return max(.zero, minimum - (delay ?? .zero))
    }
}
