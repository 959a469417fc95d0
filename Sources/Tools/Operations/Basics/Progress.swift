import Glibc
import ServiceKit
import SystemPackage

/// A counter on standard error, shown only on a terminal.
package struct Progress {
    private let label: String
    private let total: Int?
    private let isShown: Bool
    private var shownAt: ContinuousClock.Instant?

    /// Shows nothing if there are few items.
    package init(_ label: String, total: Int? = nil) {
        self.label = label
        self.total = total
        isShown = total ?? .max > 20 && isatty(STDERR_FILENO) == 1
    }

    /// - Parameter fraction: 0 to 1; adds a bar to a counter without a total.
    package mutating func advance(to done: Int, fraction: Double? = nil) {
        guard isShown else { return }
        let now = ContinuousClock.now
        if let shownAt, shownAt.duration(to: now) < .milliseconds(100), done != total { return }
        shownAt = now
        let bar = fraction.map(Self.bar) ?? ""
        let text =
            total.map { "\r\(label): \(done) of \($0)" + (done >= $0 ? "\n" : "") } ?? "\r\(bar)\(label): \(done)"
        _ = try? FileDescriptor.standardError.writeAll(Array(text.utf8))
    }

    private static func bar(_ fraction: Double) -> String {
        let percent = Int(min(fraction, 1) * 100)
        let filled = percent / 4
        return "[\(String(repeating: "█", count: filled))\(String(repeating: "░", count: 25 - filled))] \(percent)%  "
    }

    /// Removes the counter from the screen, so that a message can take its line.
    package func erase() {
        if shownAt != nil { _ = try? FileDescriptor.standardError.writeAll(Array("\r\u{1B}[K".utf8)) }
    }

    /// Ends the line of a counter without a total.
    func finish() {
        if total == nil, shownAt != nil { Self.note("") }
    }

    /// Prints a line about the work in progress to standard error, even if that is not a terminal.
    static func note(_ text: String) {
        _ = try? FileDescriptor.standardError.writeAll(Array("\(LogText.escaped(text))\n".utf8))
    }
}
