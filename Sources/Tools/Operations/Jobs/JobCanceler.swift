import BrokerNode
import OrderEvents
import RabbitMQ
package import ServiceKit

/// Cancels the jobs of one service that have not ended, for `orderctl jobs cancel` and the dashboard.
///
///     select timers and logged events ▶ leave out finished, dead and running ones ▶ store receipts ▶ report outcomes
///
/// The messages stay in their queues. A worker acks each one when it finds its receipt.
package struct JobCanceler {
    private struct Candidate {
        let id: String
        let type: String
        let subject: String
        /// For a confirmation, the id of the order's `order.created`.
        var confirmation: String?
        var isTimer: Bool = false
        var due: Timestamp?
    }

    private let service: String
    private let client: ServiceClient
    private let receipts: ServiceReceipts
    package private(set) var report: CancellationReport
    /// The jobs to cancel, oldest first.
    private var open: [Candidate] = []
    /// An interrupted run may not have reported their outcomes.
    private var canceledEarlier: [Candidate] = []
    /// By the id of `order.created`: the other event that can cause the same confirmation.
    private var partners: [String: Candidate] = [:]

    private var facts: JobPlaceFacts
    /// The jobs that wait inside a worker, for a server or a rate limit.
    private var waiting: Set<String> = []

    /// Finds the jobs, and changes nothing.
    ///
    /// - Throws: `CommandError` if the selection is refused, or if the job with its id cannot be canceled.
    package init(_ selection: JobCancellation.Selection, at service: String, _ client: ServiceClient) async throws {
        if let refusal = JobCancellation.refusal(of: selection.type, at: service) {
            throw CommandError.negativeResult(refusal)
        }
        let known = await KnownServices(client, timeout: .seconds(5))
        if let error = known.errors.records { throw error }
        guard known.warning != nil || known.names.contains(service) else {
            throw CommandError.negativeResult(
                "There is no service \(service); see `orderctl services`."
                    + serviceSuggestion(for: service, among: known.names)
            )
        }
        self.service = service
        self.client = client
        receipts = ServiceReceipts(of: service, isRegistered: known.records[service] != nil, client)
        facts = JobPlaceFacts(service: service)
        report = CancellationReport(service: service)

        var selection: JobCancellation.Selection = selection
        selection.subject = try await selection.resolvedSubject(receipts, client)
        let stored: JobCancellation.Candidates = try await receipts.candidates(selection)
        if let timer = stored.timers.first(where: \.isRepeating) {
            throw CommandError.negativeResult(
                "\(timer.type) is a repeating timer, which cannot be canceled, because the code of \(service) sets it."
            )
        }
        let timers: [Candidate] = stored.timers.map {
            Candidate(id: $0.id, type: $0.type, subject: $0.subject, isTimer: true, due: $0.due)
        }
        if let id = selection.id {
            try await select(id, timer: timers.first, stored)
        } else {
            try await select(selection, timers: timers, stored)
        }
        try await findPartners()
        report.count = open.count
        report.database = receipts.databaseLocation?.fullDescription
        report.describeTimers(due: open.filter(\.isTimer).map(\.due), selectedBy: selection)
        if case let count = open.count(where: { waiting.contains($0.id) }), count > 0 {
            report.notes.append(
                "Selected jobs that wait in a worker for a server or a rate limit: \(count). An earlier call may have arrived. Once "
                    + "canceled, they make no further call, but `jobs list` shows them until their wait ends."
            )
        }
        guard stored.typesWithoutReceipts == nil, !OrderEvents.shippedServices.contains(service) else { return }
        report.notes.append(
            "If the handler is one of onExternalWithoutReceipt, it must read the receipt itself to skip a canceled job."
        )
    }

    /// For a preview. An order that cannot be read is named by its id.
    package mutating func readReferences() async {
        for subject in report.subjects where UUIDv7(subject) != nil {
            let reference: String? = try? await client.order(subject)?.reference
            report.references[subject] = reference.map(PersonalData.withoutAddresses)
        }
    }

    // MARK: - Selection

    private mutating func select(_ id: String, timer: Candidate?, _ stored: JobCancellation.Candidates) async throws {
        func refusal(_ state: String) -> CommandError { .negativeResult("Job \(id) of \(service) \(state).") }
        let job: Candidate? = if let timer { timer } else { try await client.event(id).map(candidate) }
        if let job { try check(job.type, isTimer: timer != nil, stored) }
        switch try await receipts.perform([job?.id ?? id], isDryRun: true).first {
        case .done?: throw refusal("is done")
        case .rejected?: throw refusal("is rejected")
        case .canceled?:
            // An interrupted run may have ended before this step.
            if let job { _ = await reportOutcomes(of: [job], retries: [:]) }
            throw refusal("is rejected, because it was canceled already")
        case .expired?: throw refusal("is older than the receipts that data.retention has kept, so it no longer runs")
        case .absent?, nil: break
        }
        try await readOtherStates()
        let place: JobPlace = facts.place(of: job?.id ?? id)
        if place == .dead || place == .discarded { throw refusal("is dead-lettered, or was discarded") }
        guard let job else {
            throw refusal("is neither a timer nor in the event log; an edited copy cannot be canceled")
        }
        if place == .edited { throw refusal("has ended, because its dead letter was edited") }
        if place == .running {
            throw refusal("is running")
                .adding(CancellationReport.advice(forRunningJob: job.id.shellQuoted, at: service))
        }
        open = [job]
        report.add(subject: job.subject)
    }

    private mutating func select(
        _ selection: JobCancellation.Selection,
        timers: [Candidate],
        _ stored: JobCancellation.Candidates
    ) async throws {
        try check(selection.type ?? "", isTimer: !timers.isEmpty, stored)
        guard timers.count <= JobCancellation.maxJobs else { throw Self.tooMany }
        if !timers.isEmpty, selection.since != nil, selection.until == nil {
            report.notes.append(
                "The time of a timer is the one at which it is due, so --since selects all that are not due yet."
            )
        }
        try await addUnfinished(timers)
        let query = EventQuery(
            type: selection.type,
            subject: selection.subject,
            since: selection.since?.text,
            until: selection.until?.text
        )
        for try await page in client.eventPages(query) {
            try await addUnfinished(page.events.map(candidate))
        }
        // Last, so that the list of running jobs is recent.
        try await readOtherStates()
        for job in exchange(&open, with: []) {
            switch facts.place(of: job.id) {
            case .dead, .discarded: report.dead += 1
            case .edited: report.finished += 1
            case .running: report.running.append(job.id)
            default:
                open.append(job)
                report.add(subject: job.subject)
            }
        }
    }

    private static let tooMany: CommandError = .usage(
        "More than 100,000 of these jobs have not finished. Nothing was canceled; select fewer with --since and --until."
    )

    private func check(_ type: String, isTimer: Bool, _ stored: JobCancellation.Candidates) throws(CommandError) {
        if let refusal = JobCancellation.refusal(of: type, at: service) { throw .negativeResult(refusal) }
        guard stored.typesWithoutReceipts?.contains(type) != true else {
            throw .negativeResult(
                "These jobs cannot be canceled: \(service) handles \(type) with onExternalWithoutReceipt, so it may not read receipts."
            )
        }
        guard isTimer || stored.handledTypes.map({ $0.contains(type) || $0.contains(HandledTypes.wildcard) }) ?? true
        else {
            throw .negativeResult("\(service) does not handle \(type); see `orderctl services`.")
        }
    }

    private func candidate(_ event: LoggedEvent) -> Candidate {
        var job = Candidate(id: event.id, type: event.type, subject: event.subject)
        guard service == StandardService.notification.name else { return job }
        if event.type == Order.Created.eventType { job.confirmation = event.id }
        if event.type == Order.Reserved.eventType { job.confirmation = event.createdEventID }
        return job
    }

    private mutating func addUnfinished(_ jobs: [Candidate]) async throws {
        for batch in Self.batches(of: jobs) {
            for (job, receipt) in zip(batch, try await receipts.perform(batch.map(\.id), isDryRun: true)) {
                switch receipt {
                case .absent: open.append(job)
                case .canceled, .done, .rejected: report.finished += 1
                case .expired: break
                }
                if receipt == .canceled, canceledEarlier.count < JobCancellation.maxJobs { canceledEarlier.append(job) }
            }
            guard open.count <= JobCancellation.maxJobs else { throw Self.tooMany }
        }
    }

    /// Reads the dead letters, their repairs, and the running jobs.
    private mutating func readOtherStates() async throws {
        let location: SystemLocation = client.location
        let (ids, consumers): (Set<String>, Int) = try await DeadLetterQueue.withLock(of: service, at: location) {
            [service] queue, reader in
            (try await queue.eventIDs(with: location.broker), try await reader.counts(of: service)?.workers ?? 0)
        }
        facts.deadLetters = ids
        facts.repairs = try await location.repairHistory()
        let jobs: RunningJobs = await client.runningJobs(of: service)
        facts.running = Set(jobs.jobs.filter { $0.canCancel != true }.map(\.id))
        waiting = Set(jobs.jobs.map(\.id)).subtracting(facts.running)
        guard consumers > 0 else { return }
        report.notes.append(
            "Workers of \(service) are consuming, so calls that begin during this command may still happen."
        )
        if consumers > jobs.workers.count {
            report.notes.append(
                "The running jobs of \(counted(consumers - jobs.workers.count, "worker")) are unknown, so they are not left alone."
            )
        }
    }

    /// `notification.confirm` decides whether `order.created` or `order.reserved` causes the confirmation, so both are
    /// canceled. An `order.reserved` that does not exist yet gets its receipt from the worker.
    private mutating func findPartners() async throws {
        let confirmations: [Candidate] = open.filter { $0.confirmation != nil }
        guard let first = confirmations.first else { return }
        if first.type == Order.Reserved.eventType {
            for job in confirmations {
                guard let id = job.confirmation else { continue }
                partners[id] = Candidate(id: id, type: Order.Created.eventType, subject: job.subject)
            }
        } else {
            let query = EventQuery(
                type: Order.Reserved.eventType,
                subject: confirmations.count == 1 ? first.subject : nil
            )
            let wanted: Set<String> = Set(confirmations.map(\.id))
            // The id of `order.reserved` has the time of `order.created`.
            let start: String? = UUIDv7(first.id).map { UUIDv7(firstAt: $0.timestamp).description }
            for try await page in client.eventPages(query, after: start) {
                for job in page.events.map(candidate) {
                    if let id = job.confirmation, wanted.contains(id) { partners[id] = job }
                }
            }
        }
        partners = partners.filter { [.queuedOrMissing, .edited].contains(facts.place(of: $1.id)) }
    }

    // MARK: - Cancellation

    /// Cancels the newest jobs first. Workers take the oldest, so the two meet only once, and only the jobs that are running
    /// at that moment can be canceled after they have begun.
    package mutating func cancel() async throws {
        // Without them, only the numbers of the attempts are wrong.
        let failures: [Journey.Entry] =
            (try? await client.retries(of: service, limit: JobCancellation.maxJobs).outcomes) ?? []
        let retries: [String: Journey.Entry] = Dictionary(failures.map { ($0.eventId ?? "", $0) }) { $1 }
        report.dryRun = false
        report.count = 0
        var canceled: [Candidate] = []
        // Each job can have a partner.
        for batch in Self.batches(of: open, size: JobCancellation.batchSize / (partners.isEmpty ? 1 : 2)).reversed() {
            let all: [Candidate] = batch + batch.compactMap { $0.confirmation.flatMap { partners[$0] } }
            let results: [JobCancellation.Receipt]
            do {
                results = try await receipts.perform(all.map(\.id), isDryRun: false)
            } catch let error as CommandError {
                throw error.adding("Jobs canceled before that: at least \(report.count). Repeat the command.")
            }
            let count: Int = results.prefix(batch.count).count { $0 == .canceled }
            report.count += count
            report.finished += batch.count - count
            canceled += zip(all, results).filter { $1 == .canceled }.map(\.0)
        }
        report.database = receipts.databaseLocation?.fullDescription
        if let note = await reportOutcomes(of: canceledEarlier + canceled, retries: retries) {
            report.notes.append(note)
        }
    }

    /// Returns a note if the journeys do not show the outcomes yet.
    private func reportOutcomes(of jobs: [Candidate], retries: [String: Journey.Entry]) async -> String? {
        guard let last = jobs.last else { return nil }
        let now: Timestamp = .now
        let outcomes: [Outcome] = jobs.map { job in
            let failure: Journey.Entry? = retries[job.id]
            return Outcome(
                eventID: job.id,
                eventType: job.type,
                subject: job.subject,
                state: .rejected,
                attempt: (failure?.attempt ?? 0) + 1,
                // The worker's clock may be ahead, and this outcome must be the last one.
                at: max(now, failure.map { $0.at + .milliseconds(1) } ?? now),
                detail: JobCancellation.detail
            )
        }
        guard await JobOutcomeReporter(service: service, location: client.location).report(outcomes) else {
            return
                "The broker did not confirm the outcomes, so journeys and lists may not show them; repeat the command."
        }
        let deadline: ContinuousClock.Instant = .now + .seconds(3)
        while .now < deadline, !Task.isCancelled {
            if await isInJourney(last) { return nil }
            try? await Task.sleep(for: .milliseconds(50))
        }
        return "The order service is still storing the outcomes, so journeys and lists show some of them later."
    }

    /// The outcome of an order's timer is only in that order's journey.
    private func isInJourney(_ job: Candidate) async -> Bool {
        var journey: Journey? = try? await client.eventWithJourney(job.id)?.journey
        if journey == nil, let order = UUIDv7(job.subject) { journey = try? await client.order(order)?.journey }
        return journey?.entries.contains { $0.service == service && $0.eventId == job.id && $0.state == .rejected }
            == true
    }

    private static func batches(of jobs: [Candidate], size: Int = JobCancellation.batchSize) -> [[Candidate]] {
        stride(from: 0, to: jobs.count, by: size).map { Array(jobs[$0...].prefix(size)) }
    }
}
