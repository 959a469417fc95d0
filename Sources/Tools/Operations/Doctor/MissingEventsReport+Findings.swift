extension MissingEventsReport {
    var doctorFindings: [Finding] {
        let check: String = "events"
        let losses: [Finding] = findings.map {
            Finding(check: check, state: $0.isProblem ? .problem : .warning, detail: $0.text, remedy: $0.remedy)
        }
        let warnings: [Finding] = timers.abandonedBookings + unexplained + [lostDecisions].compactMap(\.self)
        let checked: [Finding] = coverage.map { [.ok(check, $0)] } ?? []
        return timers.losses + losses + warnings + checked + notChecked.map { finding(onGap: $0, check: check) }
    }

    /// Most gaps cause no warning, because some services, such as those with a filter, are never checked. Too many dead letters
    /// do, because they hide losses until an operator removes them.
    private func finding(onGap gap: String, check: String) -> Finding {
        let detail = "not checked: \(gap)"
        let service: String? = results.keys.first { gap == "\($0), because \(DeadLetterQueue.tooManyToCheck)" }
        guard let service else { return .ok(check, detail) }
        let remedy =
            "orderctl dead-letters list \(service)  # replay or discard them; until then, `orderctl audit` finds losses"
        return .warning(check, detail, remedy)
    }
}
