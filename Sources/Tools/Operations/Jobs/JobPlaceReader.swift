import Curl
import OrderEvents
import RabbitMQ
import ServiceKit

/// Collects the ``JobPlaceFacts`` about a batch of logged events. Each method reads one source, and only about the events that no
/// fact has explained yet.
///
/// No method needs an earlier call. But jobs move during the reading, so read each place after those from which a job can move
/// to it. Otherwise, a job that moves can be missed in both, and count as lost.
struct JobPlaceReader {
    /// A fact cannot be read. The reason continues a sentence about the service after "because".
    struct Unreadable: Error {
        let reason: String

        static func reason(for error: any Error) -> String {
            if error is DeadLettersInUse { return "another client is using its dead letters" }
            return (error as? Unreadable)?.reason ?? "of an error: \(error)"
        }
    }

    /// The last outcome of each event, by its id.
    typealias Outcomes = [String: Journey.Entry]

    private let client: ServiceClient
    private let worker: WorkerAddress
    /// The events that are queued or missing, or whose place is unknown, in the order of their ids.
    private(set) var open: [EventSummary]
    private(set) var facts: JobPlaceFacts

    /// Whether the service's queue has a consumer without a known address, whose jobs count as queued or missing.
    private(set) var hasUnknownWorker: Bool = false

    private var service: String { facts.service }
    private var location: SystemLocation { client.location }

    /// - Parameter events: In the order of their ids.
    init(_ events: [EventSummary], of service: String, at worker: WorkerAddress, _ client: ServiceClient) {
        self.client = client
        self.worker = worker
        open = events.filter { !$0.isPending }
        facts = JobPlaceFacts(service: service, inOutbox: Set(events.filter(\.isPending).map(\.id)))
    }

    /// Adds facts, and removes the events that they explain from ``open``. A later fact never brings one back, because a job
    /// that has left its place during the reading has moved, and is not lost.
    private mutating func record(_ change: (inout JobPlaceFacts) -> Void) {
        change(&facts)
        open = open.filter { [.queuedOrMissing, .unknown].contains(facts.place(of: $0.id)) }
    }

    // MARK: - Workers

    /// The workers of a service that respond; at least one.
    static func workers(
        of service: String,
        _ client: ServiceClient
    ) async throws -> [(address: WorkerAddress, report: EventTypesReport)] {
        let workers = try await client.eventTypes(
            of: service,
            behind: client.addresses(of: service),
            timeout: .seconds(3)
        )
        guard !workers.isEmpty else { throw Unreadable(reason: "none of its workers responds at a known address") }
        return workers
    }

    mutating func readReceipts() async throws {
        let limit: Int = min(max(open.count * 2, 500), 10_000)
        var next: String? = ""
        while let last = next, let first = open.first(where: { $0.id > last }) {
            // A prefix of an id sorts before it.
            let after: String = max(last, String(first.id.dropLast()))
            let page = try await askWorker {
                try await client.receiptIDs(of: service, at: worker, after: after, limit: limit)
            }
            record { $0.receipts.formUnion(page.eventIds) }
            next = page.next
        }
        guard !open.isEmpty else { return }
        let retention = try await askWorker { try await client.retention(of: service, at: worker) }
        record { $0.horizon = RetentionHorizon(retention.deletedBefore) }
    }

    /// Returns whether the service has a backlog: messages in its queue whose ids are unknown.
    mutating func readRunningJobs() async throws -> Bool {
        let queue: QueueReader.Counts? = try await liveCounts(of: [service])[service]
        let running: RunningJobs = await client.runningJobs(of: service, withPrefetched: true)
        guard !running.isIncomplete else {
            throw Unreadable(
                reason:
                    "one of its workers does not list its running jobs, and may be frozen"
            )
        }
        if !running.covers(consumers: queue?.workers ?? 0) { hasUnknownWorker = true }
        record { $0.running.formUnion(running.held) }
        return queue?.ready ?? 0 > 0
    }

    /// Finds the events of workers that cannot empty their outbox. If one full queue refuses such an event, the order service
    /// still receives it, and lists it as published.
    mutating func readOutboxes() async {
        for (source, events) in Dictionary(grouping: open, by: \.source) {
            guard let publisher = source.wholeMatch(of: /\/(.+)-worker/)?.1 else { continue }
            for address in client.addresses(of: String(publisher)) {
                let response = await client.http.readiness(
                    at: address,
                    headers: client.authorization,
                    timeout: .seconds(3)
                )
                let outbox: String? = response?.result(ofCheck: "outbox")
                if let outbox, outbox != "ok" { record { $0.inOutbox.formUnion(events.map(\.id)) } }
            }
        }
    }

    private func askWorker<Value>(_ request: () async throws -> Value) async throws -> Value {
        do {
            return try await request()
        } catch is HTTPClientError {
            throw Unreadable(reason: "its worker has stopped responding")
        }
    }

    // MARK: - The order service and the dashboard

    @discardableResult
    mutating func readOutcomes() async throws -> Outcomes {
        let outcomes: Outcomes = try await client.lastOutcomes(of: open.map(\.id), at: service)
        record { facts in facts.lastOutcomes.merge(outcomes.mapValues { (state: $0.state, at: $0.at) }) { $1 } }
        return outcomes
    }

    mutating func readRepairs() async throws {
        let repairs = try await reading("the discards in DASHBOARD_DATABASE") { try await location.repairHistory() }
        let isComplete = location.isComplete(repairs)
        record {
            $0.repairs = repairs
            $0.repairsUnknownBefore = isComplete ? nil : Timestamp(milliseconds: .max)
        }
    }

    // MARK: - The broker

    /// Returns the number of dead letters.
    ///
    /// - Parameter isCheck: If true, it gives up instead of reading for long, or at the risk of a delivery limit.
    @discardableResult
    mutating func readDeadLetters(_ cache: DeadLetterCache, after outcomes: Outcomes, isCheck: Bool) async throws -> Int
    {
        let questions = Set(
            open.map { DeadLetterCache.Question(event: $0.id, lastOutcome: outcomes[$0.id]?.at) }
        )
        // Otherwise, each batch of a replay would read all dead letters again.
        .filter { isCheck || $0.lastOutcome.map { $0 >= cache.creation } == true }
        // 3 s are enough for a check in another process, so that `doctor` does not pass over a loss that the dashboard is looking at.
        let timeout: Duration = .seconds(isCheck ? 3 : 60)
        let (ids, count): (Set<String>, Int) = try await reading("its dead letters") {
            try await DeadLetterQueue.withLock(of: service, at: location, timeout: timeout) { queue, _ in
                let count: Int = try await queue.count() ?? 0
                if isCheck { try queue.refuseCostlyCheck(count: count) }
                let ids: Set<String> = try await cache.ids(
                    for: .events,
                    of: service,
                    count: count,
                    answering: questions
                ) {
                    try await queue.eventIDs()
                }
                return (ids, count)
            }
        }
        record { $0.deadLetters = ids }
        return count
    }

    /// Finds the jobs that wait for a retry, and returns the outcomes that it has read for that.
    mutating func readRetries() async throws -> Outcomes {
        let outcomes: Outcomes = try await readOutcomes()
        if open.contains(where: { outcomes[$0.id]?.state == .retrying }) { try await readRetryQueues() }
        return try await waitForMovingJobs(after: outcomes)
    }

    private mutating func readRetryQueues() async throws {
        let retries: ServiceClient.Retries = try await client.retries(of: service, limit: 100_000)
        guard retries.count <= 100_000 else {
            throw Unreadable(reason: "more than 100,000 of its jobs wait for a retry")
        }
        let queues: Set<String> = Set(retries.outcomes.compactMap(\.retryQueue))
        let messages: [String: Int] = try await liveCounts(of: queues).mapValues(\.ready)
        record { $0.locateRetries(retries.outcomes, messages: messages) }
    }

    /// A job that has just become due, or has just failed, is in no list until its next outcome arrives. If there can be one, this
    /// waits for that outcome.
    private mutating func waitForMovingJobs(after earlier: Outcomes) async throws -> Outcomes {
        let now: Timestamp = .now
        let recent: String = (now + .seconds(-10)).text
        let justDue: ClosedRange<Timestamp> = (now + .seconds(-30))...(now + .seconds(2))
        guard open.contains(where: { $0.time > recent || earlier[$0.id]?.nextAt.map(justDue.contains) == true }) else {
            return earlier
        }
        try await Task.sleep(for: .seconds(1))
        _ = try await readRunningJobs()
        try await Task.sleep(for: .seconds(1))
        let outcomes: Outcomes = try await readOutcomes()
        let failedAgain = outcomes.filter {
            $0.value.state == .retrying && $0.value.at != earlier[$0.key]?.at
        }
        record { $0.retrying.formUnion(failedAgain.keys) }
        return earlier.merging(outcomes) { $1 }
    }

    /// Unlike ``countQueues()``, it does not need the management API.
    private func liveCounts(of queues: Set<String>) async throws -> [String: QueueReader.Counts] {
        try await reading("its queues") {
            try await QueueReader.with(location) { reader in
                var counts: [String: QueueReader.Counts] = [:]
                for queue in queues { counts[queue] = try await reader.counts(of: queue) }
                return counts
            }
        }
    }

    func countDeadLetters() async throws -> Int {
        try await reading("its dead letters") {
            try await QueueReader.with(location, withStatistics: true) { reader in
                let counts: QueueReader.Counts? = try await reader.counts(of: ServiceTopology(service).deadLetters)
                return max(counts?.ready ?? 0, counts?.total ?? 0)
            }
        }
    }

    func countQueues() async throws -> ServiceQueues {
        let queues: ServiceQueues = try await reading("its queues") {
            try await ServiceQueues.count(of: service, location)
        }
        if let skipped = queues.skipped.first { throw Unreadable(reason: "the broker login cannot read \(skipped)") }
        return queues
    }

    private func reading<Value>(_ subject: String, _ read: () async throws -> Value) async throws -> Value {
        do {
            return try await read()
        } catch let error as Unreadable {
            throw error
        } catch is DeadLettersInUse {
            throw Unreadable(reason: "another client is using \(subject)")
        } catch {
            throw Unreadable(reason: "\(subject) cannot be read: \(error)")
        }
    }
}
