import OrderEvents

/// The columns that a program reads from a ``Table``.
///
/// Each column has a list of names. If a file has several of them, the first in the list applies.
public struct TableLayout: Sendable {
    /// The key column, then the others.
    let columns: [[String]]
    let numericKey: String
    let maxKeyLength: Int

    /// - Parameters:
    ///   - key: The names of the only required column, whose values are unique.
    ///   - numericKey: A further name of that column, under which digits are a number: `00123` is `123`.
    ///   - maxKeyLength: Nil is the limit of a customer id.
    public init(key: [String], numericKey: String, maxKeyLength: Int? = nil, columns: [[String]]) {
        self.columns = [key + [numericKey]] + columns
        self.numericKey = numericKey
        self.maxKeyLength = maxKeyLength ?? String.maxIdentifierLength
    }
}
