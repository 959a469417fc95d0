import Operations
import OrderEvents
import ServiceKit

/// One fact about a job, in its row and on its page.
struct JobCell {
    let label: String
    let text: String
    /// A smaller second line.
    var note: String?
    /// Whether it must not break into two lines.
    var isShort: Bool = false

    static func cells(of job: Job, at now: Timestamp) -> [JobCell] {
        let attempt = JobCell(label: "Attempt", text: "\(job.attempt)", isShort: true)
        let due = JobCell(
            label: "Due",
            text: job.dueAt?.readableTimeWithZone ?? "",
            note: job.dueAt?.relativeTime(at: now),
            isShort: true
        )
        switch job.state {
        case .running:
            return [
                attempt, JobCell(label: "Worker", text: job.worker ?? ""),
                JobCell(label: "For", text: job.runningTime, isShort: true),
                JobCell(label: "Activity", text: job.activity),
            ]
        case .retrying: return [attempt, due, JobCell(label: "Error", text: job.error ?? "")]
        default:
            let last: String? = job.lastResult.map { result in
                "\(result.stateText), \(result.at.localText)" + (result.detail.map { ": \($0)" } ?? "")
            }
            return [
                attempt, due, JobCell(label: "Last result", text: last ?? ""),
                JobCell(label: "Key", text: job.key ?? ""),
            ]
        }
    }
}
