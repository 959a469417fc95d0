import SMTP
import ServiceKit
import ServiceLifecycle
import Synchronization

/// A transport with its circuit breaker and its limits.
struct Outlet: Sendable {
    let transport: any Transport
    let breaker: CircuitBreaker
    let rate: SendRateLimiter?
    var connections: ConnectionLimit?
}

/// The outlet of each channel; both may be the same.
struct Outlets: Sendable {
    let email: Outlet
    let sms: Outlet

    subscript(channel: Message.Channel) -> Outlet { channel == .email ? email : sms }

    var health: HealthCheck {
        let unavailable = Set([email, sms].map(\.breaker).filter { $0.outage != nil }.map(\.name)).sorted()
        return unavailable.isEmpty
            ? .ok : .failing("messages are waiting for unavailable transports: \(unavailable.joined(separator: ", "))")
    }
}

extension Outlets {
    init(_ settings: NotificationSettings, worker: WorkerSetup) throws(StartError) {
        func outlet(_ name: String, _ transport: any Transport, connections: Int? = nil) -> Outlet {
            Outlet(
                transport: transport,
                breaker: worker.circuitBreaker(name, policy: settings.breaker, addsHealthCheck: false),
                rate: settings.rate.map(SendRateLimiter.init(perSecond:)),
                connections: connections.map(ConnectionLimit.init)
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
            let transport = SMTPTransport(client: client, sender: sender, timeout: settings.smtpTimeout)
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
