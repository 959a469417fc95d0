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
/// A message is sent twice only if the program crashes, or its database fails, between the last steps, or if the server
/// does not respond after it has received the message. Both copies have the same id: the email's `Message-ID`, the
/// webhook's `Idempotency-Key`, the name of the file.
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
        /// `repeated` messages are also `sent` or `failed`; the event of a `duplicate` was handled before.
        case sent, repeated, duplicate, failed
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

    func notify(about event: CustomerEvent, eventID: String) async -> HandlerResult {
        await databaseGuard.run { try await handle(event, eventID: eventID) }
    }

    private func handle(_ event: CustomerEvent, eventID: String) async throws -> HandlerResult {
        if let result = try await choice.skip(eventID, event) {
            count(.skipped)
            return result
        }
        if let reason = event.reasonForNoMessage { return try await skip(event, eventID: eventID, because: reason) }
        // The currency is part of the text.
        guard event.order.currency.isCurrencyCode else {
            return .deadLetter("currency must be three capital letters")
        }
        let message = composer.message(about: event, eventID: eventID)
        let outlet = outlets[message.channel]
        if message.address == nil, message.customerID == nil || outlet.transport.needsAddress {
            switch try await claim(eventID, for: event) {
            case .granted(let claim): return try await finishWithoutAddress(message, claim)
            case .refused(let result): return result
            }
        }
        return try await outlet.run(eventID) {
            try await attempt(message, about: event, through: outlet, until: $0)
        }
    }

    private func attempt(
        _ message: Message,
        about event: CustomerEvent,
        through outlet: Outlet,
        until deadline: ContinuousClock.Instant
    ) async throws -> SendResult {
        let isProbe = outlet.breaker.outage != nil
        if Task.isShuttingDownGracefully { return .finished(.inconclusive(.release)) }
        let connection: ConnectionSlot? = outlet.pushback.map { ConnectionSlot($0, message.eventID, until: deadline) }
        if let result = await connection?.acquire() { return .finished(.inconclusive(result)) }
        defer { connection?.release() }
        // If the breaker has opened during the wait, the event waits for the breaker.
        if !isProbe, let outage = outlet.breaker.outage {
            return .finished(.serverFailed(.postpone(outage, after: .seconds(1)), reason: outage))
        }
        if let result = await outlet.rate?.wait(until: deadline) { return .finished(.inconclusive(result)) }
        if let result = await outlet.totalRate?.wait(until: deadline) { return .finished(.inconclusive(result)) }
        switch try await claim(message.eventID, for: event, holding: connection) {
        case .granted(let claim) where Task.isShuttingDownGracefully:
            try await claims.release(claim, mayHaveBeenSent: false)
            return .finished(.inconclusive(.release))
        case .granted(let claim): return await send(message, claim, through: outlet, holding: connection)
        case .refused(let result): return .finished(.inconclusive(result))
        }
    }

    private func skip(_ event: CustomerEvent, eventID: String, because reason: String) async throws -> HandlerResult {
        switch try await claim(eventID, for: event) {
        case .refused(let result): return result
        case .granted(let claim):
            let result = HandlerResult.done("No message: \(reason)")
            try await claims.complete(claim, result)
            count(.skipped)
            return result
        }
    }

    private enum Permission {
        case granted(NotificationClaims.Claim)
        case refused(HandlerResult)
    }

    /// Other messages can use the connection while this one waits for another message about its order.
    private func claim(
        _ eventID: String,
        for event: CustomerEvent,
        holding connection: ConnectionSlot? = nil
    ) async throws -> Permission {
        var claimResult = try await claims.claim(eventID, for: event)
        // The other delivery of this event, or the confirmation of this order, is usually finished within a second.
        for milliseconds in [50, 200, 750] {
            guard case .claimedElsewhere = claimResult else { break }
            connection?.release()
            try? await Task.sleep(for: .milliseconds(milliseconds))
            if let result = await connection?.acquire() { return .refused(result) }
            claimResult = try await claims.claim(eventID, for: event)
        }
        switch claimResult {
        case .granted(let claim): return .granted(claim)
        case .handled(let result):
            count(.duplicate)
            return .refused(result)
        case .superseded(let result):
            count(.skipped)
            return .refused(result)
        case .claimedElsewhere(let remaining):
            return .refused(.postpone("a message about this order is being sent", after: remaining))
        }
    }

    /// An operator can add a customer's address to the directory and replay the event, but not a guest's.
    private func finishWithoutAddress(
        _ message: Message,
        _ claim: NotificationClaims.Claim
    ) async throws -> HandlerResult {
        let address = message.channel == .email ? "email address" : "telephone number"
        guard message.customerID == nil else {
            try await claims.release(claim, mayHaveBeenSent: false)
            count(.failed)
            return .deadLetter("no \(address): neither the order nor the customer directory has one")
        }
        let result = HandlerResult.done("No message: the guest gave no \(address)")
        try await claims.complete(claim, result)
        count(.skipped)
        return result
    }

    private func send(
        _ message: Message,
        _ claim: NotificationClaims.Claim,
        through outlet: Outlet,
        holding connection: ConnectionSlot?
    ) async -> SendResult {
        if claim.isRepeat {
            count(.repeated)
            let metadata: Logger.Metadata = ["event_id": "\(message.eventID)"]
            logger.warning("Sending a message that may have been sent before", metadata: metadata)
        }

        let (claim, error) = await deliver(message, claim, through: outlet)
        if let error { return await release(claim, after: error) }
        connection?.release()
        CrashPoint.reached(.messageSent)
        count(.sent)
        logger.announce(message.announcement)
        // With the transport `log`, this line is the message, so it must be written before the receipt. After the
        // yield, one system call writes the lines of all events that have reached this point.
        await Task.yield()
        Logger.flush()

        let result = HandlerResult.done(outlet.transport.successNote)
        do {
            try await claims.complete(claim, result)
        } catch {
            // This uses up an attempt, because the message is sent again each time.
            return .finished(.serverWorks(.retry("\(error)")))
        }
        CrashPoint.reached(.effectCommitted)
        await outlet.pushback?.shareAcceptance()
        return .finished(.serverWorks(result))
    }

    /// Renews the claim while a server has not responded, and returns its current form.
    private func deliver(
        _ message: Message,
        _ claim: NotificationClaims.Claim,
        through outlet: Outlet
    ) async -> (NotificationClaims.Claim, TransportError?) {
        guard let pushback = outlet.pushback else { return (claim, await trace(message, through: outlet.transport)) }
        return await withTaskGroup(of: NotificationClaims.Claim.self) { renewal in
            renewal.addTask { [claims] in await claims.keep(claim) }
            let error = await pushback.observe(message.eventID, to: message.address ?? "") {
                await trace(message, through: outlet.transport)
            }
            renewal.cancelAll()
            return (await renewal.next() ?? claim, error)
        }
    }

    /// Sends the message in a span, and returns the failure.
    private func trace(_ message: Message, through transport: any Transport) async -> TransportError? {
        // Only an event in a sampled trace has a context.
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

    private func release(_ claim: NotificationClaims.Claim, after error: TransportError) async -> SendResult {
        count(.failed)
        var claim = claim
        // After the drain timeout, the outcome says nothing about the server.
        if error.kind == .outcomeUnknown, !Task.isCancelled { claim.unknownOutcomes += 1 }
        let isLast = claim.unknownOutcomes > 1
        // An operator can replay the dead letter.
        if isLast { claim.unknownOutcomes = 0 }
        // If this fails, too, the claim expires.
        try? await claims.release(claim, mayHaveBeenSent: error.mayHaveBeenSent)
        if Task.isCancelled { return .finished(.inconclusive(.release)) }
        guard isLast else { return .failed(error) }
        let result = HandlerResult.deadLetter(
            "not sent a third time, because it may have arrived twice: \(error.reason)"
        )
        return .finished(.serverFailed(result, reason: error.reason, mayWait: false))
    }

    private func count(_ outcome: Outcome) {
        counters[outcome]?.increment()
    }
}

/// One event's place in the ``ConnectionLimit`` of a transport.
private final class ConnectionSlot {
    private let pushback: Pushback
    private let eventID: String
    private let deadline: ContinuousClock.Instant
    private var isHeld: Bool = false

    init(_ pushback: Pushback, _ eventID: String, until deadline: ContinuousClock.Instant) {
        self.pushback = pushback
        self.eventID = eventID
        self.deadline = deadline
    }

    /// Waits for a free connection; returns a result instead if the event should not wait for it.
    func acquire() async -> HandlerResult? {
        let result: HandlerResult? = await pushback.acquireConnection(for: eventID, until: deadline)
        isHeld = result == nil
        return result
    }

    /// May be called repeatedly.
    func release() {
        if isHeld { pushback.connections.release() }
        isHeld = false
    }
}
