import BrokerNode
import Operations

/// Finds the programs that cannot start: those that have ended repeatedly soon after their start, for some seconds.
struct StartFailures {
    /// A program that runs for this long has started. It waits for its database for 10 s before it gives up.
    static let startTime: Duration = .seconds(15)

    private(set) var all: [String: UpFile.StartFailure] = [:]
    private var failingSince: [String: ContinuousClock.Instant] = [:]

    mutating func record(
        _ name: String,
        pid: Int32,
        _ exit: ChildProcess.Exit,
        startedAt start: ContinuousClock.Instant,
        error: String
    ) {
        guard .now < start + Self.startTime else { return remove(name) }
        guard let first = failingSince[name] else {
            failingSince[name] = start
            return
        }
        guard .now >= first + .seconds(3) else { return }
        all[name] = UpFile.StartFailure(pid: pid, reason: error.isEmpty ? "\(exit)" : "\(exit); \(error)")
    }

    mutating func remove(_ name: String) {
        (all[name], failingSince[name]) = (nil, nil)
    }
}
