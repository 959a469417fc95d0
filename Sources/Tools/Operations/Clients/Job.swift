package import OrderEvents
package import ServiceKit

/// One event at one service that is running, waits for a retry, is a timer or a delayed event that is not due yet, or is done.
package struct Job: Codable, Sendable {
    package var service: String
    /// One of `ReportedState.listed`, or `done`.
    package var state: ReportedState
    package var id: String
    package var type: String
    package var subject: String?
    /// The attempt that is running, has failed last, or is the first.
    package var attempt: Int

    // Only a running job has these.
    package var worker: String?
    package var runningMs: Int64?
    /// `server`, `rate-limit` or `dead-letter-queue`; nil while its handler runs.
    package var waitsFor: String?
    /// The name of the rate limit that it waits for.
    package var rateLimit: String?
    package var canStop: Bool?
    /// Whether its worker reads the receipt again before the next call.
    package var canCancel: Bool?

    // Only a retrying or scheduled job has these.
    package var dueAt: Timestamp?
    package var error: String?
    package var isRepeating: Bool?
    /// True if it waits in the order service, for all services that handle its type.
    package var isDelayedEvent: Bool?
    /// A timer's key. Nil for a repeating timer.
    package var key: String?
    package var lastResult: Journey.Entry?

    // Only a job that is done has these.
    package var finishedAt: Timestamp?
    package var detail: String?

    /// The subject, if it can be the id of an order.
    package var orderID: String? { subject.flatMap { UUIDv7($0) }?.description }

    /// As lists show it.
    var masked: Job {
        var job: Job = self
        job.subject = subject.flatMap { $0.isEmpty ? nil : PersonalData.withoutAddresses($0) }
        job.key = key.map(PersonalData.withoutAddresses)
        job.error = error.map(PersonalData.withoutAddresses)
        job.detail = detail.map(PersonalData.withoutAddresses)
        job.lastResult?.detail = lastResult?.detail.map(PersonalData.withoutAddresses)
        job.lastResult?.subject = nil
        return job
    }

    package var activity: String {
        guard let waitsFor else { return "running" }
        return switch CircuitBreaker.Wait.Cause(rawValue: waitsFor) {
        case .rateLimit: "waits for a rate limit" + (rateLimit.map { " (\($0))" } ?? "")
        case .deadLetterQueue: "waits for room in \(ServiceTopology(service).deadLetters)"
        case .server, nil: "waits for a server"
        }
    }

    /// What happens if a scheduled job is run now.
    package func effectOfEarlyRun(at now: Timestamp) -> String {
        let name = isDelayedEvent == true ? "The event" : "The timer"
        guard let due = dueAt, due > now else { return "\(name) is due already." }
        let early: String = Duration.milliseconds(due.milliseconds - now.milliseconds).shortText
        let effect = "would run \(early) early, and its handler acts as if the time had come."
        return isRepeating == true
            ? "\(name) \(effect) This is an extra run, so the regular one stays scheduled." : "\(name) \(effect)"
    }

    /// `72 s`, `3 min 5 s`
    package var runningTime: String {
        let seconds: Int64 = (runningMs ?? 0) / 1_000
        return seconds < 120 ? "\(seconds) s" : "\(seconds / 60) min \(seconds % 60) s"
    }
}

extension Job {
    /// From an outcome `retrying` or `done`.
    init(_ entry: Journey.Entry) {
        let isDone: Bool = entry.state == .done
        self.init(
            service: entry.service,
            state: isDone ? .done : .retrying,
            id: entry.eventId ?? "",
            type: entry.eventType ?? "",
            subject: entry.subject,
            attempt: entry.attempt,
            dueAt: entry.nextAt,
            error: isDone ? nil : entry.detail,
            finishedAt: isDone ? entry.at : nil,
            detail: isDone ? entry.detail : nil
        )
    }
}
