extension MissingEventsReport {
    /// An unchecked service causes no warning, because some services, such as those with a filter, are never checked.
    var doctorFindings: [Finding] {
        let check: String = "events"
        let losses: [Finding] = findings.map {
            Finding(check: check, state: $0.isProblem ? .problem : .warning, detail: $0.text, remedy: $0.remedy)
        }
        let details: [String] = [coverage].compactMap(\.self) + notChecked.map { "not checked: \($0)" }
        let warnings: [Finding] = timers.abandonedBookings + unexplained + [lostDecisions].compactMap(\.self)
        return timers.losses + losses + warnings + details.map { .ok(check, $0) }
    }
}
