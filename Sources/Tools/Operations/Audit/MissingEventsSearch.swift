import OrderEvents
import ServiceKit

/// Finds the events that one service has missed.
///
/// An operator would soon ignore a check that raises false alarms. So an event is missing only if nothing else can explain that it
/// has no receipt, and a service is not checked if one of the explanations cannot be read. The cheap explanations come first.
///
/// Reading dead letters hides them from others, so it happens only if the other queues cannot explain the events. The
/// broker's statistics are up to 10 s old, so the queues are counted twelve times; see ``LossVerdict``.
struct MissingEventsSearch: Sendable {
    struct Result: Sendable {
        var isChecked: Bool = true
        var missing: MissingEvents?
        /// The events without a receipt that the messages in the queues can explain.
        var waiting: Int = 0
        /// Former dead letters that may have been discarded, because no database of repairs was found.
        var unexplained: Int = 0
        /// Only for inventory.
        var lostDecisions: Finding?
        /// Why the service, or one of its types, was not checked.
        var gap: String?

        static func notChecked(_ reason: String) -> Result { Result(isChecked: false, gap: reason) }
    }

    let service: String
    let client: ServiceClient
    let deadLetters: DeadLetterCache

    func run(_ window: MissingEventsCheck.Window) async -> Result {
        let events: [EventSummary] = window.events
        do {
            let workers = try await JobPlaceReader.workers(of: service, client)
            for (_, report) in workers {
                guard let hasFilter = report.hasFilter else {
                    return .notChecked("its worker does not say whether it has a filter")
                }
                guard !hasFilter else { return .notChecked("it has a filter") }
            }
            let types = HandledTypes(since: workers[0].report.since ?? [:])
            let unknown: [String] = workers[0].report.withoutReceipts ?? []
            let gap: String = "it may keep no receipts for \(unknown.joined(separator: ", "))"
            guard unknown.isEmpty || !types.since.keys.allSatisfy(unknown.contains) else { return .notChecked(gap) }
            let expected: [EventSummary] = Self.needingReceipt(events, types, except: unknown)
            var reader = JobPlaceReader(expected, of: service, at: workers[0].address, client)
            let edge: String = events.first?.time ?? ""
            let isCut: Bool = window.hasOlderEvents && types.since.values.contains { $0.text <= edge }
            var result: Result = try await search(expected, isCut: isCut, &reader)
            if !unknown.isEmpty { result.gap = "\(gap); its other types were checked" }
            guard service == StandardService.inventory.name else { return result }
            do {
                result.lostDecisions = try await LostDecisions(client: client, worker: workers[0].address)
                    .warning(among: events, receipts: reader.facts.receipts)
            } catch {
                result.gap =
                    "\(JobPlaceReader.Unreadable.reason(for: error)); its events were checked, but not whether a decision is lost"
            }
            return result
        } catch {
            return .notChecked(JobPlaceReader.Unreadable.reason(for: error))
        }
    }

    private static func needingReceipt(
        _ events: [EventSummary],
        _ types: HandledTypes,
        except others: [String]
    ) -> [EventSummary] {
        var starts: [String: (time: String, id: String)] = [:]
        for type in Set(events.map(\.type)).subtracting(others) {
            starts[type] = types.start(of: type).map { ($0.text, UUIDv7(firstAt: $0).description) }
        }
        return events.filter { event in
            guard let start = starts[event.type] else { return false }
            // A restore creates a lost rejection again, with a new time, but only for the services that handled the type at the old one.
            return event.time >= start.time && event.id >= start.id
        }
    }

    /// - Parameter isCut: Whether the log may have older events that the service had to handle.
    private func search(_ events: [EventSummary], isCut: Bool, _ reader: inout JobPlaceReader) async throws -> Result {
        let start: Timestamp = .now
        try await reader.readReceipts()
        guard !reader.open.isEmpty else { return Result() }
        let first: LossVerdict.Reading = await reading(of: try reader.countQueues(), asksWorkers: true)
        func mayHaveLoss(_ reader: JobPlaceReader) -> Bool {
            LossVerdict(open: Set(reader.open.map(\.id)), readings: [first]).count > 0
        }
        // The workers have continued in the meantime.
        try await reader.readReceipts()
        guard mayHaveLoss(reader) else { return Result(waiting: reader.open.count) }
        await reader.readOutboxes()
        try await reader.readRepairs()
        let outcomes = try await reader.readOutcomes()
        guard mayHaveLoss(reader) else { return Result(waiting: reader.open.count) }
        let dead: Int = try await reader.readDeadLetters(deadLetters, after: outcomes, isCheck: true)
        guard mayHaveLoss(reader) else { return Result(waiting: reader.open.count) }

        let readings: [LossVerdict.Reading] = try await [first] + observeQueues(reader, asksWorkers: first.held != nil)
        try await reader.readReceipts()
        let newDeadLetters: Int = max(0, try await reader.countDeadLetters() - dead)
        try await reader.readRepairs()
        try await reader.readOutcomes()
        let facts: JobPlaceFacts = reader.facts
        let verdict = LossVerdict(
            open: Set(reader.open.map(\.id)),
            moved: Set(facts.lastOutcomes.filter { $0.value.at >= start }.keys),
            readings: readings,
            newDeadLetters: newDeadLetters
        )
        guard verdict.count > 0 else { return Result(waiting: reader.open.count) }
        let suspects: [EventSummary] = reader.open.filter {
            verdict.suspects.contains($0.id) && facts.place(of: $0.id) != .unknown
        }
        let unexplained: Int = verdict.suspects.count - suspects.count
        let cancelable: [EventSummary] = events.filter {
            ![.finished, .expired, .dead, .discarded, .edited].contains(facts.place(of: $0.id))
        }
        // The oldest events can be exceptions within a loss, such as canceled jobs, so the edge is their first tenth.
        let reachesEdge: Bool = isCut && events.prefix(events.count / 10 + 1).contains { $0.id == suspects.first?.id }
        let missing = MissingEvents(
            verdict.count - unexplained,
            among: suspects,
            cancelable: cancelable,
            reachesEdge: reachesEdge,
            of: service
        )
        return Result(missing: missing, unexplained: unexplained)
    }

    /// It counts readings instead of seconds, because the statistics are not renewed while the broker is frozen.
    private func observeQueues(_ reader: JobPlaceReader, asksWorkers: Bool) async throws -> [LossVerdict.Reading] {
        var readings: [LossVerdict.Reading] = []
        // A new queue has no statistics for some seconds.
        for _ in 0..<BrokerStatistics.secondsUntilCurrent * 2 {
            try await Task.sleep(for: .seconds(1))
            let queues: ServiceQueues = try await reader.countQueues()
            readings = queues.hasStatistics ? await readings + [reading(of: queues, asksWorkers: asksWorkers)] : []
            if readings.count == BrokerStatistics.secondsUntilCurrent { return readings }
        }
        throw JobPlaceReader.Unreadable(reason: "the broker does not report how many messages its workers hold")
    }

    /// - Parameter asksWorkers: False if one of them is known not to respond.
    private func reading(of queues: ServiceQueues, asksWorkers: Bool) async -> LossVerdict.Reading {
        var reading = LossVerdict.Reading(atMost: queues.atMost)
        guard asksWorkers else { return reading }
        for counts in queues.counts.values {
            reading.queued += counts.ready + counts.leaving
            reading.unacknowledged += counts.held
        }
        let running: RunningJobs = await client.runningJobs(of: service, withPrefetched: true, within: .seconds(2))
        let consumers: Int = queues.counts[service]?.consumers ?? 0
        if running.covers(consumers: consumers) { reading.held = running.held }
        return reading
    }
}
