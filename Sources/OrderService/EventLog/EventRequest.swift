import Hummingbird
import OrderEvents
import RabbitMQ
import ServiceKit

/// A valid `POST /events`, in the plain form or as a CloudEvent in structured or binary mode
/// (https://github.com/cloudevents/spec/blob/main/cloudevents/bindings/http-protocol-binding.md).
///
/// An element of `POST /events/batch` has the plain form.
struct EventRequest: Sendable {
    private enum Form {
        /// The key is a header of this request.
        case plain(Request)
        /// The key is the member `key`.
        case element
        case cloudEvent
    }

    /// `GET /events` embeds a body at the fourth level, and ``JSONValue`` reads 32 levels.
    static let maxDepth: Int = 28
    static let dataRule: String = "must be a JSON object, nested at most \(maxDepth) levels deep"

    let type: String
    /// Empty if there is none.
    let subject: String
    /// Names the order if there is no subject.
    let reference: String?
    /// False for a CloudEvent that is not about money, whose extension `reference` can mean something else.
    let requiresOrder: Bool
    let data: JSONValue
    private(set) var version: Int = 1
    /// Nil unless the event is delayed. It is not in the past.
    private(set) var due: Timestamp?
    /// Whether the client has sent `at`. A time that follows from `after` differs in each retry.
    private var hasFixedTime: Bool = false
    /// A digest, because a key can be long, and can contain an email address that an erasure would have to delete.
    let key: String
    /// Where the client has put the key.
    let keyName: String
    var traceParent: String?

    /// - Parameter refusal: Returns why a type is not accepted.
    init(_ request: Request, body: [UInt8], refusal: (_ type: String) -> String?) throws(HTTPProblem) {
        let isBinary: Bool = request.isBinaryCloudEvent
        let reader = try isBinary ? FieldReader(Self.members(of: request, body: body)) : FieldReader(requestBody: body)
        try self.init(reader, as: isBinary || request.isStructuredCloudEvent ? .cloudEvent : .plain(request), refusal)
    }

    init(element: JSONValue, refusal: (_ type: String) -> String?) throws(HTTPProblem) {
        guard let object = element.object else { throw .invalid("event", "must be a JSON object") }
        try self.init(FieldReader(object), as: .element, refusal)
    }

    private init(_ members: FieldReader, as form: Form, _ refusal: (_ type: String) -> String?) throws(HTTPProblem) {
        var reader: FieldReader = members
        let type: String? = reader.value("type", isRequired: true, EventTypes.rule) { $0.string }
        if let reason = type.flatMap(refusal) { reader.reject("type", reason) }
        let subject: String? = reader.value("subject", "must be a string") { $0.string }
        if subject?.singleLine(limit: 255) != subject {
            reader.reject("subject", "must be one line of at most 255 bytes")
        }
        let data = reader.value("data", Self.dataRule) { Self.isValidData($0) ? $0 : nil }
        let isCloudEvent: Bool = if case .cloudEvent = form { true } else { false }
        requiresOrder = !isCloudEvent || PaymentEvent.types.contains(type ?? "")
        // The copy discards the error about an invalid reference that is not required.
        var checked: FieldReader = reader
        reference = subject == nil ? checked.identifier("reference", limit: String.maxIdentifierLength) : nil
        if requiresOrder { reader = checked }
        let keyParts: [String]
        if isCloudEvent {
            // Other members are optional attributes and extensions.
            _ = reader.value("specversion", isRequired: true, "must be 1.0") { $0.string == "1.0" ? true : nil }
            _ = reader.text("data_base64", "is not supported; send a JSON object as data") { _ in false }
            version = Int(reader.integer("eventversion", in: 1...1_000_000) ?? 1)
            keyName = "id"
            keyParts = ["source", "id"]
                .compactMap { name in
                    reader.value(name, isRequired: true, "must be a string that is not empty") {
                        $0.string == "" ? nil : $0.string
                    }
                }
            try reader.finish()
        } else {
            if subject != nil { _ = reader.text("reference", "cannot be combined with subject") { _ in false } }
            let delay = Self.delay(of: type, &reader)
            due = delay?.due
            hasFixedTime = delay?.isFixed == true
            if case .plain(let request) = form {
                reader.rejectUnknownMembers()
                keyName = "Idempotency-Key"
                keyParts = [try reader.finish(requiringIdempotencyKeyOf: request)]
            } else {
                keyName = "key"
                let key = reader.value("key", isRequired: true, "must be a string of 1 to 255 visible ASCII characters")
                {
                    $0.string.flatMap { IdempotencyKey($0) }
                }
                reader.rejectUnknownMembers()
                try reader.finish()
                keyParts = [key?.text ?? ""]
            }
        }
        self.type = type ?? ""
        self.subject = StoredEvent.normalized(subject: subject ?? "")
        self.data = data ?? .object(JSONObject())
        key = Hex.text(Digest.sha256(JSONValue.array(keyParts.map { .string($0) }).bytes))
    }

    private static func delay(of type: String?, _ reader: inout FieldReader) -> (due: Timestamp, isFixed: Bool)? {
        let now = Timestamp.now
        var delay: (due: Timestamp, isFixed: Bool)?
        for name in ["after", "at"] {
            // An empty string must not count as missing, because the event would then be published at once.
            guard let value = reader.value(name, isRequired: reader.isEmptyString(name), "", { $0 }) else { continue }
            do throws(InvalidValue) {
                guard !PaymentEvent.types.contains(type ?? "") else {
                    throw InvalidValue("cannot delay a payment or refund")
                }
                guard delay == nil else { throw InvalidValue("cannot be combined with after") }
                let due = try name == "after" ? DueTime.after(value, from: now) : DueTime.at(value, from: now)
                delay = (max(due, now), name == "at")
            } catch {
                reader.reject(name, error.rule)
            }
        }
        return delay
    }

    /// An event in binary mode as the members of the structured mode.
    private static func members(of request: Request, body: [UInt8]) throws(HTTPProblem) -> JSONObject {
        var object: JSONObject = JSONObject(members: [("data", body.isEmpty ? .null : try JSONValue(requestBody: body))]
        )
        for field in request.headers where field.name.canonicalName.hasPrefix("ce-") {
            let name: String = String(field.name.canonicalName.dropFirst(3))
            // Some SDKs do not encode a percent sign.
            let text: String =
                URLLogin.percentDecoded(field.value[...]).flatMap { String(validating: $0, as: UTF8.self) }
                ?? field.value
            let number: Int? = name == "eventversion" ? Int(text) : nil
            object.members.append((name, number.map { .number("\($0)") } ?? .string(text)))
        }
        return object
    }

    static func isValidData(_ data: JSONValue) -> Bool { data.object != nil && data.depth <= maxDepth }

    /// Whether the request names another time than the one for which the earlier event with its key is still waiting.
    func changesTime(of earlier: EventLog.Entry) -> Bool {
        hasFixedTime && earlier.state == .scheduled && earlier.event.at > .now && earlier.event.at != due
    }

    /// Whether an earlier request with this content has created the event. After an erasure, only the type can be compared.
    func isRepeat(of event: StoredEvent, isErased: Bool, in tx: Transaction) throws -> Bool {
        guard (event.type, event.version) == (type, version) else { return false }
        if isErased { return true }
        guard try JSONValue(event.body).normalized.bytes == data.normalized.bytes else { return false }
        guard let reference else { return ExactText(event.subject) == ExactText(subject) }
        if !requiresOrder, event.subject.isEmpty { return true }
        return try tx.queryOne(sql: "SELECT 1 FROM orders WHERE id = \(event.subject) AND reference = \(reference)")
            != nil
    }
}

extension Request {
    fileprivate var isStructuredCloudEvent: Bool {
        headers[.contentType]?.lowercased().hasPrefix("application/cloudevents+json") == true
    }

    var isBinaryCloudEvent: Bool {
        !isStructuredCloudEvent && headers.contains { $0.name.canonicalName == "ce-specversion" }
    }
}
