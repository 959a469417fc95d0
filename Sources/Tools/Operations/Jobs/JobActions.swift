import OrderEvents
import RabbitMQ
import ServiceKit

/// Runs jobs now, or gives them up, for `orderctl jobs` and the dashboard.
///
/// | State | `run` | `fail` |
/// | --- | --- | --- |
/// | running | Refused | Its worker stops it |
/// | retrying | Its message moves to the service's queue | Its message moves to the dead letters |
/// | scheduled | A worker makes its timer due, or the order service its delayed event | Refused |
package struct JobActions: Sendable {
    package struct Result: Encodable, Sendable {
        package let dryRun: Bool
        /// The number of jobs.
        package let count: Int
        /// For the extra run of a repeating timer, its own id. Nil with `--all`.
        package let id: String?
        package let message: String
    }

    private static let staleListNote: String =
        " The list of retries could not be updated, so it shows a job until it has run."

    private let topology: ServiceTopology
    private let client: ServiceClient
    private let reporter: JobOutcomeReporter
    private let isDryRun: Bool

    private var service: String { topology.name }

    package init(of service: String, _ client: ServiceClient, isDryRun: Bool = false) {
        self.client = client
        self.isDryRun = isDryRun
        topology = ServiceTopology(service)
        reporter = JobOutcomeReporter(service: service, location: client.location)
    }

    // MARK: - Run

    package func run(_ id: String) async throws -> Result {
        let lookup: JobLookup = await client.lookUp(job: id, at: service)
        if let (job, event) = lookup.delayed { return try await run(job, of: event) }
        if lookup.state == .scheduled, let timer = lookup.timer { return try await run(timer) }
        let rule = "Only a retrying or scheduled job can be run now."
        try await replaceRetry(id, lookup, rule: rule, with: copyForQueue)
        guard !isDryRun else { return result(id, "Would run the retrying job \(id) now.") }
        var message = "Job \(id) is in the queue of \(service) now."
        if let last = lookup.retry, await !reporter.reportAsDue([last]) { message += Self.staleListNote }
        return result(id, message)
    }

    private func run(_ job: Job, of event: DelayedEvent) async throws -> Result {
        let note = event.note(at: service)
        guard !isDryRun else {
            return result(job.id, "Would run the scheduled job \(job.id) now. \(job.effectOfEarlyRun(at: .now))\(note)")
        }
        try await client.run(event)
        return result(job.id, "Job \(job.id) is due now.\(note)")
    }

    private func run(_ timer: Job) async throws -> Result {
        let id: String = timer.id
        guard !isDryRun else {
            return result(id, "Would run the scheduled job \(id) now. \(timer.effectOfEarlyRun(at: .now))")
        }
        let newID: String? = timer.isRepeating == true ? UUIDv7.next().description : nil
        guard try await client.changeTimer(.run, id: id, newID: newID, at: service) == .due else {
            throw CommandError.negativeResult("Job \(id) of \(service) is no longer scheduled.")
        }
        guard let newID else { return result(id, "Job \(id) is due now.") }
        return result(
            newID,
            "An extra run of \(timer.type) is due now, as job \(newID). The regular one is still scheduled."
        )
    }

    package func runAll() async throws -> Result {
        try await RetryQueues.withLock(of: service, at: client.location) { queues, publisher in
            let note: String = queues.listingError.map { " Only the queues of retry.delays were read. \($0)" } ?? ""
            guard !isDryRun else {
                return result(count: queues.count, "Would run \(counted(queues.count, "retrying job")) now.\(note)")
            }
            let known: [Journey.Entry]? = try? await client.retries(of: service, limit: 100_000).outcomes
            let moved: Set<String> = try await queues.replace(nil, delay: nil, through: publisher, with: copyForQueue)
            let isReported: Bool = await reporter.reportAsDue((known ?? []).filter { moved.contains($0.eventId ?? "") })
            var message = "Moved \(counted(moved.count, "retrying job")) to the queue of \(service)."
            if !moved.isEmpty, known == nil || !isReported { message += Self.staleListNote }
            return result(count: moved.count, message + note)
        }
    }

    private func copyForQueue(_ message: Delivery) -> OutgoingMessage {
        message.copy(exchange: topology.failures, routingKey: ServiceTopology.retryKey)
    }

    // MARK: - Fail

    package func fail(_ id: String) async throws -> Result {
        let lookup: JobLookup = await client.lookUp(job: id, at: service)
        if let (job, worker) = lookup.running { return try await stop(job, at: worker) }
        // An earlier run of the command may have ended before this step.
        if lookup.state == .deadLettered, !isDryRun, await !forgetTimer(id), await mayBeTimer(id) {
            throw CommandError.negativeResult(
                "Job \(id) of \(service) is dead-lettered. If it is a timer, repeat this while a worker is running, to remove its row."
            )
        }
        var abandoned: AbandonedRetry?
        try await replaceRetry(id, lookup, rule: "Only a retrying or running job can be failed.") { message in
            let retry = AbandonedRetry(message, of: topology)
            abandoned = retry
            return retry.deadLetter
        }
        guard !isDryRun else { return result(id, "Would make the retrying job \(id) a dead letter.") }
        var text = "Job \(id) is a dead letter of \(service) now."
        if let outcome = abandoned?.outcome, await !reporter.report([outcome]) {
            text += " Its outcome was not stored."
        }
        if abandoned?.isTimer == true, await !forgetTimer(id) {
            text += " No worker has removed the row of its timer; repeat this while one is running."
        }
        return result(id, text)
    }

    /// The event log has no timers.
    private func mayBeTimer(_ id: String) async -> Bool {
        guard (try? await client.event(id)) == nil else { return false }
        return await KnownServices(recordsOf: client, timeout: .seconds(5)).records[service]?.hasTimers ?? true
    }

    /// Returns whether a worker has confirmed it.
    private func forgetTimer(_ id: String) async -> Bool {
        (try? await client.changeTimer(.forget, id: id, at: service)) == .deadLettered
    }

    private func stop(_ job: Job, at worker: WorkerAddress) async throws -> Result {
        let name = "Job \(job.id) of \(service)"
        guard job.canStop == true else {
            throw CommandError.negativeResult(
                "\(name) is running, and cannot be stopped: its handler is not one of onExternal, or is storing its result."
                    + (job.canCancel == true
                        ? " For a job that is only waiting, see `\(Installation.current.orderctl) jobs cancel --help`."
                        : "")
            )
        }
        let isHTTPJob =
            await KnownServices(recordsOf: client, timeout: .seconds(5)).records[service]?.isJobsMode == true
        let warning =
            isHTTPJob
            ? "This only closes the connection: your handler keeps running, so the job may still take effect."
            : "Its writes are not stored, but its effect on another system may still happen."
        guard !isDryRun else { return result(job.id, "Would stop the running job \(job.id). \(warning)") }
        switch try await client.stop(job, at: worker) {
        case .deadLettered:
            return result(
                job.id,
                "Job \(job.id) \(isHTTPJob ? "" : "was stopped, and ")is a dead letter of \(service) now. \(warning)"
            )
        case nil:
            throw CommandError.negativeResult("\(name) was not stopped, because its handler had returned.")
        case .unknown:
            throw CommandError.unavailable(
                "It is unknown whether job \(job.id) was stopped. If it is not a dead letter, it runs again."
            )
        case let state?:
            throw CommandError.negativeResult("\(name) is \(state.rawValue); its receipt was stored first.")
        }
    }

    // MARK: - Cancel

    /// See ``JobCanceler``.
    package func cancel(_ id: String) async throws -> Result {
        let report = try await JobCanceler(JobCancellation.Selection(id: id), at: service, client).cancel()
        guard report.count == 1 else {
            throw CommandError.negativeResult("Job \(id) of \(service) has finished first.")
        }
        return result(
            id,
            (["Job \(id) of \(service) is canceled."] + report.lines.dropFirst()).joined(separator: " ")
        )
    }

    // MARK: - Retries

    /// Throws an error that names the job's state and the rule, unless the job is in a retry queue.
    private func replaceRetry(
        _ id: String,
        _ lookup: JobLookup,
        rule: String,
        with copy: (Delivery) -> OutgoingMessage
    ) async throws {
        func refusal(_ state: String) -> CommandError { .negativeResult("Job \(id) of \(service) \(state). \(rule)") }
        switch lookup.state {
        case .running: throw refusal("is running on \(lookup.running?.job.worker ?? "a worker")")
        case .deadLettered: throw refusal("is dead-lettered, unless it was replayed, edited or discarded since")
        case .scheduled, .due, .done, .rejected, .skipped: throw refusal("is \(lookup.stateText)")
        case .retrying:
            guard !isDryRun else { return }
            let found: Set<String> = try await RetryQueues.withLock(of: service, at: client.location) {
                try await $0.replace(id, delay: lookup.retry?.retryDelay, through: $1, with: copy)
            }
            guard !found.isEmpty else { throw refusal("has left its retry queue, so it is queued or running") }
        case .replayed, .unknown:
            if lookup.outcomeError == nil, await client.isCanceledEvent(id) {
                throw refusal("was canceled")
            }
            let error: CommandError = lookup.reasonForUnknownState(of: "Job \(id) of \(service)")
            guard !isDryRun else { throw error.adding(rule) }
            // A mistyped id must not cause all retries to be read. So search only if outcomes are missing, or cannot be counted.
            let known: Int? = try? await client.retries(of: service, limit: 1).count
            let found: Set<String> = try await RetryQueues.withLock(of: service, at: client.location) {
                queues,
                publisher in
                if let known, queues.count <= known { return [] }
                return try await queues.replace(id, delay: nil, through: publisher, with: copy)
            }
            guard !found.isEmpty else { throw error.adding(rule) }
        }
    }

    private func result(_ id: String, _ message: String) -> Result {
        Result(dryRun: isDryRun, count: 1, id: id, message: message)
    }

    private func result(count: Int, _ message: String) -> Result {
        Result(dryRun: isDryRun, count: count, id: nil, message: message)
    }
}

extension Journey.Entry {
    /// The time from this failure to the next attempt, which is the delay of the job's retry queue.
    fileprivate var retryDelay: Duration? { nextAt.map { .milliseconds($0.milliseconds - at.milliseconds) } }
}
