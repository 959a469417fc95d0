/// A JSON value as it was written: numbers are text, so that nothing is rounded, and duplicate members are kept.
///
/// Workers decode thousands of events per second, and `JSONDecoder` is too slow for that.
public enum JSONValue: Equatable, Sendable {
    /// `null`
    case null
    /// `true` or `false`
    case bool(Bool)
    /// A number, as it was written.
    case number(String)
    /// A string without quotation marks and escapes.
    case string(String)
    /// An array.
    case array([JSONValue])
    /// An object.
    case object(JSONObject)

    /// Parses a JSON text (RFC 8259) in UTF-8. A byte order mark at the beginning is ignored; .NET and PowerShell write
    /// one.
    ///
    /// - Throws: ``JSONError`` if the text is malformed or nested more than 32 levels deep.
    public init(_ bytes: [UInt8]) throws(JSONError) {
        var parser = JSONParser(bytes: bytes)
        self = try parser.parse()
    }
}

/// The reason why a string is not valid JSON.
public struct JSONError: Error, Hashable, Sendable {
    /// A sentence for the sender. It contains no part of the text.
    public let reason: String
}

/// The members of a JSON object, in the order in which they were written.
public struct JSONObject: Equatable, Sendable {
    /// All members, including duplicates.
    public var members: [(name: String, value: JSONValue)]

    /// Creates an object.
    public init(members: [(name: String, value: JSONValue)] = []) {
        self.members = members
    }

    /// The first member with this name. `JSONDecoder` uses the first one, too: a filter and a handler must see the same
    /// event.
    public subscript(name: String) -> JSONValue? {
        members.indices.first { members[$0].name == name }.map { members[$0].value }
    }

    /// Compares members and their order.
    public static func == (left: JSONObject, right: JSONObject) -> Bool {
        left.members.elementsEqual(right.members) { $0 == $1 }
    }
}

// MARK: - Reading fields

extension JSONValue {
    package var string: String? { if case .string(let text) = self { text } else { nil } }
    package var array: [JSONValue]? { if case .array(let elements) = self { elements } else { nil } }
    package var object: JSONObject? { if case .object(let object) = self { object } else { nil } }

    /// The exact value of an integer, however it is written: `2`, `2.0` and `2e0` are the same.
    package var integer: Int64? {
        guard case .number(let text) = self else { return nil }
        return Int64(text) ?? (try? DecimalNumber(text).scaled(by: 0))
    }

    package var money: Money? {
        guard case .number(let text) = self else { return nil }
        return (try? DecimalNumber(text).scaled(by: 2)).map { Money(minorUnits: $0) }
    }
}

/// These methods read the fields of an event. Their errors contain the name of the field and the expected type only.
extension JSONObject {
    /// Parses the body of an event.
    package init(body: [UInt8]) throws(UndecodableEvent) {
        do throws(JSONError) {
            guard case .object(let object) = try JSONValue(body) else {
                throw JSONError(reason: "The body is not a JSON object.")
            }
            self = object
        } catch {
            throw UndecodableEvent(error.reason)
        }
    }

    package func string(_ name: String) throws(UndecodableEvent) -> String {
        try required(name, "a string", self[name]?.string)
    }

    package func integer(_ name: String) throws(UndecodableEvent) -> Int64 {
        try required(name, "an integer", self[name]?.integer)
    }

    package func money(_ name: String) throws(UndecodableEvent) -> Money {
        try required(name, "an amount with at most two decimals", self[name]?.money)
    }

    /// The string, or nil if the member is missing or null.
    package func optionalString(_ name: String) throws(UndecodableEvent) -> String? {
        guard let value = self[name], value != .null else { return nil }
        return try required(name, "a string", value.string)
    }

    private func required<Value>(
        _ name: String,
        _ type: String,
        _ value: Value?
    ) throws(UndecodableEvent) -> Value {
        if let value { return value }
        throw UndecodableEvent(self[name] == nil ? "\(name) is missing" : "\(name) is not \(type)")
    }
}

// MARK: - Parser

private struct JSONParser {
    static let maxNestingDepth = 32

    let bytes: [UInt8]
    var index = 0
    /// Whether all strings so far are ASCII.
    var isASCII = true

    mutating func parse() throws(JSONError) -> JSONValue {
        if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { index = 3 }
        let value = try value(depth: 0)
        guard index == bytes.count else { throw unexpectedByte() }
        guard isASCII || isUTF8 else { throw Self.wrongEncoding }
        return value
    }

    /// Parses a value and the whitespace around it.
    private mutating func value(depth: Int) throws(JSONError) -> JSONValue {
        skipWhitespace()
        let value: JSONValue
        switch next {
        case UInt8(ascii: "\""): value = .string(try string())
        case UInt8(ascii: "-"), .some(UInt8(ascii: "0")...UInt8(ascii: "9")): value = .number(try number())
        case UInt8(ascii: "{"): value = .object(try object(depth: depth + 1))
        case UInt8(ascii: "["): value = .array(try array(depth: depth + 1))
        case UInt8(ascii: "t"): value = try word("true", .bool(true))
        case UInt8(ascii: "f"): value = try word("false", .bool(false))
        case UInt8(ascii: "n"): value = try word("null", .null)
        default: throw unexpectedByte()
        }
        skipWhitespace()
        return value
    }

    private mutating func object(depth: Int) throws(JSONError) -> JSONObject {
        try open(depth)
        var object = JSONObject()
        if take(UInt8(ascii: "}")) { return object }
        // The events of this package have about ten members, and their lines four.
        object.members.reserveCapacity(depth == 1 ? 12 : 4)
        repeat {
            skipWhitespace()
            guard next == UInt8(ascii: "\"") else { throw unexpectedByte() }
            let name = try string()
            skipWhitespace()
            guard take(UInt8(ascii: ":")) else { throw unexpectedByte() }
            object.members.append((name, try value(depth: depth)))
        } while take(UInt8(ascii: ","))
        guard take(UInt8(ascii: "}")) else { throw unexpectedByte() }
        return object
    }

    private mutating func array(depth: Int) throws(JSONError) -> [JSONValue] {
        try open(depth)
        var elements: [JSONValue] = []
        if take(UInt8(ascii: "]")) { return elements }
        repeat { elements.append(try value(depth: depth)) } while take(UInt8(ascii: ","))
        guard take(UInt8(ascii: "]")) else { throw unexpectedByte() }
        return elements
    }

    private mutating func open(_ depth: Int) throws(JSONError) {
        guard depth <= Self.maxNestingDepth else {
            throw error("The body is nested more than \(Self.maxNestingDepth) levels deep.")
        }
        index += 1
        skipWhitespace()
    }

    private mutating func word(_ word: StaticString, _ value: JSONValue) throws(JSONError) -> JSONValue {
        for byte in word.description.utf8 {
            guard take(byte) else { throw unexpectedByte() }
        }
        return value
    }

    private mutating func number() throws(JSONError) -> String {
        let start = index
        _ = take(UInt8(ascii: "-"))
        if !take(UInt8(ascii: "0")) { try digits() }
        if take(UInt8(ascii: ".")) { try digits() }
        if take(UInt8(ascii: "e")) || take(UInt8(ascii: "E")) {
            if !take(UInt8(ascii: "-")) { _ = take(UInt8(ascii: "+")) }
            try digits()
        }
        return String(decoding: bytes[start..<index], as: UTF8.self)
    }

    private mutating func digits() throws(JSONError) {
        let start = index
        while let byte = next, (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) { index += 1 }
        guard index > start else { throw unexpectedByte() }
    }

    private mutating func string() throws(JSONError) -> String {
        index += 1
        let start = index
        while let byte = next {
            switch byte {
            case UInt8(ascii: "\""):
                index += 1
                return String(decoding: bytes[start..<index - 1], as: UTF8.self)
            case UInt8(ascii: "\\"): return try escapedString(from: start)
            case 0..<0x20: throw error("A string contains a control character that is not escaped.")
            default:
                if byte >= 0x80 { isASCII = false }
                index += 1
            }
        }
        throw unexpectedByte()
    }

    /// Parses the rest of a string that contains escapes.
    private mutating func escapedString(from start: Int) throws(JSONError) -> String {
        var unescaped = Array(bytes[start..<index])
        while let byte = next {
            index += 1
            switch byte {
            case UInt8(ascii: "\""): return String(decoding: unescaped, as: UTF8.self)
            case UInt8(ascii: "\\"): unescaped.append(contentsOf: String(try escape()).utf8)
            case 0..<0x20: throw error("A string contains a control character that is not escaped.")
            default:
                if byte >= 0x80 { isASCII = false }
                unescaped.append(byte)
            }
        }
        throw unexpectedByte()
    }

    private mutating func escape() throws(JSONError) -> Unicode.Scalar {
        guard let byte = next else { throw unexpectedByte() }
        index += 1
        switch byte {
        case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): return Unicode.Scalar(byte)
        case UInt8(ascii: "b"): return "\u{8}"
        case UInt8(ascii: "f"): return "\u{C}"
        case UInt8(ascii: "n"): return "\n"
        case UInt8(ascii: "r"): return "\r"
        case UInt8(ascii: "t"): return "\t"
        case UInt8(ascii: "u"):
            let first = try codeUnit()
            if let scalar = Unicode.Scalar(first) { return scalar }
            if (0xD800...0xDBFF).contains(first), take(UInt8(ascii: "\\")), take(UInt8(ascii: "u")) {
                let second = try codeUnit()
                if (0xDC00...0xDFFF).contains(second),
                    let scalar = Unicode.Scalar(0x10000 + (first - 0xD800) << 10 + (second - 0xDC00))
                {
                    return scalar
                }
            }
            throw error("A string contains an unpaired surrogate.")
        default:
            index -= 1
            throw unexpectedByte()
        }
    }

    /// Parses the four hexadecimal digits of `\u20AC`.
    private mutating func codeUnit() throws(JSONError) -> UInt32 {
        var unit: UInt32 = 0
        for _ in 0..<4 {
            guard let digit = next?.hexDigitValue else { throw unexpectedByte() }
            unit = unit << 4 | UInt32(digit)
            index += 1
        }
        return unit
    }

    private var next: UInt8? {
        index < bytes.count ? bytes[index] : nil
    }

    private mutating func take(_ byte: UInt8) -> Bool {
        guard next == byte else { return false }
        index += 1
        return true
    }

    private mutating func skipWhitespace() {
        while let byte = next, byte == 0x20 || byte == 0x0A || byte == 0x0D || byte == 0x09 { index += 1 }
    }

    private func unexpectedByte() -> JSONError {
        if index < bytes.count { return error("The body is not JSON: unexpected byte at offset \(index).") }
        return error(bytes.isEmpty ? "The body is empty." : "The body is not JSON: it ends too early.")
    }

    /// A body in another encoding causes all kinds of errors, so this reason comes first.
    private func error(_ reason: String) -> JSONError {
        isUTF8 ? JSONError(reason: reason) : Self.wrongEncoding
    }

    private var isUTF8: Bool { String(validating: bytes, as: UTF8.self) != nil }

    private static let wrongEncoding = JSONError(reason: "The body is not UTF-8.")
}
