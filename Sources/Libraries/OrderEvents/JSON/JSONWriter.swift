/// Writes JSON that must have the same bytes each time, or that is written thousands of times per second.
///
///     let bytes = JSONWriter.object { writer in
///         writer.member("id", order.id)
///         writer.member("email", order.email)  // left out if it is nil
///     }
public struct JSONWriter: Sendable {
    /// The text so far.
    public private(set) var bytes: [UInt8] = []
    private let isSpaced: Bool
    /// Whether a comma must precede the next member or element.
    private var needsComma = false

    /// Creates a writer.
    /// - Parameter spaced: Whether a space follows each comma and colon: `{"a": 1, "b": 2}`.
    public init(spaced: Bool = false) {
        isSpaced = spaced
        bytes.reserveCapacity(256)
    }

    /// Returns the JSON text of one object.
    public static func object(_ members: (inout JSONWriter) throws -> Void) rethrows -> [UInt8] {
        var writer = JSONWriter()
        try writer.object(members)
        return writer.bytes
    }

    /// Writes an object.
    public mutating func object(_ members: (inout JSONWriter) throws -> Void) rethrows {
        begin()
        bytes.append(UInt8(ascii: "{"))
        needsComma = false
        try members(&self)
        bytes.append(UInt8(ascii: "}"))
        needsComma = true
    }

    /// Writes an array.
    public mutating func array(_ elements: (inout JSONWriter) throws -> Void) rethrows {
        begin()
        bytes.append(UInt8(ascii: "["))
        needsComma = false
        try elements(&self)
        bytes.append(UInt8(ascii: "]"))
        needsComma = true
    }

    /// Writes an element of an array, or the only value of the text.
    @inlinable
    public mutating func value(_ value: some JSONWritable) {
        value.writeJSON(to: &self)
    }

    /// Writes an element that is JSON already.
    public mutating func value(json: [UInt8]) {
        begin()
        bytes.append(contentsOf: json)
    }

    /// Writes a member, or nothing if the value is nil.
    @inlinable
    public mutating func member(_ name: String, _ value: (some JSONWritable)?) {
        guard let value else { return }
        self.name(name)
        value.writeJSON(to: &self)
    }

    /// Writes a member that is an object.
    public mutating func member(_ name: String, object members: (inout JSONWriter) throws -> Void) rethrows {
        self.name(name)
        try object(members)
    }

    /// Writes a member that is an array.
    public mutating func member(_ name: String, array elements: (inout JSONWriter) throws -> Void) rethrows {
        self.name(name)
        try array(elements)
    }

    /// Writes a member that is an array with one object for each element.
    @inlinable
    public mutating func member<Element>(
        _ name: String,
        objects elements: [Element],
        _ members: (inout JSONWriter, Element) -> Void
    ) {
        member(name, array: { writer in for element in elements { writer.object { members(&$0, element) } } })
    }

    /// Writes a member whose value is JSON already.
    public mutating func member(_ name: String, json: [UInt8]) {
        self.name(name)
        value(json: json)
    }

    @usableFromInline
    mutating func name(_ name: String) {
        string(name)
        bytes.append(UInt8(ascii: ":"))
        if isSpaced { bytes.append(UInt8(ascii: " ")) }
        needsComma = false
    }

    private mutating func begin() {
        if needsComma {
            bytes.append(UInt8(ascii: ","))
            if isSpaced { bytes.append(UInt8(ascii: " ")) }
        }
        needsComma = true
    }

    /// Writes a number, `true` or `false`.
    fileprivate mutating func literal(_ text: String) {
        begin()
        bytes.append(contentsOf: text.utf8)
    }

    /// Escapes only what RFC 8259, section 7, requires: quotation marks, backslashes and control characters.
    fileprivate mutating func string(_ text: String) {
        func needsEscape(_ byte: UInt8) -> Bool {
            byte < 0x20 || byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\")
        }
        begin()
        bytes.append(UInt8(ascii: "\""))
        let start = bytes.count
        bytes.append(contentsOf: text.utf8)
        if bytes[start...].contains(where: needsEscape) {
            bytes.removeSubrange(start...)
            for byte in text.utf8 {
                if byte < 0x20 {
                    bytes.append(contentsOf: (byte < 0x10 ? "\\u000" : "\\u00").utf8)
                    bytes.append(contentsOf: String(byte, radix: 16).utf8)
                } else {
                    if needsEscape(byte) { bytes.append(UInt8(ascii: "\\")) }
                    bytes.append(byte)
                }
            }
        }
        bytes.append(UInt8(ascii: "\""))
    }
}

/// A value that ``JSONWriter`` writes. Conform a type of your own to use it as a member or an element.
public protocol JSONWritable {
    /// Writes one value.
    func writeJSON(to writer: inout JSONWriter)
}

extension String: JSONWritable {
    /// Writes a string.
    public func writeJSON(to writer: inout JSONWriter) { writer.string(self) }
}

extension Int64: JSONWritable {
    /// Writes a number.
    public func writeJSON(to writer: inout JSONWriter) { writer.literal(description) }
}

extension Int: JSONWritable {
    /// Writes a number.
    public func writeJSON(to writer: inout JSONWriter) { writer.literal(description) }
}

extension Bool: JSONWritable {
    /// Writes `true` or `false`.
    public func writeJSON(to writer: inout JSONWriter) { writer.literal(description) }
}

extension Money: JSONWritable {
    /// Writes the shortest exact decimal number.
    public func writeJSON(to writer: inout JSONWriter) { writer.literal(jsonText) }
}

extension Timestamp: JSONWritable {
    /// Writes the time as a string.
    public func writeJSON(to writer: inout JSONWriter) { writer.string(text) }
}

extension JSONValue: JSONWritable {
    /// The value as JSON text.
    package var bytes: [UInt8] {
        var writer = JSONWriter()
        writer.value(self)
        return writer.bytes
    }

    /// Writes the value as it was parsed; numbers are unchanged.
    public func writeJSON(to writer: inout JSONWriter) {
        switch self {
        case .null: writer.literal("null")
        case .bool(let value): value.writeJSON(to: &writer)
        case .number(let text): writer.literal(text)
        case .string(let text): writer.string(text)
        case .array(let elements): writer.array { writer in for element in elements { element.writeJSON(to: &writer) } }
        case .object(let object):
            writer.object { writer in for (name, value) in object.members { writer.member(name, value) } }
        }
    }
}
