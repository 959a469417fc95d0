import OrderEvents
import SMTP
import ServiceKit

/// A message to a customer, ready to send. Its texts are rendered when a transport reads them.
final class Message: Sendable {
    enum Channel: String, CaseIterable, Sendable {
        case email, sms
    }

    /// At most one message is sent about each event.
    let eventID: String
    let orderID: String
    /// Nil for a guest.
    let customerID: String?
    let channel: Channel
    /// The email address or telephone number, if one is known; personal data, never logged.
    let address: String?
    /// The customer's name, if it is known; personal data, never logged.
    let name: String?
    /// The language of the text, such as `en`.
    let language: String
    /// Empty for a text message.
    var subject: String { render.subject() }
    var text: String { render.text() }
    /// The same text as HTML; nil for a text message.
    var html: String? { render.html() }
    let composedAt: Timestamp
    /// The log record after the message was sent, without personal data.
    let announcement: Announcement

    /// The event's id in a form for file names and headers.
    var safeID: String { Mail.safeID(eventID) }

    private let render: (subject: @Sendable () -> String, text: @Sendable () -> String, html: @Sendable () -> String?)

    init(
        eventID: String,
        orderID: String,
        customerID: String?,
        channel: Channel,
        address: String?,
        name: String?,
        language: String,
        subject: @autoclosure @escaping @Sendable () -> String,
        text: @autoclosure @escaping @Sendable () -> String,
        html: @autoclosure @escaping @Sendable () -> String?,
        composedAt: Timestamp,
        announcement: Announcement
    ) {
        (self.eventID, self.orderID, self.customerID) = (eventID, orderID, customerID)
        (self.channel, self.address, self.name, self.language) = (channel, address, name, language)
        (self.composedAt, self.announcement) = (composedAt, announcement)
        render = (subject, text, html)
    }
}

extension Mail {
    /// Returns nil if the customer's address is invalid.
    init?(_ message: Message, from sender: Mailbox) {
        // Domains below `invalid` do not exist (RFC 2606). Only emails that stay on this machine have such a recipient.
        let mailbox = message.customerID?.numericID.map { "user-\($0)" } ?? "user"
        guard let address = MailAddress(message.address ?? "\(mailbox)@customers.invalid") else { return nil }
        let name =
            message.address == nil ? "user \(message.customerID?.singleLine(limit: 255) ?? "")" : message.name ?? ""
        self.init(
            id: message.eventID,
            from: sender,
            to: Mailbox(name: name, address: address),
            subject: message.subject,
            text: message.text,
            html: message.html,
            at: message.composedAt
        )
    }
}
