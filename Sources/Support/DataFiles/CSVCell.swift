/// A cell of a CSV file that people open in a spreadsheet.
package enum CSVCell: Sendable {
    /// Text of users. It gets a leading apostrophe if a spreadsheet would run it as a formula, or change its digits.
    case text(String?)
    /// A number, a time or a fixed word, which is written as it is.
    case value(String)

    /// One record as in RFC 4180, without the line break.
    package static func record(_ cells: [CSVCell]) -> String {
        cells.map(\.written).joined(separator: ",")
    }

    /// The text of a cell without the apostrophe that protects a number or a formula. `'Tis` keeps its own.
    static func unprotected(_ cell: String) -> String {
        guard cell.utf8.first == UInt8(ascii: "'") else { return cell }
        let rest = String(cell.unicodeScalars.dropFirst().drop { $0 == " " })
        return needsApostrophe(rest) || !rest.contains(where: \.isLetter) ? rest : cell
    }

    /// Adds or removes the apostrophe in `a;'=b`. A spreadsheet that splits at semicolons does not recognize the quotes
    /// around this text, so a cell begins after each semicolon, tab and line break in it.
    static func withInnerFormulas(of text: String, protected: Bool) -> String {
        guard text.utf8.contains(where: ";\t\r\n".utf8.contains) else { return text }
        var (rest, bytes): (Substring.UTF8View, [UInt8]) = (text[...].utf8, [])
        while let byte = rest.popFirst() {
            bytes.append(byte)
            guard ";\t\r\n".utf8.contains(byte), let next = rest.first(where: { !" \"'".utf8.contains($0) }),
                "=+-@".utf8.contains(next)
            else { continue }
            if protected {
                bytes.append(UInt8(ascii: "'"))
            } else if rest.first == UInt8(ascii: "'") {
                rest.removeFirst()
            }
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    private var written: String {
        switch self {
        case .value(let value): return value
        case .text(nil): return ""
        case .text(let text?):
            var bytes: [UInt8] = Self.needsApostrophe(text) ? [UInt8(ascii: "'")] : []
            for byte in Self.withInnerFormulas(of: text, protected: true).utf8 {
                bytes += byte == UInt8(ascii: "\"") ? [byte, byte] : [byte]
            }
            let cell = String(decoding: bytes, as: UTF8.self)
            // Spreadsheets in some languages split at semicolons or tabs.
            return bytes.contains(where: "\",;\t\r\n".utf8.contains) ? "\"\(cell)\"" : cell
        }
    }

    private static func needsApostrophe(_ text: String) -> Bool {
        guard let first = text.utf8.first(where: { $0 != UInt8(ascii: " ") }) else { return false }
        if "=+-@'\t\r\n".utf8.contains(first) { return true }
        if ["true", "false"].contains(text.lowercased()) { return true }
        // Numbers, fractions, dates, times and percentages.
        guard text.utf8.allSatisfy("0123456789.,eE+-/:%()$ ".utf8.contains), "0123456789.($".utf8.contains(first)
        else { return false }
        let isShortInteger = text.utf8.count <= 11 && Int(text).map { String($0) } == text
        return !isShortInteger
    }
}
