import Logging
import OrderEvents
import ServiceKit

/// Chooses channel, address and language for each customer, and writes the message.
struct MessageComposer: Sendable {
    /// The log shows only the beginning of a longer message.
    private static let loggedLines: Int = 40

    var templates: Templates
    let customers: CustomerDirectory
    /// For customers whose language is unknown or has no templates.
    let defaultLanguage: String
    /// Whether every customer receives text messages.
    let onlySMS: Bool
    /// Whether customers without a channel receive a text message if they have only a telephone number.
    let usesSMS: Bool
    /// Whether every customer receives emails, because those are sent, while text messages would only be logged.
    var onlyEmail: Bool = false
    var shop: Shop = Shop()

    /// What an operator has chosen, instead of what the order and the customer directory contain.
    struct Choices: Sendable {
        var channel: Message.Channel?
        var language: String?
        var email: String?
    }

    func message(about event: CustomerEvent, eventID: String, choices: Choices = Choices()) -> Message {
        let order = event.order
        let customer = order.customerID.flatMap { customers[$0] }
        func given(_ text: String?) -> String? { text == "" ? nil : text }
        let name = given(order.name) ?? customer?.name
        let email = choices.email ?? given(order.email) ?? customer?.email
        let phone = given(order.phone) ?? customer?.phone
        let language = choices.language ?? given(order.language) ?? customer?.language ?? defaultLanguage
        let prefersSMS = email == nil && phone != nil && (usesSMS || order.customerID == nil)
        let preferred: Message.Channel = customer?.channel ?? (prefersSMS ? .sms : .email)
        let channel = choices.channel ?? (onlySMS ? .sms : onlyEmail ? .email : preferred)

        let template = templates.template(event.kind, channel, languages: [language, defaultLanguage])
        let values: @Sendable (TemplateValues.Destination) -> TemplateValues = { [shop] destination in
            TemplateValues(event: event, name: name, language: template.language, shop: shop, destination: destination)
        }
        return Message(
            eventID: eventID,
            orderID: order.id,
            customerID: order.customerID,
            channel: channel,
            address: channel == .email ? email : phone,
            name: name,
            language: template.language,
            subject: template.render(\.subject, values(.text)) ?? "",
            text: template.render(\.text, values(.text)) ?? "",
            html: template.render(\.html, values(.html)),
            composedAt: .now,
            announcement: Self.announcement(template, values(.log))
        )
    }

    private static func announcement(_ template: Templates.Template, _ values: TemplateValues) -> Announcement {
        let order = values.event.order
        let recipient = values.customerID.map { "user \($0)" } ?? "a guest"
        var fields: Logger.Metadata = [
            "order_id": "\(order.id)", "total": "\(order.total.decimalText)", "currency": "\(order.currency)",
        ]
        if let userID = order.customerID?.numericID {
            fields["user_id"] = .stringConvertible(userID)
        } else {
            fields["customer_id"] = values.customerID.map { .string($0) }
        }
        guard let subject = template.render(\.subject, values) else {
            return Announcement(
                "Text message sent",
                title: "📱 NOTIFICATION: Sending SMS to \(recipient)",
                lines: logLines(template, values),
                fields: fields
            )
        }
        fields["subject"] = .string(subject)
        return Announcement(
            "Email sent",
            title: "📧 NOTIFICATION: Sending email to \(recipient)",
            lines: ["Subject: \(subject)"] + logLines(template, values),
            fields: fields
        )
    }

    private static func logLines(_ template: Templates.Template, _ values: TemplateValues) -> [String] {
        let text = template.render(\.text, values) ?? ""
        let lines = "Message: \(text)".split(separator: "\n", omittingEmptySubsequences: false)
        let omitted = lines.count - loggedLines
        return lines.prefix(loggedLines).map(String.init) + (omitted > 0 ? ["… (+\(omitted))"] : [])
    }
}

extension MessageComposer {
    /// Reads the templates and the customer directory.
    init(_ settings: NotificationSettings, logger: Logger) throws {
        let templates = try Templates(directory: settings.templates, hasShop: !settings.shop.values.isEmpty)
        guard templates.supports(settings.language) else {
            let known = templates.languages.sorted().joined(separator: ", ")
            throw SettingsError(problems: ["notification.language: has no templates; available: \(known)"])
        }
        templates.warnings.forEach(logger.configurationWarning)
        let customers = try CustomerDirectory(
            file: settings.customers,
            columns: settings.customerColumns,
            languages: templates.languages
        )
        customers.warnings.forEach(logger.configurationWarning)
        self.init(
            templates: templates,
            customers: customers,
            defaultLanguage: settings.language,
            onlySMS: settings.onlySMS,
            usesSMS: settings.usesWebhook,
            onlyEmail: settings.transport == .smtp && !settings.usesWebhook,
            shop: settings.shop
        )
    }
}
