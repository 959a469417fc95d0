import OrderEvents

/// A SQL statement whose interpolated values are bound as arguments, so that they never become part of its text.
///
/// ```swift
/// try tx.execute(sql: "INSERT INTO points (order_id, points) VALUES (\(order.id), \(order.units))")
/// let rows = try tx.query(sql: "SELECT sku, stock FROM stock WHERE sku \(in: skus)", as: (String, Int).self)
/// ```
public struct SQLStatement: ExpressibleByStringInterpolation, Sendable {
    fileprivate enum Part {
        case text(String)
        case value(SQLValue)
        case textList([String])
        case integerList([Int64])
        case rows([[SQLValue]])
    }

    /// Collects the parts of a literal.
    public struct StringInterpolation: StringInterpolationProtocol {
        fileprivate var parts: [Part] = []

        /// The compiler calls this for each literal.
        public init(literalCapacity: Int, interpolationCount: Int) {
            parts.reserveCapacity(2 * interpolationCount + 1)
        }

        /// Adds SQL text.
        public mutating func appendLiteral(_ literal: String) { parts.append(.text(literal)) }

        /// Binds a value, or null for nil. Do not put it in quotes.
        public mutating func appendInterpolation(_ value: (some SQLConvertible)?) {
            parts.append(.value(value.sqlValue))
        }

        /// Adds a part of a statement, with its values.
        public mutating func appendInterpolation(sql fragment: SQLStatement) { parts += fragment.parts }

        /// Follows a text column, and checks whether it is one of the values. There can be any number of them.
        public mutating func appendInterpolation(in values: [String]) { parts.append(.textList(values)) }

        /// Follows an integer column, and checks whether it is one of the values. There can be any number of them.
        public mutating func appendInterpolation(in values: [Int64]) { parts.append(.integerList(values)) }

        /// Takes the place of `VALUES (…), (…)`, for any number of rows. Without rows, the statement does not run.
        ///
        /// ```swift
        /// try tx.enqueue(sql: "INSERT INTO stock (sku, units) \(rows: products.map { [$0.sku, $0.quantity] })")
        /// ```
        ///
        /// In a subquery, the columns are `column1`, `column2` and so on. To change existing rows, add `ON CONFLICT`
        /// instead of a join: PostgreSQL would keep the plan that it made while the table was small.
        ///
        /// - Parameter rows: Rows of the same length. Each column has either text or integers, and may have nil. In a
        ///   subquery, `CAST` such a column: if all its values are nil, PostgreSQL treats it as text.
        public mutating func appendInterpolation(rows: [[any SQLConvertible]]) {
            parts.append(.rows(rows.map { $0.map(\.sqlValue) }))
        }

        /// Adds text as it is, such as the name of a table. It must never come from an event or a request.
        public mutating func appendInterpolation(unescaped text: String) { appendLiteral(text) }
    }

    fileprivate let parts: [Part]

    /// A statement without values.
    public init(stringLiteral text: String) { parts = [.text(text)] }

    /// A statement with values.
    public init(stringInterpolation: StringInterpolation) { parts = stringInterpolation.parts }

    /// The text with placeholders, and the arguments; nil if the statement has an empty list of rows.
    fileprivate func prepared(for transaction: Transaction) throws(DatabaseError) -> (String, [SQLValue])? {
        var (sql, arguments): (String, [SQLValue]) = ("", [])
        var scanner = QuoteScanner()
        func bind(_ value: SQLValue) throws(DatabaseError) -> String {
            // PostgreSQL would store the text `$1`.
            guard !scanner.isInQuotes else {
                throw DatabaseError(.misuse, during: .statement, "an interpolated value must not be in quotes")
            }
            arguments.append(value)
            return "$\(arguments.count)"
        }
        func isListed(_ list: String, as type: String) -> String {
            transaction.isPostgreSQL
                ? "= ANY(ARRAY(SELECT json_array_elements_text(\(list)::json)::\(type)))"
                : "IN (SELECT value FROM json_each(\(list)))"
        }
        for part in parts {
            switch part {
            case .text(let text):
                scanner.scan(text)
                sql += text
            case .value(let value): sql += try bind(value)
            case .textList(let values): sql += try isListed(bind(.list(values)), as: "text")
            case .integerList(let values): sql += try isListed(bind(.text("\(values)")), as: "bigint")
            case .rows(let values):
                let rows = try RowList(values)
                guard !rows.isEmpty else { return nil }
                sql += rows.select(from: try bind(rows.json), isPostgreSQL: transaction.isPostgreSQL)
            }
        }
        return (sql, arguments)
    }
}

extension [SQLStatement] {
    /// Combines parts of a statement, such as conditions with `" AND "`.
    public func joined(separator: SQLStatement) -> SQLStatement {
        dropFirst().reduce(first ?? "") { "\(sql: $0)\(sql: separator)\(sql: $1)" }
    }
}

/// Rows as one JSON array, so that one prepared statement handles any number of them.
private struct RowList {
    private enum Column {
        case null, text, integer
    }

    let json: SQLValue
    private let columns: [Column]

    var isEmpty: Bool { columns.isEmpty }

    init(_ rows: [[SQLValue]]) throws(DatabaseError) {
        var columns = [Column](repeating: .null, count: rows.first?.count ?? 0)
        var (isUniform, hasNUL) = (rows.allSatisfy { $0.count == columns.count }, false)
        var writer = JSONWriter()
        writer.array { writer in
            for row in rows where isUniform {
                writer.array { writer in
                    for (index, value) in row.enumerated() {
                        switch (value, columns[index]) {
                        case (.null, _): writer.value(JSONValue.null)
                        case (.text(let text), .null), (.text(let text), .text):
                            columns[index] = .text
                            hasNUL = hasNUL || text.containsNUL
                            writer.value(text)
                        case (.integer(let integer), .null), (.integer(let integer), .integer):
                            columns[index] = .integer
                            writer.value(integer)
                        default: isUniform = false
                        }
                    }
                }
            }
        }
        guard isUniform else {
            throw DatabaseError(.misuse, during: .statement, "all rows need the same columns, of text or integers")
        }
        guard !hasNUL else { throw .textWithNUL }
        self.columns = columns
        json = .json(writer.bytes)
    }

    /// SQLite needs the `WHERE` before an `ON CONFLICT`.
    func select(from argument: String, isPostgreSQL: Bool) -> String {
        let values = columns.enumerated()
            .map { index, column in
                let value = isPostgreSQL ? "value ->> \(index)" : "json_extract(value, '$[\(index)]')"
                let typed = column == .null ? "NULL" : column == .text ? value : "CAST(\(value) AS BIGINT)"
                return "\(typed) AS column\(index + 1)"
            }
        let table = isPostgreSQL ? "json_array_elements(\(argument)::json)" : "json_each(\(argument))"
        return "SELECT \(values.joined(separator: ", ")) FROM \(table) WHERE true"
    }
}

extension SQLValue {
    /// Texts as a JSON array.
    fileprivate static func list(_ keys: [String]) throws(DatabaseError) -> SQLValue {
        guard !keys.contains(where: \.containsNUL) else { throw .textWithNUL }
        var writer = JSONWriter()
        writer.array { writer in for key in keys { writer.value(key) } }
        return .json(writer.bytes)
    }

    package static func json(_ bytes: [UInt8]) -> SQLValue { .text(String(decoding: bytes, as: UTF8.self)) }
}

/// Follows the string constants of a statement. An apostrophe in a comment does not begin one.
private struct QuoteScanner {
    private var end: (UInt8?, UInt8)?
    private var previous: UInt8?

    var isInQuotes: Bool { end?.1 == UInt8(ascii: "'") }

    mutating func scan(_ text: String) {
        for byte in text.utf8 {
            switch (end, previous, byte) {
            case (let (first, last)?, _, _): if byte == last, first == nil || first == previous { end = nil }
            case (nil, _, UInt8(ascii: "'")), (nil, _, UInt8(ascii: "\"")): end = (nil, byte)
            case (nil, UInt8(ascii: "-"), UInt8(ascii: "-")): end = (nil, UInt8(ascii: "\n"))
            case (nil, UInt8(ascii: "/"), UInt8(ascii: "*")): end = (UInt8(ascii: "*"), UInt8(ascii: "/"))
            default: break
            }
            previous = byte
        }
    }
}

extension Transaction {
    /// Runs one statement.
    ///
    /// - Returns: The number of rows that were inserted, updated or deleted.
    @discardableResult
    public func execute(sql: SQLStatement) throws(DatabaseError) -> Int {
        guard let (text, arguments) = try sql.prepared(for: self) else { return 0 }
        return try execute(unsafeSQL: text, arguments)
    }

    /// Runs one statement without waiting for its result. Its error is thrown by a later statement, or by the commit.
    public func enqueue(sql: SQLStatement) throws(DatabaseError) {
        guard let (text, arguments) = try sql.prepared(for: self) else { return }
        try enqueue(unsafeSQL: text, arguments)
    }

    /// Runs one statement, which may contain `RETURNING`, and returns all rows.
    public func query(sql: SQLStatement) throws(DatabaseError) -> [Row] {
        guard let (text, arguments) = try sql.prepared(for: self) else { return [] }
        return try query(unsafeSQL: text, arguments)
    }

    /// Runs one statement and returns its first row.
    public func queryOne(sql: SQLStatement) throws(DatabaseError) -> Row? { try query(sql: sql).first }

    /// Like ``enqueue(sql:)``, for an `INSERT` whose only values are `\(rows:)`. It binds each row instead of sending
    /// JSON, which a database reads slowly if the rows are wide.
    ///
    /// On PostgreSQL, consecutive inserts are grouped by table, so they must not depend on each other.
    package func enqueueInsert(sql: SQLStatement) throws(DatabaseError) {
        var (text, rows): (String, [[SQLValue]]) = ("", [])
        for part in sql.parts {
            switch part {
            case .text(let literal): text += literal
            case .rows(let values):
                rows = values
                text += "VALUES \(placeholders(values.first?.indices ?? 0..<0))"
            default: throw DatabaseError(.misuse, during: .statement, "an insert of rows cannot have other values")
            }
        }
        for row in rows { try enqueueInsert(unsafeSQL: text, row) }
    }

    /// Runs up to 50 statements, and returns the rows of each. On PostgreSQL, they share one round trip.
    public func query(together statements: [SQLStatement]) throws(DatabaseError) -> [[Row]] {
        guard statements.count <= 50 else {
            throw DatabaseError(.misuse, during: .statement, "at most 50 queries can share a round trip")
        }
        let prepared = try statements.map { statement throws(DatabaseError) in try statement.prepared(for: self) }
        var results = try query(all: prepared.compactMap(\.self))[...]
        return prepared.map { $0 == nil ? [] : results.removeFirst() }
    }

    /// Runs one statement and returns each row as a value or a tuple, such as `Int.self` or `(String, Money?).self`.
    public func query<each Column: SQLConvertible>(
        sql: SQLStatement,
        as type: (repeat each Column).Type
    ) throws(DatabaseError) -> [(repeat each Column)] {
        var results: [(repeat each Column)] = []
        for row in try query(sql: sql) { results.append(try row.decode(columns: repeat (each Column).self)) }
        return results
    }

    /// Like ``query(sql:as:)``, but returns only the first row; nil if there is none.
    public func queryOne<each Column: SQLConvertible>(
        sql: SQLStatement,
        as type: (repeat each Column).Type
    ) throws(DatabaseError) -> (repeat each Column)? {
        guard let row = try query(sql: sql).first else { return nil }
        let values: (repeat each Column) = try row.decode(columns: repeat (each Column).self)
        return .some(values)
    }
}
