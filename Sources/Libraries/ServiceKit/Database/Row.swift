public import OrderEvents

/// One row of a result.
///
/// The getters throw `DatabaseError` of the kind `misuse` if the column does not exist or has another type.
public struct Row: Hashable, Sendable {
    private let columns: [String]
    /// All values, in the order of the columns.
    package let values: [SQLValue]

    init(columns: [String], values: [SQLValue]) {
        self.columns = columns
        self.values = values
    }

    /// The value of a column, whatever its type.
    public func value(_ column: String) throws(DatabaseError) -> SQLValue {
        guard let index = columns.firstIndex(of: column) else {
            throw DatabaseError(.misuse, during: .statement, "the result has no column \(column)")
        }
        return values[index]
    }

    /// An integer that is not null.
    public func integer(_ column: String) throws(DatabaseError) -> Int64 {
        let value = try value(column)
        guard case .integer(let integer) = value else { throw mismatch(column, "an integer") }
        return integer
    }

    /// Text that is not null.
    public func text(_ column: String) throws(DatabaseError) -> String {
        let value = try value(column)
        guard case .text(let text) = value else { throw mismatch(column, "text") }
        return text
    }

    /// An integer, or nil for null.
    public func integerIfPresent(_ column: String) throws(DatabaseError) -> Int64? {
        try value(column) == .null ? nil : integer(column)
    }

    /// Text, or nil for null.
    public func textIfPresent(_ column: String) throws(DatabaseError) -> String? {
        try value(column) == .null ? nil : text(column)
    }

    /// The value of a column, such as `Money.self`, or `String?.self` if it can be null.
    public func value<Value: SQLConvertible>(_ column: String, as type: Value.Type) throws(DatabaseError) -> Value {
        guard let value = Value(sqlValue: try value(column)) else { throw mismatch(column, "of the type \(type)") }
        return value
    }

    /// All columns, in their order, as a value or a tuple, such as `(String, Int).self`.
    public func decode<each Column: SQLConvertible>(
        _ type: (repeat each Column).Type
    ) throws(DatabaseError) -> (repeat each Column) {
        try decode(columns: repeat (each Column).self)
    }

    /// Generic callers need this form, because Swift reads their tuple as a single column.
    package func decode<each Column: SQLConvertible>(
        columns types: repeat (each Column).Type
    ) throws(DatabaseError) -> (repeat each Column) {
        var count = 0
        for _ in repeat each types { count += 1 }
        guard count == values.count else {
            throw DatabaseError(
                .misuse,
                during: .statement,
                "the result has \(values.count) columns instead of \(count)"
            )
        }
        var index = -1
        return (repeat try value(after: &index, as: each types))
    }

    /// Parses a column that contains JSON; nil for null.
    package func json(_ column: String) throws -> JSONValue? {
        try textIfPresent(column).map { try JSONValue(Array($0.utf8)) }
    }

    private func value<Value: SQLConvertible>(
        after index: inout Int,
        as type: Value.Type
    ) throws(DatabaseError) -> Value {
        index += 1
        guard let value = Value(sqlValue: values[index]) else { throw mismatch(columns[index], "of the type \(type)") }
        return value
    }

    private func mismatch(_ column: String, _ type: String) -> DatabaseError {
        DatabaseError(.misuse, during: .statement, "column \(column) is not \(type)")
    }
}

extension [Row] {
    /// Reads rows into a dictionary whose keys are the values of a text column. Of rows with the same key, the last
    /// one stays.
    public func keyed<Value>(by column: String, _ value: (Row) throws -> Value) throws -> [ExactText: Value] {
        try reduce(into: [:]) { $0[try $1.text(column)] = try value($1) }
    }
}
