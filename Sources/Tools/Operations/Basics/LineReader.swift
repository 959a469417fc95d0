/// Reads a text file or a pipe line by line, and keeps only one line in memory.
///
/// Lines end with LF, CRLF or CR. The text is UTF-8.
package struct LineReader {
    package enum Line: Equatable {
        /// Valid UTF-8, without the line break and without a byte order mark.
        case text([UInt8])
        case tooLong
        case invalidEncoding
    }

    /// The number of the last line that was read, from 1.
    package private(set) var number: Int = 0
    /// The number of bytes up to the end of that line.
    package private(set) var offset: Int = 0
    private let limit: Int
    private let read: () throws -> [UInt8]
    private var buffer: ArraySlice<UInt8> = []
    private var isAtEnd: Bool = false
    private var isAfterCarriageReturn: Bool = false

    /// - Parameters:
    ///   - limit: The maximum length of a line, in bytes.
    ///   - read: Returns the next bytes, or none at the end.
    init(limit: Int, read: @escaping () throws -> [UInt8]) {
        self.limit = limit
        self.read = read
    }

    /// The next line, or nil at the end.
    mutating func next() throws -> Line? {
        var bytes: [UInt8] = []
        var hasLineBreak = false
        while !hasLineBreak, let byte = try nextByte() {
            defer { isAfterCarriageReturn = byte == 0x0D }
            if byte == 0x0A, isAfterCarriageReturn { continue }
            hasLineBreak = byte == 0x0A || byte == 0x0D
            // A byte order mark has three bytes, and one more shows that the line is too long.
            if !hasLineBreak, bytes.count < limit + 4 { bytes.append(byte) }
        }
        guard hasLineBreak || !bytes.isEmpty else { return nil }
        number += 1
        // Files that were joined with `cat` have a mark at the start of each part.
        bytes.trimPrefix("\u{FEFF}".utf8)
        guard bytes.count <= limit else { return .tooLong }
        // NUL is valid UTF-8, but no text has it.
        return bytes.contains(0) || String(validating: bytes, as: UTF8.self) == nil ? .invalidEncoding : .text(bytes)
    }

    private mutating func nextByte() throws -> UInt8? {
        if buffer.isEmpty, !isAtEnd {
            buffer = try read()[...]
            isAtEnd = buffer.isEmpty
        }
        guard let byte = buffer.popFirst() else { return nil }
        offset += 1
        return byte
    }
}
