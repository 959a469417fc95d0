internal import FoundationEssentials
internal import OrderEvents
package import RabbitMQ

/// A CloudEvent in structured mode: the body is a JSON object with the attributes and the data
/// (https://github.com/cloudevents/spec/blob/main/cloudevents/formats/json-format.md).
package struct StructuredEvent {
    private static let maxMembers: Int = 256

    private let object: JSONObject

    /// Nil if the message is not in structured mode.
    package init?(_ properties: MessageProperties, body: [UInt8]) {
        guard properties.contentType != "application/json",
            properties.contentType?.lowercased().hasPrefix("application/cloudevents") == true,
            let object = try? JSONValue(body).object, object["specversion"] != nil
        else { return nil }
        self.object = object
    }

    /// The same event in binary mode. Its attributes replace those in the properties of the message.
    func inBinaryMode(_ original: MessageProperties) throws(UndecodableEvent) -> (MessageProperties, body: [UInt8]) {
        guard object.members.count <= Self.maxMembers else {
            throw UndecodableEvent("the event has more than \(Self.maxMembers) attributes")
        }
        var properties = original
        // The first of duplicate members counts.
        for (name, value) in object.members.reversed() where name != "data" && name != "data_base64" {
            let header = ["eventversion": EventHeaders.version, "traceparent": "traceparent"][name]
            if let field = Self.field(value) { properties.headers[header ?? "cloudEvents_\(name)"] = field }
        }
        properties.messageID = try object.optionalString("id") ?? original.messageID
        properties.type = try object.optionalString("type") ?? original.type
        let contentType = try object.optionalString("datacontenttype") ?? "application/json"
        properties.contentType = contentType
        return (properties, try data(isJSON: contentType.lowercased().contains("json")))
    }

    /// The body of a message with another id.
    package func body(withID id: String) -> [UInt8] {
        let others = object.members.filter { $0.name != "id" }
        return JSONValue.object(JSONObject(members: [("id", .string(id))] + others)).bytes
    }

    private func data(isJSON: Bool) throws(UndecodableEvent) -> [UInt8] {
        if let encoded = try object.optionalString("data_base64") {
            guard let data = Data(base64Encoded: encoded) else { throw UndecodableEvent("data_base64 is not Base64") }
            return Array(data)
        }
        if !isJSON, let text = object["data"]?.string { return Array(text.utf8) }
        return object["data"]?.bytes ?? []
    }

    private static func field(_ value: JSONValue) -> FieldValue? {
        switch value {
        case .string(let text): .string(text)
        case .bool(let value): .bool(value)
        case .number(let text): value.integer.map { .int64($0) } ?? .string(text)
        case .null, .array, .object: nil
        }
    }
}
