import Operations

/// The banners of a page: its own, and the findings about the system, problems first. Without any, one sentence says that
/// everything is working.
struct Problems {
    struct Problem {
        /// `error`, `warning` or `unknown`, also as a symbol for those who cannot see the color.
        let level: String
        let symbol: String
        let text: String
        var remedy: String?
        var link: String?
        /// The service whose jobs show more.
        var jobsOf: String?
        /// The page of the dead letter or job that is the cause.
        var target: PageLink?

        init(_ text: String, _ state: Finding.State = .problem) {
            level = state == .problem ? "error" : state.rawValue
            symbol = state.symbol
            self.text = text
        }
    }

    /// Per check. Each paid order that will not be shipped has a warning of its own, for example.
    private static let maxWarnings = 5

    var problems: [Problem]
    let isHealthy: Bool
    let hasProblems: Bool
    let root: String
    /// What the check for missing events has left out. Only the first page shows it, because that can last forever.
    let notChecked: [String]

    init(_ state: SystemMonitor.State, on page: DashboardPages.Page, root: String) {
        self.root = root
        problems = page.problems + [state.problem].compactMap(\.self).map { Problem($0) }
        notChecked = page.section.isEmpty ? state.findings.filter { $0.topic == .coverage }.map(\.detail) : []
        // The pages of orders mark those that another problem affects.
        let findings = state.findings.filter { page.section == "orders" ? $0.topic == .orders : $0.topic != .coverage }
        isHealthy = problems.isEmpty && page.section != "orders" && findings.allSatisfy { $0.state == .ok }
        var warnings: [String: Int] = [:]
        for finding in [.problem, .warning, .unknown].flatMap({ level in findings.filter { $0.state == level } }) {
            // That page shows them in more detail.
            guard finding.topic != .deadLetters || page.section != "failures" else { continue }
            if finding.state == .warning {
                warnings[finding.check, default: 0] += 1
                guard warnings[finding.check, default: 0] <= Self.maxWarnings else { continue }
            }
            var problem = Problem("\(finding.check): \(finding.detail)", finding.state)
            problem.remedy = finding.remedy.map { state.location?.adapted($0) ?? $0 }
            if finding.topic == .deadLetters { problem.link = "failures" }
            if case .jobs(let service) = finding.topic, page.section != "jobs" { problem.jobsOf = service }
            problems.append(problem)
        }
        for (check, count) in warnings.sorted(by: { $0.key < $1.key }) where count > Self.maxWarnings {
            var rest = Problem("\(check): \(count - Self.maxWarnings) more", .warning)
            rest.remedy = state.location?.adapted("orderctl doctor  # lists all")
            problems.append(rest)
        }
        hasProblems = !problems.isEmpty
    }
}
