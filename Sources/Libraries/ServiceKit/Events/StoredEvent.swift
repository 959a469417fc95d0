package import OrderEvents
package import RabbitMQ

/// An event as it is stored and published. The same event always results in the same message.
package struct StoredEvent: Hashable, Sendable {
    package var id: String
    package var type: String
    package var version: Int
    /// The service that publishes it, for example `/order-service`.
    package var source: String
    /// Empty if the event has none.
    package var subject: String
    package var at: Timestamp
    package var traceparent: String?
    /// JSON.
    package var body: [UInt8]

    /// CloudEvents forbids an empty subject.
    package var subjectIfPresent: String? { subject.isEmpty ? nil : subject }

    package init(
        id: String,
        type: String,
        version: Int,
        source: String,
        subject: String,
        at: Timestamp,
        traceparent: String? = nil,
        body: [UInt8]
    ) {
        self.id = id
        self.type = type
        self.version = version
        self.source = source
        self.subject = subject
        self.at = at
        self.traceparent = traceparent
        self.body = body
    }

    /// An event that another service has published.
    package init(_ envelope: EventEnvelope, at: Timestamp) {
        self.init(
            id: envelope.id,
            type: envelope.type,
            version: envelope.version,
            source: envelope.source ?? "/",
            subject: envelope.subject ?? "",
            at: at,
            traceparent: envelope.traceparent,
            // `GET /events` embeds the body in its response, in which a byte order mark is invalid.
            body: Array(envelope.body.trimmingPrefix("\u{FEFF}".utf8))
        )
    }

    /// The message for an exchange, or for one queue through the default exchange.
    package func message(exchange: String, routingKey: String? = nil) -> OutgoingMessage {
        var headers: FieldTable = [
            "cloudEvents_specversion": "1.0",
            "cloudEvents_id": .string(id),
            "cloudEvents_source": .string(source),
            "cloudEvents_type": .string(type),
            "cloudEvents_time": .string(at.text),
        ]
        if let subjectIfPresent { headers["cloudEvents_subject"] = .string(subjectIfPresent) }
        headers[EventHeaders.version] = .int64(Int64(version))
        if let traceparent { headers["traceparent"] = .string(traceparent) }
        return OutgoingMessage(
            exchange: exchange,
            routingKey: routingKey ?? type,
            properties: MessageProperties(
                contentType: "application/json",
                headers: headers,
                deliveryMode: .persistent,
                correlationID: subjectIfPresent,
                messageID: id,
                timestamp: at.seconds,
                type: type,
                appID: source.hasPrefix("/") ? String(source.dropFirst()) : source
            ),
            body: body
        )
    }
}

extension StoredEvent {
    package init(row: Row) throws(DatabaseError) {
        self.init(
            id: try row.text("id"),
            type: try row.text("type"),
            version: Int(try row.integer("version")),
            source: try row.text("source"),
            subject: try row.text("subject"),
            at: Timestamp(milliseconds: try row.integer("at_ms")),
            traceparent: try row.textIfPresent("traceparent"),
            body: Array(try row.text("body").utf8)
        )
    }
}
