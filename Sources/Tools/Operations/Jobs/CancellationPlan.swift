import OrderEvents
import ServiceKit

/// Which jobs of a selection are canceled. ``CancellationPlanner`` supplies the facts, and ``JobCanceler`` applies the result.
struct CancellationPlan {
    struct Candidate {
        let id: String
        let type: String
        let subject: String
        /// If the job can send an order confirmation, the id of the order's `order.created`.
        var confirmation: String?
        var isTimer: Bool = false
        /// Only a timer has it.
        var due: Timestamp?
    }

    static let tooMany: CommandError = .usage(
        "More than 100,000 of these jobs have not finished. Nothing was canceled; select fewer with --since and --until."
    )

    var report: CancellationReport
    /// The jobs to cancel, oldest first.
    private(set) var open: [Candidate] = []
    /// The jobs that were already canceled. Their outcomes are reported again, because an interrupted command may have
    /// omitted that.
    private(set) var canceledEarlier: [Candidate] = []
    /// Both `order.created` and `order.reserved` can cause an order's confirmation, so a job is canceled together with
    /// its partner, the other of the two events. The key is the id of `order.created`.
    var partners: [String: Candidate] = [:]
    /// Set if the job with the selected id has ended. The command then cancels nothing, and ends with this error.
    private(set) var refusal: CommandError?

    var service: String { report.service }

    init(service: String) {
        report = CancellationReport(service: service)
    }

    init(_ event: DelayedEvent, at service: String) {
        self.init(service: service)
        open = [Candidate(id: event.id, type: event.type, subject: event.subject)]
        report.count = 1
        report.add(subject: event.subject)
        report.notes = [event.note(at: service).withoutOuterSpaces].filter { !$0.isEmpty }
    }

    static func canceledAlready(_ id: String, at service: String) -> CommandError {
        .negativeResult("Job \(id) of \(service) was canceled already.")
    }

    /// Throws if jobs of this type cannot be canceled.
    func check(_ type: String, isTimer: Bool, _ stored: JobCancellation.Candidates) throws(CommandError) {
        if let refusal = JobCancellation.refusal(of: type, at: service) { throw .negativeResult(refusal) }
        guard stored.typesWithoutReceipts?.contains(type) != true else {
            throw .negativeResult(
                "These jobs cannot be canceled: \(service) handles \(type) with onExternalWithoutReceipt, so it may not read receipts."
            )
        }
        guard isTimer || stored.handledTypes.map({ $0.contains(type) || $0.contains(EventEnvelope.anyType) }) ?? true
        else {
            throw .negativeResult(
                "\(service) does not handle \(type); see `\(Installation.current.orderctl) services`."
            )
        }
    }

    /// A timer's time is the one at which it is due, so `--since 2s` alone would also select all future timers.
    static func checkPeriod(
        of selection: JobCancellation.Selection,
        timers: [Candidate],
        now: Timestamp
    ) throws(CommandError) {
        guard selection.since != nil, selection.until == nil else { return }
        let count = timers.compactMap(\.due).count { $0 > now }
        guard count > 0 else { return }
        throw .usage(
            "Nothing was canceled: the time of a timer is the one at which it is due, so --since also selects "
                + "\(counted(count, "timer")) that will be due later. Add --until 0s to leave such timers alone, or "
                + "--until with a future time to cancel them."
        )
    }

    // MARK: - One job

    /// Sets ``refusal`` unless the receipt is absent.
    ///
    /// - Parameter job: Nil if the id is neither that of a timer nor in the event log.
    mutating func refuseIfEnded(_ id: String, _ job: Candidate?, receipt: JobCancellation.Receipt) {
        refusal =
            switch receipt {
            case .absent: nil
            case .done: error(id, "is done")
            case .rejected: error(id, "is rejected")
            case .canceled: error(id, "was canceled already")
            case .expired: error(id, "is older than the receipts that data.retention has kept, so it no longer runs")
            }
        if receipt == .canceled, let job { canceledEarlier = [job] }
    }

    mutating func add(_ id: String, _ job: Candidate?, at place: JobPlace) throws(CommandError) {
        if place == .dead || place == .discarded { throw error(id, "is dead-lettered, or was discarded") }
        guard let job else {
            throw error(
                id,
                "is not among the stored timers and events. A replayed timer or an edited copy is not stored, and cannot be canceled"
            )
        }
        if place == .edited { throw error(id, "has ended, because its dead letter was edited") }
        if place == .running {
            throw error(id, "is running")
                .adding(CancellationReport.advice(forRunningJob: job.id.shellQuoted, at: service))
        }
        open = [job]
        report.add(subject: job.subject)
    }

    private func error(_ id: String, _ state: String) -> CommandError {
        .negativeResult("Job \(id) of \(service) \(state).")
    }

    // MARK: - Jobs of one type

    /// Adds the jobs without a receipt, and counts the others.
    mutating func add(_ jobs: [Candidate], receipts: [JobCancellation.Receipt]) throws(CommandError) {
        for (job, receipt) in zip(jobs, receipts) {
            switch receipt {
            case .absent: open.append(job)
            case .canceled, .done, .rejected: report.finished += 1
            case .expired: break
            }
            if receipt == .canceled, canceledEarlier.count < JobCancellation.maxJobs { canceledEarlier.append(job) }
        }
        guard open.count <= JobCancellation.maxJobs else { throw Self.tooMany }
    }

    /// Removes the jobs that are dead, discarded, edited or running, and counts them.
    mutating func keepCancelable(place: (_ id: String) -> JobPlace) {
        for job in exchange(&open, with: []) {
            switch place(job.id) {
            case .dead, .discarded: report.dead += 1
            case .edited: report.finished += 1
            case .running: report.running.append(job.id)
            default:
                open.append(job)
                report.add(subject: job.subject)
            }
        }
    }
}
