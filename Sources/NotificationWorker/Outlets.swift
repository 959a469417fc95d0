import SMTP
import ServiceKit
import ServiceLifecycle
import Synchronization

/// A transport with its circuit breaker and its limits.
struct Outlet: Sendable {
    let transport: any Transport
    let breaker: CircuitBreaker
    let rate: SendRateLimiter?
    /// Shared by all workers.
    var totalRate: RateLimit?
    /// Nil if the transport has no server.
    var pushback: Pushback?

    /// Runs attempts to send the message about an event, as the breaker permits, until the event has a result.
    func run(
        _ eventID: String,
        _ attempt: (ContinuousClock.Instant) async throws -> SendResult
    ) async rethrows -> HandlerResult {
        if let pushback { return try await pushback.run(eventID, behind: breaker, attempt) }
        return try await breaker.run { try await attempt($0).attempt }
    }
}

/// The outlet of each channel; both may be the same.
struct Outlets: Sendable {
    let email: Outlet
    let sms: Outlet

    subscript(channel: Message.Channel) -> Outlet { channel == .email ? email : sms }

    var health: HealthCheck {
        let outages = [email.breaker, sms.breaker]
            .compactMap { breaker in breaker.outage.map { "\(breaker.name): \($0)" } }
        let unavailable = Set(outages).sorted()
        return unavailable.isEmpty
            ? .ok : .failing("messages are waiting for unavailable transports: \(unavailable.joined(separator: "; "))")
    }

    /// Enough events to keep the connections busy; nil if no transport has any.
    var usefulPrefetch: Int? {
        let outlets = email.breaker === sms.breaker ? [email] : [email, sms]
        let connections = outlets.compactMap { $0.pushback?.connections.maximum }.reduce(0, +)
        return connections > 0 ? max(16, 4 * connections) : nil
    }
}

extension Outlets {
    init(_ settings: NotificationSettings, worker: WorkerSetup) throws(StartError) {
        func outlet(_ name: String, _ transport: any Transport, connections: Int? = nil) -> Outlet {
            Outlet(
                transport: transport,
                breaker: worker.circuitBreaker(name, policy: settings.breaker, addsHealthCheck: false),
                rate: settings.rate.map(SendRateLimiter.init(perSecond:)),
                totalRate: settings.totalRate.map { worker.rateLimit(name, perSecond: $0) },
                pushback: connections.map {
                    Pushback(transport: name, connections: $0, database: worker.database, logger: worker.logger)
                }
            )
        }
        let log = outlet("log", LogTransport())
        var sms = log
        if let url = settings.webhookURL, let secret = settings.webhookSecret, settings.usesWebhook {
            let webhook = try WebhookTransport(
                url: url,
                secret: secret,
                templates: settings.templates,
                connections: settings.webhookConnections,
                timeout: settings.webhookTimeout
            )
            sms = outlet("webhook", webhook, connections: settings.webhookConnections)
        }
        guard let sender = settings.sender else {
            throw StartError(.settings, "notification.from: must be set")
        }
        switch (settings.transport, settings.smtpServer) {
        case (.file, _):
            let file = try FileTransport(directory: settings.directory, sender: sender)
            self.init(email: outlet("file", file), sms: sms)
        case (.smtp, let server?):
            let client = SMTPClient(server, connections: settings.smtpConnections)
            let transport = SMTPTransport(
                client: client,
                sender: sender,
                timeout: settings.smtpTimeout,
                replyTimeout: settings.smtpReplyTimeout
            )
            self.init(email: outlet("smtp", transport, connections: settings.smtpConnections), sms: sms)
        case (.webhook, _), (.sms, _): self.init(email: sms, sms: sms)
        case (.log, _), (.smtp, nil): self.init(email: log, sms: sms)
        }
    }
}

/// Spaces messages evenly, so that a server receives no more than `notification.rate` per second.
final class SendRateLimiter: Sendable {
    private let interval: Duration
    private let next = Mutex(ContinuousClock.now)

    init(perSecond: Double) {
        interval = .seconds(1) / perSecond
    }

    /// Waits until the next message may be sent; returns a result if the event should not wait for it.
    func wait(until deadline: ContinuousClock.Instant) async -> HandlerResult? {
        let now = ContinuousClock.now
        let turn: ContinuousClock.Instant? = next.withLock { next in
            let turn = max(next, now)
            guard turn <= max(deadline, now) else { return nil }
            next = turn.advanced(by: interval)
            return turn
        }
        guard let turn else { return .postpone("notification.rate delays this message", after: .seconds(60)) }
        guard turn > now else { return nil }
        do {
            try await cancelWhenGracefulShutdown { try await Task.sleep(until: turn, clock: .continuous) }
            return nil
        } catch {
            return .release
        }
    }
}
