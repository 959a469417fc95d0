import Operations
import OrderEvents
import ServiceKit

extension JobList {
    /// - Parameter references: By the id of the order. They add a column.
    func text(references: [String: String]?, showsKey: Bool) -> String {
        let headings: [String] =
            switch state {
            case .running: ["WORKER", "FOR", "ACTIVITY"]
            case .retrying: ["DUE", "ERROR"]
            case .done: ["FINISHED", "RESULT"]
            default: ["DUE", "LAST RESULT"]
            }
        var table = Table(["SERVICE", "ID", "TYPE", "SUBJECT", "ATTEMPT"] + headings)
        for job in jobs {
            let last: String? = job.lastResult.map { result in
                "\(result.stateText) at \(result.at.text)" + (result.detail.map { ": \($0)" } ?? "")
            }
            let cells: [String?] =
                switch state {
                case .running: [job.worker, job.runningTime, job.activity]
                case .retrying: [job.dueAt?.text, job.error]
                case .done: [job.finishedAt?.text, job.detail]
                default: [job.dueAt?.text, last ?? (job.isRepeating == true ? "none known" : nil)]
                }
            table.add(([job.service, job.id, job.type, job.subject, "\(job.attempt)"] + cells).map { $0 ?? "-" })
        }
        if let references {
            table.insert("REFERENCE", jobs.map { $0.orderID.flatMap { references[$0] } ?? "-" }, after: "SUBJECT")
        }
        if showsKey, state == .scheduled { table.insert("KEY", jobs.map { $0.key ?? "-" }, after: "LAST RESULT") }
        let rows: [String] = jobs.isEmpty ? (notes.isEmpty ? ["None."] : []) : [table.text]
        return ([title] + rows + notes.map(LogText.escaped)).joined(separator: "\n")
    }
}
