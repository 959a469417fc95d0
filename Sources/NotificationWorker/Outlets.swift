import ServiceKit

/// A transport with its circuit breaker and its limits.
struct Outlet: Sendable {
    var transport: any Transport
    let breaker: CircuitBreaker
    var rates: [RateLimit] = []
    /// Nil if the transport has no server.
    var connections: Int?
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

    /// True if all messages go to the log without a rate limit. No message of a batch can then wait, fail or lack an address.
    var takesBatches: Bool { [email, sms].allSatisfy { $0.transport is LogTransport && $0.rates.isEmpty } }

    /// Nil if no transport has a server and no rate limit is set.
    var limits: CallLimits? {
        let outlets: [Outlet] = email.breaker === sms.breaker ? [email] : [email, sms]
        let connections: Int = outlets.compactMap(\.connections).reduce(0, +)
        // A server's timeout is minutes, so this is the time of a slow one that still works.
        if connections > 0 {
            // Each server needs spare events; `CallLimits` adds those of the first.
            let spare: Int = (outlets.count(where: { $0.connections != nil }) - 1) * CallLimits.spareEvents
            return CallLimits(
                connections: email.connections == nil ? nil : connections + spare,
                rates: email.rates,
                duration: .seconds(5)
            )
        }
        return email.rates.isEmpty ? nil : CallLimits(rates: email.rates, duration: .seconds(1))
    }
}

extension Outlets {
    init(_ settings: NotificationSettings, worker: WorkerSetup) throws(StartError) {
        func outlet(_ name: String, _ transport: any Transport, connections: Int? = nil) -> Outlet {
            let breaker = worker.circuitBreaker(name, policy: settings.breaker, addsHealthCheck: false)
            if let connections { breaker.limitConnections(to: connections, setting: "\(name).connections") }
            let rates: [RateLimit?] = [
                settings.rate.map { RateLimit("notification.rate", perSecond: $0, scope: .process) },
                settings.totalRate.map { worker.rateLimit(name, perSecond: $0) },
            ]
            return Outlet(
                transport: transport,
                breaker: breaker,
                rates: rates.compactMap(\.self),
                connections: connections
            )
        }
        let log = outlet("log", LogTransport())
        var sms = log
        sms.transport = LogTransport(successNote: "Text message written to the log")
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
        switch (settings.transport, settings.transport == .smtp ? MailTransport(settings.smtp) : nil) {
        case (.file, _):
            let file = try FileTransport(directory: settings.directory, sender: sender)
            self.init(email: outlet("file", file), sms: sms)
        case (.smtp, let server?):
            let transport = SMTPTransport(server: server, sender: sender)
            self.init(email: outlet("smtp", transport, connections: settings.smtp.connections), sms: sms)
        case (.webhook, _), (.sms, _): self.init(email: sms, sms: sms)
        case (.log, _), (.smtp, nil): self.init(email: log, sms: sms)
        }
        guard sms.connections != nil, email.breaker !== sms.breaker else { return }
        for outlet in [email, sms] { outlet.breaker.shareHandlersDuringOutages() }
    }
}
