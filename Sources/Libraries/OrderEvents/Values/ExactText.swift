/// A dictionary key that compares like text in SQL. `String` treats composed and decomposed characters as equal.
public struct ExactText: Hashable, Sendable {
    /// The text.
    public let text: String

    /// Creates a key.
    public init(_ text: String) {
        self.text = text
    }

    /// Compares the bytes.
    public static func == (lhs: ExactText, rhs: ExactText) -> Bool {
        let left: Span<UInt8> = lhs.text.utf8.span
        let right: Span<UInt8> = rhs.text.utf8.span
        return left.count == right.count && left.indices.allSatisfy { left[$0] == right[$0] }
    }

    /// Hashes the text.
    public func hash(into hasher: inout Hasher) { hasher.combine(text) }
}

extension Dictionary where Key == ExactText {
    /// The value for exactly this text.
    public subscript(text: String) -> Value? {
        get { self[ExactText(text)] }
        set { self[ExactText(text)] = newValue }
    }
}
