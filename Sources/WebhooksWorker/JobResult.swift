import Curl
import OrderEvents
import ServiceKit

/// The body of a `2xx` response to a job. A member that is null counts as missing, and errors contain no values.
struct JobResult: Sendable {
    struct Timer: Sendable {
        let key: String
        let due: Timestamp
        /// JSON.
        let data: [UInt8]
    }

    static let maxBodySize: Int = 1 << 20
    /// A value of ``otherContent``.
    static let html: String = "HTML"
    /// Each element takes a round trip to the database, during which no other job can store its receipt.
    private static let maxListLength: Int = 1_000

    private static let blanks: [UInt8] = Array(" \t\r\n".utf8)
    private static let memberNames: Set<String> = ["detail", "timers", "cancel_timers"]

    private(set) var detail: String?
    private(set) var timers: [Timer] = []
    private(set) var canceledKeys: [String] = []
    private(set) var unknownMembers: [String] = []
    /// What has come in place of a JSON object, such as `HTML`. Nil for `null`, `[]` and a blank body.
    private(set) var otherContent: String?

    init(_ response: HTTPClient.Response, at now: Timestamp) throws(InvalidValue) {
        switch try Self.json(in: response) {
        case .object(let body): try read(body, at: now)
        // PHP writes an empty object as `[]`.
        case .null, .array([]): break
        case .array: otherContent = "a JSON list"
        case .string: otherContent = "a JSON string"
        case .number, .bool: otherContent = "a single JSON value"
        case nil where response.hasMarkup: otherContent = Self.html
        case nil: otherContent = response.body.count > Self.maxBodySize ? "a body of over 1 MiB" : "text"
        }
    }

    private mutating func read(_ body: JSONObject, at now: Timestamp) throws(InvalidValue) {
        unknownMembers = body.members.map(\.name).filter { !Self.memberNames.contains($0) }
        detail = body["detail"]?.stringOrNumber
        for (index, value) in try Self.list("timers", in: body).enumerated() {
            timers.append(try Timer(value, path: "timers[\(index)]", at: now))
        }
        for (index, value) in try Self.list("cancel_timers", in: body).enumerated() {
            guard let key = value.timerKey else {
                throw InvalidValue("cancel_timers[\(index)] must be a string or an integer")
            }
            // Any other key is unknown, and PostgreSQL would refuse one with a NUL.
            if Timers.isValidKey(key) { canceledKeys.append(key) }
        }
    }

    /// Nil if the body is neither JSON nor labeled as such. Frameworks label a stored response as text or HTML.
    private static func json(in response: HTTPClient.Response) throws(InvalidValue) -> JSONValue? {
        guard response.body.count <= maxBodySize else {
            let isObject = response.body.first { !blanks.contains($0) } == UInt8(ascii: "{")
            if response.isLabeledAsJSON || isObject { throw InvalidValue("the body is over 1 MiB") }
            return nil
        }
        if response.body.allSatisfy(blanks.contains) { return .null }
        do {
            return try JSONValue(response.body)
        } catch {
            guard response.isLabeledAsJSON else { return nil }
            if response.hasMarkup { throw InvalidValue("the body is HTML, not JSON; it may be an error page") }
            throw InvalidValue(error.reason.hasSuffix(".") ? String(error.reason.dropLast()) : error.reason)
        }
    }

    private static func list(_ name: String, in body: JSONObject) throws(InvalidValue) -> [JSONValue] {
        guard let value = body.nonNull(name) else { return [] }
        guard let elements = value.array, elements.count <= maxListLength else {
            throw InvalidValue("\(name) must be an array of at most 1,000 elements")
        }
        return elements
    }
}

extension JobResult.Timer {
    fileprivate init(_ value: JSONValue, path: String, at now: Timestamp) throws(InvalidValue) {
        guard let timer = value.object else { throw InvalidValue("\(path) must be an object") }
        for (name, _) in timer.members where !["key", "after", "at", "data"].contains(name) {
            throw InvalidValue("\(path).\(name.quotation()) is unknown; a timer has key, after or at, and data")
        }
        guard let key = timer["key"]?.timerKey, Timers.isValidKey(key) else {
            throw InvalidValue("\(path).key must be an integer, or a string with one line of 1 to 255 bytes")
        }
        guard !Timers.isReservedKey(key) else { throw InvalidValue("\(path).key is reserved for periodic jobs") }
        self.key = key
        due = try Self.time(of: timer, path: path, at: now)
        data = (timer.nonNull("data") ?? .object(JSONObject())).bytes
        guard data.count <= Timers.maxBodySize else { throw InvalidValue("\(path).data is over 256 KiB") }
    }

    private static func time(of timer: JSONObject, path: String, at now: Timestamp) throws(InvalidValue) -> Timestamp {
        let after = timer.nonNull("after")
        let at = timer.nonNull("at")
        do {
            if let after, at == nil { return try DueTime.after(after, from: now) }
            if let at, after == nil { return try DueTime.at(at, from: now) }
        } catch {
            throw InvalidValue("\(path).\(at == nil ? "after" : "at") \(error.rule)")
        }
        throw InvalidValue("\(path) must have either after or at")
    }
}

extension JSONObject {
    fileprivate func nonNull(_ name: String) -> JSONValue? { self[name] == .null ? nil : self[name] }
}

extension JSONValue {
    fileprivate var timerKey: String? { string ?? integer?.description }

    fileprivate var stringOrNumber: String? { if case .number(let text) = self { text } else { string } }
}

extension HTTPClient.Response {
    fileprivate var hasMarkup: Bool { ErrorResponse.isMarkup(String(decoding: body.prefix(2_000), as: UTF8.self)) }

    var isLabeledAsJSON: Bool {
        let type = (header("Content-Type") ?? "").lowercased().prefix { $0 != ";" && !$0.isWhitespace }
        return type == "application/json" || type.hasSuffix("+json")
    }
}
