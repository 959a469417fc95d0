import OrderEvents
public import ServiceKit

/// The rows of a CSV file as people and spreadsheets save it, each with a unique key.
///
/// `TextFile` decodes the file, `TableHeader` finds the separator and the columns, and `CSVReader` returns one row
/// at a time, so that only the text and the results are in memory.
public struct Table<Value: Sendable>: Sendable {
    /// A row of the file, before it becomes a value.
    public struct Row {
        /// Without a leading apostrophe. Empty if the field is.
        public fileprivate(set) var key: String
        fileprivate let values: [String?]
        fileprivate let presentColumns: [Bool]
        fileprivate let fields: [String]
        fileprivate let ignored: [Int]
        fileprivate let usualKeyPosition: Int?
        fileprivate var warnings: [String] = []
        fileprivate var corrections: [String] = []

        /// The key as the file has it, if it begins with an apostrophe.
        public var protectedKey: String? { values[0]?.utf8.first == UInt8(ascii: "'") ? values[0] : nil }

        /// The field that is the key unless the user chooses another column. Other rows can refer to it.
        package var usualKey: String? { usualKeyPosition.flatMap { $0 < fields.count ? fields[$0] : nil } }

        /// The field in one of the layout's columns; nil if it is empty or the file does not have the column.
        public subscript(column: Int) -> String? {
            values[column + 1].map(CSVCell.unprotected).flatMap { $0.isEmpty ? nil : $0 }
        }

        /// The fields in the columns that are not read.
        public var otherFields: [String] { ignored.filter { $0 < fields.count }.map { fields[$0] } }

        /// Whether the row has a field for the column.
        public func has(_ column: Int) -> Bool { presentColumns[column + 1] }

        /// Adds a warning. Rows with the same text are reported together, so it must not contain a value.
        public mutating func warn(_ rule: String) {
            warnings.append(rule)
        }

        /// Like ``warn(_:)``, but the first 20 rows are each reported with their line and key.
        public mutating func warnSeparately(_ rule: String) {
            corrections.append(rule)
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
    /// The invalid rows that were left out, each with the file, the line and the cause.
    public private(set) var skipped: [String] = []
    /// The columns that were read.
    public private(set) var columns: [(name: String, header: String)] = []
    /// Lists the file's columns, and says how to choose among them; nil if all were read.
    public private(set) var columnAdvice: String?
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
    /// - Parameters:
    ///   - setting: The setting or flag that names the file.
    ///   - include: Receives each row before its key is checked, and returns false to leave it out.
    ///   - merge: Combines the value of an earlier row with a row that repeats its key; nil makes that an error.
    /// - Throws: `SettingsError` with the first 20 invalid lines.
    public init(
        path: String,
        setting: String,
        layout: TableLayout,
        skipsBadRows: Bool = false,
        parse: (inout Row) throws(InvalidValue) -> Value,
        include: (inout Row) -> Bool = { _ in true },
        merge: (Value, inout Row) throws(InvalidValue) -> Value? = { _, _ in nil }
    ) throws(SettingsError) {
        try self.init(
            TextFile(table: path, setting: setting),
            path: path,
            layout: layout,
            skipsBadRows: skipsBadRows,
            parse: parse,
            include: include,
            merge: merge
        )
    }

    package init(
        _ file: TextFile,
        path: String,
        layout: TableLayout,
        skipsBadRows: Bool = false,
        parse: (inout Row) throws(InvalidValue) -> Value,
        include: (inout Row) -> Bool = { _ in true },
        merge: (Value, inout Row) throws(InvalidValue) -> Value? = { _, _ in nil }
    ) throws(SettingsError) {
        var reader = CSVReader(file.utf8)
        var problems: [String] = []
        var (rows, invalidRows) = (0, 0)
        var rowWarnings = RowWarnings(path: path)
        // After a wrong quote, the next lines can be those of a description.
        var mayBeInField = false
        do throws(FileProblem) {
            let header = try TableHeader.find(layout, in: &reader)
            let presentColumns = header.presentColumns
            (columns, columnAdvice) = (header.used, header.ignored.isEmpty ? nil : header.advice)
            warnings = header.warnings.map { $0.message(for: path) }
            while case let line = reader.line, let record = try reader.next(skippingErrors: skipsBadRows) {
                // Files that were joined repeat the header.
                if case .success(let fields) = record, fields.allSatisfy(\.isEmpty) || fields == header.fields {
                    continue
                }
                rows += 1
                guard rows <= Self.maxRows else { throw FileProblem("has more than \(Self.maxRows) rows") }
                do throws(InvalidValue) {
                    if case .failure = record { mayBeInField = true }
                    let fields = try record.get()
                    mayBeInField = mayBeInField && fields.count < header.fields.count
                    if mayBeInField { throw InvalidValue("has too few fields, and may belong to the row before it") }
                    let isShort: Bool = fields.count < header.fields.count
                    var row = try Row(fields, header, isShort ? header.presentColumns(in: fields) : presentColumns)
                    if row.values.allSatisfy({ $0 == nil }) { continue }
                    if include(&row) {
                        try row.checkKey(named: header.keyName, layout)
                        if let earlier = index[Key(text: row.key)] {
                            // Some shops use the email address as the id of a customer.
                            let shown = row.key.contains("@") ? "" : " \(LogText.escaped(row.key))"
                            guard let merged = try merge(values[Int(earlier.position)], &row) else {
                                throw InvalidValue("\(header.keyName)\(shown) is already on line \(earlier.line)")
                            }
                            values[Int(earlier.position)] = merged
                        } else {
                            values.append(try parse(&row))
                            index[Key(text: row.key)] = (Int32(values.count - 1), Int32(line))
                        }
                    }
                    for rule in row.warnings { rowWarnings.add(rule, line: line) }
                    for rule in row.corrections { rowWarnings.addSeparately(rule, key: row.key, line: line) }
                } catch {
                    invalidRows += 1
                    guard skipsBadRows || invalidRows <= Self.maxProblems else { continue }
                    problems.append(FileProblem(error.rule, line: line).message(for: path))
                }
            }
            if skipsBadRows { (skipped, problems) = (problems, []) }
        } catch {
            problems.append(error.message(for: path))
        }
        if !skipsBadRows, invalidRows > Self.maxProblems {
            problems.append("… and \(invalidRows - Self.maxProblems) more")
        }
        guard problems.isEmpty else { throw SettingsError(problems: problems) }
        warnings += rowWarnings.messages
    }
}

extension TextFile {
    package init(table path: String, setting: String) throws(SettingsError) {
        do {
            self = try TextFile(path: path, maxMiB: 256, format: "CSV UTF-8")
        } catch {
            throw SettingsError(problems: ["\(setting): \(error.message(for: path))"])
        }
    }
}

/// Collects the warnings about rows, so that a large file does not flood the log.
private struct RowWarnings {
    private static let maxSeparate: Int = 20

    private let path: String
    private var separate: [String] = []
    private var separateCounts: [String: Int] = [:]
    private var grouped: [String: (line: Int, count: Int)] = [:]

    init(path: String) {
        self.path = path
    }

    mutating func add(_ rule: String, line: Int) {
        grouped[rule, default: (line, 0)].count += 1
    }

    mutating func addSeparately(_ rule: String, key: String, line: Int) {
        separateCounts[rule, default: 0] += 1
        guard separateCounts[rule, default: 0] <= Self.maxSeparate else { return add(rule, line: line) }
        let text = key.isEmpty ? rule : "\(LogText.escaped(key)): \(rule)"
        separate.append(FileProblem(text, line: line).message(for: path))
    }

    var messages: [String] {
        let groups = grouped.sorted { ($0.value.line, $0.key) < ($1.value.line, $1.key) }
        return separate
            + groups.map { rule, rows in
                FileProblem(rows.count == 1 ? rule : "\(rule) (\(rows.count) rows)", line: rows.line).message(for: path)
            }
    }
}

extension Table.Row {
    fileprivate init(_ fields: [String], _ header: TableHeader, _ presentColumns: [Bool]) throws(InvalidValue) {
        values = try header.values(in: fields)
        (self.fields, ignored) = (fields, header.ignored)
        usualKeyPosition = header.usualKey
        self.presentColumns = presentColumns
        key = values[0] ?? ""
        // Unlike in a name, the apostrophe is never part of an id.
        if protectedKey != nil { key = String(key.unicodeScalars.dropFirst()).withoutOuterSpaces }
    }

    fileprivate mutating func checkKey(named name: String, _ layout: TableLayout) throws(InvalidValue) {
        // `12E3` is an ordinary SKU. Spreadsheets write `1.2E+04`, and drop the last digits of long ids.
        let hasExponent = key.utf8.contains(UInt8(ascii: "+")) && key.uppercased().contains("E+")
        let isNumber = hasExponent || !key.utf8.contains { (0x41...0x7A).contains($0) }
        let number = isNumber ? SpreadsheetNumber(key) : .other
        if name == layout.numericKey, protectedKey == nil {
            var advice: String { "write only its digits, or name the column \(layout.columns[0][0]) if it is text" }
            switch number {
            case .whole(let id) where id >= 1:
                if hasExponent, id.isMultiple(of: 10) {
                    throw InvalidValue("\(name) \(key) may have been rounded by a spreadsheet; \(advice)")
                }
                if layout.refusesLeadingZeros, key.trimmingPrefix("+").hasPrefix("0") {
                    let column = "\(layout.columns[0][0])=\(layout.chosen.headers[0]?.header ?? name)"
                    throw InvalidValue(
                        "\(name) \(key) is ambiguous, because it can also mean \(id); to keep the zeros, use "
                            + "\(layout.chosen.source) \(column), or else remove them"
                    )
                }
                key = String(id)
            case .ambiguous: throw InvalidValue("\(name) \"\(key)\" is ambiguous; \(advice)")
            case .whole: throw InvalidValue("\(name) must be a positive integer")
            case .other: break
            }
        } else if case .whole = number, protectedKey == nil, hasExponent || key.hasSuffix(".0") {
            warn("\(name) is exact text, but looks like a number that a spreadsheet has changed, such as 123.0")
        }
        guard key.isOneLine(limit: layout.maxKeyLength) else {
            throw InvalidValue("\(name) must be one line of 1 to \(layout.maxKeyLength) characters")
        }
    }
}
