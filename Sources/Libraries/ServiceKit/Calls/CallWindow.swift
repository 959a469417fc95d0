/// The number of calls at the same time that a server can take.
///
/// Failures at random are mostly single, whereas a server at its limit fails every further call. So only the fourth
/// failure in a row narrows the window, to the calls that are still running; the second, if the server says that it is
/// busy. Accepted calls widen it again, and more slowly if that has failed before. `CallSpeedTests` measures both kinds of servers.
struct CallWindow: Sendable {
    private static let intervals: (first: Int, last: Int) = (2, 16)

    private(set) var size: Int = .max
    private var narrowedSize: Int = .max
    private var failuresInARow: Int = 0
    /// The accepted calls that widen it, and how many of them are missing.
    private var interval: Int = Self.intervals.first
    private var remaining: Int = 0

    /// Whether widening it has failed.
    var hasFoundLimit: Bool { interval > Self.intervals.first }

    /// Returns whether it has narrowed.
    mutating func fail(isBusy: Bool, running: Int) -> Bool {
        failuresInARow += 1
        let needed: Int = isBusy ? 2 : 4
        guard failuresInARow >= needed, running > 0 else { return false }
        if failuresInARow == needed {
            // A server with a limit fails only above the size to which the window was narrowed before.
            interval = running >= narrowedSize ? min(interval * 4, Self.intervals.last) : Self.intervals.first
        }
        size = min(size, running)
        (narrowedSize, remaining) = (size, interval)
        return true
    }

    /// - Parameter limit: The most calls that the worker makes.
    mutating func accept(limit: Int) {
        (failuresInARow, remaining) = (0, remaining - 1)
        guard remaining == 0 else { return }
        if size < min(limit, 1_000) {
            size += max(1, size / 4)
            remaining = interval
        } else {
            self = CallWindow()
        }
    }
}
