import FoundationEssentials
import Glibc
import SystemPackage

/// The content of a file in UTF-8, or in UTF-16 with a byte order mark. Other encodings are refused, because a wrong guess
/// would garble names.
package struct TextFile: Sendable {
    /// Valid UTF-8, without a byte order mark.
    package let utf8: [UInt8]

    package var text: String { String(decoding: utf8, as: UTF8.self) }

    /// Reads a file or a pipe. A file over the limit is refused before it is read, a pipe when it passes the limit.
    ///
    /// - Parameters:
    ///   - format: What the error advises the user to save the file as.
    ///   - timeout: The longest pause in the data from a pipe.
    package init(
        path: String,
        maxMiB: Int,
        format: String = "UTF-8",
        timeout: Duration = .seconds(30)
    ) throws(FileProblem) {
        let bytes: [UInt8]
        do {
            // Without `nonBlocking`, opening a pipe waits until it has a writer.
            let file = try FileDescriptor.open(FilePath(path), .readOnly, options: [.nonBlocking, .closeOnExec])
            defer { try? file.close() }
            bytes = try Self.read(file, maxMiB: maxMiB, timeout: timeout)
        } catch {
            throw error as? FileProblem ?? FileProblem("cannot be read: \(error)")
        }
        try self.init(decoding: consume bytes, format: format)
    }

    package init(decoding content: consuming [UInt8], format: String = "UTF-8") throws(FileProblem) {
        var bytes = consume content
        let rule = "is not UTF-8 text; save the file as \(format)"
        if bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF]) {
            guard bytes.count.isMultiple(of: 2), let text = String(bytes: bytes, encoding: .utf16) else {
                throw FileProblem(rule)
            }
            bytes = Array(text.utf8)
        }
        // NUL is valid UTF-8, but no text has it.
        guard !bytes.prefix(4_096).contains(0) else { throw FileProblem(rule) }
        do throws(UTF8.ValidationError) {
            _ = try UTF8Span(validating: bytes.span)
        } catch {
            let valid = bytes[..<error.byteOffsets.lowerBound]
            throw FileProblem(rule, line: 1 + max(valid.count { $0 == 0x0A }, valid.count { $0 == 0x0D }))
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
}
