import FoundationEssentials
import SMTP
import ServiceKit

/// The settings of this service.
struct NotificationSettings: Sendable {
    /// The transport for emails; `webhook` and `sms` make every message a text message.
    enum EmailTransport: String, CaseIterable, Sendable {
        case log, file, smtp, webhook, sms
    }

    /// The transport for messages to customers with the channel `sms`.
    enum SMSTransport: String, CaseIterable, Sendable {
        case log, webhook
    }

    var transport: EmailTransport
    var smsTransport: SMSTransport
    var directory: String
    var sender: Mailbox?
    var shop: Shop
    var templates: String
    var language: String
    /// Messages per second through each transport; nil if unlimited.
    var rate: Double?
    /// The same for all workers together.
    var totalRate: Double?
    var confirm: ConfirmationChoice.Trigger
    var customers: String
    var breaker: BreakerPolicy

    var smtpServer: SMTPServer?
    var smtpTimeout: Duration
    var smtpReplyTimeout: Duration
    var smtpConnections: Int

    var webhookURL: String?
    var webhookSecret: String?
    var webhookTimeout: Duration
    var webhookConnections: Int

    /// Whether every message is a text message.
    var onlySMS: Bool { transport == .webhook || transport == .sms }
    var usesWebhook: Bool { onlySMS || smsTransport == .webhook }

    private static let timeouts: ClosedRange<Duration> = .milliseconds(100) ... .seconds(45)

    init(reading reader: inout SettingsReader) {
        transport = reader.choice("notification.transport", default: .log, "transport for emails")
        smsTransport = reader.choice("notification.sms.transport", default: .log, "transport for text messages")
        directory = reader.text("notification.directory", default: ".run/mail", "maildir for the file transport")
        shop = Shop(reading: &reader)
        sender = Self.readSender(&reader, shopName: shop.values["name"])
        templates = reader.configurationPath(
            "notification.templates",
            default: Templates.defaultDirectory,
            "directory of the templates"
        )
        language = reader.text(
            "notification.language",
            default: "en",
            "language of customers whose own is unknown or has no templates"
        )
        rate = reader.rate("notification.rate", upTo: 10_000, "messages per second through each transport")
        totalRate = reader.rate("notification.rate.total", upTo: 10_000, "the same for all workers together")
        confirm = reader.choice("notification.confirm", default: .created, "event that causes the confirmation")
        customers = reader.configurationPath(
            "customers.file",
            default: CustomerDirectory.defaultFile,
            "customers: user_id,name,email,phone,channel,language"
        )
        breaker = Self.readBreaker(&reader)

        let timeouts = Self.timeouts
        let standard = Duration.seconds(30)
        smtpTimeout = reader.duration("smtp.timeout", in: timeouts, default: standard, "timeout for sending one email")
        // RFC 5321, section 4.5.3.2.6, recommends 10 minutes, because a client that stops waiting causes a duplicate.
        smtpReplyTimeout = reader.duration(
            "smtp.reply.timeout",
            in: .milliseconds(100) ... .seconds(600),
            default: smtpTimeout < standard ? smtpTimeout : .seconds(300),
            "timeout for the server's reply after the whole email was sent"
        )
        smtpConnections = reader.integer("smtp.connections", in: 1...64, default: 4, "emails sent at the same time")
        webhookTimeout = reader.duration(
            "webhook.timeout",
            in: timeouts,
            default: .seconds(15),
            "timeout for one request"
        )
        webhookConnections = reader.integer("webhook.connections", in: 1...64, default: 4, "concurrent requests")
        smtpServer = Self.readServer(&reader)
        if transport == .smtp, smtpServer == nil {
            reader.refuse("smtp.url", because: "must be set for the transport smtp")
        }

        webhookURL = reader.url("webhook.url", "URL that receives the text messages")
        webhookSecret = reader.optional("webhook.secret", isSecret: true, "HMAC key for the header X-Signature") { $0 }
        for (key, value) in [("webhook.url", webhookURL), ("webhook.secret", webhookSecret)]
        where usesWebhook && value == nil {
            reader.refuse(key, because: "must be set for the transport webhook")
        }
    }

    private static func readSender(_ reader: inout SettingsReader, shopName: String?) -> Mailbox? {
        let standard = "Orders <orders@localhost>"
        var unset: Mailbox? = Mailbox(standard)
        if let shopName { unset?.name = shopName }
        return reader.value("notification.from", default: unset, shownAs: standard, "sender of the emails") {
            text throws(InvalidValue) in
            guard var sender = Mailbox(text) else { throw InvalidValue("must be an address, or Name <address>") }
            if sender.name.isEmpty { sender.name = shopName ?? "" }
            return sender
        }
    }

    private static func readBreaker(_ reader: inout SettingsReader) -> BreakerPolicy {
        let policy = BreakerPolicy()
        return BreakerPolicy(
            failures: reader.integer(
                "breaker.failures",
                in: 1...1_000,
                default: policy.failures,
                "consecutive failures of a transport after which its messages wait"
            ),
            pause: reader.duration(
                "breaker.pause",
                in: .milliseconds(100) ... .seconds(600),
                default: policy.pause,
                "time after which a waiting message is sent as a test; it doubles after each failure"
            ),
            maxPause: reader.duration(
                "breaker.limit",
                in: .milliseconds(100) ... .seconds(900),
                default: policy.maxPause,
                "maximum pause"
            )
        )
    }

    private static func readServer(_ reader: inout SettingsReader) -> SMTPServer? {
        var server = reader.optional(
            "smtp.url",
            isSecret: true,
            "mail server, smtp://host:587 or smtps://host:465"
        ) {
            text throws(InvalidValue) in
            guard let server = SMTPServer(url: text) else {
                throw InvalidValue(
                    "must be smtp://[user:password@]host[:port][/name for EHLO] or smtps://…, or none; "
                        + "percent-encode % in user and password (%25), and : in the user (%3A)"
                )
            }
            return server
        }
        let startTLS: SMTPServer.StartTLS = reader.choice(
            "smtp.tls",
            default: .required,
            "STARTTLS for smtp://"
        )
        let authorities = reader.file("smtp.ca.file", shownAs: "system", "PEM file of trusted CA certificates")
        if let authorities, !FileManager.default.isReadableFile(atPath: authorities) {
            reader.refuse("smtp.ca.file", because: "must be a readable file")
        }
        let connectTimeout = reader.duration(
            "smtp.connect.timeout",
            in: timeouts,
            default: .seconds(10),
            "timeout for a connection, including TLS and login"
        )
        server?.startTLS = startTLS
        server?.authorities = authorities
        server?.connectTimeout = connectTimeout
        // Another worker may be waiting for one of the few connections that the server permits.
        server?.idleTimeout = .seconds(2)
        let user = reader.optional("smtp.user", "user of the mail server", parse: SettingsReader.line)
        let password = reader.optional(
            "smtp.password",
            isSecret: true,
            "password of smtp.user",
            parse: SettingsReader.line
        )
        if let user, let password {
            if server?.login != nil {
                reader.refuse("smtp.user", because: "smtp.url already contains a login")
            }
            server?.login = (user, password)
        } else if user != nil || password != nil {
            reader.refuse("smtp.user", because: "must be set together with smtp.password")
        }
        if let server, server.login != nil, !server.isSMTPS, server.startTLS == .opportunistic {
            let rule =
                "opportunistic would send the login unencrypted if an attacker removed STARTTLS; use required"
            reader.refuse("smtp.tls", because: rule)
        }
        return server
    }
}
