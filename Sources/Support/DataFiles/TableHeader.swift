import ServiceKit

/// The row of a ``Table`` that names its columns.
struct TableHeader {
    private static let maxLine: Int = 50

    let line: Int
    let fields: [String]
    /// The name of the key column as the layout spells it.
    let keyName: String
    private let layout: TableLayout
    private let names: [String]
    /// The index in `fields` of each column of the layout.
    private let positions: [Int?]
    private let extraPositions: [Int?]

    /// Finds the header and the separator, and moves the reader to the next row.
    ///
    /// A row with the key and another known name is preferred to one with only the key, which may be a title.
    static func find(_ layout: TableLayout, in reader: inout CSVReader) throws(FileProblem) -> TableHeader {
        var best: (header: TableHeader, known: Int, rest: CSVReader)?
        while reader.line <= maxLine {
            for separator in ",;\t".utf8 {
                var rest = reader
                rest.separator = separator
                guard let fields = try? rest.next(), let header = TableHeader(fields, line: reader.line, layout) else {
                    continue
                }
                let known = (header.positions + header.extraPositions).count { $0 != nil }
                if known > best?.known ?? 0 { best = (header, known, rest) }
            }
            if best?.known ?? 0 > 1 { break }
            reader.skipLine()
        }
        guard let (header, _, rest) = best else {
            let example = layout.columns.map { $0[0] }.joined(separator: ",")
            throw FileProblem(
                "no header with a column \(layout.columns[0][0]) or \(layout.numericKey); expected names such as "
                    + "\(example), separated by commas, semicolons or tabs",
                line: 1
            )
        }
        for case let position? in header.positions where header.names.lastIndex(of: header.names[position]) != position
        {
            throw FileProblem("the column \(header.quoted(position)) occurs twice", line: header.line)
        }
        reader = rest
        return header
    }

    private init?(_ fields: [String], line: Int, _ layout: TableLayout) {
        let names = fields.map(Self.normalized)
        guard let keyName = layout.columns[0].first(where: { names.contains(Self.normalized($0)) }) else { return nil }
        self.line = line
        self.fields = fields
        self.keyName = keyName
        self.layout = layout
        self.names = names
        func position(of column: [String]) -> Int? {
            column.compactMap { names.firstIndex(of: Self.normalized($0)) }.first
        }
        positions = layout.columns.map(position)
        extraPositions = layout.extras.map { position(of: $0.names) }
    }

    /// Whether the file has each column of the layout, followed by the extras.
    var presentColumns: [Bool] { (positions + extraPositions).map { $0 != nil } }

    /// Reports ignored columns that may have been meant: a column is missing, or is there under two names.
    var warnings: [FileProblem] {
        let ignored = fields.indices.filter { !(positions + extraPositions).contains($0) && !fields[$0].isEmpty }
        var rules: [String] = []
        for case (let column, let position?) in zip(layout.columns, positions) {
            let alternatives = column.map(Self.normalized)
            guard let other = ignored.first(where: { alternatives.contains(names[$0]) }) else { continue }
            rules.append("the column \(quoted(other)) is ignored, because \(quoted(position)) takes priority")
        }
        let replaced = zip(layout.extras, extraPositions).filter { $1 != nil }.compactMap { $0.0.replaced }
        let missing = zip(layout.columns, positions).filter { $1 == nil && !replaced.contains($0[0]) }.map { $0.0[0] }
        if !missing.isEmpty, !ignored.isEmpty {
            let list = ignored.prefix(10).map(quoted).joined(separator: ", ") + (ignored.count > 10 ? ", …" : "")
            rules.append("no column for \(missing.joined(separator: ", ")); ignored columns: \(list)")
        }
        return rules.map { FileProblem($0, line: line) }
    }

    /// Returns the values of a row in the order of the layout; nil for an empty field or a missing column.
    func values(in row: [String]) throws(InvalidValue) -> [String?] {
        let width = (fields.lastIndex { !$0.isEmpty } ?? 0) + 1
        guard positions.allSatisfy({ $0 ?? 0 < row.count }) else {
            throw InvalidValue("must have \(width) fields, has \(row.count)")
        }
        guard row.dropFirst(width).allSatisfy(\.isEmpty), row.count <= fields.count || !hasSplitNumber(row) else {
            throw InvalidValue(
                "must have \(width) fields, has \(row.count); put text with a separator in quotes, "
                    + "and write a number such as 1,200 as 1200"
            )
        }
        return (positions + extraPositions).map { $0.flatMap { $0 < row.count && !row[$0].isEmpty ? row[$0] : nil } }
    }

    /// An extra empty field at the end is harmless, unless an unquoted `1,200` has pushed it there.
    private func hasSplitNumber(_ row: [String]) -> Bool {
        row.indices.dropLast()
            .contains { $0 != positions[0] && Int(row[$0]) != nil && row[$0 + 1].prefix(while: \.isNumber).count == 3 }
    }

    private func quoted(_ position: Int) -> String {
        "\"\(LogText.escaped(String(fields[position].unicodeScalars.prefix(40))))\""
    }

    /// `productid` for `Product ID`, `product_id` and `ProductID`. PrestaShop marks some names with `*` or `#`.
    private static func normalized(_ name: String) -> String {
        name.utf8.count > 100 ? "" : name.lowercased().filter { !$0.isWhitespace && !"_-*#".contains($0) }
    }
}
