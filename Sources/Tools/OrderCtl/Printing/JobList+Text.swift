import Operations
import ServiceKit

extension JobList {
    var text: String {
        let headings: [String] =
            switch state {
            case .running: ["WORKER", "FOR", "ACTIVITY"]
            case .retrying: ["DUE", "ERROR"]
            case .scheduled: ["DUE", "LAST RESULT"]
            }
        var table = Table(["SERVICE", "ID", "TYPE", "SUBJECT", "ATTEMPT"] + headings)
        for job in jobs {
            let last: String? = job.lastResult.map { "\($0.state) at \($0.at)\($0.detail.map { ": \($0)" } ?? "")" }
            let cells: [String?] =
                switch state {
                case .running: [job.worker, job.runningTime, job.activity]
                case .retrying: [job.dueAt, job.error]
                case .scheduled: [job.dueAt, last ?? (job.isRepeating == true ? "none known" : nil)]
                }
            table.add(([job.service, job.id, job.type, job.subject, "\(job.attempt)"] + cells).map { $0 ?? "-" })
        }
        let rows: [String] = jobs.isEmpty ? (notes.isEmpty ? ["None."] : []) : [table.text]
        return ([title] + rows + notes.map(LogText.escaped)).joined(separator: "\n")
    }
}
