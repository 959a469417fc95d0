import FoundationEssentials
import RabbitMQ
import ServiceKit

/// A message with its properties, headers and body, as `dead-letters show` and `events show` print it.
struct MessageDetails: Codable, Sendable {
    enum BodyEncoding: String, Codable {
        case utf8 = "utf-8"
        case base64
    }

    let exchange: String
    let routingKey: String
    let properties: [String: String]
    let headers: [String: FieldValue]
    /// Text without control characters other than line feeds and tabs is unchanged; everything else is in Base64. So
    /// the original bytes can always be restored.
    let body: String
    let bodyEncoding: BodyEncoding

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

    init(_ message: OutgoingMessage) {
        self.init(
            exchange: message.exchange,
            routingKey: message.routingKey,
            properties: message.properties,
            body: message.body
        )
    }

    init(_ delivery: Delivery) {
        self.init(
            exchange: delivery.exchange,
            routingKey: delivery.routingKey,
            properties: delivery.properties,
            body: delivery.body
        )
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

    /// Adds everything but the body.
    func add(to table: inout Table) {
        table.add("exchange", exchange)
        table.add("routing key", routingKey)
        for (name, value) in properties.sorted(by: { $0.key < $1.key }) { table.add(name, value) }
        for (name, value) in headers.sorted(by: { $0.key < $1.key }) {
            table.add("header \(name)", value.description)
        }
        table.add("body encoding", bodyEncoding.rawValue)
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

extension FieldTable {
    fileprivate init(values: [String: FieldValue]) {
        self.init(values.sorted { $0.key < $1.key }.map { Entry(name: $0.key, value: $0.value) })
    }

    var values: [String: FieldValue] {
        Dictionary(entries.map { ($0.name, $0.value) }) { first, _ in first }
    }
}

/// AMQP values as JSON, for headers, arguments and the management API. The string `"20"` is not the number `20`.
extension FieldValue: Codable {
    init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        if let flag = try? container.decode(Bool.self) {
            self = .bool(flag)
        } else if let number = try? container.decode(Int64.self) {
            self = .int64(number)
        } else if let number = try? container.decode(UInt64.self) {
            self = .uint64(number)
        } else if let text = try? container.decode(String.self) {
            self = .string(text)
        } else if let number = try? container.decode(Double.self) {
            self = .double(number)
        } else if let values = try? container.decode([FieldValue].self) {
            self = .array(values)
        } else if let tagged = try? container.decode(TaggedValue.self) {
            self = tagged.value
        } else if let values = try? container.decode([String: FieldValue].self) {
            self = .table(FieldTable(values: values))
        } else {
            self = .void
        }
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .bool(let flag): try container.encode(flag)
        case .int8, .uint8, .int16, .uint16, .int32, .uint32, .int64: try container.encode(integer)
        case .uint64(let number): try container.encode(number)
        case .double(let number) where number.isFinite: try container.encode(number)
        case .string(let text): try container.encode(text)
        case .void: try container.encodeNil()
        case .array(let values): try container.encode(values)
        case .table(let table): try container.encode(table.values)
        case .bytes(let bytes): try container.encode(TaggedValue.amqpBytes(base64: Data(bytes)))
        case .rawString(let bytes): try container.encode(TaggedValue.amqpString(base64: Data(bytes)))
        case .timestamp(let seconds): try container.encode(TaggedValue.amqpTimestamp(seconds: seconds))
        case .decimal(let scale, let value): try container.encode(TaggedValue.amqpDecimal(scale: scale, value: value))
        case .float: try container.encode(TaggedValue.amqpFloat(text: description))
        case .double: try container.encode(TaggedValue.amqpDouble(text: description))
        }
    }
}

/// An AMQP value for which JSON has no type, such as `{"amqp_bytes": {"base64": "AP8="}}`.
private enum TaggedValue: Codable {
    case amqpBytes(base64: Data)
    case amqpString(base64: Data)
    case amqpTimestamp(seconds: UInt64)
    case amqpDecimal(scale: UInt8, value: UInt32)
    case amqpFloat(text: String)
    case amqpDouble(text: String)

    var value: FieldValue {
        switch self {
        case .amqpBytes(let data): .bytes(Array(data))
        case .amqpString(let data): .rawString(Array(data))
        case .amqpTimestamp(let seconds): .timestamp(seconds)
        case .amqpDecimal(let scale, let value): .decimal(scale: scale, value: value)
        case .amqpFloat(let text): .float(Float(text) ?? .nan)
        case .amqpDouble(let text): .double(Double(text) ?? .nan)
        }
    }
}
