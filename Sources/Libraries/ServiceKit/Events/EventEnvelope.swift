package import OrderEvents
public import RabbitMQ

/// A received event with its attributes, headers and body.
///
/// Events are CloudEvents 1.0 in binary mode:
/// https://github.com/cloudevents/spec/blob/main/cloudevents/bindings/amqp-protocol-binding.md
///
/// The AMQP properties `message_id` and `type` count only if the message lacks the header of that attribute.
///
/// For a message in structured mode, the envelope has the properties and the body of the same event in binary mode.
public struct EventEnvelope: Hashable, Sendable {
    /// Stands for all types. A handler with this type receives the events that have no other handler.
    package static let anyType: String = "*"

    /// The same on every delivery, retry and replay of the event.
    public let id: String
    /// For example `order.created`.
    public let type: String
    /// The version of the body, from 1.
    public let version: Int
    /// Failed attempts so far.
    public let attempts: Int
    /// All properties and headers of the message.
    public var properties: MessageProperties { shared.value }
    /// The body as it arrived.
    public let body: [UInt8]

    /// The service that published it, for example `/order-service`.
    public var source: String? { properties.attribute(.source) }
    /// The object that the event concerns, for example the order's id.
    public let subject: String?
    /// The time of the event in RFC 3339 format.
    public var time: String? { properties.attribute(.time) }
    /// The W3C trace context.
    public var traceparent: String? { Self.checked(properties.headers["traceparent"]?.text) }
    /// Whether an operator replayed the event to this service only.
    public var isReplayed: Bool { properties.headers[EventHeaders.replayed] == .bool(true) }
    /// Whether the service has sent the event to itself.
    let isTimer: Bool
    /// Whether the service has failed to handle the event before, or an operator has replayed its dead letter.
    var needsHandler: Bool {
        properties.headers[EventHeaders.needsHandler] != nil || properties.headers[RetryHeaders.attempt] != nil
    }
    package var timerKey: String? { properties.headers[EventHeaders.timerKey]?.text }
    private let shared: SharedProperties

    /// Reads a message.
    ///
    /// - Throws: `UndecodableEvent` if it has no usable id, type or version.
    package init(_ delivery: Delivery) throws(UndecodableEvent) {
        let binary = try StructuredEvent(delivery.shared.value, body: delivery.body)?.inBinaryMode(delivery.properties)
        (shared, body) = binary.map { (SharedProperties($0), $1) } ?? (delivery.shared, delivery.body)
        let headers = shared.value.headers
        func required(_ property: String?, _ attribute: EventAttribute) throws(UndecodableEvent) -> String {
            let name: String = attribute.name
            guard
                let text = Self.nonEmpty(headers[attribute.header]?.text)
                    ?? Self.nonEmpty(headers[attribute.alternativeHeader]?.text) ?? Self.nonEmpty(property)
            else {
                throw UndecodableEvent(
                    "the message has no \(name) (\(name == "id" ? "message_id" : name) or \(attribute.header))"
                )
            }
            // Different ids must not become equal in a database that ends text at a NUL, or when invalid UTF-8 is
            // replaced.
            guard Self.checked(text) != nil, !text.unicodeScalars.contains("\u{FFFD}") else {
                throw UndecodableEvent(
                    "the \(name) is not a single line of at most \(Self.attributeLimit) bytes of UTF-8"
                )
            }
            return text
        }
        id = try required(shared.value.messageID, .id)
        type = try required(shared.value.type, .type)
        version = try Self.version(headers)
        attempts = RetryHeaders.attempts(in: headers)
        let (properties, type, body) = (shared.value, type, body)
        subject = properties.subject ?? Self.orderID(in: body, of: type, properties)
        isTimer = headers[EventHeaders.timer] == .bool(true)
    }

    private static let attributeLimit = 255

    /// A message that was published by hand often lacks the subject. Other events with a source have none on purpose.
    private static func orderID(in body: [UInt8], of type: String, _ properties: MessageProperties) -> String? {
        guard StandardService.notification.eventTypes.contains(type) || properties.attribute(.source) == nil else {
            return nil
        }
        return checked((try? JSONValue(body))?.object?[type == Order.Created.eventType ? "id" : "order_id"]?.string)
    }

    private static func version(_ headers: FieldTable) throws(UndecodableEvent) -> Int {
        guard let value = headers[EventHeaders.version] else { return 1 }
        // Some clients write numbers as text.
        guard let number = value.integer ?? value.text.flatMap({ Int64($0) }), (1...1_000_000).contains(number) else {
            throw UndecodableEvent("\(EventHeaders.version) is not a positive integer")
        }
        return Int(number)
    }

    static func checked(_ text: String?) -> String? {
        nonEmpty(text).flatMap { $0.singleLine(limit: attributeLimit) == $0 ? $0 : nil }
    }

    private static func nonEmpty(_ text: String?) -> String? { text?.isEmpty == false ? text : nil }
}

extension MessageProperties {
    /// The subject of the event, even if the message is invalid in other ways.
    package var subject: String? { attribute(.subject) ?? EventEnvelope.checked(correlationID) }

    /// The id and the type of the event as in ``EventEnvelope``, even if the message is invalid in other ways.
    package func event(body: [UInt8]) -> (id: String?, type: String?) {
        let binary = (try? StructuredEvent(self, body: body)?.inBinaryMode(self))?.0 ?? self
        return (binary.attribute(.id) ?? binary.messageID, binary.attribute(.type) ?? binary.type)
    }

    func attribute(_ attribute: EventAttribute) -> String? {
        EventEnvelope.checked(headers[attribute.header]?.text)
            ?? EventEnvelope.checked(headers[attribute.alternativeHeader]?.text)
    }
}

/// Headers of events besides those of CloudEvents.
package enum EventHeaders {
    package static let version = "event-version"
    package static let replayed = "replayed"
    /// A number that differs for each replay of an event or a dead letter. It is kept like ``again``.
    package static let replayID: String = "replay-id"
    /// Set by `events replay --again`. It is not a retry header, so retries and replayed dead letters keep it.
    package static let again: String = "replayed-again"
    /// Set by `events replay --missing`, and kept like ``again``.
    package static let missing: String = "replayed-missing"
    /// Marks a job that is shown as retrying or replayed, so that it is not dropped if its handler has been removed. It is
    /// not a retry header, so it stays when those are removed.
    package static let needsHandler: String = "needs-handler"
    package static let timer: String = "timer"
    /// Only on timers of the type `<service>.timer`, whose body is the data of an HTTP handler.
    package static let timerKey: String = "timer-key"
    /// On an `order.created` that is sent to inventory again: the stored status of the order, which inventory follows.
    package static let decision = "order-status"
}
