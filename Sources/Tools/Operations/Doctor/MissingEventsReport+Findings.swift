extension MissingEventsReport {
    /// An unchecked service causes no warning, because some services, such as those with a filter, are never checked.
    var doctorFindings: [Finding] {
        let check: String = "events"
        let losses: [Finding] = findings.map {
            Finding(check: check, state: $0.isProblem ? .problem : .warning, detail: $0.text, remedy: $0.remedy)
        }
        let details: [String] = [coverage].compactMap(\.self) + notChecked.map { "not checked: \($0)" }
        let remedy = "orderctl doctor  # with the dashboard's DASHBOARD_DATABASE, or in the folder of the system"
        let warnings: [Finding] = unexplained.map { .warning(check, $0, remedy) } + [lostDecisions].compactMap(\.self)
        return losses + warnings + details.map { .ok(check, $0) }
    }
}
