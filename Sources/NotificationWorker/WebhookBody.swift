import Mustache
import OrderEvents
import ServiceKit

/// Writes the JSON of a webhook request with the template `webhook.json.mustache`.
///
/// A template may have `{{user_id}}` and `{{customer_id}}` inside or outside a string, and the customer may have a
/// number, a text or no id. So these variables first become control characters, which no escaped value contains, and
/// then the JSON that is valid at their position.
struct WebhookBody: Sendable {
    static let file: String = "webhook.json.mustache"
    private static let userMarker: Unicode.Scalar = "\u{1}"
    private static let customerMarker: Unicode.Scalar = "\u{2}"

    private let template: MustacheTemplate

    init(directory: String) throws(StartError) {
        var folder: TemplateFolder = try TemplateFolder(directory)
        let path: String = folder.path(Self.file)
        template = try Self.template(in: &folder)
        let sample = [
            "event_id": "\"\\\n", "to": "+1 23", "text": "\"\\\n{}[]", "language": "en", "order_id": "\"", "name": "",
        ]
        guard (try? JSONValue(json(sample, customerID: "\""))) != nil else {
            throw StartError(.settings, "template \(path): the result is not valid JSON")
        }
    }

    static func template(in folder: inout TemplateFolder) throws(StartError) -> MustacheTemplate {
        let variables: [String] = ["event_id", "order_id", "to", "text", "language", "name", "user_id", "customer_id"]
        let source: String = try folder.read(file)
        return try folder.compile(
            source[...],
            of: file,
            in: .init(variables: variables, partialSuffixes: [".json", ""])
        )
    }

    func json(_ message: Message, to phone: String) -> [UInt8] {
        let values = [
            "event_id": message.eventID, "to": phone, "text": message.text, "language": message.language,
            "order_id": message.orderID, "name": message.name ?? "",
        ]
        return json(values, customerID: message.customerID)
    }

    private func json(_ values: [String: String], customerID: String?) -> [UInt8] {
        var values = values.mapValues(Escape.json)
        values["user_id"] = String(Self.userMarker)
        values["customer_id"] = String(Self.customerMarker)
        let escapedID = customerID.map(Escape.json)
        var json = ""
        var (isInString, isEscaped) = (false, false)
        for scalar in template.render(values).unicodeScalars {
            switch (scalar, isInString) {
            case (Self.userMarker, true), (Self.customerMarker, true): json += escapedID ?? ""
            case (Self.userMarker, false): json += customerID?.numericID?.description ?? "null"
            case (Self.customerMarker, false): json += escapedID.map { "\"\($0)\"" } ?? "null"
            default: json.unicodeScalars.append(scalar)
            }
            if scalar == "\"", !isEscaped { isInString.toggle() }
            isEscaped = scalar == "\\" && !isEscaped
        }
        return Array(json.utf8)
    }
}

enum Escape {
    /// The text between the quotation marks of a JSON string.
    static func json(_ text: String) -> String {
        var json = JSONWriter()
        json.value(text)
        return String(decoding: json.bytes.dropFirst().dropLast(), as: UTF8.self)
    }
}
