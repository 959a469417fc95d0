import Curl
import OrderEvents
import RabbitMQ
import ServiceKit

/// Finds the events that one service has missed.
///
/// An operator would soon ignore a check that raises false alarms. So an event is missing only if nothing else can explain that it
/// has no receipt, and a service is not checked if one of the explanations cannot be read. The cheap explanations come first.
struct MissingEventsSearch: Sendable {
    struct Result: Sendable {
        var isChecked: Bool = true
        var missing: MissingEvents?
        /// The events without a receipt that the messages in the queues can explain.
        var waiting: Int = 0
        /// Former dead letters that may have been discarded, because no database of repairs was found.
        var unexplained: Int = 0
        /// Why the service, or one of its types, was not checked.
        var gap: String?

        static func notChecked(_ reason: String) -> Result { Result(isChecked: false, gap: reason) }
    }

    private struct NotChecked: Error {
        let reason: String
    }

    private static let maxDeadLetters: Int = 1_000
    /// Enough for the same check in another process, so that `doctor` does not pass over a loss that the dashboard is looking at.
    private static let lockTimeout: Duration = .seconds(3)
    /// One per second. Only the broker's statistics count the messages that workers hold, and they are up to 10 s old.
    private static let countsBeforeAlarm: Int = 12

    let service: String
    let client: ServiceClient
    let deadLetters: DeadLetterCache

    private var location: SystemLocation { client.location }

    /// - Parameter events: In the order of their ids.
    func run(_ events: [EventSummary]) async -> Result {
        do {
            let (worker, types): (String, HandledTypes) = try await findWorker()
            let unknown: [String] = types.withoutReceipts
            let gap: String = "it may keep no receipts for \(unknown.joined(separator: ", "))"
            guard unknown.isEmpty || !types.since.keys.allSatisfy(unknown.contains) else { return .notChecked(gap) }
            var result: Result = try await search(Self.needingReceipt(events, types), at: worker)
            if !unknown.isEmpty { result.gap = "\(gap); its other types were checked" }
            return result
        } catch {
            return .notChecked((error as? NotChecked)?.reason ?? "of an error: \(error)")
        }
    }

    private static func needingReceipt(_ events: [EventSummary], _ types: HandledTypes) -> [EventSummary] {
        var starts: [String: (time: String, id: String)] = [:]
        for type in Set(events.map(\.type)).subtracting(types.withoutReceipts) {
            starts[type] = types.start(of: type).map { ($0.text, UUIDv7(firstAt: $0).description) }
        }
        return events.filter { event in
            guard !event.isPending, let start = starts[event.type] else { return false }
            // A restore creates a lost rejection again, with a new time, but only for the services that handled the type at the old one.
            return event.time >= start.time && event.id >= start.id
        }
    }

    private func search(_ events: [EventSummary], at worker: String) async throws -> Result {
        let start: Timestamp = .now
        var open: [EventSummary] = try await withoutReceipt(events, at: worker)
        guard !open.isEmpty else { return Result() }
        var queued: Int = try await countQueues().atMost
        // The workers have continued in the meantime.
        open = try await withoutReceipt(open, at: worker)
        if open.count > queued { open = try await withoutRepaired(withoutUnconfirmed(open)) }
        guard open.count > queued else { return Result(waiting: open.count) }
        var outcomes: [String: Journey.Entry] = try await client.lastOutcomes(of: open.map(\.id), at: service)
        open.removeAll { outcomes[$0.id]?.state == .skipped }
        guard open.count > queued else { return Result(waiting: open.count) }
        let questions = open.map { DeadLetterCache.Question(event: $0.id, lastOutcome: outcomes[$0.id]?.at) }
        let dead: [String?] = try await deadLetterIDs(answering: Set(questions))
        let deadIDs: Set<String?> = Set(dead)
        open.removeAll { deadIDs.contains($0.id) }
        guard open.count > queued else { return Result(waiting: open.count) }

        // Each place is read again after those from which an event can move to it.
        let counts: [Int] = try await observeQueues()
        open = try await withoutReceipt(open, at: worker)
        let newDeadLetters: Int = max(0, try await countDeadLetters() - dead.count)
        open = try await withoutRepaired(open)
        queued = counts.reduce(queued, max) + newDeadLetters
        guard open.count > queued else { return Result(waiting: open.count) }

        outcomes = try await client.lastOutcomes(of: open.map(\.id), at: service)
        open.removeAll { outcomes[$0.id]?.state == .skipped }
        // An event that moves between the queues can be missing from every count, or be in it. The alarm assumes the first.
        var resting: [EventSummary] = open.filter { outcomes[$0.id].map { $0.at < start } ?? true }
        guard resting.count > queued else { return Result(waiting: open.count) }
        let count: Int = min(resting.count, open.count - (counts.last ?? 0) - newDeadLetters)
        var unexplained = 0
        if try await location.repairHistory() == nil {
            unexplained = resting.count { outcomes[$0.id]?.state == .deadLettered }
            resting.removeAll { outcomes[$0.id]?.state == .deadLettered }
        }
        return Result(
            missing: MissingEvents(count - unexplained, among: resting, of: service),
            unexplained: unexplained
        )
    }

    // MARK: - Workers

    /// Asks all workers, because during a deploy, only some may have a filter.
    private func findWorker() async throws -> (address: String, types: HandledTypes) {
        var first: (address: String, types: HandledTypes)?
        for address in client.addresses(of: service) {
            let response: HTTPResponse? = await client.response(to: "/event-types", at: address, timeout: .seconds(3))
            // With 421, a worker reports that its database is not that of the service.
            guard let response, response.status != 421 else { continue }
            guard [200, 404].contains(response.status) else { throw ServiceClient.error(response, from: service) }
            guard let types = (try? JSONValue(response.body)).flatMap({ HandledTypes(reported: $0) }),
                let hasFilter = types.hasFilter
            else { throw NotChecked(reason: "its worker does not say whether it has a filter") }
            guard !hasFilter else { throw NotChecked(reason: "it has a filter") }
            first = first ?? (address, types)
        }
        guard let first else { throw NotChecked(reason: "none of its workers responds at a known address") }
        return first
    }

    /// Also leaves out the events whose receipts retention has deleted.
    private func withoutReceipt(_ events: [EventSummary], at worker: String) async throws -> [EventSummary] {
        struct Retention: Decodable { var deletedBefore: String? }
        struct Page: Decodable {
            var eventIds: [String]?
            /// From a worker before 1.7.0.
            var receipts: [ReceiptReader.Receipt]?
            var next: String?
        }
        var handled: Set<String> = []
        var next: String? = ""
        while let last = next, let first = events.first(where: { $0.id > last }) {
            // A prefix of an id sorts before it.
            let path: String = ReceiptReader.path(after: max(last, String(first.id.dropLast()))) + "&only=ids"
            let page: Page = try await get(Page.self, path, at: worker)
            handled.formUnion(page.eventIds ?? page.receipts?.map(\.eventId) ?? [])
            next = page.next
        }
        let open: [EventSummary] = events.filter { !handled.contains($0.id) }
        guard !open.isEmpty else { return [] }
        let deletedBefore: String? = try await get(Retention.self, "/retention", at: worker).deletedBefore
        let horizon = RetentionHorizon(deletedBefore.flatMap { Timestamp($0) })
        return open.filter { !horizon.covers($0.id) }
    }

    /// Leaves out the events of workers that cannot empty their outbox. If one full queue refuses such an event, the order service
    /// still receives it, and lists it as published.
    private func withoutUnconfirmed(_ events: [EventSummary]) async -> [EventSummary] {
        struct Health: Decodable { var checks: [String: String] }
        var blocked: Set<String> = []
        for source in Set(events.map(\.source)) {
            guard let publisher = source.wholeMatch(of: /\/(.+)-worker/)?.1 else { continue }
            for address in client.addresses(of: String(publisher)) {
                let response: HTTPResponse? = await client.response(
                    to: "/health/ready",
                    at: address,
                    timeout: .seconds(3)
                )
                let outbox: String? = response.flatMap { try? Health(snakeCaseJSON: $0.body) }?.checks["outbox"]
                if let outbox, outbox != "ok" { blocked.insert(source) }
            }
        }
        return events.filter { !blocked.contains($0.source) }
    }

    private func get<Value: Decodable>(_ type: Value.Type, _ path: String, at worker: String) async throws -> Value {
        guard let response = await client.response(to: path, at: worker, timeout: ServiceClient.timeout) else {
            throw NotChecked(reason: "its worker has stopped responding")
        }
        return try ServiceClient.decode(type, response, to: path, from: service)
    }

    // MARK: - Queues

    private func countQueues() async throws -> ServiceQueues {
        let queues: ServiceQueues = try await reading("its queues") {
            try await ServiceQueues.count(of: service, location)
        }
        if let skipped = queues.skipped.first { throw NotChecked(reason: "the broker login cannot read \(skipped)") }
        return queues
    }

    /// It counts readings instead of seconds, because the statistics are not renewed while the broker is frozen.
    private func observeQueues() async throws -> [Int] {
        var counts: [Int] = []
        // A new queue has no statistics for some seconds.
        for _ in 0..<Self.countsBeforeAlarm * 2 {
            try await Task.sleep(for: .seconds(1))
            let queues: ServiceQueues = try await countQueues()
            counts = queues.hasStatistics ? counts + [queues.atMost] : []
            if counts.count == Self.countsBeforeAlarm { return counts }
        }
        throw NotChecked(reason: "the broker does not report how many messages its workers hold")
    }

    private func deadLetterIDs(answering questions: Set<DeadLetterCache.Question>) async throws -> [String?] {
        try await reading("its dead letters") {
            try await DeadLetterQueue.withLock(of: service, at: location, timeout: Self.lockTimeout) {
                queue,
                _ -> [String?] in
                guard let count = try await queue.count(), count > 0 else { return [] }
                guard count <= Self.maxDeadLetters else {
                    throw NotChecked(reason: "it has more than 1,000 dead letters")
                }
                guard !queue.hasUnknownLimit else {
                    throw NotChecked(reason: "the delivery limit of its dead letters is unknown")
                }
                return try await deadLetters.ids(of: service, count: count, answering: questions) {
                    try await queue.read(limit: Self.maxDeadLetters, with: location.broker).map(\.id)
                }
            }
        }
    }

    private func countDeadLetters() async throws -> Int {
        try await reading("its dead letters") {
            try await QueueReader.with(location, withStatistics: true) { reader in
                let counts: QueueReader.Counts? = try await reader.counts(of: ServiceTopology(service).deadLetters)
                return max(counts?.ready ?? 0, counts?.total ?? 0)
            }
        }
    }

    // MARK: - Other records

    /// Leaves out the discarded and the edited events, as a replay does.
    private func withoutRepaired(_ events: [EventSummary]) async throws -> [EventSummary] {
        guard
            let history = try await reading(
                "the discards in DASHBOARD_DATABASE",
                { try await location.repairHistory() }
            )
        else {
            return events
        }
        return events.filter {
            !history.isSetAside($0.id, for: service) && history.lastCopy(of: $0.id, for: service) == $0.id
        }
    }

    private func reading<Value>(_ subject: String, _ read: () async throws -> Value) async throws -> Value {
        do {
            return try await read()
        } catch let error as NotChecked {
            throw error
        } catch is DeadLettersInUse {
            throw NotChecked(reason: "another client is using \(subject)")
        } catch {
            throw NotChecked(reason: "\(subject) cannot be read: \(error)")
        }
    }
}
