import OrderEvents
import ServiceKit

/// What the workers and the order service report about one job. `state` is derived from these reports, because no table
/// stores it.
struct JobLookup {
    var time: Timestamp = .now
    /// The job, if a worker is running it.
    var running: (job: Job, worker: WorkerAddress)?
    /// Whether a worker has not responded with its running jobs.
    var hasSilentWorker: Bool = false
    /// The last outcome that the order service has stored.
    var lastOutcome: Journey.Entry?
    /// Why `lastOutcome` could not be read.
    var outcomeError: CommandError?
    /// The job's timer and receipt, as a worker has read them from the database; nil if no worker was asked or has responded.
    var stored: StoredJobs?
    /// The worker that was asked for `stored`. Send further requests to this worker, because another one may be frozen.
    var worker: WorkerAddress?
    /// The job, if its event still waits in the order service.
    var delayed: (job: Job, event: DelayedEvent)?

    var state: ReportedState {
        if running != nil { return .running }
        if retry != nil { return .retrying }
        if timer != nil { return .scheduled }
        guard let last = stored?.state ?? lastOutcome?.state, last != .retrying else { return .unknown }
        return last
    }

    var stateText: String { state.text(detail: stored?.state == nil ? lastOutcome?.detail : stored?.detail) }

    /// The outcome of the last attempt, if the next one is not due yet.
    var retry: Journey.Entry? {
        guard let lastOutcome, lastOutcome.state == .retrying, lastOutcome.nextAt ?? time > time else { return nil }
        return lastOutcome
    }

    var timer: Job? { stored?.jobs.first ?? delayed?.job }

    /// Nil unless the job is running, retrying or scheduled.
    var job: Job? { running?.job ?? retry.map(Job.init) ?? timer }

    /// Why the state is unknown.
    ///
    /// - Parameter name: Begins the message, such as `Job 7 of inventory`.
    func reasonForUnknownState(of name: String) -> CommandError {
        let silence: String = hasSilentWorker ? " A worker did not respond, so the job may be running there." : ""
        if let outcomeError { return .unavailable("\(name) is in an unknown state.\(silence) \(outcomeError)") }
        guard lastOutcome == nil else {
            return .negativeResult("\(name) is due for its retry, so it is probably queued.\(silence)")
        }
        let timers: String = stored == nil ? " No worker has responded about its timers." : ""
        return .negativeResult("\(name) is in an unknown state: it may be queued, or not exist.\(silence)\(timers)")
    }
}

extension ServiceClient {
    /// Asks the sources in the order in which a job passes them, and only until one of them has the job.
    ///
    /// - Parameter timeout: How long to wait for a worker that does not respond.
    func lookUp(job id: String, at service: String, within timeout: Duration = .seconds(5)) async -> JobLookup {
        let running: RunningJobs = await runningJobs(of: service, within: timeout)
        for worker in running.workers {
            guard let job = worker.jobs.first(where: { $0.id == id }), let address = worker.address else { continue }
            return JobLookup(running: (job, address))
        }
        var lookup = JobLookup(hasSilentWorker: running.isIncomplete)
        do {
            lookup.lastOutcome = try await lastOutcome(of: service, by: .id, id)
        } catch {
            lookup.outcomeError = error
        }
        lookup.time = .now
        if lookup.lastOutcome == nil, lookup.outcomeError == nil, let event = try? await delayedEvent(id, at: service) {
            return JobLookup(delayed: (event.job(at: service), event))
        }
        guard lookup.retry == nil, let worker = running.workers.first?.address else { return lookup }
        lookup.worker = worker
        lookup.stored = await storedJob(id, at: worker)
        return lookup
    }
}
