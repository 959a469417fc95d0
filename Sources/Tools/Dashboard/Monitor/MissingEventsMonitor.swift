import Logging
import Operations
import ServiceKit

/// Checks regularly for missing events and lost timers, also while no page is open.
actor MissingEventsMonitor {
    /// While there is a finding.
    private static let shortInterval: Duration = .seconds(60)
    /// While the order service does not respond, as when it starts after the dashboard. The pages report that until the next check.
    private static let retryDelay: Duration = .seconds(5)

    private let locate: @Sendable () async throws -> SystemLocation
    private let interval: Duration
    private let logger: Logger
    private let deadLetters: DeadLetterCache = DeadLetterCache(isInBackground: true)
    private(set) var report: MissingEventsReport = MissingEventsReport()
    /// The command of each service's last finding. It stays while the service cannot be checked, so that it is logged only once.
    private var commands: [String: String] = [:]

    init(
        locate: @escaping @Sendable () async throws -> SystemLocation,
        interval: Duration,
        logger: Logger
    ) {
        self.locate = locate
        self.interval = interval
        self.logger = logger
    }

    func run() async throws {
        while true {
            // The pages report a system that is not found, for example because `orderctl up` is still starting it.
            guard var location = try? await locate() else {
                try await Task.sleep(for: .seconds(1))
                continue
            }
            location.dashboard.trustDatabase()
            let start: ContinuousClock.Instant = .now
            let known: KnownServices = await KnownServices(ServiceClient(location), timeout: .seconds(5))
            var new: MissingEventsReport = await MissingEventsCheck(location, deadLetters: deadLetters).run(known)
            try Task.checkCancellation()
            if new.failure == nil { commands = commands.filter { known.names.contains($0.key) } }
            new.timers.keepFindings(of: report.timers, services: known.names)
            record(new.timers, location.installation)
            record(new, location.installation)
            let isUrgent: Bool = !commands.isEmpty || new.lostDecisions != nil || !new.timers.findings.isEmpty
            let next: ContinuousClock.Instant =
                if new.failure != nil {
                    .now + min(interval, Self.retryDelay)
                } else {
                    start + (isUrgent ? min(interval, Self.shortInterval) : interval)
                }
            try await Task.sleep(until: max(next, .now + .seconds(1)))
        }
    }

    private func record(_ new: TimerReport, _ installation: Installation) {
        func metadata(_ finding: Finding) -> Logger.Metadata {
            let remedy: String = installation.adapted(finding.remedy ?? "")
            return ["service": "\(finding.check)", "detail": "\(finding.detail)", "remedy": "\(remedy)"]
        }
        let logged: [Finding] = report.timers.findings
        for loss in new.losses where !logged.contains(loss) {
            logger.error("A service has lost timers", metadata: metadata(loss))
        }
        for booking in new.abandonedBookings where !logged.contains(booking) {
            logger.warning("A paid order will not be shipped", metadata: metadata(booking))
        }
    }

    private func record(_ new: MissingEventsReport, _ installation: Installation) {
        for (service, missing) in new.counts where missing == 0 { commands[service] = nil }
        for finding in new.findings
        where commands.updateValue(finding.command, forKey: finding.service) != finding.command {
            logger.log(
                level: finding.isProblem ? .error : .warning,
                "A service has missed events",
                metadata: [
                    "service": "\(finding.service)", "detail": "\(finding.text)",
                    "remedy": "\(installation.adapted(finding.remedy))",
                ]
            )
        }
        if let lost = new.lostDecisions, lost != report.lostDecisions {
            let remedy: String = installation.adapted(lost.remedy ?? "")
            logger.warning(
                "A service has missed events",
                metadata: ["service": "order-service", "detail": "\(lost.detail)", "remedy": "\(remedy)"]
            )
        }
        for gap in new.notChecked where !report.notChecked.contains(gap) {
            logger.info("Not checked for lost events", metadata: ["detail": "\(gap)"])
        }
        if let coverage = new.coverage { logger.debug("Checked for lost events", metadata: ["detail": "\(coverage)"]) }
        report = new
    }

    /// The response to `/metrics`. A service that was not checked has no series, because its number is unknown.
    var metrics: String {
        Self.gauge("events_missing", help: "Events that a service has missed.", report.counts)
            + Self.gauge("timers_lost", help: "Due timers that the broker has lost.", report.timers.counts)
            + Self.gauge(
                "bookings_abandoned",
                help: "Paid orders that will not be shipped, because their failed booking is no longer a dead letter.",
                report.timers.abandonedBookingCounts
            )
    }

    static func gauge(_ name: String, help: String, _ counts: [String: some Numeric]) -> String {
        let series: [String] = counts.filter(\.key.isServiceName).map { "\(name){service=\"\($0)\"} \($1)\n" }
        return "# HELP \(name) \(help)\n# TYPE \(name) gauge\n" + series.sorted().joined()
    }
}
