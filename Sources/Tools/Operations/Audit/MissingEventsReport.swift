import ServiceKit

/// The result of a ``MissingEventsCheck``.
package struct MissingEventsReport: Sendable {
    /// Why the events could not be read.
    package private(set) var failure: String?
    var results: [String: MissingEventsSearch.Result] = [:]
    package var timers = TimerReport()
    private var scope: String = ""

    /// Before the first check.
    package init() {}

    init(failure: String) {
        self.failure = failure
    }

    init(_ events: [EventSummary], limit: Int) {
        let times: [String] = events.map(\.time)
        guard let first = times.min(), let last = times.max() else {
            scope = "the log has no event from the last 7 days that is older than 30 s"
            return
        }
        let selection: String = events.count == limit ? "the newest ones" : "the last 7 days"
        scope = "\(counted(events.count, "event")) from \(first) to \(last) (\(selection), without the last 30 s)"
    }

    private var sorted: [(key: String, value: MissingEventsSearch.Result)] { results.sorted { $0.key < $1.key } }

    package var findings: [MissingEvents] { sorted.compactMap(\.value.missing) }

    package var lostDecisions: Finding? { results.values.compactMap(\.lostDecisions).first }

    /// One warning for each service whose dead letters are gone for an unknown reason.
    package var unexplained: [Finding] {
        sorted.filter { $0.value.unexplained > 0 }
            .map { service, result in
                .warning(
                    "events",
                    "\(service): \(counted(result.unexplained, "dead letter")) left \(service).dead. Either an operator has discarded "
                        + "or edited them, or the queue was purged. No record of discards was found; see DASHBOARD_DATABASE",
                    "orderctl doctor  # with the dashboard's DASHBOARD_DATABASE. If no one has discarded any, run `orderctl audit` "
                        + "in the folder of the system, which prints the repair"
                )
            }
    }

    /// The number of missing events of each service that was checked.
    package var counts: [String: Int] {
        results.filter(\.value.isChecked).mapValues { $0.missing?.count ?? 0 }
    }

    /// What was left out, each with the reason.
    package var notChecked: [String] {
        if let failure { return ["all services, because the events cannot be read. \(failure)"] + timers.notChecked }
        return sorted.compactMap { service, result in result.gap.map { "\(service), because \($0)" } }
            + timers.notChecked
    }

    /// What was compared for the services without a finding; nil if there is no such service.
    package var coverage: String? {
        let clean: [String] =
            sorted.filter { $0.value.isChecked && $0.value.missing == nil && $0.value.unexplained == 0 }
            .filter { timers.counts[$0.key, default: 0] == 0 }
            .map { $0.value.waiting > 0 ? "\($0.key) (\($0.value.waiting) may still be in its queues)" : $0.key }
        return clean.isEmpty ? nil : "no loss found at \(clean.joined(separator: ", ")): \(scope)"
    }
}
