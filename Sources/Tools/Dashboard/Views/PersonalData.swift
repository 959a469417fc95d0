import Operations
import OrderEvents

/// Hides personal data in the bodies that the dashboard shows.
enum PersonalData {
    /// At the top level of an event. The `name` of a line is that of a product.
    private static let members: Set<String> = ["name", "email", "phone", "metadata", "reason"]
    /// Regular expressions are slow, and an open page is rendered every second.
    private static let maxTextLength: Int = 10_000

    static func masked(_ body: String) -> String {
        guard var object = (try? JSONValue(Array(body.utf8)))?.object else {
            // In malformed JSON, the end of a value is unknown, so everything after its start is hidden.
            return withoutAddresses(body).replacing(/(?s)("(?:name|phone|metadata|reason)"\s*:).*/) { "\($0.1) …" }
        }
        object.members = object.members.map { name, value in
            (name, members.contains(name) && value != .null ? .string("…") : masked(value))
        }
        return String(decoding: JSONValue.object(object).bytes, as: UTF8.self)
    }

    /// The events of other services can have addresses anywhere.
    private static func masked(_ value: JSONValue) -> JSONValue {
        switch value {
        case .string(let text) where text.utf8.contains { $0 == UInt8(ascii: "@") || $0 == UInt8(ascii: "+") }:
            .string(withoutAddresses(text))
        case .array(let elements): .array(elements.map { masked($0) })
        case .object(let object):
            .object(JSONObject(members: object.members.map { ($0, $0 == "phone" ? .string("…") : masked($1)) }))
        default: value
        }
    }

    private static func withoutAddresses(_ text: String) -> String {
        text.shortened(to: maxTextLength)
            .replacing(/[^\s"@]{1,64}@[^\s"@]{1,255}/, with: "…@…")
            .replacing(/\+[0-9][0-9 ().\-]{5,20}/, with: "+…")
    }
}
