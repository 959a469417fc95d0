import Operations
import OrderEvents
import RabbitMQ
import ServiceKit

/// Text in columns, each as wide as its widest cell. Numbers are aligned to the right.
struct Table {
    private(set) var headings: [String]
    private(set) var rows: [[String]] = []

    init(_ headings: String...) {
        self.headings = headings
    }

    init(_ headings: [String]) {
        self.headings = headings
    }

    /// Adds one row. Line breaks within a cell become spaces, and control characters are escaped.
    mutating func add(_ cells: String...) {
        add(cells)
    }

    mutating func add(_ cells: [String]) {
        precondition(cells.count == headings.count, "a row needs a cell for each heading")
        rows.append(
            cells.map { cell in
                guard cell.unicodeScalars.contains(where: LogText.isUnsafe) else { return cell }
                return LogText.escaped(cell.split(whereSeparator: \.isNewline).joined(separator: " "))
            }
        )
    }

    /// Inserts a column with a cell for each row.
    mutating func insert(_ heading: String, _ cells: [String], after existing: String) {
        let column: Int = headings.firstIndex(of: existing).map { $0 + 1 } ?? headings.count
        headings.insert(heading, at: column)
        for (row, cell) in zip(rows.indices, cells) { rows[row].insert(LogText.escaped(cell), at: column) }
    }

    var text: String {
        let all = [headings] + rows
        let widths = headings.indices.map { column in all.map { $0[column].count }.max() ?? 0 }
        let isNumeric = headings.indices.map { column in
            !rows.isEmpty && rows.allSatisfy { Double($0[column]) != nil }
        }
        return
            all.map { row in
                let cells = row.indices.map { column in
                    let padding = String(repeating: " ", count: widths[column] - row[column].count)
                    return isNumeric[column] ? padding + row[column] : row[column] + padding
                }
                return cells.joined(separator: "  ").withoutTrailingSpaces
            }
            .joined(separator: "\n")
    }
}

extension Table {
    /// A table with one row for each value of a JSON object; names of nested values are joined by dots.
    init(fieldsOf json: JSONValue) {
        self.init("FIELD", "VALUE")
        for field in json.fields { add(field.name, field.value) }
    }
}

extension JSONValue {
    fileprivate var fields: [(name: String, value: String)] {
        func join(_ members: [(name: String, value: JSONValue)]) -> [(name: String, value: String)] {
            members.flatMap { name, value in
                value.fields.map { ($0.name.isEmpty ? name : "\(name).\($0.name)", $0.value) }
            }
        }
        return switch self {
        case .null: [("", "")]
        case .bool(let value): [("", "\(value)")]
        case .number(let text), .string(let text): [("", text)]
        case .array(let elements): join(elements.enumerated().map { ("\($0.offset)", $0.element) })
        case .object(let object): join(object.members)
        }
    }
}

extension String {
    var withoutTrailingSpaces: String {
        var rest = self[...]
        while rest.last == " " { rest.removeLast() }
        return String(rest)
    }
}

extension MessageDetails {
    /// Adds everything but the body.
    func add(to table: inout Table) {
        table.add("exchange", exchange)
        table.add("routing key", routingKey)
        for (name, value) in properties.sorted(by: { $0.key < $1.key }) { table.add(name, value) }
        for (name, value) in headers.sorted(by: { $0.key < $1.key }) {
            table.add("header \(name)", value.description)
        }
        table.add("body encoding", bodyEncoding.rawValue)
    }
}
