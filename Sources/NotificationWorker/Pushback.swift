import Logging
import OrderEvents
import ServiceKit
import ServiceLifecycle
import Synchronization

/// Finds out whether a refusal concerns the message or the server, by what happens to other messages.
///
/// Codes do not show that: `554` is a reply to spam and to a blocked account. So a refused message takes one connection
/// out of use, and waits for the responses to others:
///
/// | Other messages are | This one is then | Cause | Result |
/// | --- | --- | --- | --- |
/// | accepted | accepted | Too many at a time | The connection stays out of use for 10 s |
/// | accepted | refused again | The message | A retry or a dead letter |
/// | refused | | The server | The circuit breaker opens |
/// | not sent for 6 s | | Unknown | A retry |
///
/// Only the second and the last row use up an attempt. `MailPushbackTests` and `NotificationWebhookTests` cover the rows.
final class Pushback: Sendable {
    private enum Cause {
        case load, message, server, unknown
    }

    let connections: ConnectionLimit
    private let transport: String
    private let shared: SharedResponses
    private let logger: Logger
    private let history: Mutex<SendHistory> = Mutex(SendHistory())
    private let waitingForOthers: Atomic<Int> = Atomic(0)
    private let hasWarned: Atomic<Bool> = Atomic(false)

    /// - Parameter transport: `smtp` or `webhook`.
    init(transport: String, connections: Int, database: Database, logger: Logger) {
        self.connections = ConnectionLimit(connections)
        self.transport = transport
        shared = SharedResponses(transport: transport, database: database)
        self.logger = logger
    }

    /// Repeats the attempt to send the message about an event until it succeeds, or a refusal has a known cause.
    ///
    /// - Parameter attempt: Receives the time until which it may wait, and sends with ``observe(_:to:_:)``.
    func run(
        _ eventID: String,
        behind breaker: CircuitBreaker,
        _ attempt: (ContinuousClock.Instant) async throws -> SendResult
    ) async rethrows -> HandlerResult {
        var cause: Cause?
        var mayConcernMessage = false
        var limit: ContinuousClock.Instant?
        history.withLock { $0.enter(eventID) }
        defer {
            history.withLock { $0.leave(eventID) }
            connections.restore(for: eventID, after: cause == .load ? .seconds(10) : .zero)
        }
        while true {
            var mustRepeat = false
            let result = try await breaker.run(probesLast: refusedMessage(eventID) != nil) { deadline in
                let (isProbe, deadline) = (breaker.outage != nil, limit ?? deadline)
                limit = deadline
                let result = try await attempt(deadline)
                guard case .failed(let error) = result, error.isRefusal else { return result.attempt }
                let found = await findCause(of: error, about: eventID, isProbe: isProbe, until: deadline)
                (cause, mayConcernMessage) = (found, error.kind != .unavailable)
                if found != .load { connections.restore(for: eventID) }
                let later = HandlerResult.postpone(error.reason, after: error.retryAfter ?? .seconds(1))
                mustRepeat = (found == .load || found == .server) && error.retryAfter == nil && .now < deadline
                switch found {
                case .load: return .serverWorks(later)
                case .server:
                    return .serverFailed(later, reason: error.reason, retryAfter: error.retryAfter, mayWait: false)
                case .message where error.kind == .rejected:
                    history.withLock { $0.refusedMessages[eventID] = nil }
                    return .inconclusive(.deadLetter(error.reason))
                case .message, .unknown: return .inconclusive(.retry(error.reason, after: error.retryAfter))
                }
            }
            // Refused messages make room while the breaker is open, so that those behind them can become the probe.
            guard mustRepeat, !mayConcernMessage || breaker.outage == nil else { return result }
        }
    }

    /// A refused message comes before the others, so that the server is still in the state in which it accepted one.
    func acquireConnection(for eventID: String, until deadline: ContinuousClock.Instant) async -> HandlerResult? {
        await connections.acquire(isUrgent: refusedMessage(eventID) != nil, until: deadline)
    }

    /// Sends a message, and records the response.
    func observe(_ eventID: String, to recipient: String, _ send: () async -> TransportError?) async -> TransportError?
    {
        let attempt = history.withLock { $0.begin() }
        if let error = await send() {
            let wasConcurrent = history.withLock { history in
                history.failed(attempt, of: eventID, to: recipient, with: error)
                return history.wasConcurrent(attempt)
            }
            if error.isRefusal, wasConcurrent { connections.withhold(for: eventID) }
            return error
        }
        let earlier = history.withLock { $0.accepted(attempt, of: eventID) }
        if let earlier, earlier.wasConcurrent, !earlier.wasInOutage { warnAboutLoad(earlier.refusal.reason) }
        return nil
    }

    /// Lets the other instances know that the server accepts messages.
    func shareAcceptance() async {
        await shared.recordAcceptance()
    }

    private func findCause(
        of error: TransportError,
        about eventID: String,
        isProbe: Bool,
        until deadline: ContinuousClock.Instant
    ) async -> Cause {
        let refusedAt = Timestamp.now
        guard let refused = refusedMessage(eventID) else { return .load }
        if refused.isCause { return .message }
        if !isProbe, await waitForAcceptance(since: refused, atLeast: .seconds(1), until: deadline) { return .load }
        if !refused.isLikelyCause { await shared.recordRefusal(of: refused.recipient) }
        // Orders may arrive one by one, and other instances may still be waiting for their responses.
        var rounds = isProbe || refused.wasUnexplained ? 0 : 5
        while true {
            if !isProbe, refused.isLikelyCause, error.kind == .rejected,
                history.withLock({ !$0.refusesEverything && !$0.othersFollow })
            {
                return .message
            }
            if let acceptedAt = await shared.recentElsewhere() {
                if acceptedAt > refusedAt, error.kind != .rejected { warnAboutLoad(error.reason) }
                if !isProbe { await waitForOtherInstances(eventID, since: refused, until: deadline) }
                return .load
            }
            var isOutage =
                error.kind == .unavailable && refused.isolatedRefusals == 0 || history.withLock { $0.refusesEverything }
            if !isOutage { isOutage = await shared.refusedRecipients() >= SendHistory.outageRecipients }
            if isOutage {
                history.withLock { $0.refusedMessages[eventID]?.wasInOutage = true }
                return .server
            }
            guard rounds > 0 else {
                history.withLock { $0.refusedMessages[eventID]?.wasUnexplained = true }
                return .unknown
            }
            rounds -= 1
            if await waitForAcceptance(since: refused, atLeast: .seconds(1), until: deadline) { return .load }
        }
    }

    /// The other instances use all that the server permits, which ends when their work does.
    private func waitForOtherInstances(
        _ eventID: String,
        since refused: SendHistory.RefusedMessage,
        until deadline: ContinuousClock.Instant
    ) async {
        connections.restore(for: eventID)
        // Together, the messages that wait here try about once per second.
        let count = waitingForOthers.add(1, ordering: .relaxed).newValue
        defer { waitingForOthers.subtract(1, ordering: .relaxed) }
        let pause = Duration.seconds(Double.random(in: 0..<2) * Double(count))
        _ = await waitForAcceptance(since: refused, atLeast: pause, until: deadline)
    }

    /// Returns false if no other message was accepted in this time, or in the attempts that may still show the cause.
    ///
    /// If the event cannot wait any longer, the result is true, so that the refusal does not count.
    private func waitForAcceptance(
        since refused: SendHistory.RefusedMessage,
        atLeast duration: Duration,
        until deadline: ContinuousClock.Instant
    ) async -> Bool {
        let end = ContinuousClock.now + duration
        while .now < deadline, !Task.isShuttingDownGracefully, !Task.isCancelled {
            let (isAccepted, awaitsResponses) = history.withLock {
                ($0.hasAcceptance(since: refused), $0.awaitsResponses(for: refused))
            }
            if isAccepted || (!awaitsResponses && .now >= end) { return isAccepted }
            try? await Task.sleep(for: .milliseconds(20))
        }
        return true
    }

    private func refusedMessage(_ eventID: String) -> SendHistory.RefusedMessage? {
        history.withLock { $0.refusedMessages[eventID] }
    }

    private func warnAboutLoad(_ reason: String) {
        guard !hasWarned.exchange(true, ordering: .relaxed) else { return }
        logger.warning(
            "The server refuses some concurrent messages: sending fewer at a time",
            metadata: [
                "error": "\(reason)",
                "remedy":
                    "lower \(transport).connections (\(connections.maximum) per worker) or the number of workers",
            ]
        )
    }
}
