import ServiceKit
import SystemPackage

/// Prints the lines of all programs, each with the name of its program.
///
/// Lines that arrive together stay together. If nothing reads the output, for example because the terminal is paused,
/// up to 8 MiB are buffered. Further lines are dropped and counted, so that no program ever waits for the terminal.
final class LogPrinter: Sendable {
    private let names: [String]
    private let isColored: Bool
    private let writer: LineWriter

    /// Readable on a dark and on a light background; red is reserved for errors.
    private static let colors = ["36", "33", "32", "35", "34", "96", "93", "92", "95", "94"]

    /// The names of the programs that start with the system determine the width of the first column.
    init(names: [String], file: FileDescriptor, isColored: Bool) {
        self.names = names
        self.isColored = isColored
        writer = LineWriter(descriptor: file.rawValue, limit: 8 << 20) { writer, lines in
            writer.write(Array("Lines dropped because nothing read the output: \(lines).\n".utf8))
        }
    }

    func print(_ lines: [String], from name: String) {
        let prefix = prefix(of: name)
        writer.write(Array(lines.map { "\(prefix)\($0)\n" }.joined().utf8))
    }

    /// Prints a message of `up` itself.
    func print(_ text: String) {
        writer.write(Array("\(text)\n".utf8))
    }

    func flush() {
        writer.flush(timeout: .seconds(2))
    }

    func prefix(of name: String) -> String {
        let width = names.lazy.map(\.count).max() ?? 0
        let column = name + String(repeating: " ", count: max(0, width - name.count))
        // A worker that `orderctl scale` has added is not among the names.
        let number = names.firstIndex(of: name) ?? name.utf8.reduce(0) { $0 + Int($1) }
        return isColored ? "\u{1B}[\(Self.colors[number % Self.colors.count])m\(column) |\u{1B}[0m " : "\(column) | "
    }
}
