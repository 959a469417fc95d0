import BrokerNode
import FoundationEssentials
import TestSupport
import Testing

/// `ADVICE_SEEDS=2,3` tries other orders of the steps.
@Suite("Following the advice of doctor and audit", .serialized, .broker, .tags(.core, .postgreSQL, .long))
struct FollowedAdviceTests {
    static let seeds = (ProcessInfo.processInfo.environment["ADVICE_SEEDS"] ?? "1").split(separator: ",")
        .compactMap { UInt64($0) }

    @Test(
        "among events and timers in all states, and under a steady flow, exactly the lost ones run, once",
        arguments: seeds
    )
    func advice(seed: UInt64) async throws {
        try await Terminals.run { shop in
            var random = SeededGenerator(seed: seed)
            for program in ["order-service", "inventory-worker", "notification-worker"] {
                try await shop.startReady(program)
            }
            let jobs = try await History(shop)
            // A purge takes all earlier jobs of its queue, so there are more of these.
            let steps = History.Step.allCases + [.running, .retrying, .dead]
            let events = steps.filter { $0 != .scheduled }.map { ($0, isTimer: false) }
            let timers = steps.filter { $0 != .skipped }.map { ($0, isTimer: true) }
            for (step, isTimer) in (events + timers).shuffled(using: &random) {
                try await jobs.add(step, isTimer: isTimer)
            }
            try await jobs.startWorker()
            try await jobs.drain()
            let before = jobs.runs
            let lost = Set(jobs.steps.filter { $0.value == .lost }.keys)
            async let _ = eventually(within: .seconds(600), every: .seconds(1), "the test ends") {
                try await shop.order("timer-8")
                return false
            }

            // For events, the retry queues are only counted, so each timer in them can stand for a lost event.
            let retryingTimers = jobs.timers.count { jobs.steps[$0] == .retrying }
            try await shop.finding("jobs: \(lost.subtracting(jobs.timers).count - retryingTimers) events are missing")
            async let audit = shop.orderctl("audit").output
            let findings = try await shop.doctor()
            let details = findings.map(\.detail).joined(separator: "\n")
            try #require(details.contains("has lost \(lost.intersection(jobs.timers).count) due timers"), "\(details)")
            let remedies = findings.compactMap(\.remedy)
            let hints = try await audit.matches(of: /[Rr]un: (orderctl .*)/).map { String($0.1) }
            try #require(!hints.isEmpty)
            for command in (remedies + hints).shuffled(using: &random) {
                try await shop.paste(command)
                try await jobs.drain()
            }

            for (order, runs) in jobs.runs {
                let newRuns = runs - (before[order] ?? 0)
                #expect(newRuns == (lost.contains(order) ? 1 : 0), "\(order) was \(jobs.steps[order] ?? .done)")
            }
            try await shop.finding("no loss found at inventory, jobs")
        }
    }
}

/// Puts jobs of `Tests/Programs/JobWorker` into states, and records what became of each.
private final class History {
    enum Step: CaseIterable {
        case done, scheduled, skipped, canceled, running, retrying, dead, discarded, edited
        case lost, lostRetry, lostDeadLetter
    }

    private let shop: Terminals
    private var workers: [ProgramUnderTest] = []
    /// The orders whose jobs never end once they have begun.
    private var endless: [String] = []
    /// By the id of the order.
    private(set) var steps: [String: Step] = [:]
    /// The orders whose jobs are timers.
    private(set) var timers: Set<String> = []

    /// How often the job of each order has begun in the running workers.
    var runs: [String: Int] {
        steps.keys.reduce(into: [:]) { runs, order in
            runs[order] = workers.map { $0.count("job begins \(order)") }.reduce(0, +)
        }
    }

    init(_ shop: Terminals) async throws {
        self.shop = shop
        try await shop.paste("orderctl stock timer-8 --name Timer --set 1000")
        try await startWorker()
    }

    func startWorker(filter: String = "true") async throws {
        let settings = [
            "JOBS_HOLD_WHILE": shop.directory.text, "RETRY_DELAYS": "10m", "WORKER_DRAIN": "0s",
            "WORKER_FILTER": filter, "JOBS_AS_TIMERS": "1",
        ]
        workers.append(try await shop.startReady("JobWorker", settings))
    }

    /// Waits until only the endless jobs are left in the queue.
    func drain() async throws {
        try await eventually("the queue has drained") {
            let runs = runs
            guard try await shop.count("event_timers WHERE send_ms <> due_ms", of: "jobs") == 0 else { return false }
            return try await shop.messages(in: "jobs") == endless.count { runs[$0] != 0 }
        }
    }

    func add(_ step: Step, isTimer: Bool) async throws {
        let prefix = isTimer ? "timer-" : ""
        let order: String
        switch step {
        case .done: order = try await begin("\(prefix)8")
        case .scheduled: order = try await place("timer-later", until: "done")
        case .running:
            order = try await begin("\(prefix)hold")
            endless.append(order)
        case .retrying, .lostRetry: order = try await place("\(prefix)retry", until: "retrying")
        case .dead, .discarded, .edited, .lostDeadLetter: order = try await giveUp(step, isTimer: isTimer)
        case .canceled where isTimer:
            order = try await place("timer-later", until: "done")
            try await shop.paste("orderctl jobs cancel jobs --type jobs.timer --subject \(order) --yes")
        case .lost where isTimer:
            order = try await begin("timer-hold")
            endless.append(order)
            await workers.removeLast().stop()
            try await purge("jobs", losing: [.running])
            try await startWorker()
        case .skipped, .canceled, .lost: order = try await placeWithoutWorker(step)
        }
        if isTimer { timers.insert(order) }
        steps[order] = step
        if step == .lostRetry { try await purge("jobs.retry.10m", losing: [.retrying, step]) }
        if step == .lostDeadLetter { try await purge("jobs.dead", losing: [.dead, step]) }
    }

    /// Returns when the job has ended, unless it is endless.
    private func begin(_ sku: String) async throws -> String {
        let order = try await shop.order(sku)
        _ = try await workers[0].line(containing: "job begins \(order)")
        try await eventually("the worker has recorded it") {
            let pending = sku.hasSuffix("hold") ? "send_ms IS NOT NULL" : "TRUE"
            return try await shop.count("event_timers WHERE subject = '\(order)' AND \(pending)", of: "jobs") == 0
        }
        if sku != "hold" { try await shop.waitForOutcome("done", of: order, at: "jobs") }
        return order
    }

    private func place(_ sku: String, until state: String) async throws -> String {
        let order = try await shop.order(sku)
        try await shop.waitForOutcome(state, of: order, at: "jobs")
        return order
    }

    private func giveUp(_ step: Step, isTimer: Bool) async throws -> String {
        let order = try await place(isTimer ? "timer-retry" : "retry", until: "retrying")
        let select = "SELECT id || body AS x FROM \(isTimer ? "event_timers" : "events") WHERE subject = '\(order)'"
        let row = try await shop.rows(select, of: isTimer ? "jobs" : "order-service")[0]
        let job = "jobs --id \(row.prefix(36))"
        try await shop.paste("orderctl jobs fail \(job)")
        try await shop.waitForOutcome("dead-lettered", of: order, at: "jobs")
        if step == .discarded { try await shop.paste("orderctl dead-letters discard \(job)") }
        if step == .edited {
            try await shop.paste(
                "echo '\(row.dropFirst(36).replacing("retry", with: "8"))' | orderctl dead-letters edit \(job)"
            )
            try await eventually("the copy is done") {
                let done = "journey WHERE order_id = '\(order)' AND service = 'jobs' AND state = 'done'"
                return try await shop.count(done, of: "order-service") == (isTimer ? 2 : 1)
            }
        }
        return order
    }

    private func placeWithoutWorker(_ step: Step) async throws -> String {
        await workers.removeLast().stop()
        let order = try await shop.order("8", step == .skipped ? 2 : 1)
        switch step {
        case .skipped:
            try await startWorker(filter: "quantity == 1")
            try await shop.waitForOutcome("skipped", of: order, at: "jobs")
            await workers.removeLast().stop()
        case .canceled: try await shop.paste("orderctl jobs cancel jobs --type order.created --subject \(order) --yes")
        default:
            // The audit finds only a loss that exceeds the other messages in the queues.
            for _ in 1...6 { steps[try await shop.order("8")] = .lost }
            try await purge("jobs", losing: [.running])
        }
        try await startWorker()
        return order
    }

    private func purge(_ queue: String, losing lost: [Step]) async throws {
        try await shop.purge(queue)
        // A timer that is deleted from the dead letters cannot be sent again.
        for (order, step) in steps where lost.contains(step) && !(queue == "jobs.dead" && timers.contains(order)) {
            steps[order] = .lost
        }
    }
}
