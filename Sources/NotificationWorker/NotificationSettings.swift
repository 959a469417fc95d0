import DataFiles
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
    let hasDefaultTransport: Bool
    let hasDefaultSMSTransport: Bool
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
    var customerColumns: ColumnNames
    var breaker: BreakerPolicy

    var smtp: SMTPSettings

    var webhookURL: String?
    var webhookSecret: String?
    var webhookTimeout: Duration
    var webhookConnections: Int

    /// Whether every message is a text message.
    var onlySMS: Bool { transport == .webhook || transport == .sms }
    var usesWebhook: Bool { onlySMS || smsTransport == .webhook }

    init(reading reader: inout SettingsReader) {
        transport = reader.choice(
            "notification.transport",
            default: .log,
            "transport for emails, smtp if smtp.url is set"
        )
        smsTransport = reader.choice(
            "notification.sms.transport",
            default: .log,
            "transport for text messages, webhook if webhook.url is set"
        )
        hasDefaultTransport = !reader.isSet("notification.transport")
        hasDefaultSMSTransport = !reader.isSet("notification.sms.transport")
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
        customerColumns = ColumnNames(reading: &reader, key: "customers.columns", for: CustomerDirectory.layout)
        breaker = Self.readBreaker(&reader)

        smtp = SMTPSettings(reading: &reader)
        if hasDefaultTransport, smtp.server != nil { transport = .smtp }
        webhookTimeout = reader.duration(
            "webhook.timeout",
            in: .milliseconds(100) ... .seconds(45),
            default: .seconds(15),
            "timeout for one request"
        )
        webhookConnections = reader.integer("webhook.connections", in: 1...64, default: 4, "concurrent requests")
        if transport == .smtp, smtp.server == nil {
            reader.refuseMissing("smtp.url", because: "must be set for the transport smtp")
        }
        // Mail servers accept the default sender, and then discard the email or treat it as spam.
        if transport == .smtp, !reader.isSet("notification.from") {
            reader.refuseMissing("notification.from", because: "must be set to send emails over SMTP")
        }

        webhookURL = reader.url("webhook.url", "URL that receives the text messages")
        if hasDefaultSMSTransport, webhookURL != nil { smsTransport = .webhook }
        webhookSecret = reader.optional("webhook.secret", isSecret: true, "HMAC key for the header X-Signature") { $0 }
        for (key, value) in [("webhook.url", webhookURL), ("webhook.secret", webhookSecret)]
        where usesWebhook && value == nil {
            reader.refuseMissing(key, because: "must be set for the transport webhook")
        }
    }

    private static func readSender(_ reader: inout SettingsReader, shopName: String?) -> Mailbox? {
        let standard = "Orders <orders@localhost>"
        var unset: Mailbox? = Mailbox(standard)
        if let shopName { unset?.name = shopName }
        let help = "sender of the emails; required for the transport smtp"
        return reader.value("notification.from", default: unset, shownAs: standard, help) {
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
                "time after which a waiting message is sent as a test; it grows with each failure"
            ),
            maxPause: reader.duration(
                "breaker.limit",
                in: .milliseconds(100) ... .seconds(900),
                default: policy.maxPause,
                "maximum pause"
            )
        )
    }
}
