import OrderEvents

/// The result of `orderctl jobs cancel`. Addresses in subjects are masked.
package struct CancellationReport: Encodable, Sendable {
    private static let maxNamed: Int = 10

    let service: String
    package internal(set) var dryRun: Bool = true
    /// The jobs that were canceled, or would be.
    package internal(set) var count: Int = 0
    /// Includes those that an earlier run has canceled.
    var finished: Int = 0
    /// Includes discarded dead letters.
    var dead: Int = 0
    /// The ids of the running jobs.
    var running: [String] = []
    /// Some of those of the jobs to cancel.
    private(set) var subjects: [String] = []
    /// The database that the command has opened itself.
    var database: String?
    var notes: [String] = []

    init(service: String) {
        self.service = service
    }

    mutating func add(subject: String) {
        guard subjects.count < Self.maxNamed, !subject.isEmpty else { return }
        let masked: String = PersonalData.withoutAddresses(subject)
        if !subjects.contains(masked) { subjects.append(masked) }
    }

    static func advice(forRunningJob id: String, at service: String) -> String {
        "If the handler is one of onExternal, use `orderctl jobs fail \(service) --id \(id)`. Otherwise, as with an email "
            + "that waits for its server, stop the workers and repeat this command."
    }

    package var lines: [String] {
        var lines: [String] = [
            "\(dryRun ? "Would cancel" : "Canceled") \(counted(count, "job")) of \(service). "
                + "Left alone: \(finished) finished, \(dead) dead, \(running.count) running."
        ]
        if dryRun, !subjects.isEmpty { lines.append("Some subjects: \(subjects.joined(separator: ", "))") }
        if !running.isEmpty {
            lines.append("These jobs are running. \(Self.advice(forRunningJob: "<id>", at: service))")
            lines += running.map { "  \($0)" }
        }
        if let database { lines.append("No worker could do this, so the command has used the database \(database).") }
        return lines + notes
    }
}
