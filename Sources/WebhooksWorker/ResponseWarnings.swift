import Logging
import ServiceKit
import Synchronization

/// Logs the responses that count as done only because `endpoint.strict` is off: each kind once per hour, and without the body.
final class ResponseWarnings: Sendable {
    enum Kind: String {
        case otherContent = "A job counts as done, although its response is not a JSON object; it may be an error page"
        case invalid = "A job counts as done, but its response is invalid and not labeled as JSON, so it was ignored"
        case misspelledTimers =
            "A job's response has an unknown member that may mean timers or cancel_timers; it was ignored"
    }

    private static let interval: Duration = .seconds(3_600)

    private let logger: Logger
    private let nextLines: Mutex<[Kind: ContinuousClock.Instant]> = Mutex([:])

    init(logger: Logger) {
        self.logger = logger
    }

    func log(_ kind: Kind, for job: ExternalContext) {
        let isDue = nextLines.withLock { next in
            if let time = next[kind], .now < time { return false }
            next[kind] = .now + Self.interval
            return true
        }
        guard isDue else { return }
        logger.warning(
            "\(kind.rawValue). With endpoint.strict, such a job fails. This is logged at most once an hour",
            metadata: ["event": "\(job.eventID)", "type": "\(job.eventType)"]
        )
    }
}
