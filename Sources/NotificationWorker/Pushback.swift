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
/// | not sent | | Unknown | A retry |
///
/// Only the results with a retry use up an attempt. `MailPushbackTests` has a server for each row.
final class Pushback: Sendable {
    private enum Cause {
        case load, message, server, unknown
    }

    let connections: ConnectionLimit
    private let transport: String
    private let shared: SharedAcceptances
    private let logger: Logger
    private let history: Mutex<SendHistory> = Mutex(SendHistory())
    private let hasWarned: Atomic<Bool> = Atomic(false)

    /// - Parameter transport: `smtp` or `webhook`.
    init(transport: String, connections: Int, database: Database, logger: Logger) {
        self.connections = ConnectionLimit(connections)
        self.transport = transport
        shared = SharedAcceptances(transport: transport, database: database)
        self.logger = logger
    }

    /// Repeats the attempt to send the message about an event until it succeeds, or a refusal has a known cause.
    ///
    /// - Parameter attempt: Receives the time until which it may wait, and sends with ``observe(_:_:)``.
    func run(
        _ eventID: String,
        behind breaker: CircuitBreaker,
        _ attempt: (ContinuousClock.Instant) async throws -> SendResult
    ) async rethrows -> HandlerResult {
        var cause: Cause?
        var limit: ContinuousClock.Instant?
        defer { connections.restore(for: eventID, after: cause == .load ? .seconds(10) : .zero) }
        while true {
            var mustRepeat = false
            let result = try await breaker.run(probesLast: suspect(eventID) != nil) { deadline in
                let (isProbe, deadline) = (breaker.outage != nil, limit ?? deadline)
                limit = deadline
                let result = try await attempt(deadline)
                guard case .failed(let error) = result, error.isRefusal else { return result.attempt }
                let found = await findCause(of: error, about: eventID, isProbe: isProbe, until: deadline)
                cause = found
                if found != .load { connections.restore(for: eventID) }
                let later = HandlerResult.postpone(error.reason, after: error.retryAfter ?? .seconds(1))
                mustRepeat = (found == .load || found == .server) && error.retryAfter == nil && .now < deadline
                switch found {
                case .load: return .serverWorks(later)
                case .server:
                    return .serverFailed(later, reason: error.reason, retryAfter: error.retryAfter, mayWait: false)
                case .message where error.kind == .rejected:
                    history.withLock { $0.suspects[eventID] = nil }
                    return .inconclusive(.deadLetter(error.reason))
                case .message, .unknown: return .inconclusive(.retry(error.reason, after: error.retryAfter))
                }
            }
            guard mustRepeat else { return result }
        }
    }

    /// A refused message comes before the others, so that the server is still in the state in which it accepted one.
    func acquireConnection(for eventID: String, until deadline: ContinuousClock.Instant) async -> HandlerResult? {
        await connections.acquire(isUrgent: suspect(eventID) != nil, until: deadline)
    }

    /// Sends a message, and records the response.
    func observe(_ message: Message, _ send: () async -> TransportError?) async -> TransportError? {
        let (eventID, attempt) = (message.eventID, history.withLock { $0.begin() })
        if let error = await send() {
            let wasConcurrent = history.withLock { history in
                history.failed(attempt, of: eventID, to: message.address ?? "", with: error)
                return history.wasConcurrent(attempt)
            }
            if error.isRefusal, wasConcurrent { connections.withhold(for: eventID) }
            return error
        }
        let cleared = history.withLock { $0.accepted(attempt, of: eventID) }
        if let cleared, cleared.wasConcurrent, !cleared.wasInOutage { warnAboutLoad(cleared.refusal.reason) }
        return nil
    }

    /// Lets the other instances know that the server accepts messages.
    func shareAcceptance() async {
        await shared.record()
    }

    private func findCause(
        of error: TransportError,
        about eventID: String,
        isProbe: Bool,
        until deadline: ContinuousClock.Instant
    ) async -> Cause {
        let refusedAt = Timestamp.now
        guard let suspect = suspect(eventID) else { return .load }
        if suspect.isCause { return .message }
        if !isProbe {
            if await waitForAcceptance(since: suspect, atLeast: .seconds(1), until: deadline) { return .load }
            if suspect.isLikelyCause, error.kind == .rejected, !history.withLock({ $0.refusesEverything }) {
                return .message
            }
        }
        if let acceptedAt = await shared.recentElsewhere() {
            if acceptedAt > refusedAt, error.kind != .rejected { warnAboutLoad(error.reason) }
            // The other instances use all that the server permits, which ends when their work does.
            connections.restore(for: eventID)
            let pause = isProbe ? Duration.zero : .seconds(Double.random(in: 0..<3))
            _ = await waitForAcceptance(since: suspect, atLeast: pause, until: deadline)
            return .load
        }
        return history.withLock { history in
            guard history.refusesEverything || error.kind == .unavailable && suspect.strikes == 0 else {
                return .unknown
            }
            history.suspects[eventID]?.wasInOutage = true
            return .server
        }
    }

    /// Returns false if no other message was accepted in this time, or in the attempts that may still show the cause.
    ///
    /// If the event cannot wait any longer, the result is true, so that the refusal does not count.
    private func waitForAcceptance(
        since suspect: SendHistory.Suspect,
        atLeast duration: Duration,
        until deadline: ContinuousClock.Instant
    ) async -> Bool {
        let end = ContinuousClock.now + duration
        while .now < deadline, !Task.isShuttingDownGracefully, !Task.isCancelled {
            let (isAccepted, isOpen) = history.withLock {
                ($0.hasAcceptance(since: suspect), $0.awaitsResponses(for: suspect))
            }
            if isAccepted || (!isOpen && .now >= end) { return isAccepted }
            try? await Task.sleep(for: .milliseconds(20))
        }
        return true
    }

    private func suspect(_ eventID: String) -> SendHistory.Suspect? {
        history.withLock { $0.suspects[eventID] }
    }

    private func warnAboutLoad(_ reason: String) {
        guard !hasWarned.exchange(true, ordering: .relaxed) else { return }
        logger.warning(
            "The server refuses some concurrent messages: sending fewer at a time",
            metadata: [
                "error": "\(reason)",
                "remedy":
                    "lower \(transport).connections (\(connections.connections) per worker) or the number of workers",
            ]
        )
    }
}
