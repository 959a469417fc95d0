internal import OrderEvents
internal import SMTP
internal import Synchronization

/// Sends emails from an external handler through a mail server; see `WorkerSetup.mailer(_:)`.
public final class Mailer: Sendable {
    /// The mail server and the sender.
    public struct Settings: Sendable {
        let smtp: SMTPSettings
        let sender: Mailbox?

        /// Reads `smtp.from`, which `smtp.url` requires, and the same settings `smtp.*` as notification.
        public init(reading reader: inout SettingsReader) {
            smtp = SMTPSettings(reading: &reader)
            sender = reader.optional("smtp.from", "sender of the emails; required") { text throws(InvalidValue) in
                guard let sender = Mailbox(text) else { throw InvalidValue("must be an address, or Name <address>") }
                return sender
            }
            if smtp.server != nil, sender == nil { reader.refuseMissing("smtp.from") }
        }
    }

    /// An email that was sent in a `TestWorker`.
    public struct Email: Hashable, Sendable {
        /// The recipient's address.
        public let to: String
        /// The subject line.
        public let subject: String
        /// The plain text.
        public let text: String
        /// The same text as HTML.
        public let html: String?
    }

    /// Pass it to `onExternal`. It also limits the handlers that run at the same time to `smtp.connections`.
    public let breaker: CircuitBreaker
    /// Both can be nil only in a test without `smtp.url`.
    private let sender: Mailbox?
    private let transport: MailTransport?
    /// Nil outside of tests.
    private let record: Mutex<[Email]?>

    package var sent: [Email] { record.withLock { $0 ?? [] } }

    init(from sender: Mailbox?, _ settings: SMTPSettings, _ breaker: CircuitBreaker, records: Bool) {
        self.sender = sender
        self.breaker = breaker
        transport = MailTransport(settings)
        record = Mutex(records ? [] : nil)
        breaker.limitConnections(to: settings.connections, setting: "smtp.connections")
    }

    /// Returns when the mail server has accepted the email.
    ///
    /// Send one email per event, because a failure repeats the whole handler. If the server does not reply, the email is
    /// repeated once, with the same `Message-ID`. The handler's timeout also limits the wait for that reply.
    ///
    /// - Parameters:
    ///   - recipient: One address, without a name.
    ///   - subject: Any text; it cannot add a header.
    ///   - text: The plain text.
    ///   - html: The same text as HTML. Escape values in it with ``HTMLText``.
    /// - Throws: ``CallFailure``, which the handler passes on. An invalid or unknown address causes a dead letter.
    public func send(to recipient: String, subject: String, text: String, html: String? = nil) async throws(CallFailure)
    {
        let handler: HandlerCalls? = HandlerCalls.current
        try await HandlerCalls.report(ifInterrupted: .unknownOutcome) { () async throws(CallFailure) in
            guard let address = MailAddress(recipient) else { throw .invalidMailAddress }
            guard let transport, let sender else { return }
            // Other services may send emails about the same event.
            let id: String = [handler?.eventID ?? "\(UUIDv7.next())", recipient, subject].joined(separator: "\n")
            let to = Mailbox(address: address)
            let mail = Mail(id: id, from: sender, to: to, subject: subject, text: text, html: html, at: .now)
            try await transport.send(mail, by: handler?.deadline)
        }
        record.withLock { $0?.append(Email(to: recipient, subject: subject, text: text, html: html)) }
    }
}
