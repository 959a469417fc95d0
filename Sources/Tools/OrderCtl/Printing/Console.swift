import FoundationEssentials
import Glibc
import OrderEvents
import ServiceKit
import SystemPackage

/// Standard output and standard error, written in whole lines.
enum Console {
    static func line(_ text: String) {
        write(text, to: .standardOutput)
    }

    /// Prints a part of a line that is too long to keep in memory.
    static func part(_ text: String) {
        _ = try? FileDescriptor.standardOutput.writeAll(Array(text.utf8))
    }

    /// Prints to standard error. Control characters are escaped, because messages may quote a server's response.
    static func error(_ text: String) {
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        write(lines.map { LogText.escaped($0) }.joined(separator: "\n"), to: .standardError)
    }

    /// Prints a value as JSON with sorted keys in snake case.
    static func json(_ value: some Encodable) throws {
        line(try jsonText(value))
    }

    /// The value as one line of JSON. Everything that could control a terminal is escaped.
    static func jsonText(_ value: some Encodable) throws -> String {
        let encoder = JSONEncoder()
        encoder.keyEncodingStrategy = .convertToSnakeCase
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return LogText.escapedJSON(try encoder.encode(value))
    }

    static var isTerminal: Bool { Terminal.isTerminal(STDOUT_FILENO) }

    static var usesColor: Bool { isTerminal && ProcessInfo.processInfo.environment["NO_COLOR"] == nil }

    private static func write(_ text: String, to file: FileDescriptor) {
        // The reader may have closed the pipe.
        _ = try? file.writeAll(Array((text + "\n").utf8))
    }
}

/// `1 order`, `2 orders`
func counted(_ count: Int, _ noun: String) -> String { "\(count) \(noun)\(count == 1 ? "" : "s")" }

/// Text in columns, each as wide as its widest cell. Numbers are aligned to the right.
struct Table {
    let headings: [String]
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
            cells.map { LogText.escaped($0.split(whereSeparator: \.isNewline).joined(separator: " ")) }
        )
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

    /// The first characters, followed by `…` if there are more.
    func shortened(to length: Int) -> String { dropFirst(length).isEmpty ? self : "\(prefix(length))…" }
}
