import FoundationEssentials
package import RabbitMQ

extension FieldTable {
    init(values: [String: FieldValue]) {
        self.init(values.sorted { $0.key < $1.key }.map { Entry(name: $0.key, value: $0.value) })
    }

    package var values: [String: FieldValue] {
        Dictionary(entries.map { ($0.name, $0.value) }) { first, _ in first }
    }
}

/// AMQP values as JSON, for headers, arguments and the management API. The string `"20"` is not the number `20`.
extension FieldValue: Codable {
    package init(from decoder: any Decoder) throws {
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

    package func encode(to encoder: any Encoder) throws {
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
