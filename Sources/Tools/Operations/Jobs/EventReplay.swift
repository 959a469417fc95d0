package import OrderEvents
import RabbitMQ
import ServiceKit
import Synchronization
import UnixSignals

/// Sends past events to the queue of one service, oldest first.
///
/// Each batch is confirmed by the broker, and its position is stored by the order service, before the next batch is
/// sent. If a replay is killed, the next run repeats at most one batch, whose events are recognized by their ids.
///
/// Events that an operator has discarded or edited for the service are skipped. They have no receipt, so they would
/// take effect.
package struct EventReplay {
    private static let maxBatchSize = 500

    /// How long publishing is retried if the broker does not confirm a batch.
    private static let timeout = Duration.seconds(30)

    package struct Report: Encodable {
        var service: String
        var dryRun: Bool
        /// Whether events that the service has handled take effect again.
        var again: Bool
        package var resumed: Bool
        package var finished = false
        package var replayed: Int
        package var skipped = ReplayPosition.Skipped()
        /// With `--missing`, the numbers of the events that are not replayed, by the reason.
        package var leftAlone: [String: Int]?
        /// All events of the replay, including those of interrupted runs; nil if the replay was interrupted again.
        package var total: Int?
        /// The time of the first and the last event of this run.
        package var oldest: String?
        package var newest: String?
        /// What the operator has to do afterwards.
        package var note: String?
    }

    package static let howToResume: String = "The same command resumes the replay. With --restart, it starts over."

    private let to: String
    /// Events per second.
    private let rate: Int
    private let client: ServiceClient
    private let includes: (discarded: Bool, edited: Bool)
    private let again: Bool
    /// Nil without `--missing`.
    private let missing: MissingJobs?

    package init(
        to service: String,
        rate: Int,
        including: (discarded: Bool, edited: Bool),
        again: Bool,
        onlyMissing: Bool,
        at location: SystemLocation
    ) {
        to = service
        self.rate = rate
        includes = including
        self.again = again
        client = ServiceClient(location).waitingForRateLimit()
        missing = onlyMissing ? MissingJobs(of: service, ServiceClient(location, connections: 8)) : nil
    }

    /// Asks a worker whether its service permits `--again`.
    package func permitsRepeats(timeout: Duration = .seconds(15)) async throws(CommandError) -> Bool {
        try await client.eventTypes(of: to, timeout: timeout).permitsRepeats == true
    }

    /// - Parameter filter: Returns the filter of a replay that starts at the given time.
    package func run(dryRun: Bool, restart: Bool, filter: (Timestamp) -> EventQuery) async throws -> Report {
        if again, try await !permitsRepeats() {
            throw CommandError.negativeResult(
                "\(to) does not permit --again, because its events must take effect only once. Nothing was sent."
            )
        }
        let position = try await start(dryRun: dryRun, restart: restart, filter: filter)
        let isResumed = position.position != nil
        var report = Report(service: to, dryRun: dryRun, again: again, resumed: isResumed, replayed: position.replayed)
        report.skipped = position.skipped ?? ReplayPosition.Skipped()
        if missing != nil { report.leftAlone = position.leftAlone ?? [:] }
        let queue = try await QueueReader.with(client.location) { try await $0.counts(of: to) }
        guard let queue else { throw noQueue }
        if queue.workers == 0, missing == nil {
            Progress.note("\(to) has no running worker, so replayed events wait in its queue.")
        }
        if let type = position.filter.type, let types = await KnownServices(client).records[to]?.types,
            HandledTypes(types).start(of: type) == nil
        {
            Progress.note("\(to) ignores \(type); it handles \(types.joined(separator: ", ")).")
        }
        let repairs = try await repairs()
        if dryRun {
            report.total = position.replayed
            try await count(position, repairs, &report)
        } else {
            if restart, missing != nil { try await client.deleteReplayPosition(of: to) }
            if isResumed {
                Progress.note(
                    "Resuming the replay to \(to) that began at \(position.startedAt). Events already replayed: "
                        + "\(position.replayed). To start from the beginning, use --restart."
                )
            }
            report = try await replay(from: position, repairs, report)
        }
        return report
    }

    /// The position of an interrupted replay with the same filter, or the beginning.
    private func start(dryRun: Bool, restart: Bool, filter: (Timestamp) -> EventQuery) async throws -> ReplayPosition {
        let now = Timestamp.now
        if !restart, let earlier = try await client.replayPosition(of: to) {
            // Relative times are relative to the start of the replay.
            let isSame: Bool = Timestamp(earlier.startedAt).map(filter) == earlier.filter
            if isSame, again == earlier.again ?? false, (missing != nil) == earlier.missing ?? false {
                return earlier
            }
            guard dryRun else {
                throw CommandError.negativeResult(
                    "A replay to \(to) with a different filter, --again or --missing was interrupted. Repeat that command to "
                        + "resume it, or use --restart to discard its position."
                )
            }
        }
        return ReplayPosition(filter: filter(now), startedAt: now.text, again: again, missing: missing != nil)
    }

    private var noQueue: CommandError {
        .negativeResult(
            "There is no queue \(to). If \(to) is a service, declare its queue: "
                + "\(Installation.current.orderctl) topology apply \(to)"
        )
    }

    /// Nil if no event is skipped.
    private func repairs() async throws -> RepairHistory? {
        guard !includes.discarded || !includes.edited else { return nil }
        let location = client.location
        do {
            let repairs = try await location.repairHistory()
            if repairs == nil {
                Progress.note(
                    "No discarded or edited events are known, because \(location.dashboard.database) does not exist. "
                        + "If the dashboard has another database, set DASHBOARD_DATABASE."
                )
            }
            return repairs
        } catch {
            // `MissingJobs` reports it, without advice that it would refuse.
            if missing != nil { return nil }
            throw CommandError.unavailable(
                "Cannot read which events were discarded or edited; check DASHBOARD_DATABASE, or replay them too with "
                    + "--include-discarded --include-edited. (\(error))"
            )
        }
    }

    /// Returns the events to replay, and counts the others.
    private func select(
        _ events: [LoggedEvent],
        _ repairs: RepairHistory?,
        _ report: inout Report
    ) async throws -> [LoggedEvent] {
        if let missing {
            var leftAlone: [String: Int] = report.leftAlone ?? [:]
            let selected: [LoggedEvent] = try await missing.select(from: events, leftAlone: &leftAlone)
            report.leftAlone = leftAlone
            report.skipped.discarded = leftAlone[JobPlace.discarded.rawValue] ?? 0
            report.skipped.edited = leftAlone[JobPlace.edited.rawValue] ?? 0
            return selected
        }
        let facts = JobPlaceFacts(service: to, repairs: repairs)
        return events.filter { event in
            if !includes.discarded, facts.place(of: event.id) == .discarded {
                report.skipped.discarded += 1
            } else if !includes.edited, facts.isEdited(event.id) {
                report.skipped.edited += 1
            } else {
                return true
            }
            return false
        }
    }

    private func count(_ start: ReplayPosition, _ repairs: RepairHistory?, _ report: inout Report) async throws {
        var progress = Progress("events counted")
        for try await page in client.eventPages(start.filter, after: start.position) {
            let events = try await select(page.events, repairs, &report)
            report.record(events)
            report.total = (report.total ?? 0) + events.count
            progress.advance(to: report.total ?? 0)
        }
        progress.finish()
    }

    private func replay(from start: ReplayPosition, _ repairs: RepairHistory?, _ report: Report) async throws -> Report
    {
        // Ctrl-C ends a replay between two batches, so that the next run repeats no event.
        let isInterrupted = Atomic(false)
        let signals = await UnixSignalsSequence(trapping: .sigint, .sigterm)
        return try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { @Sendable in
                for await _ in signals { isInterrupted.store(true, ordering: .relaxed) }
            }
            defer { group.cancelAll() }
            return try await BrokerSession.withPublisher(client.location.broker) { publisher in
                try await replayBatches(from: start, repairs: repairs, report: report, through: publisher) {
                    isInterrupted.load(ordering: .relaxed)
                }
            }
        }
    }

    private func replayBatches(
        from start: ReplayPosition,
        repairs: RepairHistory?,
        report: Report,
        through publisher: Publisher,
        isInterrupted: () -> Bool
    ) async throws -> Report {
        var (position, report) = (start, report)
        var progress = Progress("events replayed")
        // Four batches per second.
        let size = max(1, min(Self.maxBatchSize, rate / 4))
        var next = ContinuousClock.now
        do {
            while !isInterrupted() {
                let page = try await client.events(position.filter, after: position.position, limit: size)
                guard let last = page.events.last else {
                    try await client.deleteReplayPosition(of: to)
                    report.finished = true
                    report.total = report.replayed
                    break
                }
                try await Task.sleep(until: next)
                let start: ContinuousClock.Instant = max(.now, next)
                let events = try await select(page.events, repairs, &report)
                next = start.advanced(by: .seconds(1) * events.count / rate)
                let tooLarge = try await publish(events, publisher)
                report.skipped.tooLarge += tooLarge
                position.position = last.id
                position.replayed += events.count - tooLarge
                position.skipped = report.skipped
                position.leftAlone = report.leftAlone
                // A position would block other replays, although nothing was sent.
                if missing == nil || position.replayed > 0 { try await client.store(position, of: to) }
                report.record(events)
                report.replayed = position.replayed
                progress.advance(to: position.replayed)
            }
        } catch let error as CommandError where position.replayed > 0 {
            // The order service's error may say that nothing was changed.
            let sent: String = counted(position.replayed, "event")
            throw error.adding("Before this error, the replay had sent at least \(sent).")
        }
        progress.finish()
        return report
    }

    /// Publishes until the broker has confirmed every event whose size it accepts, and returns the number of the others.
    private func publish(_ events: [LoggedEvent], _ publisher: Publisher) async throws -> Int {
        var tooLarge = 0
        let deadline = ContinuousClock.now.advanced(by: Self.timeout)
        var waiting = events.map { event in
            // Through the default exchange, which only the operator's login may use.
            var message = event.message(exchange: "", routingKey: to)
            message.properties.headers[EventHeaders.replayed] = .bool(true)
            message.properties.headers[EventHeaders.replayID] = .int64(Timestamp.now.milliseconds)
            if again { message.properties.headers[EventHeaders.again] = .bool(true) }
            if missing != nil { message.properties.headers[EventHeaders.missing] = .bool(true) }
            if to == StandardService.inventory.name { message.addDecision(event.orderStatus) }
            return message
        }
        while true {
            let outcomes = await publisher.publish(contentsOf: waiting, within: .seconds(10))
            if outcomes.contains(where: { if case .unroutable = $0 { true } else { false } }) {
                throw noQueue
            }
            for (message, outcome) in zip(waiting, outcomes) where outcome.exceedsSizeLimit {
                let (type, order) = (message.properties.type ?? "-", message.properties.subject ?? "-")
                Progress.note("Event \(type) of order \(order) \(outcome).")
                tooLarge += 1
            }
            let failed = zip(waiting, outcomes).filter { !$0.1.isConfirmed && !$0.1.exceedsSizeLimit }
            guard let reason = failed.last?.1 else { return tooLarge }
            guard ContinuousClock.now < deadline else {
                throw CommandError.unavailable(
                    "The broker did not confirm the events: \(reason). \(Self.howToResume)"
                )
            }
            waiting = failed.map(\.0)
            try await Task.sleep(for: .milliseconds(500))
        }
    }
}

extension EventReplay.Report {
    fileprivate mutating func record(_ events: [LoggedEvent]) {
        oldest = oldest ?? events.first?.time
        newest = events.last?.time ?? newest
        let isRepair: Bool = leftAlone != nil
        guard service == "fulfillment", !isRepair, events.contains(where: { $0.type == Order.Created.eventType })
        else { return }
        note =
            "An order that fulfillment first receives in a replay gets no payment deadline, so it is not canceled if it stays "
            + "unpaid. To list the unpaid orders, run: orderctl orders --payment unpaid --status reserved"
    }
}
