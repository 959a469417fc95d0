import CrashPoints
import Logging
import Metrics
import OrderEvents
import ServiceKit
import ServiceLifecycle
import Tracing

/// Sends the confirmation of an order, a message about its shipment, and at most one about its rejection or
/// cancellation.
///
/// ```text
/// compose ▶ wait for the breaker, a connection and the rate limit ▶ claim ▶ send ▶ announce ▶ write the receipt
/// ```
///
/// The *receipt* is a row that records that the event was handled. The *claim* is a row that keeps other workers from sending the
/// message for 60 s, and is renewed during the call. A worker takes the claim only after the waits, so that a waiting event can still
/// go to another worker. A failed call releases the claim. After a successful call, the receipt replaces the claim.
///
/// Each step works on a batch of events. A batch has more than one event only if all messages go to the log.
///
/// A message is sent twice only in these cases:
///
/// * The message was sent, but its receipt cannot be written, because the program crashes or its database is down for minutes.
/// * The server has received the message, but does not respond, or is a webhook and responds with `5xx`.
///
/// Both copies have the same id: an email's `Message-ID`, a webhook's `Idempotency-Key`, or with the transport `file`, the file's name.
final class Notifier: Sendable {
    private let composer: MessageComposer
    private let outlets: Outlets
    private let claims: NotificationClaims
    private let choice: ConfirmationChoice
    private let databaseGuard: DatabaseGuard
    private let logger: Logger
    private let counters: [Outcome: Counter]

    /// The label `outcome` of the metric `notification_mails_total`.
    private enum Outcome: String, CaseIterable {
        case sent
        /// The message was sent again, because the outcome of an earlier call is unknown. It also counts as `sent` or `failed`.
        case repeated
        /// Nothing was sent, because the event already has a receipt.
        case duplicate
        case failed
        /// No message was needed.
        case skipped
    }

    init(
        composer: MessageComposer,
        outlets: Outlets,
        claims: NotificationClaims,
        confirms trigger: ConfirmationChoice.Trigger = .created,
        databaseGuard: DatabaseGuard,
        logger: Logger,
        metrics: PrometheusRegistry
    ) {
        self.composer = composer
        self.outlets = outlets
        self.claims = claims
        choice = ConfirmationChoice(trigger, database: claims.database)
        self.databaseGuard = databaseGuard
        self.logger = logger
        counters = Outcome.allCases.reduce(into: [:]) { counters, outcome in
            counters[outcome] = metrics.counter(
                "notification_mails_total",
                help: "Emails and text messages by outcome.",
                labels: ["outcome": outcome.rawValue]
            )
        }
    }

    /// One event of a batch.
    private final class Job {
        let context: EventContext
        let event: CustomerEvent
        /// Nil until the event is composed.
        var action: Action?
        var progress: Progress = .unclaimed

        init(_ event: CustomerEvent, _ context: EventContext) {
            self.context = context
            self.event = event
        }

        var message: Message? { if case .send(let message) = action { message } else { nil } }
        var claim: NotificationClaims.Claim? { if case .claimed(let claim) = progress { claim } else { nil } }
        var report: HandlerReport? { if case .ended(let report) = progress { report } else { nil } }
    }

    /// What happens after the event is claimed.
    private enum Action {
        case send(Message)
        case skip(reason: String)
        case deadLetter(String)
    }

    private enum Progress {
        case unclaimed
        /// This worker holds the claim, and must complete or release it.
        case claimed(NotificationClaims.Claim)
        case claimedElsewhere(remaining: Duration)
        case ended(HandlerReport)
    }

    /// Returns a report for each event. If the database is unavailable, this waits, and begins again.
    func notify(about events: [CustomerEvent], _ contexts: [EventContext]) async -> [HandlerReport] {
        await databaseGuard.reports(ofBatch: events.count) {
            let jobs: [Job] = zip(events, contexts).map(Job.init)
            try await skipUnchosenConfirmations(among: jobs)
            for job in jobs where job.report == nil { compose(job) }
            // If another worker or task holds the claim, a single event tries again up to three times, and is then postponed.
            var pauses: [Int] = jobs.count == 1 ? [750, 200, 50] : []
            while true {
                try await send(jobs.filter { $0.report == nil })
                await finish(jobs)
                guard jobs[0].report == nil, let pause = pauses.popLast() else { break }
                try? await Task.sleep(for: .milliseconds(pause))
            }
            return jobs.map { job in
                guard case .claimedElsewhere(let remaining) = job.progress else {
                    return job.report ?? HandlerReport(.release)
                }
                return HandlerReport(.postpone("a message about this order is being sent", after: remaining))
                    .unlessInBatch(of: jobs.count)
            }
        }
    }

    // MARK: - Compose

    /// Only one of `order.created` and `order.reserved` causes the confirmation.
    private func skipUnchosenConfirmations(among all: [Job]) async throws {
        let jobs: [Job] = all.filter { choice.maySkip($0.event) }
        for (job, result) in zip(jobs, try await choice.skip(jobs.map { ($0.context.eventID, $0.event) })) {
            switch result {
            case .success(nil): break
            case .success(let result?): end(job, result, as: .skipped)
            case .failure(let error): job.progress = .ended(HandlerReport(failure: error, inBatchOf: jobs.count))
            }
        }
    }

    private func compose(_ job: Job) {
        // For example, a customer whose data was erased gets no message.
        if let reason = job.event.reasonForNoMessage {
            job.action = .skip(reason: reason)
        } else if job.event.order.currency.isCurrencyCode {
            job.action = action(for: composer.message(about: job.event, eventID: job.context.eventID))
        } else {
            // The currency is checked, because it is inserted into the text of the message.
            job.progress = .ended(HandlerReport(.deadLetter("currency must be three capital letters")))
        }
    }

    /// Without an address, a customer's event becomes a dead letter, so that an operator can add the address to `customers.file`
    /// and replay it. A guest's event is skipped, because guests are not in that file.
    private func action(for message: Message) -> Action {
        guard message.address == nil, message.customerID == nil || outlets[message.channel].transport.needsAddress
        else {
            return .send(message)
        }
        let address = message.channel == .email ? "email address" : "telephone number"
        let note: String = composer.onlyEmail ? ", and text messages are not set up" : ""
        return message.customerID == nil
            ? .skip(reason: "the guest gave no \(address)\(note)")
            : .deadLetter("no \(address): neither the order nor the customer directory has one\(note)")
    }

    // MARK: - Claim and send

    /// Claims the events and sends their messages. A job that still has its claim afterward has succeeded.
    ///
    /// While the server is down, has no free connection or is at its rate limit, the circuit breaker delays the call.
    /// Nothing is claimed during that time, so another instance can send the message.
    private func send(_ jobs: [Job]) async throws {
        guard let first = jobs.first(where: { $0.message != nil }), let channel = first.message?.channel else {
            return try await claim(jobs)
        }
        let outlet: Outlet = outlets[channel]
        let call: GuardedResult<Void> = try await outlet.breaker.call(for: first.context, limits: outlet.rates) { _ in
            try await claimAndDeliver(jobs)
        }
        guard case .gaveUp(let report) = call else { return }
        let last: HandlerReport = await report.unlessCanceled(first.context, in: claims.database)
        for job in jobs { job.progress = .ended(last.unlessInBatch(of: jobs.count)) }
    }

    private func claimAndDeliver(_ jobs: [Job]) async throws -> CallOutcome<Void> {
        let released: Progress = .ended(HandlerReport(.release))
        if !Task.isStoppingOrPaused { try await claim(jobs) }
        if Task.isStoppingOrPaused {
            try await claims.release(jobs.compactMap(\.claim), mayHaveBeenSent: false)
            for job in jobs where job.report == nil { job.progress = released }
            return .inconclusive(())
        }
        var outcome: CallOutcome<Void> = .inconclusive(())
        for job in jobs {
            guard let message = job.message, let granted = job.claim else { continue }
            let (claim, failure) = await deliver(message, granted, through: outlets[message.channel])
            job.progress = .claimed(claim)
            outcome = .accepted(())
            guard let failure else { continue }
            count(.failed)
            // An error while releasing the claim is ignored, because the claim expires by itself.
            try? await claims.release([claim], mayHaveBeenSent: failure.mayHaveTakenEffect)
            // If the shutdown has canceled the call, the event returns to the queue, and the server is not counted as failing.
            job.progress = Task.isCancelled ? released : .unclaimed
            return Task.isCancelled ? .inconclusive(()) : .failed(failure)
        }
        return outcome
    }

    /// Tries to claim the events. An event that has a receipt, or whose message is no longer needed, ends here instead.
    private func claim(_ jobs: [Job]) async throws {
        for (job, result) in zip(jobs, try await claims.claim(jobs.map { ($0.context.eventID, $0.event) })) {
            switch result {
            case .success(.granted(let claim)): job.progress = .claimed(claim)
            case .success(.handled(let result)): end(job, result, as: .duplicate)
            case .success(.superseded(let result)): end(job, result, as: .skipped)
            case .success(.claimedElsewhere(let remaining)): job.progress = .claimedElsewhere(remaining: remaining)
            case .failure(let error): job.progress = .ended(HandlerReport(failure: error, inBatchOf: jobs.count))
            }
        }
    }

    /// Sends the message, and renews the claim until the server responds. Returns the renewed claim, and the failure, if any.
    private func deliver(
        _ message: Message,
        _ claim: NotificationClaims.Claim,
        through outlet: Outlet
    ) async -> (NotificationClaims.Claim, CallFailure?) {
        if claim.isRepeat {
            count(.repeated)
            let metadata: Logger.Metadata = ["event_id": "\(message.eventID)"]
            logger.warning("Sending a message that may have been sent before", metadata: metadata)
        }
        guard outlet.connections != nil else { return (claim, await trace(message, through: outlet.transport)) }
        return await withTaskGroup(of: NotificationClaims.Claim.self) { renewal in
            renewal.addTask { [claims] in await claims.keep(claim) }
            let error = await trace(message, through: outlet.transport)
            renewal.cancelAll()
            return (await renewal.next() ?? claim, error)
        }
    }

    /// Sends the message inside a tracing span. Returns nil if it was sent.
    private func trace(_ message: Message, through transport: any Transport) async -> CallFailure? {
        // There is no span if the event's trace is not sampled, in which case the task has no `ServiceContext`.
        let span = ServiceContext.current == nil ? nil : startSpan("send \(message.channel)", ofKind: .client)
        defer { span?.end() }
        do {
            try await transport.send(message)
            return nil
        } catch {
            span?.setStatus(SpanStatus(code: .error, message: error.reason))
            return error
        }
    }

    // MARK: - Finish

    /// Logs the messages that were sent, and replaces the claims with receipts.
    private func finish(_ jobs: [Job]) async {
        var finished: [(job: Job, completion: NotificationClaims.Completion)] = []
        for job in jobs {
            guard let claim = job.claim, let action = job.action else { continue }
            switch action {
            case .send(let message):
                CrashPoint.reached(.messageSent)
                count(.sent)
                logger.announce(message.announcement)
                finished.append((job, (claim, .done(outlets[message.channel].transport.successNote))))
            case .skip(let reason):
                finished.append((job, (claim, .done(UnsentMessage.skipped.result(because: reason)))))
            case .deadLetter(let error):
                try? await claims.release([claim], mayHaveBeenSent: false)
                end(job, .deadLetter(error), as: .failed)
            }
        }
        guard !finished.isEmpty else { return }
        // The log is flushed before the receipts are written, because with the transport `log`, the log line is the message.
        // Yielding first lets other batches add their lines, so that one system call writes them all.
        await Task.yield()
        Logger.flush()
        let results: [Result<Void, any Error>]
        do {
            results = try await databaseGuard.record { try await claims.complete(finished.map(\.completion)) }
        } catch {
            results = finished.map { _ in .failure(error) }
        }
        for ((job, completion), result) in zip(finished, results) {
            switch result {
            case .success:
                CrashPoint.reached(.effectCommitted)
                if job.message == nil { count(.skipped) }
                job.progress = .ended(HandlerReport(completion.result))
            case .failure(let error) where job.message == nil: job.progress = .ended(HandlerReport(.failure(error)))
            // The receipt could not be written, so the next attempt sends the message again. The event is retried, not postponed,
            // because retries are limited in number, and so are the copies that the customer gets.
            case .failure(let error): job.progress = .ended(HandlerReport(.retry("\(error)")))
            }
        }
    }

    private func end(_ job: Job, _ result: HandlerResult, as outcome: Outcome) {
        count(outcome)
        job.progress = .ended(HandlerReport(result))
    }

    private func count(_ outcome: Outcome) {
        counters[outcome]?.increment()
    }
}
