import OrderEvents
import ServiceKit

/// The result of `orderctl jobs cancel`. Addresses in subjects are masked.
package struct CancellationReport: Encodable, Sendable {
    static let delayedEventsNote: String =
        "Delayed events that are not due yet are left alone. `jobs list` shows them; cancel each with --id."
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
    /// In a preview, by the id of the order.
    var references: [String: String] = [:]
    /// Describes the timers among the jobs.
    private var timers: String?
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

    /// - Parameter times: One per timer.
    mutating func describeTimers(due times: [Timestamp], selectedBy selection: JobCancellation.Selection) {
        guard let first = times.min(), let last = times.max() else { return }
        let isAll = selection.id == nil && selection.subject == nil && selection.since == nil && selection.until == nil
        timers = (isAll ? "all " : "") + counted(times.count, "waiting timer")
        timers? += first == last ? ", due at \(first.text)" : ", due from \(first.text) to \(last.text)"
    }

    /// Whether the selection has no job at all.
    private var isEmpty: Bool { count + finished + dead + running.count == 0 }

    static func advice(forRunningJob id: String, at service: String) -> String {
        "If the handler is one of onExternal, use `\(Installation.current.orderctl) jobs fail \(service) --id \(id)`. Otherwise, "
            + "stop the workers and repeat this command."
    }

    package var lines: [String] {
        guard !isEmpty else {
            return ["No job matches at \(service), so nothing was canceled."]
                + notes.filter { $0 == Self.delayedEventsNote }
        }
        let selection: String = dryRun ? timers.map { ": \($0)" } ?? "" : ""
        var lines: [String] = [
            "\(dryRun ? "Would cancel" : "Canceled") \(counted(count, "job")) of \(service)\(selection). "
                + "Left alone: \(finished) finished, \(dead) dead, \(running.count) running."
        ]
        let names: [String] = subjects.map { references[$0] ?? $0 }
        if dryRun, !names.isEmpty { lines.append("Some subjects: \(names.joined(separator: ", "))") }
        if !running.isEmpty {
            lines.append("These jobs are running. \(Self.advice(forRunningJob: "<id>", at: service))")
            lines += running.map { "  \($0)" }
        }
        if let database { lines.append("The command has used the database \(database) directly.") }
        return lines + notes
    }
}
