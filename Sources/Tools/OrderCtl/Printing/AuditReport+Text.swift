import Operations
import ServiceKit

extension AuditReport {
    var text: String {
        let states = Category.allCases.filter { state in
            state != .repeated && (state != .discarded || services.values.contains { $0[state.rawValue] != nil })
        }
        var table = Table(["SERVICE"] + states.map { $0.rawValue.uppercased() })
        for (service, counts) in services.sorted(by: { $0.key < $1.key }) {
            table.add([service] + states.map { "\(counts[$0.rawValue] ?? 0)" })
        }
        var list = findings.prefix(Self.maxListed)
            .map { finding in
                "\(finding.order ?? "-")  \(finding.service): \(finding.kind.rawValue): \(finding.detail)"
            }
        if findings.count > list.count { list.append("… \(findings.count) in total; see --json") }
        let total = { (kind: Category) in findings.count { $0.kind == kind } }
        let result =
            "\(clean ? "" : "NOT ")CLEAN: \(total(.missing)) missing, \(total(.double)) double"
            + (total(.repeated) > 0 ? ", \(total(.repeated)) repeated" : "")
            + (notChecked.isEmpty ? "" : "; not checked: \(notChecked.joined(separator: ", "))")
        let summary = [period?.text, result].compactMap(\.self)
        let gaps: [String] = leftOut.map { "Left out: \($0)" } + notJudged.map { "Inconclusive: \($0)" }
        let lines = [gaps, hints.map { "Hint: \($0)" }, unfinishedLines, list, summary]
        return ([table.text] + lines.filter { !$0.isEmpty }.map { $0.map(LogText.escaped).joined(separator: "\n") })
            .joined(separator: "\n\n")
    }

    /// One line for each event, but a backlog of more than ten has only one line for each service.
    private var unfinishedLines: [String] {
        let waiting: [(key: String, value: Int)] = services.compactMapValues { $0[Category.waiting.rawValue] }
            .sorted { $0.key < $1.key }
        guard waiting.reduce(0, { $0 + $1.value }) > 10 else { return unfinished }
        return waiting.map { "\($0.key): \(counted($0.value, "event")) waiting" } + deadLetters
    }
}

extension AuditReport.Period {
    fileprivate var text: String {
        "Checked from \(from ?? "the first order") to \(to)\(from == since ? "" : "; retention has deleted earlier data")."
    }
}
