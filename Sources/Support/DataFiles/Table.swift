import OrderEvents
public import ServiceKit

/// The rows of a CSV file as people and spreadsheets save it, each with a unique key.
///
/// `TextFile` decodes the file, `TableHeader` finds the separator and the columns, and `CSVReader` returns one row
/// at a time, so that only the text and the results are in memory.
public struct Table<Value: Sendable>: Sendable {
    /// A row of the file, before it becomes a value.
    public struct Row {
        public fileprivate(set) var key: String = ""
        fileprivate let values: [String?]
        fileprivate var warnings: [String] = []

        /// The field in one of the layout's `columns`; nil if it is empty or the file does not have the column.
        public subscript(column: Int) -> String? { values[column + 1] }

        /// Adds a warning. Rows with the same text are reported together, so it must not contain a value.
        public mutating func warn(_ rule: String) {
            warnings.append(rule)
        }
    }

    /// Compared as bytes, as in the databases. For `String`, a composed and a decomposed `é` are equal.
    private struct Key: Hashable {
        let text: String

        static func == (left: Key, right: Key) -> Bool { left.text.utf8.elementsEqual(right.text.utf8) }
    }

    /// Limits the memory for a file of very short rows.
    private static var maxRows: Int { 6_000_000 }
    private static var maxProblems: Int { 20 }

    /// In the order of the file.
    public private(set) var values: [Value] = []
    /// Each names the file and a line.
    public private(set) var warnings: [String] = []
    private var index: [Key: (position: Int32, line: Int32)] = [:]

    public init(_ rows: [String: Value]) {
        for (key, value) in rows {
            index[Key(text: key)] = (Int32(values.count), 0)
            values.append(value)
        }
    }

    public subscript(key: String) -> Value? { index[Key(text: key)].map { values[Int($0.position)] } }

    /// Reads a file of at most 256 MiB.
    ///
    /// - Parameter setting: The setting or flag that names the file.
    /// - Throws: `SettingsError` with the first 20 invalid lines.
    public init(
        path: String,
        setting: String,
        layout: TableLayout,
        parse: (inout Row) throws(InvalidValue) -> Value
    ) throws(SettingsError) {
        let file: TextFile
        do {
            file = try TextFile(path: path, maxMiB: 256)
        } catch {
            throw SettingsError(problems: ["\(setting): \(error.message(for: path))"])
        }
        try self.init(file, path: path, layout: layout, parse: parse)
    }

    package init(
        _ file: TextFile,
        path: String,
        layout: TableLayout,
        parse: (inout Row) throws(InvalidValue) -> Value
    ) throws(SettingsError) {
        var reader = CSVReader(file.utf8)
        var problems: [String] = []
        var invalidRows = 0
        var rowWarnings: [String: (line: Int, count: Int)] = [:]
        do throws(FileProblem) {
            let header = try TableHeader.find(layout, in: &reader)
            warnings = ([file.warning] + header.warnings).compactMap { $0?.message(for: path) }
            while case let line = reader.line, let fields = try reader.next() {
                // Files that were joined repeat the header.
                if fields.allSatisfy(\.isEmpty) || fields == header.fields { continue }
                guard values.count + invalidRows < Self.maxRows else {
                    throw FileProblem("has more than \(Self.maxRows) rows")
                }
                do throws(InvalidValue) {
                    var row = Row(values: try header.values(in: fields))
                    // Shops export further images of a product in rows of their own.
                    if row.values.allSatisfy({ $0 == nil }) { continue }
                    try row.readKey(named: header.keyName, layout)
                    if let earlier = index.updateValue((Int32(values.count), Int32(line)), forKey: Key(text: row.key)) {
                        // Some shops use the email address as the id of a customer.
                        let shown = row.key.contains("@") ? "" : " \(LogText.escaped(row.key))"
                        throw InvalidValue("\(header.keyName)\(shown) is already on line \(earlier.line)")
                    }
                    values.append(try parse(&row))
                    for rule in row.warnings { rowWarnings[rule, default: (line, 0)].count += 1 }
                } catch {
                    invalidRows += 1
                    guard invalidRows <= Self.maxProblems else { continue }
                    problems.append(FileProblem(error.rule, line: line).message(for: path))
                }
            }
        } catch {
            problems.append(error.message(for: path))
        }
        if invalidRows > Self.maxProblems { problems.append("… and \(invalidRows - Self.maxProblems) more") }
        guard problems.isEmpty else { throw SettingsError(problems: problems) }
        for (rule, rows) in rowWarnings.sorted(by: { ($0.value.line, $0.key) < ($1.value.line, $1.key) }) {
            let text = rows.count == 1 ? rule : "\(rule) (\(rows.count) rows)"
            warnings.append(FileProblem(text, line: rows.line).message(for: path))
        }
    }
}

extension Table.Row {
    fileprivate mutating func readKey(named name: String, _ layout: TableLayout) throws(InvalidValue) {
        key = values[0] ?? ""
        // `12E3` is an ordinary SKU. Spreadsheets write `1.2E+04`, and drop the last digits of long ids.
        let hasExponent = key.utf8.contains(UInt8(ascii: "+")) && key.uppercased().contains("E+")
        let isNumber = hasExponent || !key.utf8.contains { (0x41...0x7A).contains($0) }
        let number = isNumber ? SpreadsheetNumber(key) : .other
        if name == layout.numericKey {
            var advice: String { "write only its digits, or name the column \(layout.columns[0][0]) if it is text" }
            switch number {
            case .whole(let id) where id >= 1:
                if hasExponent, id.isMultiple(of: 10) {
                    throw InvalidValue("\(name) \(key) may have been rounded by a spreadsheet; \(advice)")
                }
                key = String(id)
            case .ambiguous: throw InvalidValue("\(name) \"\(key)\" is ambiguous; \(advice)")
            case .whole: throw InvalidValue("\(name) must be a positive integer")
            case .other: break
            }
        } else if case .whole = number, hasExponent || key.hasSuffix(".0") {
            warn("\(name) is exact text, but looks like a number that a spreadsheet has changed, such as 123.0")
        }
        guard key.isOneLine(limit: layout.maxKeyLength) else {
            throw InvalidValue("\(name) must be one line of 1 to \(layout.maxKeyLength) characters")
        }
    }
}
