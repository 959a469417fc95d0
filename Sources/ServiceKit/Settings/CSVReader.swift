import FoundationEssentials

/// Reads comma-separated text as in RFC 4180: a field in quotes can contain commas, line breaks, and doubled quotes.
package struct CSVReader {
    package struct Record: Hashable, Sendable {
        /// The line on which the record begins, counted from 1.
        package var line: Int
        package var fields: [String]
    }

    package struct Malformed: Error, Hashable, Sendable {
        package var line: Int
        package var rule: String
    }

    private var rest: Substring.UnicodeScalarView
    private var line = 1

    /// Returns all records, including a header, but no blank lines.
    package static func records(in text: String) throws(Malformed) -> [Record] {
        var reader = CSVReader(rest: Substring(text).unicodeScalars)
        if reader.rest.first == "\u{FEFF}" { reader.rest.removeFirst() }
        var records: [Record] = []
        while !reader.rest.isEmpty {
            let record = try reader.nextRecord()
            if record.fields != [""] { records.append(record) }
        }
        return records
    }

    private mutating func nextRecord() throws(Malformed) -> Record {
        var record = Record(line: line, fields: [])
        while true {
            record.fields.append(try nextField())
            switch rest.popFirst() {
            case ",": continue
            case "\r" where rest.first == "\n": rest.removeFirst()
            case "\r", "\n", nil: break
            case _: throw Malformed(line: line, rule: "a closing quote must end the field")
            }
            line += 1
            return record
        }
    }

    private mutating func nextField() throws(Malformed) -> String {
        guard rest.first == "\"" else {
            let field = rest.prefix { $0 != "," && $0 != "\n" && $0 != "\r" }
            rest = rest[field.endIndex...]
            if field.contains("\"") {
                throw Malformed(line: line, rule: "a field that contains quotes must be quoted")
            }
            return String(field)
        }
        let start = line
        rest.removeFirst()
        var field = String.UnicodeScalarView()
        while let scalar = rest.popFirst() {
            if scalar == "\"" {
                guard rest.first == "\"" else { return String(field) }
                rest.removeFirst()
            }
            if scalar == "\n" { line += 1 }
            field.append(scalar)
        }
        throw Malformed(line: start, rule: "a quote is never closed")
    }
}

extension CSVReader {
    /// Reads a file with a header, whose first column is a unique, positive id.
    ///
    /// - Parameters:
    ///   - key: The setting that names the file.
    ///   - parse: Receives the id and all fields of a line.
    /// - Throws: `SettingsError` with the first 20 invalid lines.
    package static func table<Row>(
        at path: String,
        setting key: String,
        columns: [String],
        parse: (Int64, [String]) throws(InvalidValue) -> Row
    ) throws(SettingsError) -> [Row] {
        let records = try records(at: path, setting: key)
        guard records.first?.fields == columns else {
            throw SettingsError(problems: ["\(path) line 1: must be \(columns.joined(separator: ","))"])
        }
        var rows: [Row] = []
        var lines: [Int64: Int] = [:]
        var problems: [String] = []
        for record in records.dropFirst() {
            do throws(InvalidValue) {
                guard record.fields.count == columns.count else {
                    throw InvalidValue("must have \(columns.count) fields, has \(record.fields.count)")
                }
                guard let id = Int64(record.fields[0]), id >= 1 else {
                    throw InvalidValue("\(columns[0]) must be a positive integer")
                }
                if let earlier = lines.updateValue(record.line, forKey: id) {
                    throw InvalidValue("\(columns[0]) \(id) is already on line \(earlier)")
                }
                rows.append(try parse(id, record.fields))
            } catch {
                problems.append("\(path) line \(record.line): \(error.rule)")
            }
        }
        if problems.count > 20 { problems = problems.prefix(20) + ["… and \(problems.count - 20) more"] }
        guard problems.isEmpty else { throw SettingsError(problems: problems) }
        return rows
    }

    private static func records(at path: String, setting key: String) throws(SettingsError) -> [Record] {
        guard let data = FileManager.default.contents(atPath: path) else {
            throw SettingsError(problems: ["\(key): \(path) cannot be read"])
        }
        guard data.count <= 64 << 20, let text = String(validating: data, as: UTF8.self) else {
            throw SettingsError(problems: ["\(key): \(path) is not UTF-8, or is over 64 MiB"])
        }
        do throws(Malformed) {
            return try records(in: text)
        } catch {
            throw SettingsError(problems: ["\(path) line \(error.line): \(error.rule)"])
        }
    }
}
