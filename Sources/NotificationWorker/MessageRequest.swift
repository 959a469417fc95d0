import FoundationEssentials
import OrderEvents
import ServiceKit

/// What `orderctl message` asks for: an event from the log or an example, and the operator's choices.
struct MessageRequest: Sendable {
    let eventID: String
    let event: CustomerEvent
    let orderStatus: String?
    /// Distinguishes a further copy of a message from a repeated request.
    let key: String?
    let choices: MessageComposer.Choices

    init(_ body: [UInt8]) throws {
        var reader: FieldReader = try FieldReader(requestBody: body)
        func text(_ name: String) -> String? { reader.text(name, "must be text") { _ in true } }
        eventID = text("event_id") ?? ""
        orderStatus = text("order_status")
        key = text("key")
        choices = MessageComposer.Choices(
            channel: text("channel").flatMap(Message.Channel.init),
            language: text("language"),
            email: text("email")
        )
        let type: String? = text("type")
        let version: Int = Int(reader.integer("version", in: 1...2) ?? 1)
        var data: JSONWriter = JSONWriter()
        data.value(reader.value("data", isRequired: true, "must be the body of the event") { $0 } ?? JSONValue.null)
        try reader.finish()
        let json: [UInt8] = data.bytes
        do {
            switch type {
            case Order.Created.eventType: event = .created(try Order.Created(json: json, version: version))
            case Order.Rejected.eventType: event = .rejected(try Order.Rejected(json: json, version: version))
            case Order.Canceled.eventType: event = .canceled(try Order.Canceled(json: json, version: version))
            case Order.Shipped.eventType: event = .shipped(try Order.Shipped(json: json, version: version))
            default: throw HTTPProblem.invalid("type", "must be that of an event with a message")
            }
        } catch let error as UndecodableEvent {
            throw HTTPProblem.invalid("data", error.description)
        }
        guard event.order.currency.isCurrencyCode else { throw HTTPProblem.invalid("data", "has an invalid currency") }
    }

    /// Replaces the request in a file with its message, for `orderctl message render`. That command runs
    /// `notification-worker render <file>`, which needs neither a broker nor a database.
    static func render(file: String, with composer: MessageComposer) throws {
        let request: MessageRequest = try MessageRequest(Array(Data(contentsOf: URL(filePath: file))))
        let message: Message = composer.message(about: request.event, eventID: "", choices: request.choices)
        let json: [UInt8] = JSONWriter.object { writer in
            writer.member("language", message.language)
            writer.member("subject", message.channel == .email ? message.subject : nil)
            writer.member("text", message.text)
            writer.member("html", message.html)
        }
        try Data(json).write(to: URL(filePath: file))
    }
}
