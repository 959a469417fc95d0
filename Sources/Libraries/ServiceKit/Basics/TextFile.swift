import Glibc
import SystemPackage

/// The content of a file in UTF-8, UTF-16 or Windows-1252, converted to UTF-8.
package struct TextFile: Sendable {
    /// Valid UTF-8, without a byte order mark.
    package let utf8: [UInt8]
    /// Set if the encoding is a guess: other 8-bit encodings look the same as Windows-1252.
    package private(set) var warning: FileProblem?

    package var text: String { String(decoding: utf8, as: UTF8.self) }

    /// Reads a file or a pipe. A file over the limit is refused before it is read, a pipe when it passes the limit.
    ///
    /// - Parameter timeout: The longest pause in the data from a pipe.
    package init(path: String, maxMiB: Int, timeout: Duration = .seconds(30)) throws(FileProblem) {
        let bytes: [UInt8]
        do {
            // Without `nonBlocking`, opening a pipe waits until it has a writer.
            let file = try FileDescriptor.open(FilePath(path), .readOnly, options: [.nonBlocking, .closeOnExec])
            defer { try? file.close() }
            bytes = try Self.read(file, maxMiB: maxMiB, timeout: timeout)
        } catch {
            throw error as? FileProblem ?? FileProblem("cannot be read: \(error)")
        }
        try self.init(decoding: consume bytes)
    }

    /// Detects the encoding: UTF-16 by its first two bytes, and Windows-1252 because it is not valid UTF-8.
    package init(decoding content: consuming [UInt8]) throws(FileProblem) {
        var bytes = consume content
        if bytes.starts(with: [0x50, 0x4B, 3, 4]) || bytes.starts(with: [0xD0, 0xCF, 0x11, 0xE0]) {
            throw FileProblem("is a workbook or an archive, not text; save it as CSV UTF-8")
        }
        switch (bytes.first, bytes.dropFirst().first) {
        case (0xFF, 0xFE), (_, 0): bytes = try Self.convertUTF16(bytes, highByte: 1)
        case (0xFE, 0xFF), (0, _): bytes = try Self.convertUTF16(bytes, highByte: 0)
        default: break
        }
        guard !bytes.prefix(4_096).contains(0) else {
            throw FileProblem("is not text in UTF-8, UTF-16 or Windows-1252; save it as UTF-8")
        }
        if !Self.isUTF8(bytes[...]) {
            let first = bytes.firstIndex { $0 >= 0x80 } ?? 0
            warning = FileProblem(
                "is not UTF-8 and was read as Windows-1252; if letters are wrong, save the file as UTF-8",
                line: Self.line(after: bytes[..<first])
            )
            bytes = try Self.convertWindows1252(bytes)
        }
        if bytes.starts(with: "\u{FEFF}".utf8) { bytes.removeFirst(3) }
        utf8 = bytes
    }

    private static func read(_ file: FileDescriptor, maxMiB: Int, timeout: Duration) throws -> [UInt8] {
        let tooLarge = FileProblem("is larger than the limit of \(maxMiB) MiB")
        let status: Stat = try file.stat()
        guard status.size <= maxMiB << 20 else { throw tooLarge }
        var bytes: [UInt8] = []
        bytes.reserveCapacity(Int(status.size))
        var chunk = [UInt8](repeating: 0, count: 65_536)
        while true {
            var request = pollfd(fd: file.rawValue, events: Int16(POLLIN), revents: 0)
            let ready = unsafe poll(&request, 1, Int32(timeout.milliseconds))
            if ready < 0, errno == EINTR { continue }
            guard ready != 0 else { throw FileProblem("cannot be read: no data for \(timeout.text)") }
            let count = unsafe try chunk.withUnsafeMutableBytes { unsafe try file.read(into: $0) }
            // Checked first, so that /dev/null is an empty file.
            if count == 0 { return bytes }
            if [.characterSpecial, .blockSpecial].contains(status.type) {
                throw FileProblem("is a device, not a file")
            }
            guard bytes.count + count <= maxMiB << 20 else { throw tooLarge }
            bytes += chunk[..<count]
        }
    }

    private static func convertUTF16(_ bytes: [UInt8], highByte: Int) throws(FileProblem) -> [UInt8] {
        let units = stride(from: 0, to: bytes.count - 1, by: 2).lazy
            .map { UInt16(bytes[$0 + highByte]) << 8 | UInt16(bytes[$0 + 1 - highByte]) }
        var result: [UInt8] = []
        result.reserveCapacity(bytes.count / 2)
        let hasError = transcode(units.makeIterator(), from: UTF16.self, to: UTF8.self, stoppingOnError: true) {
            result.append($0)
        }
        guard !hasError, bytes.count.isMultiple(of: 2) else {
            throw FileProblem("is not valid UTF-16; save the file as UTF-8", line: line(after: result[...]))
        }
        return result
    }

    private static func convertWindows1252(_ bytes: [UInt8]) throws(FileProblem) -> [UInt8] {
        // 0x80 to 0x9F, with a space for the five unused bytes. All other bytes have their value in Unicode.
        let special = Array("€ ‚ƒ„…†‡ˆ‰Š‹Œ Ž  ‘’“”•–—˜™š›œ žŸ".unicodeScalars)
        var result: [UInt8] = []
        result.reserveCapacity(bytes.count)
        var firstInvalid: Int?
        var hasUTF8 = false
        var rest = bytes[...]
        while !rest.isEmpty {
            let row = rest[...(rest.firstIndex(of: 0x0A) ?? rest.endIndex - 1)]
            rest = rest[row.endIndex...]
            if isUTF8(row) {
                hasUTF8 = hasUTF8 || row.contains { $0 >= 0x80 }
                result += row
                continue
            }
            firstInvalid = firstInvalid ?? row.startIndex
            for byte in row {
                let scalar = (0x80..<0xA0).contains(byte) ? special[Int(byte) - 0x80] : Unicode.Scalar(byte)
                guard byte < 0x80 || scalar != " " else {
                    throw FileProblem("has an unknown encoding; save the file as UTF-8", line: line(after: result[...]))
                }
                UTF8.encode(scalar) { result.append($0) }
            }
        }
        if hasUTF8, let firstInvalid {
            let rule = "is not UTF-8, unlike other lines; correct it and save the file as UTF-8"
            throw FileProblem(rule, line: line(after: bytes[..<firstInvalid]))
        }
        return result
    }

    private static func isUTF8(_ bytes: ArraySlice<UInt8>) -> Bool {
        do {
            _ = try UTF8Span(validating: bytes.span)
            return true
        } catch {
            return false
        }
    }

    private static func line(after bytes: ArraySlice<UInt8>) -> Int {
        1 + max(bytes.count { $0 == 0x0A }, bytes.count { $0 == 0x0D })
    }
}
