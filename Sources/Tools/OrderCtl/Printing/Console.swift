import FoundationEssentials
import Glibc
import Operations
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

    /// Prints a part of an export, which must not look complete if a full disk has cut it short.
    ///
    /// - Returns: False if the reader, such as `head`, has closed the pipe.
    static func export(_ text: String) throws(CommandError) -> Bool {
        // A CSV file keeps the control characters of users' text, but a terminal would run them.
        let text: String =
            isTerminal
            ? text.unicodeScalars.split(separator: "\n", omittingEmptySubsequences: false)
                .map { LogText.escaped(Substring($0)) }.joined(separator: "\n") : text
        do {
            try FileDescriptor.standardOutput.writeAll(Array(text.utf8))
            return true
        } catch Errno.brokenPipe {
            return false
        } catch {
            throw .failure("Cannot write to standard output: \(error). The output is incomplete.")
        }
    }

    /// Prints to standard error. Control characters are escaped, because messages may quote a server's response.
    static func error(_ text: String) {
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        write(lines.map { LogText.escaped($0) }.joined(separator: "\n"), to: .standardError)
    }

    /// Prints a value as JSON with sorted keys in snake case.
    static func json(_ value: some Encodable) throws {
        line(try value.snakeCaseJSON())
    }

    static var isTerminal: Bool { isatty(STDOUT_FILENO) == 1 }

    /// The number of characters in a line of standard output; nil if it is not a terminal.
    static var width: Int? {
        var size = winsize()
        guard unsafe ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
        return Int(size.ws_col)
    }

    static var usesColor: Bool { isTerminal && ProcessInfo.processInfo.environment["NO_COLOR"] == nil }

    private static func write(_ text: String, to file: FileDescriptor) {
        // The reader may have closed the pipe.
        _ = try? file.writeAll(Array((text + "\n").utf8))
    }
}
