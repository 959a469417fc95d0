/// Reads a text file or a pipe line by line, and keeps only one line in memory.
///
/// Lines end with LF, CRLF or CR. The text is UTF-8, or UTF-16 as Windows PowerShell writes it.
package struct LineReader {
    package enum Line: Equatable {
        /// In UTF-8, without the line break and without a byte order mark.
        case text([UInt8])
        case tooLong
        case invalidEncoding
    }

    private enum Encoding {
        case utf8, utf16LittleEndian, utf16BigEndian
    }

    /// The number of the last line that was read, from 1.
    package private(set) var number: Int = 0
    /// The number of bytes up to the end of that line.
    package private(set) var offset: Int = 0
    private let limit: Int
    private let read: () throws -> [UInt8]
    private var buffer: [UInt8] = []
    private var index: Int = 0
    private var isAtEnd: Bool = false
    private var encoding: Encoding = .utf8
    private var isAfterCarriageReturn: Bool = false

    /// - Parameters:
    ///   - limit: The maximum length of a line, in bytes of UTF-8.
    ///   - read: Returns the next bytes, or none at the end.
    init(limit: Int, read: @escaping () throws -> [UInt8]) {
        self.limit = limit
        self.read = read
    }

    /// The next line, or nil at the end.
    mutating func next() throws -> Line? {
        if offset == 0 { try detectEncoding() }
        var units: [UInt16] = []
        var hasLineBreak = false
        while !hasLineBreak, let unit = try nextUnit() {
            defer { isAfterCarriageReturn = unit == 0x0D }
            if unit == 0x0A, isAfterCarriageReturn { continue }
            hasLineBreak = unit == 0x0A || unit == 0x0D
            // A byte order mark has up to three units, and one more shows that the line is too long.
            if !hasLineBreak, units.count < limit + 4 { units.append(unit) }
        }
        guard hasLineBreak || !units.isEmpty else { return nil }
        number += 1
        guard units.count < limit + 4 else { return .tooLong }
        let text =
            encoding == .utf8
            ? String(validating: units.map { UInt8($0) }, as: UTF8.self) : String(validating: units, as: UTF16.self)
        guard let text else { return .invalidEncoding }
        // Files that were joined with `cat` have a mark at the start of each part.
        let bytes = Array(text.utf8.trimmingPrefix("\u{FEFF}".utf8))
        return bytes.count > limit ? .tooLong : .text(bytes)
    }

    /// UTF-16 begins with a byte order mark, or with an ASCII character, one of whose bytes is zero.
    private mutating func detectEncoding() throws {
        guard try fill(2) else { return }
        switch (buffer[0], buffer[1]) {
        case (0xFF, 0xFE), (1..., 0): encoding = .utf16LittleEndian
        case (0xFE, 0xFF), (0, 1...): encoding = .utf16BigEndian
        default: encoding = .utf8
        }
    }

    private mutating func nextUnit() throws -> UInt16? {
        guard let first = try nextByte() else { return nil }
        guard encoding != .utf8 else { return first }
        // Half a unit at the end becomes an unpaired surrogate, which makes its line invalid.
        guard let second = try nextByte() else { return 0xD800 }
        return encoding == .utf16BigEndian ? first << 8 | second : second << 8 | first
    }

    private mutating func nextByte() throws -> UInt16? {
        guard try fill(1) else { return nil }
        index += 1
        offset += 1
        return UInt16(buffer[index - 1])
    }

    /// Reads until the buffer has this many unread bytes; false if the file ends first.
    private mutating func fill(_ count: Int) throws -> Bool {
        while buffer.count - index < count, !isAtEnd {
            let bytes = try read()
            (buffer, index, isAtEnd) = (buffer[index...] + bytes, 0, bytes.isEmpty)
        }
        return buffer.count - index >= count
    }
}
