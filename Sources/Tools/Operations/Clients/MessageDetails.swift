import FoundationEssentials
package import RabbitMQ
import ServiceKit

/// A message with its properties, headers and body, as `dead-letters show` and `events show` print it.
package struct MessageDetails: Codable, Sendable {
    package enum BodyEncoding: String, Codable {
        case utf8 = "utf-8"
        case base64
    }

    package let exchange: String
    package let routingKey: String
    package let properties: [String: String]
    package let headers: [String: FieldValue]
    /// Text without control characters other than line feeds and tabs is unchanged; everything else is in Base64. So
    /// the original bytes can always be restored.
    package let body: String
    package let bodyEncoding: BodyEncoding

    init(exchange: String, routingKey: String, properties: MessageProperties, body: [UInt8]) {
        self.exchange = exchange
        self.routingKey = routingKey
        self.properties = properties.fields
        headers = properties.headers.values
        if let text = String(validating: body, as: UTF8.self),
            !text.unicodeScalars.contains(where: { $0 != "\n" && $0 != "\t" && LogText.isUnsafe($0) })
        {
            (self.body, bodyEncoding) = (text, .utf8)
        } else {
            (self.body, bodyEncoding) = (Data(body).base64EncodedString(), .base64)
        }
    }

    package init(_ message: OutgoingMessage) {
        self.init(
            exchange: message.exchange,
            routingKey: message.routingKey,
            properties: message.properties,
            body: message.body
        )
    }

    package init(_ delivery: Delivery) {
        self.init(
            exchange: delivery.exchange,
            routingKey: delivery.routingKey,
            properties: delivery.properties,
            body: delivery.body
        )
    }

    var eventID: String? {
        let message = message(exchange: exchange, routingKey: routingKey)
        return message.properties.event(body: message.body).id
    }

    /// The same message for another exchange, without the headers of the broker.
    func message(exchange: String, routingKey: String) -> OutgoingMessage {
        var properties = MessageProperties(headers: FieldTable(values: headers))
        RetryHeaders.removeBrokerHeaders(from: &properties.headers)
        properties.fields = self.properties
        properties.deliveryMode = .persistent
        let bytes = bodyEncoding == .utf8 ? Array(body.utf8) : Data(base64Encoded: body).map { Array($0) } ?? []
        return OutgoingMessage(exchange: exchange, routingKey: routingKey, properties: properties, body: bytes)
    }
}

extension MessageProperties {
    /// All properties that are set, except the headers, by their AMQP names.
    fileprivate var fields: [String: String] {
        get {
            let all: [String: String?] = [
                "content_type": contentType,
                "content_encoding": contentEncoding,
                "delivery_mode": deliveryMode.map { "\($0.rawValue)" },
                "priority": priority.map { "\($0)" },
                "correlation_id": correlationID,
                "reply_to": replyTo,
                "expiration": expiration,
                "message_id": messageID,
                "timestamp": timestamp.map { "\($0)" },
                "type": type,
                "user_id": userID,
                "app_id": appID,
                "cluster_id": clusterID,
            ]
            return all.compactMapValues { $0 }
        }
        // Without those that the broker would act on or refuse.
        set {
            contentType = newValue["content_type"]
            contentEncoding = newValue["content_encoding"]
            correlationID = newValue["correlation_id"]
            replyTo = newValue["reply_to"]
            messageID = newValue["message_id"]
            timestamp = newValue["timestamp"].flatMap { UInt64($0) }
            type = newValue["type"]
            appID = newValue["app_id"]
        }
    }
}
