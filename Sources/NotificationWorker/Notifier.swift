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

    func notify(about event: CustomerEvent, _ context: EventContext) async -> HandlerReport {
        await waitingForDatabase {
            if let report = try await resultWithoutMessage(for: event, eventID: context.eventID) { return report }
            // The currency is checked, because it is inserted into the text of the message.
            guard event.order.currency.isCurrencyCode else {
                return HandlerReport(.deadLetter("currency must be three capital letters"))
            }
            let message = composer.message(about: event, eventID: context.eventID)
            let outlet = outlets[message.channel]
            if message.address == nil, message.customerID == nil || outlet.transport.needsAddress {
                return try await withClaim(message.eventID, for: event) { try await finishWithoutAddress(message, $0) }
            }
            return try await repeatWhileClaimed {
                try await send(message, about: event, context, through: outlet)
            } then: {
                await finish(message, $0, through: outlet)
            }
        }
    }

    /// The result of claiming an event, and of sending its message.
    private enum Progress {
        /// This worker holds the claim, and must complete or release it.
        case claimed(NotificationClaims.Claim)
        case claimedElsewhere(remaining: Duration)
        case ended(HandlerReport)
    }

    /// Claims the event and sends its message. Returns `claimed` if the server has accepted the message.
    private func send(
        _ message: Message,
        about event: CustomerEvent,
        _ context: EventContext,
        through outlet: Outlet
    ) async throws -> Progress {
        let released: CallOutcome<Progress> = .inconclusive(.ended(HandlerReport(.release)))
        return try await waitingForServer(outlet, context) {
            if Task.isStoppingOrPaused { return released }
            let progress: Progress = try await claim(message.eventID, for: event)
            guard case .claimed(let granted) = progress else { return .inconclusive(progress) }
            if Task.isStoppingOrPaused {
                try await claims.release(granted, mayHaveBeenSent: false)
                return released
            }
            let (claim, failure) = await deliver(message, granted, through: outlet)
            guard let failure else { return .accepted(.claimed(claim)) }
            count(.failed)
            // An error while releasing the claim is ignored, because the claim expires by itself.
            try? await claims.release(claim, mayHaveBeenSent: failure.mayHaveTakenEffect)
            // If the shutdown has canceled the call, the event returns to the queue, and the server is not counted as failing.
            return Task.isCancelled ? released : .failed(failure)
        }
    }

    /// Tries to claim the event. An event that has a receipt, or whose message is no longer needed, ends here instead.
    private func claim(_ eventID: String, for event: CustomerEvent) async throws -> Progress {
        switch try await claims.claim(eventID, for: event) {
        case .granted(let claim): return .claimed(claim)
        case .handled(let result):
            count(.duplicate)
            return .ended(HandlerReport(result))
        case .superseded(let result):
            count(.skipped)
            return .ended(HandlerReport(result))
        case .claimedElsewhere(let remaining): return .claimedElsewhere(remaining: remaining)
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

    /// Logs that the message was sent, and writes its receipt.
    private func finish(
        _ message: Message,
        _ claim: NotificationClaims.Claim,
        through outlet: Outlet
    ) async -> HandlerResult {
        CrashPoint.reached(.messageSent)
        count(.sent)
        logger.announce(message.announcement)
        // The log is flushed before the receipt is written, because with the transport `log`, the log line is the message.
        // Yielding first lets other events add their lines, so that one system call writes them all.
        await Task.yield()
        Logger.flush()

        let result = HandlerResult.done(outlet.transport.successNote)
        do {
            try await databaseGuard.record { try await claims.complete(claim, result) }
        } catch {
            // The receipt could not be written, so the next attempt sends the message again. The event is retried, not postponed,
            // because retries are limited in number, and so are the copies that the customer gets.
            return .retry("\(error)")
        }
        CrashPoint.reached(.effectCommitted)
        return result
    }

    private func count(_ outcome: Outcome) {
        counters[outcome]?.increment()
    }

    // MARK: - Outages, and claims of other workers

    /// Runs `work`. If the database is unavailable, this waits, and runs `work` again.
    private func waitingForDatabase(_ work: @Sendable () async throws -> HandlerReport) async -> HandlerReport {
        switch await databaseGuard.value(of: work) {
        case .returned(let report), .gaveUp(let report): report
        }
    }

    /// Runs `work`, which tries to take the claim. If another worker or task holds it, this pauses and tries again, up to three times.
    /// After that, the event is postponed.
    private func repeatWhileClaimed(
        _ work: () async throws -> Progress,
        then finish: (NotificationClaims.Claim) async throws -> HandlerResult
    ) async throws -> HandlerReport {
        var pauses: [Int] = [750, 200, 50]
        while true {
            switch try await work() {
            case .claimed(let claim): return HandlerReport(try await finish(claim))
            case .ended(let report): return report
            case .claimedElsewhere(let remaining):
                guard let pause = pauses.popLast() else {
                    return HandlerReport(.postpone("a message about this order is being sent", after: remaining))
                }
                try? await Task.sleep(for: .milliseconds(pause))
            }
        }
    }

    /// While the server is down, has no free connection or is at its rate limit, the circuit breaker delays the call.
    /// Nothing is claimed during that time, so another instance can send the message.
    private func waitingForServer(
        _ outlet: Outlet,
        _ context: EventContext,
        call: () async throws -> CallOutcome<Progress>
    ) async throws -> Progress {
        switch try await outlet.breaker.call(for: context, limits: outlet.rates, { _ in try await call() }) {
        case .returned(let progress): progress
        case .gaveUp(let report): .ended(await report.unlessCanceled(context, in: claims.database))
        }
    }

    // MARK: - Events without a message

    /// Finishes an event that needs no message, and returns nil for any other. For example, only one of `order.created` and
    /// `order.reserved` causes the confirmation, and a customer whose data was erased gets no message.
    private func resultWithoutMessage(for event: CustomerEvent, eventID: String) async throws -> HandlerReport? {
        if let result = try await choice.skip(eventID, event) {
            count(.skipped)
            return HandlerReport(result)
        }
        guard let reason = event.reasonForNoMessage else { return nil }
        return try await withClaim(eventID, for: event) { try await skip($0, because: reason) }
    }

    private func withClaim(
        _ eventID: String,
        for event: CustomerEvent,
        _ work: (NotificationClaims.Claim) async throws -> HandlerResult
    ) async throws -> HandlerReport {
        try await repeatWhileClaimed({ try await claim(eventID, for: event) }, then: work)
    }

    private func skip(_ claim: NotificationClaims.Claim, because reason: String) async throws -> HandlerResult {
        let result = HandlerResult.done(UnsentMessage.skipped.result(because: reason))
        try await claims.complete(claim, result)
        count(.skipped)
        return result
    }

    /// A customer's event becomes a dead letter, so that an operator can add the address to `customers.file` and replay it.
    /// A guest's event is skipped, because guests are not in that file.
    private func finishWithoutAddress(
        _ message: Message,
        _ claim: NotificationClaims.Claim
    ) async throws -> HandlerResult {
        let address = message.channel == .email ? "email address" : "telephone number"
        let note: String = composer.onlyEmail ? ", and text messages are not set up" : ""
        guard message.customerID == nil else {
            try await claims.release(claim, mayHaveBeenSent: false)
            count(.failed)
            return .deadLetter("no \(address): neither the order nor the customer directory has one\(note)")
        }
        return try await skip(claim, because: "the guest gave no \(address)\(note)")
    }
}
