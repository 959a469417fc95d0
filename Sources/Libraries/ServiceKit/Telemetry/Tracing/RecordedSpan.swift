import OrderEvents
import Tracing

/// The data of a span. Its ids are added when it ends.
struct RecordedSpan: Sendable {
    var name: String
    let kind: SpanKind
    let start: UInt64
    let parent: String?
    var context: TraceContext?
    var end: UInt64 = 0
    var attributes: SpanAttributes = [:]
    var status: SpanStatus?
    var events: [SpanEvent] = []
    var links: [TraceContext] = []

    /// OTLP in JSON has lowerCamelCase names, hexadecimal ids, 64-bit numbers as strings, and numbers for enumerations.
    func write(to json: inout JSONWriter) {
        guard let context else { return }
        json.object { json in
            json.member("traceId", context.traceID)
            json.member("spanId", context.spanID)
            json.member("parentSpanId", parent)
            json.member("name", name)
            let kinds: [SpanKind: Int] = [.internal: 1, .server: 2, .client: 3, .producer: 4, .consumer: 5]
            json.member("kind", kinds[kind] ?? 1)
            json.member("startTimeUnixNano", "\(start)")
            json.member("endTimeUnixNano", "\(end)")
            json.member(attributes: attributes)
            json.member("events", objects: events) { json, event in
                json.member("timeUnixNano", "\(event.nanosecondsSinceEpoch)")
                json.member("name", event.name)
                json.member(attributes: event.attributes)
            }
            json.member("links", objects: links) { json, link in
                json.member("traceId", link.traceID)
                json.member("spanId", link.spanID)
            }
            if let status {
                json.member(
                    "status",
                    object: { json in
                        json.member("code", status.code == .ok ? 1 : 2)
                        json.member("message", status.message)
                    }
                )
            }
        }
    }
}

extension JSONWriter {
    mutating func member(attributes: SpanAttributes) {
        member(
            "attributes",
            array: { json in
                attributes.forEach { name, value in
                    json.object { json in
                        json.member("key", name)
                        json.member("value", object: { $0.member(typed: value) })
                    }
                }
            }
        )
    }

    /// The only member of an `AnyValue`, whose name is the type.
    private mutating func member(typed value: SpanAttribute) {
        switch value {
        case .int32(let number): member("intValue", "\(number)")
        case .int64(let number): member("intValue", "\(number)")
        case .double(let number) where number.isFinite: member("doubleValue", json: Array("\(number)".utf8))
        case .double(let number): member("doubleValue", number.isNaN ? "NaN" : number < 0 ? "-Infinity" : "Infinity")
        case .bool(let value): member("boolValue", value)
        case .string(let text): member("stringValue", text)
        case .stringConvertible(let value): member("stringValue", value.description)
        case .int32Array(let values): member(typed: values.map(SpanAttribute.int32))
        case .int64Array(let values): member(typed: values.map(SpanAttribute.int64))
        case .doubleArray(let values): member(typed: values.map(SpanAttribute.double))
        case .boolArray(let values): member(typed: values.map(SpanAttribute.bool))
        case .stringArray(let values): member(typed: values.map(SpanAttribute.string))
        case .stringConvertibleArray(let values): member(typed: values.map(SpanAttribute.stringConvertible))
        default: member("stringValue", "\(value)")
        }
    }

    private mutating func member(typed values: [SpanAttribute]) {
        member("arrayValue", object: { json in json.member("values", objects: values) { $0.member(typed: $1) } })
    }
}
