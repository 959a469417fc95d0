import OrderEvents
import ServiceKit

/// What the endpoint receives about an event, in every attempt.
struct Webhook: Sendable {
    let id: String
    /// The data of an event such as a payment may not name its order.
    let subject: String?
    let body: [UInt8]

    /// Returns nil if the body of the event is not JSON.
    init?(_ event: EventEnvelope, _ settings: EndpointSettings, timerKey: String? = nil) {
        self.init(
            event,
            withPersonalData: settings.sendsPersonalData,
            settings.personalData,
            keeping: settings.keptMembers,
            timerKey: timerKey
        )
    }

    init?(
        _ event: EventEnvelope,
        withPersonalData: Bool,
        _ personalData: PersonalData = PersonalData(),
        keeping kept: [String] = [],
        timerKey: String? = nil
    ) {
        guard let data = try? JSONValue(event.body) else { return nil }
        let time: Timestamp = event.time.flatMap { Timestamp($0) } ?? UUIDv7(event.id)?.timestamp ?? .now
        id = Self.percentEncoded(event.id)
        let plainSubject: String? = event.subject.flatMap { withPersonalData || !$0.contains("@") ? $0 : nil }
        subject = plainSubject.map(Self.percentEncoded)
        // The data of a timer has come from the endpoint itself.
        let sendsAll = withPersonalData || timerKey != nil
        body = JSONWriter.object { json in
            json.member("type", event.type)
            json.member("timestamp", time)
            json.member("subject", plainSubject)
            json.member("version", event.version)
            json.member("key", timerKey)
            json.member(
                "data",
                sendsAll ? data : personalData.removed(from: Self.withoutAddressAsID(data), keeping: kept)
            )
        }
    }

    /// With a placeholder, all customers whose id is their email address would look like one.
    private static func withoutAddressAsID(_ value: JSONValue) -> JSONValue {
        if case .array(let elements) = value { return .array(elements.map(withoutAddressAsID)) }
        guard case .object(var object) = value else { return value }
        object.members = object.members.map { name, value in
            if name == "customer_id", case .string(let id) = value, id.contains("@") { return (name, .null) }
            return (name, withoutAddressAsID(value))
        }
        return .object(object)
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
