import ServiceKit

/// Reads records as in RFC 4180: a field in quotes can contain separators, line breaks, and doubled quotes.
///
/// Unlike in the RFC, spaces around a value are removed, and a quote inside an unquoted field is text: `Monitor 27"`.
struct CSVReader {
    /// The number of columns of an Excel sheet.
    private static let maxFields: Int = 16_384
    private static let quote: UInt8 = 0x22

    var separator: UInt8 = UInt8(ascii: ",")
    /// The line on which the next record begins, counted from 1.
    private(set) var line: Int = 1
    private let bytes: [UInt8]
    private var position: Int = 0

    init(_ utf8: [UInt8]) {
        bytes = utf8
    }

    private var current: UInt8? { position < bytes.count ? bytes[position] : nil }

    /// Returns the fields of the next record, or nil at the end. A blank line has one empty field.
    mutating func next() throws(FileProblem) -> [String]? {
        guard current != nil else { return nil }
        var fields = [try nextField()]
        while current == separator {
            guard fields.count < Self.maxFields else {
                throw FileProblem("has more than \(Self.maxFields) fields", line: line)
            }
            position += 1
            fields.append(try nextField())
        }
        skipLine()
        return fields
    }

    /// Like ``next()``, but can return a malformed record as a failure, and then continues after its first line.
    mutating func next(skippingErrors: Bool) throws(FileProblem) -> Result<[String], InvalidValue>? {
        let start = (position, line)
        do {
            return try next().map { .success($0) }
        } catch {
            guard skippingErrors else { throw error }
            (position, line) = start
            skipLine()
            return .failure(InvalidValue(error.rule))
        }
    }

    /// Continues after the next line break, even if that is in quotes.
    mutating func skipLine() {
        while let byte = current, byte != 0x0A, byte != 0x0D { position += 1 }
        if current == 0x0D { position += 1 }
        if current == 0x0A { position += 1 }
        line += 1
    }

    private mutating func nextField() throws(FileProblem) -> String {
        while current == 0x20 { position += 1 }
        guard current == Self.quote else { return restOfField() }
        let firstLine = line
        var field: [UInt8] = []
        position += 1
        while let byte = current {
            position += 1
            if byte == Self.quote {
                guard current == Self.quote else {
                    if restOfField().isEmpty { return Self.trimmed(field[...]) }
                    let rule = "a closing quote must end the field; write a quote inside quotes twice"
                    throw FileProblem(rule, line: firstLine)
                }
                position += 1
            }
            if byte == 0x0A || (byte == 0x0D && current != 0x0A) { line += 1 }
            field.append(byte)
        }
        throw FileProblem("a quote is never closed", line: firstLine)
    }

    private mutating func restOfField() -> String {
        let start = position
        while let byte = current, byte != separator, byte != 0x0A, byte != 0x0D { position += 1 }
        return Self.trimmed(bytes[start..<position])
    }

    private static func trimmed(_ field: ArraySlice<UInt8>) -> String {
        // Text that was copied from a web page or another file can have zero-width spaces and byte order marks.
        func isSpace(_ scalar: Unicode.Scalar?) -> Bool {
            guard let scalar, scalar.value <= 0x20 || !scalar.isASCII else { return false }
            return scalar.properties.isWhitespace || scalar == "\u{200B}" || scalar == "\u{FEFF}"
        }
        let text = String(decoding: field, as: UTF8.self)
        guard isSpace(text.unicodeScalars.first) || isSpace(text.unicodeScalars.last) else { return text }
        var rest = text.unicodeScalars.drop(while: isSpace)
        while isSpace(rest.last) { rest.removeLast() }
        return String(rest)
    }
}
