import OrderEvents
package import ServiceKit

/// Cancels the jobs of one service that have not ended, for `orderctl jobs cancel` and the dashboard.
///
///     make a plan ▶ store receipts ▶ report outcomes
///
/// The messages stay in their queues. When a worker finds a job's receipt, it acks the message without running the handler.
package struct JobCanceler {
    private typealias Candidate = CancellationPlan.Candidate

    private let client: ServiceClient
    private let receipts: ServiceReceipts
    private let plan: CancellationPlan
    /// Set if the selected job still waits in the order service, which then cancels it for all services.
    private let delayed: DelayedEvent?

    private var service: String { plan.service }
    /// The number of jobs that ``cancel()`` tries to cancel.
    package var count: Int { plan.open.count }

    /// Finds the jobs, and changes nothing.
    ///
    /// - Throws: `CommandError` if the selection is refused.
    package init(_ selection: JobCancellation.Selection, at service: String, _ client: ServiceClient) async throws {
        let refusal: String? = JobCancellation.refusal(of: selection.type, at: service)
        var delayed: DelayedEvent?
        do throws(CommandError) {
            if let id = selection.id { delayed = try await client.delayedEvent(id, at: service) }
        } catch {
            if refusal == nil { throw error }
        }
        // The refusal does not apply to a delayed event: no service has received that event, so none depends on it yet.
        if let refusal, delayed == nil {
            if let id = selection.id, await client.isCanceledEvent(id) {
                throw CancellationPlan.canceledAlready(id, at: service)
            }
            let hasDelayedEvents: Bool? = try? await client.hasDelayedEvents(of: service)
            let note: String = hasDelayedEvents == true ? " \(CancellationReport.delayedEventsNote)" : ""
            throw CommandError.negativeResult(refusal + note)
        }
        let known = await KnownServices(client, timeout: .seconds(5))
        if let error = known.errors.records { throw error }
        guard known.warning != nil || known.names.contains(service) || delayed != nil else {
            throw CommandError.negativeResult(
                "There is no service \(service); see `\(Installation.current.orderctl) services`."
                    + serviceSuggestion(for: service, among: known.names)
            )
        }
        self.client = client
        self.delayed = delayed
        receipts = ServiceReceipts(of: service, isRegistered: known.records[service] != nil, client)
        if let delayed {
            plan = CancellationPlan(delayed, at: service)
        } else {
            plan = try await CancellationPlanner(selection, at: service, receipts, client).plan
        }
    }

    /// The result of a dry run. An order that cannot be read is named by its id.
    package func preview() async throws -> CancellationReport {
        if let refusal = plan.refusal { throw refusal }
        var report = plan.report
        for subject in report.subjects where UUIDv7(subject) != nil {
            let reference: String? = try? await client.order(subject)?.reference
            report.references[subject] = reference.map(PersonalData.withoutAddresses)
        }
        return report
    }

    /// Cancels the newest jobs first. Workers take the oldest first, so the command and the workers reach the same jobs
    /// only once. Only the jobs that are running at that moment can be canceled after they have begun.
    package func cancel() async throws -> CancellationReport {
        if let refusal = plan.refusal {
            _ = await reportOutcomes(of: plan.canceledEarlier, retries: [:])
            throw refusal
        }
        if let delayed {
            try await client.cancel(delayed)
            var report = plan.report
            report.dryRun = false
            return report
        }
        // If the retries cannot be read, the command goes on, because they only supply the attempt numbers and times of
        // the outcomes.
        let failures: [Journey.Entry] =
            (try? await client.retries(of: service, limit: JobCancellation.maxJobs).outcomes) ?? []
        let retries: [String: Journey.Entry] = Dictionary(failures.map { ($0.eventId ?? "", $0) }) { $1 }
        var report = plan.report
        report.dryRun = false
        report.count = 0
        var canceled: [Candidate] = []
        // The batches are half as large if there are partners, because each job can add its partner to the request.
        for batch in plan.open.batches(of: JobCancellation.batchSize / (plan.partners.isEmpty ? 1 : 2)).reversed() {
            let all: [Candidate] = batch + batch.compactMap { $0.confirmation.flatMap { plan.partners[$0] } }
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
        if let note = await reportOutcomes(of: plan.canceledEarlier + canceled, retries: retries) {
            report.notes.append(note)
        }
        return report
    }

    /// Publishes a `rejected` outcome for each job. Returns a note for the user if the journeys do not show the outcomes yet.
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
                // Dates the outcome after the last failure, even if the worker's clock is ahead, because it must be the last one.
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

    /// Whether the order service has stored the job's `rejected` outcome. If the event has no journey, this reads the
    /// journey of its order, because the outcome of an order's timer is only there.
    private func isInJourney(_ job: Candidate) async -> Bool {
        var journey: Journey? = try? await client.eventWithJourney(job.id)?.journey
        if journey == nil, let order = UUIDv7(job.subject) { journey = try? await client.order(order)?.journey }
        return journey?.entries.contains { $0.service == service && $0.eventId == job.id && $0.state == .rejected }
            == true
    }
}
