import OrderEvents
import ServiceKit

/// The state of one job. No single place stores it, so it follows from what the workers and the order service report.
enum JobStatus {
    /// What is known about a job.
    struct Facts {
        /// The job, if a worker is running it.
        var running: (job: Job, worker: WorkerAddress)?
        /// Whether a worker has not responded with its running jobs.
        var hasSilentWorker: Bool = false
        /// The last outcome that the order service has stored, or why it could not be read.
        var lastOutcome: Result<Journey.Entry?, CommandError> = .success(nil)
        /// Nil if no worker has responded.
        var stored: StoredJobs?
    }

    case running(Job, worker: WorkerAddress)
    case scheduled(Job)
    /// With the outcome of its last attempt.
    case retrying(Journey.Entry)
    /// With the state of its receipt or its last outcome, such as `done`.
    case ended(String)
    /// It may be in any queue, or not exist. The error gives the reason.
    case unknown(CommandError)

    /// - Parameter name: Begins a message about the job, such as `Job 7 of inventory`.
    init(of name: String, _ facts: Facts, at now: Timestamp) {
        // If the outcome could not be read, `reason` reports that.
        let last: Journey.Entry? = try? facts.lastOutcome.get()
        if let (job, worker) = facts.running {
            self = .running(job, worker: worker)
        } else if let last, last.outcome == .retrying, last.nextAt ?? "" > now.text {
            self = .retrying(last)
        } else if let timer = facts.stored?.jobs.first {
            self = .scheduled(timer)
        } else if let state = facts.stored?.state ?? last?.state, state != Outcome.State.retrying.rawValue {
            self = .ended(state)
        } else {
            self = .unknown(Self.reason(name, facts))
        }
    }

    private static func reason(_ name: String, _ facts: Facts) -> CommandError {
        let silence: String = facts.hasSilentWorker ? " A worker did not respond, so the job may be running there." : ""
        switch facts.lastOutcome {
        case .failure(let error): return .unavailable("\(name) is in an unknown state.\(silence) \(error)")
        case .success(.some):
            return .negativeResult("\(name) is due for its retry, so it is probably queued.\(silence)")
        case .success(nil):
            let timers: String = facts.stored == nil ? " No worker has responded about its timers." : ""
            return .negativeResult("\(name) is in an unknown state: it may be queued, or not exist.\(silence)\(timers)")
        }
    }

    var isDeadLettered: Bool {
        if case .ended(Outcome.State.deadLettered.rawValue) = self { true } else { false }
    }
}

extension ServiceClient {
    func status(ofJob id: String, at service: String) async -> JobStatus {
        JobStatus(of: "Job \(id) of \(service)", await facts(ofJob: id, at: service), at: .now)
    }

    /// Asks the sources in the order in which a job passes them, and only until one of them has the job.
    func facts(ofJob id: String, at service: String) async -> JobStatus.Facts {
        let running: RunningJobs = await runningJobs(of: service)
        for worker in running.workers {
            guard let job = worker.jobs.first(where: { $0.id == id }), let address = worker.address else { continue }
            return JobStatus.Facts(running: (job, address))
        }
        var facts = JobStatus.Facts(hasSilentWorker: running.isIncomplete)
        do {
            facts.lastOutcome = .success(try await lastOutcome(of: service, "event_id", id))
        } catch {
            facts.lastOutcome = .failure(error)
        }
        if case .retrying = JobStatus(of: id, facts, at: .now) { return facts }
        // If this fails and the state stays unknown, its reason says so.
        facts.stored = try? await scheduledJobs(of: service, "id=\(id.percentEncoded)")
        return facts
    }
}
