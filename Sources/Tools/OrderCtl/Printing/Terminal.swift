import Glibc
import SystemPackage

/// Wraps the system calls for terminals.
enum Terminal {
    static func isTerminal(_ descriptor: Int32) -> Bool { isatty(descriptor) == 1 }

    /// The number of characters in a line of standard output; nil if it is not a terminal.
    static var width: Int? {
        var size = winsize()
        guard unsafe ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
        return Int(size.ws_col)
    }
}

/// The system calls for input that may be a terminal, a pipe or a file.
extension FileDescriptor {
    /// Waits for input and returns up to 64 KiB, or no bytes at the end.
    func readAvailable() throws -> [UInt8] {
        try unsafe [UInt8](unsafeUninitializedCapacity: 65_536) { buffer, count in
            count = try unsafe read(into: UnsafeMutableRawBufferPointer(buffer))
        }
    }

    /// The number of bytes that are left to read; nil for a pipe or a terminal, and at the end.
    func remainingSize() throws -> Int64? {
        guard let start = try? seek(offset: 0, from: .current), let end = try? seek(offset: 0, from: .end) else {
            return nil
        }
        try seek(offset: start, from: .start)
        return end > start ? end - start : nil
    }
}
