/// Named values in the order in which they are sent: the headers of a message or the arguments of a queue.
public struct FieldTable: Hashable, Sendable {
    /// A named value.
    public struct Entry: Hashable, Sendable {
        /// At most 255 bytes of UTF-8.
        public var name: String
        /// The value and its AMQP type.
        public var value: FieldValue

        /// Creates an entry.
        public init(name: String, value: FieldValue) {
            self.name = name
            self.value = value
        }
    }

    /// All entries; if a received table contains a name twice, the first entry counts.
    public private(set) var entries: [Entry]

    /// Creates a table.
    public init(_ entries: [Entry] = []) {
        self.entries = entries
    }

    /// Whether the table has no entries.
    public var isEmpty: Bool { entries.isEmpty }

    /// The value of `name`; setting `nil` removes all entries with this name.
    public subscript(name: String) -> FieldValue? {
        get {
            // Comparing the lengths first is faster, because the names of CloudEvents headers begin alike.
            let length: Int = name.utf8.count
            return entries.indices.first { entries[$0].name.utf8.count == length && entries[$0].name == name }
                .map { entries[$0].value }
        }
        set {
            guard let newValue else { return removeAll { $0 == name } }
            if let index = entries.firstIndex(where: { $0.name == name }) {
                entries[index].value = newValue
            } else {
                entries.append(Entry(name: name, value: newValue))
            }
        }
    }

    /// Removes the entries whose name satisfies the condition.
    public mutating func removeAll(where shouldRemove: (String) -> Bool) {
        entries.removeAll { shouldRemove($0.name) }
    }

    /// This table with the entries of `other`, which replace entries with the same name.
    public func merging(_ other: FieldTable) -> FieldTable {
        var merged = self
        for entry in other.entries { merged[entry.name] = entry.value }
        return merged
    }
}

extension FieldTable: ExpressibleByDictionaryLiteral {
    /// Creates a table with the entries in the order of the literal.
    public init(dictionaryLiteral elements: (String, FieldValue)...) {
        self.init(elements.map { Entry(name: $0, value: $1) })
    }
}

extension FieldTable: CustomStringConvertible {
    /// `{name=value, …}`, for messages.
    public var description: String {
        "{\(entries.map { "\($0.name)=\($0.value)" }.joined(separator: ", "))}"
    }
}

/// A value of a field table with its exact AMQP type, so that a republished message keeps its headers unchanged.
///
/// Source: AMQP 0-9-1, section 4.2.5.5, with RabbitMQ's errata on field types.
public enum FieldValue: Hashable, Sendable {
    /// `t`
    case bool(Bool)
    /// `b`
    case int8(Int8)
    /// `B`
    case uint8(UInt8)
    /// `s`
    case int16(Int16)
    /// `u`
    case uint16(UInt16)
    /// `I`
    case int32(Int32)
    /// `i`
    case uint32(UInt32)
    /// `l`
    case int64(Int64)
    /// `L`; RabbitMQ never sends it and reads it as a signed number.
    case uint64(UInt64)
    /// `f`
    case float(Float)
    /// `d`
    case double(Double)
    /// `D`: `value` divided by ten to the power of `scale`.
    case decimal(scale: UInt8, value: UInt32)
    /// `S` with valid UTF-8.
    case string(String)
    /// `S` with bytes that are not UTF-8.
    case rawString([UInt8])
    /// `A`
    case array([FieldValue])
    /// `T`: seconds since 1970.
    case timestamp(UInt64)
    /// `F`
    case table(FieldTable)
    /// `V`
    case void
    /// `x`
    case bytes([UInt8])

    /// The text of a string with valid UTF-8.
    public var text: String? {
        if case .string(let text) = self { text } else { nil }
    }

    /// The value of an integer of any width.
    public var integer: Int64? {
        switch self {
        case .int8(let number): Int64(number)
        case .uint8(let number): Int64(number)
        case .int16(let number): Int64(number)
        case .uint16(let number): Int64(number)
        case .int32(let number): Int64(number)
        case .uint32(let number): Int64(number)
        case .int64(let number): number
        case .uint64(let number): Int64(exactly: number)
        default: nil
        }
    }
}

extension FieldValue: ExpressibleByStringLiteral, ExpressibleByIntegerLiteral, ExpressibleByBooleanLiteral {
    /// Creates a `.string`.
    public init(stringLiteral value: String) { self = .string(value) }
    /// Creates an `.int64`.
    public init(integerLiteral value: Int64) { self = .int64(value) }
    /// Creates a `.bool`.
    public init(booleanLiteral value: Bool) { self = .bool(value) }
}

extension FieldValue: CustomStringConvertible {
    /// The value without its type, for messages.
    public var description: String {
        switch self {
        case .bool(let value): "\(value)"
        case .float(let value): "\(value)"
        case .double(let value): "\(value)"
        case .decimal(let scale, let value): "\(value)e-\(scale)"
        case .string(let value): value
        case .rawString(let value), .bytes(let value): "\(value.count) bytes"
        case .array(let values): "[\(values.map(\.description).joined(separator: ", "))]"
        case .timestamp(let seconds): "@\(seconds)"
        case .table(let table): table.description
        case .void: "void"
        case .uint64(let value): "\(value)"
        case .int8, .uint8, .int16, .uint16, .int32, .uint32, .int64: integer.map(String.init) ?? ""
        }
    }
}
