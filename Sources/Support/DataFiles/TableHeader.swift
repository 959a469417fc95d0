import OrderEvents
import ServiceKit

/// The row of a ``Table`` that names its columns.
struct TableHeader {
    private static let maxLine: Int = 50

    let line: Int
    let fields: [String]
    /// The name of the key column as the layout spells it.
    let keyName: String
    /// The indexes of the fields that are not read.
    let ignored: [Int]
    /// The index of the field that is the key unless the user chooses another.
    let usualKey: Int?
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
        var widest: [String] = []
        while reader.line <= maxLine {
            for separator in ",;\t".utf8 {
                var rest = reader
                rest.separator = separator
                guard let fields = try? rest.next() else { continue }
                let filled: [String] = fields.filter { !$0.isEmpty }
                if filled.count > widest.count, !isNote(filled, before: rest) { widest = filled }
                guard let header = TableHeader(fields, line: reader.line, layout) else {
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
            let key: String =
                layout.chosen.headers[0].map { quoted($0.header) } ?? "\(layout.columns[0][0]) or \(layout.numericKey)"
            // Without a header, this row may be a customer.
            let isData: Bool =
                widest.first?.contains(where: \.isNumber) != false
                || widest.contains { $0.contains("@") || Contact.isPhone($0) }
            throw FileProblem(
                "no header with a column \(key); expected names such as \(example), separated by commas, semicolons or tabs"
                    + (isData ? "" : "; \(advice(widest, layout))"),
                line: 1
            )
        }
        for (index, (name, text)) in layout.chosen.headers where !text.isEmpty && !header.presentColumns[index] {
            throw FileProblem(
                "no column \(quoted(text)) for \(name); \(advice(header.fields, layout))",
                line: header.line
            )
        }
        for case let position? in header.positions where header.names.lastIndex(of: header.names[position]) != position
        {
            throw FileProblem("the column \(header.quoted(position)) occurs twice", line: header.line)
        }
        reader = rest
        return header
    }

    /// Whether the fields are mostly comments or sentences, or the next row does not have their separator.
    private static func isNote(_ fields: [String], before rest: CSVReader) -> Bool {
        var rest: CSVReader = rest
        if let next = try? rest.next(), next.count == 1, next != [""], fields.count > 1 { return true }
        return fields.count { $0.hasPrefix("# ") || $0.utf8.count { $0 == 0x20 } >= 5 } * 2 > fields.count
    }

    private init?(_ fields: [String], line: Int, _ layout: TableLayout) {
        let names = fields.map(Self.normalized)
        let chosen: [Int: Int?] = layout.chosen.headers.mapValues { _, header in
            header.isEmpty
                ? nil
                : fields.firstIndex(of: header) ?? names.firstIndex { !$0.isEmpty && $0 == Self.normalized(header) }
        }
        let chosenAsExtras = chosen.filter { $0.key >= layout.columns.count }.values
        let replacing: [String?] = layout.columns.map { _ in nil } + layout.extras.map(\.replaced)
        let all: [Int?] = layout.allNames.enumerated()
            .map { index, column in
                if let position = chosen[index] { return position }
                if chosen.contains(where: { $1 != nil && layout.labels[$0] == replacing[index] }) { return nil }
                let candidates: [Int] = column.compactMap { names.firstIndex(of: Self.normalized($0)) }
                if let free = candidates.first(where: { !chosen.values.contains($0) }) { return free }
                // A chosen header keeps its other roles, as with `sku=ID`. But `in_stock=Available` or `last_name=Name` says
                // that the header is not the main column of that name.
                let isMain = index < layout.columns.count
                return candidates.first { !isMain || !chosenAsExtras.contains($0) }
            }
        guard let key = all[0],
            let keyName = layout.chosen.headers[0]?.name
                ?? layout.columns[0].first(where: { Self.normalized($0) == names[key] })
        else { return nil }
        self.line = line
        self.fields = fields
        self.keyName = keyName
        self.layout = layout
        self.names = names
        (positions, extraPositions) = (Array(all[..<layout.columns.count]), Array(all[layout.columns.count...]))
        usualKey = layout.columns[0].compactMap { names.firstIndex(of: Self.normalized($0)) }.first
        ignored = fields.indices.filter { !all.contains($0) && !fields[$0].isEmpty }
    }

    /// The label and the header of each column that is read.
    var used: [(name: String, header: String)] {
        zip(layout.labels, positions + extraPositions)
            .compactMap { name, position in position.map { (name, fields[$0]) } }
    }

    var advice: String { Self.advice(fields, layout) }

    private static func advice(_ fields: [String], _ layout: TableLayout) -> String {
        let list: String = fields.filter { !$0.isEmpty }.prefix(1_000).map { quoted($0) }.joined(separator: ", ")
        return "the file has \(list); name columns with \(layout.chosen.source)"
    }

    /// Like ``presentColumns``, without those that a short row lacks.
    func presentColumns(in row: [String]) -> [Bool] { (positions + extraPositions).map { $0 ?? .max < row.count } }

    /// Whether the file has each column of the layout, followed by the extras.
    var presentColumns: [Bool] { (positions + extraPositions).map { $0 != nil } }

    /// Reports ignored columns that may have been meant: a column is missing, or is there under two names.
    var warnings: [FileProblem] {
        var rules: [String] = []
        for case (let index, (let column, let position?)) in zip(layout.columns, positions).enumerated()
        where layout.chosen.headers[index] == nil {
            let alternatives = column.map(Self.normalized)
            guard let other = ignored.first(where: { alternatives.contains(names[$0]) }) else { continue }
            rules.append(
                "the column \(quoted(other)) is ignored, because \(quoted(position)) takes priority; to change that, use \(layout.chosen.source)"
            )
        }
        let replaced = zip(layout.extras, extraPositions).filter { $1 != nil }.compactMap { $0.0.replaced }
        let missing = zip(layout.columns, positions).filter { $1 == nil && !replaced.contains($0[0]) }.map { $0.0[0] }
        if !missing.isEmpty, !ignored.isEmpty {
            rules.append("no column for \(missing.joined(separator: ", ")); \(advice)")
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
        return (positions + extraPositions)
            .map {
                $0.flatMap {
                    $0 < row.count && !row[$0].isEmpty ? CSVCell.withInnerFormulas(of: row[$0], protected: false) : nil
                }
            }
    }

    /// An extra empty field at the end is harmless, unless an unquoted `1,200` has pushed it there.
    private func hasSplitNumber(_ row: [String]) -> Bool {
        row.indices.dropLast()
            .contains { $0 != positions[0] && Int(row[$0]) != nil && row[$0 + 1].prefix(while: \.isNumber).count == 3 }
    }

    private func quoted(_ position: Int) -> String { Self.quoted(fields[position]) }

    private static func quoted(_ header: String) -> String {
        "\"\(LogText.escaped(String(header.unicodeScalars.prefix(100))))\""
    }

    /// `productid` for `Product ID`, `product_id` and `ProductID`. PrestaShop marks some names with `*` or `#`.
    static func normalized(_ name: String) -> String {
        name.utf8.count > 100 ? "" : name.lowercased().filter { !$0.isWhitespace && !"_-*#".contains($0) }
    }
}
