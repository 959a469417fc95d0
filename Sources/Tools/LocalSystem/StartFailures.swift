import BrokerNode
import Operations

/// Finds the programs that cannot start: those that have ended twice in a row soon after their start.
struct StartFailures {
    /// A program waits for its database for 10 s before it gives up.
    private static let startTime: Duration = .seconds(15)

    private(set) var all: [String: UpFile.StartFailure] = [:]
    private var failedOnce: Set<String> = []

    mutating func record(_ name: String, pid: Int32, _ exit: ChildProcess.Exit, after time: Duration, error: String) {
        guard time < Self.startTime else { return remove(name) }
        guard !failedOnce.insert(name).inserted else { return }
        all[name] = UpFile.StartFailure(pid: pid, reason: error.isEmpty ? "\(exit)" : "\(exit); \(error.prefix(500))")
    }

    mutating func remove(_ name: String) {
        all[name] = nil
        failedOnce.remove(name)
    }
}
