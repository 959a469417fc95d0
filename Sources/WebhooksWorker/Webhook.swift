import OrderEvents
import ServiceKit

/// What the endpoint receives about an event, in every attempt.
struct Webhook: Sendable {
    /// At any depth, because the events of other systems have no fixed form.
    private static let personalMembers: Set<String> = [
        "name", "email", "phone", "address", "billing_address", "shipping_address", "metadata", "reason",
    ]

    let id: String
    /// The data of an event such as a payment may not name its order.
    let subject: String?
    let body: [UInt8]

    /// Returns nil if the body of the event is not JSON.
    init?(_ event: EventEnvelope, withPersonalData: Bool) {
        guard let data = try? JSONValue(event.body) else { return nil }
        let time: Timestamp = event.time.flatMap { Timestamp($0) } ?? UUIDv7(event.id)?.timestamp ?? .now
        id = Self.percentEncoded(event.id)
        let plainSubject: String? = event.subject.flatMap { withPersonalData || !$0.contains("@") ? $0 : nil }
        subject = plainSubject.map(Self.percentEncoded)
        body = JSONWriter.object { json in
            json.member("type", event.type)
            json.member("timestamp", time)
            json.member("subject", plainSubject)
            json.member("version", event.version)
            json.member("data", withPersonalData ? data : Self.withoutPersonalData(data))
        }
    }

    private static func withoutPersonalData(_ value: JSONValue) -> JSONValue {
        switch value {
        case .null, .bool, .number, .string: return value
        case .array(let elements): return .array(elements.map(withoutPersonalData))
        case .object(let object):
            let isProduct: Bool = object["sku"] != nil && object["customer_id"] == nil
            let members: [(name: String, value: JSONValue)] = object.members.compactMap { name, value in
                // Some shops use the email address as the id.
                if name == "customer_id", case .string(let id) = value, id.contains("@") { return (name, .null) }
                let isPersonal: Bool = personalMembers.contains(name) && !(isProduct && name == "name")
                return isPersonal ? nil : (name, withoutPersonalData(value))
            }
            return .object(JSONObject(members: members))
        }
    }

    /// Other publishers can use any text, but a header is ASCII, and a dot separates the parts that are signed.
    private static func percentEncoded(_ text: String) -> String {
        text.utf8
            .map { byte in
                let isPlain: Bool = (0x21...0x7E).contains(byte) && !".%".utf8.contains(byte)
                return isPlain ? String(Unicode.Scalar(byte)) : "%\(Hex.text([byte]).uppercased())"
            }
            .joined()
    }
}
