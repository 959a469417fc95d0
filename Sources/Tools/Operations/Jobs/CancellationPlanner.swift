import OrderEvents
import ServiceKit

/// Reads the facts for a ``CancellationPlan``. It changes nothing, so a dry run and a real run share all of it.
struct CancellationPlanner {
    private typealias Candidate = CancellationPlan.Candidate

    private let client: ServiceClient
    private let receipts: ServiceReceipts
    private(set) var plan: CancellationPlan
    private var facts: JobPlaceFacts
    /// The jobs that wait inside a worker, for a server or a rate limit.
    private var waiting: Set<String> = []

    private var service: String { plan.service }

    init(
        _ selection: JobCancellation.Selection,
        at service: String,
        _ receipts: ServiceReceipts,
        _ client: ServiceClient
    ) async throws {
        self.client = client
        self.receipts = receipts
        plan = CancellationPlan(service: service)
        facts = JobPlaceFacts(service: service)

        var selection = selection
        selection.subject = try await subject(of: selection)
        let stored: JobCancellation.Candidates = try await receipts.candidates(selection)
        if let timer = stored.timers.first(where: \.isRepeating) {
            let record: ServiceRecord? = await KnownServices(client, timeout: .seconds(5)).records[service]
            let origin = record?.isJobsMode == true ? "the setting endpoint.schedule" : "the code"
            throw CommandError.negativeResult(
                "\(timer.type) is a periodic job, which cannot be canceled, because \(origin) of \(service) sets it."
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
        plan.report.count = plan.open.count
        plan.report.database = receipts.databaseLocation?.fullDescription
        plan.report.describeTimers(due: plan.open.compactMap(\.due), selectedBy: selection)
        if case let count = plan.open.count(where: { waiting.contains($0.id) }), count > 0 {
            plan.report.notes.append(
                "Selected jobs that wait in a worker for a server or a rate limit: \(count). An earlier call may have arrived. Once "
                    + "canceled, they make no further call, but `jobs list` shows them until their wait ends."
            )
        }
        guard stored.typesWithoutReceipts == nil, !OrderEvents.shippedServices.contains(service) else { return }
        plan.report.notes.append(
            "If the handler is one of onExternalWithoutReceipt, it must read the receipt itself to skip a canceled job."
        )
    }

    private func subject(of selection: JobCancellation.Selection) async throws -> String? {
        guard let subject = selection.subject, let type = selection.type else { return selection.subject }
        let name = try await OrderName(subject, client, verifiesID: true) {
            if try await client.firstEvent(EventQuery(type: type, subject: subject)) != nil { return true }
            return try await !receipts.candidates(.init(type: type, subject: subject, since: nil, until: nil)).timers
                .isEmpty
        }
        return try name.onlySubject()
    }

    private mutating func select(_ id: String, timer: Candidate?, _ stored: JobCancellation.Candidates) async throws {
        let event: LoggedEvent? = if timer == nil { try await client.event(id) } else { nil }
        guard event?.isCanceled != true else { throw CancellationPlan.canceledAlready(id, at: service) }
        let job: Candidate? = timer ?? event.map(candidate)
        if let job { try plan.check(job.type, isTimer: timer != nil, stored) }
        let receipt = try await receipts.perform([job?.id ?? id], isDryRun: true).first
        plan.refuseIfEnded(id, job, receipt: receipt ?? .absent)
        guard plan.refusal == nil else { return }
        try await readOtherStates()
        try plan.add(id, job, at: facts.place(of: job?.id ?? id))
    }

    private mutating func select(
        _ selection: JobCancellation.Selection,
        timers: [Candidate],
        _ stored: JobCancellation.Candidates
    ) async throws {
        try plan.check(selection.type ?? "", isTimer: !timers.isEmpty, stored)
        try CancellationPlan.checkPeriod(of: selection, timers: timers, now: .now)
        guard timers.count <= JobCancellation.maxJobs else { throw CancellationPlan.tooMany }
        if try await !client.delayedEvents(of: service, type: selection.type, subject: selection.subject, limit: 1)
            .isEmpty
        {
            plan.report.notes.append(CancellationReport.delayedEventsNote)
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
        plan.keepCancelable(place: facts.place)
    }

    private func candidate(_ event: LoggedEvent) -> Candidate {
        var job = Candidate(id: event.id, type: event.type, subject: event.subject)
        guard service == StandardService.notification.name else { return job }
        if event.type == Order.Created.eventType { job.confirmation = event.id }
        if event.type == Order.Reserved.eventType { job.confirmation = event.createdEventID }
        return job
    }

    private mutating func addUnfinished(_ jobs: [Candidate]) async throws {
        for batch in jobs.batches(of: JobCancellation.batchSize) {
            try plan.add(batch, receipts: await receipts.perform(batch.map(\.id), isDryRun: true))
        }
    }

    /// Reads the dead letters, their repairs, and the running jobs.
    private mutating func readOtherStates() async throws {
        let location: SystemLocation = client.location
        let (ids, consumers): (Set<String>, Int) = try await DeadLetterQueue.withLock(of: service, at: location) {
            [service] queue, reader in
            (try await queue.eventIDs(), try await reader.counts(of: service)?.workers ?? 0)
        }
        facts.deadLetters = ids
        facts.repairs = try await location.repairHistory()
        let jobs: RunningJobs = await client.runningJobs(of: service)
        facts.running = Set(jobs.jobs.filter { $0.canCancel != true }.map(\.id))
        waiting = Set(jobs.jobs.map(\.id)).subtracting(facts.running)
        guard consumers > 0 else { return }
        plan.report.notes.append(
            "Workers of \(service) are consuming, so calls that begin during this command may still happen."
        )
        if consumers > jobs.workers.count {
            plan.report.notes.append(
                "The running jobs of \(counted(consumers - jobs.workers.count, "worker")) are unknown, so they are not left alone."
            )
        }
    }

    /// `notification.confirm` decides whether `order.created` or `order.reserved` causes the confirmation, so both are
    /// canceled. An `order.reserved` that does not exist yet gets its receipt from the worker.
    private mutating func findPartners() async throws {
        let confirmations: [Candidate] = plan.open.filter { $0.confirmation != nil }
        guard let first = confirmations.first else { return }
        if first.type == Order.Reserved.eventType {
            for job in confirmations {
                guard let id = job.confirmation else { continue }
                plan.partners[id] = Candidate(id: id, type: Order.Created.eventType, subject: job.subject)
            }
        } else {
            let query = EventQuery(
                type: Order.Reserved.eventType,
                subject: confirmations.count == 1 ? first.subject : nil
            )
            let wanted = Set(confirmations.map(\.id))
            // The id of `order.reserved` has the time of `order.created`.
            let start: String? = UUIDv7(first.id).map { UUIDv7(firstAt: $0.timestamp).description }
            for try await page in client.eventPages(query, after: start) {
                for job in page.events.map(candidate) {
                    if let id = job.confirmation, wanted.contains(id) { plan.partners[id] = job }
                }
            }
        }
        plan.partners = plan.partners.filter { [.queuedOrMissing, .edited].contains(facts.place(of: $1.id)) }
    }
}
