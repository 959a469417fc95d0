import OrderEvents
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
