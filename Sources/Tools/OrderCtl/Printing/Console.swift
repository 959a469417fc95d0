import FoundationEssentials
import Glibc
import Operations
import ServiceKit
import Synchronization
import SystemPackage

/// Standard output and standard error, written in whole lines.
enum Console {
    /// The first error of standard output, such as a full disk. A closed pipe is not an error.
    private static let outputError: Mutex<Errno?> = Mutex(nil)

    static func line(_ text: String) {
        part(text + "\n")
    }

    /// Prints a part of a line that is too long to keep in memory.
    static func part(_ text: String) {
        do {
            try FileDescriptor.standardOutput.writeAll(Array(text.utf8))
        } catch Errno.brokenPipe {
            return
        } catch {
            outputError.withLock { $0 = $0 ?? error as? Errno }
        }
    }

    /// Nil if all output so far was written.
    static var outputFailure: CommandError? { outputError.withLock { $0 }.map(failure) }

    private static func failure(_ error: any Error) -> CommandError {
        .failure("Cannot write to standard output: \(error). The output is incomplete.")
    }

    /// Prints a part of a long export, which should end as soon as its output cannot be written.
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
            throw failure(error)
        }
    }

    /// Prints to standard error. Control characters are escaped, because messages may quote a server's response.
    static func error(_ text: String) {
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        _ = try? FileDescriptor.standardError.writeAll(Array(lines.map { LogText.escaped($0) + "\n" }.joined().utf8))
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
}
