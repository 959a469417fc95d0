import Operations
import OrderEvents
import ServiceKit

/// All problems, most important first, or one sentence that says that everything is working.
struct Problems {
    struct Problem {
        /// `error` or `warning`, also as a symbol for those who cannot see the color.
        let level: String
        let symbol: String
        let text: String
        let link: String?
        /// The service whose jobs show more.
        let jobsOf: String?
        /// The page of the dead letter or job that is the cause.
        var target: PageLink?

        init(_ text: String, isError: Bool = true, link: String? = nil, jobsOf: String? = nil) {
            self.jobsOf = jobsOf
            level = isError ? "error" : "warning"
            symbol = isError ? "✗" : "!"
            self.text = text
            self.link = link
        }
    }

    var problems: [Problem] = []
    let isHealthy: Bool
    let hasProblems: Bool
    let root: String
    /// What the last check for missing events has left out. Only the first page shows it, because it is not a problem.
    let notChecked: [String]

    init(_ state: SystemMonitor.State, on page: DashboardPages.Page, root: String) {
        self.root = root
        notChecked = page.section.isEmpty ? state.missingEvents.notChecked : []
        let installation: Installation = state.location?.installation ?? .other
        let doctor: String = installation.adapted("orderctl doctor")
        problems = page.problems
        if let problem = state.problem { problems.append(Problem(problem)) }
        if let problem = state.orderServiceProblem {
            problems.append(Problem("The order service is unavailable, so no orders are accepted: \(problem)"))
        } else if let cause = state.causeOfRefusedOrders {
            problems.append(Problem("Orders are refused, because the order service cannot store them (\(cause))"))
        }
        for refusal in Finding.refusals(in: state.orders, log: "the log of the order service") {
            problems.append(Problem("\(refusal.check): \(refusal.detail)", isError: false))
        }
        // These pages mark the orders that another problem affects.
        guard page.section != "orders" else {
            (isHealthy, hasProblems) = (false, !problems.isEmpty)
            return
        }
        if let problem = state.brokerProblem {
            let isAccepting: Bool = state.orderServiceProblem == nil && state.causeOfRefusedOrders == nil
            let effect: String = isAccepting ? " Orders are still accepted. Events in the outbox: \(state.outbox)" : ""
            problems.append(Problem("No connection to RabbitMQ (\(problem)).\(effect)"))
        } else if let age = state.orders.max("outbox_oldest_event_seconds"), age > 10 {
            let text: String =
                "The oldest event in the outbox has waited \(Duration.seconds(age).shortText) for RabbitMQ"
            problems.append(Problem("\(text). Events in the outbox: \(state.outbox)"))
        } else if state.outbox > 1_000 {
            problems.append(Problem("\(state.outbox) events in the outbox are waiting for RabbitMQ", isError: false))
        }
        for missing in state.missingEvents.findings {
            let text: String = "\(missing.text). To send them again, run: \(installation.adapted(missing.remedy))"
            problems.append(Problem(text, isError: missing.isProblem))
        }
        problems += Self.problems(in: state.missingEvents.timers, installation)
        problems += state.missingEvents.unexplained.map { Problem($0.detail, isError: false) }
        if let lost = state.missingEvents.lostDecisions {
            problems.append(Problem("\(lost.detail). `\(doctor)` prints the repair.", isError: false))
        }
        let warnings: [Finding] = state.unhandledTypes + [Finding.overdueEvents(in: state.orders)].compactMap(\.self)
        problems += warnings.map { Problem("\($0.check): \($0.detail). Run: \(doctor)", isError: false) }
        for difference in state.settingDifferences {
            problems.append(Problem("\(difference.service): \(difference.text)", isError: false))
        }
        if state.isManagementSilent {
            problems.append(Problem("RabbitMQ's management API does not respond; a node may be frozen"))
        }
        for node in state.offlineNodes { problems.append(Problem("RabbitMQ's node \(node) is down", isError: false)) }
        for service in state.services {
            if let outage = service.outage { problems.append(Problem(outage)) }
            for address in service.timedOut where state.frozenWorkers.contains(address) {
                let text: String =
                    "\(service.name): every request to the worker at \(address) has timed out for "
                    + "\(WorkerTimeouts.limit.shortText); it may be frozen. Run: \(doctor)"
                problems.append(Problem(text, isError: false))
            }
            if let seconds = service.metrics.max("timers_unreadable_seconds"), seconds > 60 {
                let text =
                    "\(service.name): its timers or delayed events cannot be read, so none is sent. Run: \(doctor)"
                problems.append(Problem(text, isError: false))
            }
            if let wait = service.running.waitForRoom(of: service.name) { problems.append(Problem(wait)) }
            if service.dead > 0 {
                problems.append(
                    Problem(
                        "\(service.name): \(counted(service.dead, "dead letter"))",
                        link: "failures"
                    )
                )
            }
            if service.isQueueMissing {
                let apply: String = installation.adapted("orderctl topology apply")
                problems.append(Problem("\(service.name): its queue does not exist; `\(apply)` creates it"))
            } else if service.workers == 0, service.isCounted {
                let waiting = service.waiting
                let consequence =
                    waiting > 0 ? "; \(counted(waiting, "event")) waiting" : ""
                let cause: String =
                    service.measuredWorkers > 0 ? "a worker is running, but is not consuming" : "no worker is running"
                problems.append(Problem("\(service.name): \(cause)\(consequence)", isError: waiting > 0))
            }
            let load: ServiceLoad = service.load
            let hasEvents: Bool = load.waitForServer != nil || service.retrying > 0
            // The error about refused orders already reports this outage.
            let isReported: Bool = service.name == OrderEvents.orderService && state.causeOfRefusedOrders != nil
            for server in load.unavailableServers where !isReported {
                let effect: String = hasEvents ? "events are waiting and will be retried" : load.lastFailure
                problems.append(Problem("\(service.name): \(server) is unavailable; \(effect)", isError: false))
            }
            let jobsOf: String? = page.section == "jobs" ? nil : service.name
            let longRetries: String? = service.hasLongRetries ? LongRetries.text : nil
            let failures: String? = service.retrying > 0 ? service.running.failuresInARow ?? longRetries : nil
            if service.retrying >= JobList.manyRetries || failures != nil, service.name != OrderEvents.orderService {
                let waiting = service.retrying == 1 ? "1 job waits" : "\(service.retrying) jobs wait"
                let text = "\(service.name): \(waiting) for a retry\(failures.map { "; \($0)" } ?? "")"
                problems.append(Problem(text, isError: false, jobsOf: jobsOf))
            }
            if load.hasLongJob {
                let text: String = "\(service.name): a job has been running for \(load.longestRun.shortText)"
                problems.append(Problem(text, isError: false, jobsOf: jobsOf))
            }
            if let backlog = load.backlog { problems.append(Problem("\(service.name): \(backlog)", isError: false)) }
        }
        isHealthy = problems.isEmpty
        // The page that a problem links to shows it in more detail.
        problems.removeAll { $0.link == page.section }
        hasProblems = !problems.isEmpty
    }

    private static func problems(in timers: TimerReport, _ installation: Installation) -> [Problem] {
        func remedy(_ finding: Finding) -> String { installation.adapted(finding.remedy ?? "") }
        let bookings: ArraySlice<Finding> = timers.abandonedBookings.prefix(5)
        var shown: [Problem] = (timers.losses + bookings)
            .map { Problem("\($0.check): \($0.detail). Run: \(remedy($0))", isError: $0.state == .problem) }
        shown += timers.earlierLosses.map {
            Problem(
                "\($0.check): an earlier check found that \($0.detail). Unless that is repaired, run: \(remedy($0))"
            )
        }
        guard timers.abandonedBookings.count > bookings.count else { return shown }
        let doctor: String = installation.adapted("orderctl doctor")
        let text = "\(timers.abandonedBookings.count) paid orders will not be shipped; `\(doctor)` lists all"
        return shown + [Problem(text, isError: false)]
    }
}
