package import Logging
import OrderEvents
import RabbitMQ
import ServiceKit

/// Replays the dead letters that an operator selected, in steps: one message, ten messages, then the rest.
///
/// After the first and the second step, it waits for the results of the service. If more than 20% failed again, it
/// stops. A service in another language may report no results. Then the engine looks for new dead letters.
///
/// The progress is in the database, so a replay continues after a crash. A message that was published before the crash
/// but was still in the dead-letter queue is published again, and its service applies the event once.
package struct ReplayEngine: Sendable {
    /// It begins again whenever the workers are seen making progress, up to `stepTimeout`.
    private static let resultTimeout = Duration.seconds(20)
    private static let stepTimeout: Duration = .seconds(1_200)
    private static let activityInterval: Duration = .seconds(3)

    private let store: RepairStore
    private let locate: @Sendable () async throws -> SystemLocation
    private let onWait: @Sendable (_ note: String) -> Void

    package init(
        store: RepairStore,
        locate: @escaping @Sendable () async throws -> SystemLocation,
        onWait: @escaping @Sendable (_ note: String) -> Void = { _ in }
    ) {
        self.store = store
        self.locate = locate
        self.onWait = onWait
    }

    /// Performs all replays of the dashboard, and waits for new ones, until the task is cancelled.
    ///
    /// Each service has one task, because a replay can wait for 20 minutes behind the backlog of its service.
    package func run(logger: Logger) async {
        let reads = OutageLog(began: "Reading replays failed; retrying", ended: "Reading replays again", logger: logger)
        let writes = OutageLog(
            began: "Storing the progress of a replay failed; its page is not up to date",
            ended: "Storing the progress of replays again",
            logger: logger
        )
        var pruned: ContinuousClock.Instant?
        var clock = RetentionClock()
        var busy: Set<String> = []
        await withTaskGroup(of: String?.self) { group in
            while !Task.isCancelled {
                if clock.time() != nil, pruned.map({ $0.duration(to: .now) > .seconds(3_600) }) ?? true {
                    await prune(logger)
                    pruned = .now
                }
                let services: [String]? = await reads.attempt(store.servicesWithReplays)
                for service in services ?? [] where busy.insert(service).inserted {
                    group.addTask {
                        await performReplays(of: service, reads: reads, writes: writes)
                        return service
                    }
                }
                group.addTask {
                    try? await Task.sleep(for: .seconds(1))
                    return nil
                }
                // The loop ends when the sleeping task returns nil.
                while case let finished?? = await group.next() { busy.remove(finished) }
            }
        }
    }

    private func prune(_ logger: Logger) async {
        do {
            try await store.prune()
        } catch {
            guard !Task.isCancelled else { return }
            logger.error("Deleting old discarded messages failed; retrying in an hour", metadata: ["error": "\(error)"])
        }
    }

    /// Oldest first. Returns if none is left, or after an error.
    private func performReplays(of service: String, reads: OutageLog, writes: OutageLog) async {
        while !Task.isCancelled,
            case let (replay, messages)?? = await reads.attempt({ try await store.nextReplay(of: service) })
        {
            do {
                try await perform(replay, messages)
                writes.succeeded()
            } catch is CancellationError {
                // The replay continues after the next start.
                return
            } catch let error as RabbitMQError where error.kind == .refused(.notFound) {
                await writes.attempt { try await store.end(replay.id, .stopped, note: "stopped: \(error.detail)") }
                return
            } catch {
                // The broker, a service or the database is unavailable. The same replay continues later.
                if error is DatabaseError, !Task.isCancelled { writes.failed(["error": "\(error)"]) }
                await writes.attempt { try await store.recordProgress(of: replay, note: "waiting: \(error)") }
                return
            }
        }
    }

    /// Replays messages, and returns when the replay has ended.
    package func replay(
        _ letters: [DeadLetter],
        of service: String,
        rate: Int,
        by user: String
    ) async throws -> RepairStore.Replay {
        let replay = RepairStore.Replay(service, cause: "selected messages", rate: rate, by: user, state: .foreground)
        let messages = letters.map(RepairStore.ReplayMessage.init)
        try await store.add(replay, messages)
        try await perform(replay, messages)
        return try await store.replays(limit: 100).first { $0.id == replay.id } ?? replay
    }

    /// Replays the messages that are not done yet.
    func perform(_ replay: RepairStore.Replay, _ messages: [RepairStore.ReplayMessage]) async throws {
        let location = try await locate()
        try await FailureWindow.waitUntilClosed(forFailuresAt: messages.map(\.failedAt))
        var messages = messages
        var next = messages.firstIndex { !$0.isDone } ?? messages.count
        while next < messages.count {
            let step = Self.step(containing: next, of: messages.count)
            if step.number > 1, next == step.messages.lowerBound {
                let previous = Self.step(containing: next - 1, of: messages.count)
                // After a crash, it is unknown whether the last messages were replayed.
                let done = messages[previous.messages].filter(\.isDone)
                let results = done.isEmpty ? Array(messages[previous.messages]) : done
                if let problem = try await problem(in: results, of: replay, location, needsResults: true) {
                    let note = "stopped after step \(previous.number): \(problem)"
                    return try await store.end(replay.id, .stopped, note: note)
                }
            }
            // Other readers wait for the end of a batch, so a batch takes about 10 s.
            let batch = next..<min(step.messages.upperBound, next + replay.rate * 10)
            for number in try await self.replay(messages, batch, of: replay, location, step: step.number) {
                messages[number].isDone = true
            }
            // An operator may have stopped it.
            guard try await store.isRunning(replay) else { return }
            next = batch.upperBound
            // Longer than the interval at which a waiting reader tries to take the lock.
            if next < step.messages.upperBound { try await Task.sleep(for: .milliseconds(500)) }
        }
        let done = messages.filter(\.isDone)
        let problem = try await problem(in: done.suffix(10), of: replay, location, needsResults: false)
        var note = "\(done.count) of \(messages.count) replayed"
        if done.count < messages.count { note += "; the others were no longer in the queue" }
        if let problem { note += "; final check: \(problem)" }
        try await store.end(replay.id, problem == nil ? .finished : .stopped, note: note)
    }

    /// The step to which a message belongs.
    static func step(containing index: Int, of count: Int) -> (number: Int, messages: Range<Int>) {
        switch index {
        case 0: (1, 0..<1)
        case 1...10: (2, 1..<min(11, count))
        default: (3, 11..<count)
        }
    }

    /// Replays the messages of a range that are still in the queue, and returns their numbers.
    private func replay(
        _ messages: [RepairStore.ReplayMessage],
        _ range: Range<Int>,
        of replay: RepairStore.Replay,
        _ location: SystemLocation,
        step: Int
    ) async throws -> [Int] {
        try await DeadLetterQueue.withLock(of: replay.service, at: location) { queue, reader in
            guard try await reader.counts(of: replay.service) != nil else {
                throw RabbitMQError(.refused(.notFound), during: .publish, "queue \(replay.service) does not exist")
            }
            let pending = range.filter { !messages[$0].isDone }
            // A message that is missing was replayed before a crash, or someone else has taken it.
            let letters = try await queue.take(pending.map { messages[$0] })
            var numbers = Dictionary(grouping: pending) { messages[$0].identity }
            let found = DeadLetterQueue.inReplayOrder(letters)
                .compactMap { letter in
                    numbers[RepairStore.ReplayMessage(letter).identity]?.popLast().map { (number: $0, letter: letter) }
                }
            return try await BrokerSession.withPublisher(location.broker) { publisher in
                var done: [Int] = []
                var deadline = ContinuousClock.now
                while done.count < found.count, try await store.isRunning(replay) {
                    let part = found[done.count...].prefix(max(1, replay.rate / 10))
                    let result = await queue.replay(part.map(\.letter), through: publisher)
                    if result.hasOversized {
                        // If it waited, it would hold up all later replays of its service.
                        try await store.end(replay.id, .stopped, note: "stopped: \(result.lastFailure ?? "")")
                        break
                    }
                    guard result.failed == 0 else {
                        throw CommandError.unavailable(result.lastFailure ?? "the messages were not published")
                    }
                    done += part.map(\.number)
                    let progress = "step \(step): \(range.upperBound - found.count + done.count) of \(messages.count)"
                    try await store.recordProgress(of: replay, done: part.map(\.number), note: progress)
                    deadline += .seconds(1) * part.count / replay.rate
                    try await Task.sleep(until: deadline)
                }
                await JobOutcomeReporter(service: replay.service, location: location)
                    .reportAsReplayed(found.prefix(done.count).map(\.letter), requestedAt: replay.requestedAt)
                return done
            }
        }
    }

    /// Waits for the results of the messages; returns a description of the problem if more than 20% failed again.
    ///
    /// - Parameter needsResults: Whether a missing result is a problem, too.
    private func problem(
        in messages: [RepairStore.ReplayMessage],
        of replay: RepairStore.Replay,
        _ location: SystemLocation,
        needsResults: Bool
    ) async throws -> String? {
        let client = ServiceClient(location)
        let service = replay.service
        let start = ContinuousClock.now
        var deadline = start + Self.resultTimeout
        var nextCheck = start + Self.activityInterval
        var activity = ReplayActivity.unknown
        var waiting = messages
        var failures: [String] = []
        var retrying: Int = 0
        var reportsOutcomes = false
        // A subject can look like the id of an order without being one.
        var withoutOrder: Set<RepairStore.ReplayMessage> = Set(messages.filter { $0.orderID == nil })
        var hasReadOrder = false
        while !waiting.isEmpty, .now < deadline {
            for message in waiting {
                guard let (results, hasOrder) = try? await outcomes(about: message, at: service, client) else {
                    continue
                }
                if hasOrder { hasReadOrder = true } else { withoutOrder.insert(message) }
                reportsOutcomes = reportsOutcomes || !results.isEmpty
                // The result of a later cancellation is not the result of this message.
                let own = results.filter { $0.eventId == nil || $0.eventId == message.key }
                let failureEnd: Timestamp = FailureWindow.end(ofFailureAt: message.failedAt) ?? replay.requestedAt
                guard let result = own.last(where: { $0.at > failureEnd }) else { continue }
                waiting.removeAll { $0 == message }
                if result.isFailure { failures.append(result.detail ?? "no reason") }
                if result.state == .retrying { retrying += 1 }
            }
            try await Task.sleep(for: .milliseconds(200))
            guard !waiting.isEmpty, .now >= nextCheck else { continue }
            guard try await store.isRunning(replay) else { return "an operator has stopped the replay" }
            let previous = activity
            activity = await ReplayActivity.read(ids: waiting.map(\.key), at: service, client)
            nextCheck = .now + Self.activityInterval
            // No step depends on the final check, so it does not wait for a backlog.
            guard activity == .running || activity == .behindOthers && needsResults else { continue }
            deadline = min(.now + Self.resultTimeout, start + Self.stepTimeout)
            if activity != previous { try await reportWait(of: replay, for: activity) }
        }
        // The order service adds no outcome for an event that it has recorded already.
        let isSilent: Bool = hasReadOrder && (!reportsOutcomes || service == OrderEvents.orderService)
        let unreported = waiting.filter { isSilent || withoutOrder.contains($0) }
        if !unreported.isEmpty {
            let (errors, isIdle) = try await DeadLetterQueue.withLock(of: service, at: location) { queue, reader in
                let errors: [String] = try await queue.read { letter in
                    unreported.contains { $0.hasFailedAgain(as: letter, in: replay) }
                        ? letter.error ?? "no reason" : nil
                }
                return (errors, try await reader.counts(of: service)?.ready == 0)
            }
            failures += errors
            if isIdle, activity == .unknown { waiting.removeAll(where: unreported.contains) }
        }
        if failures.count * 5 > messages.count, let reason = failures.last {
            let places: [(count: Int, name: String)] = [
                (retrying, "waiting in the queues of \(service) for a retry or for a server"),
                (failures.count - retrying, "back in \(ServiceTopology(service).deadLetters)"),
            ]
            let list: String = places.filter { $0.count > 0 }.map { "\($0.count) \($0.name)" }.joined(separator: ", ")
            return "\(failures.count) of \(messages.count) failed again (\(reason)): \(list)"
        }
        guard needsResults, !waiting.isEmpty else { return nil }
        let waited = Duration.seconds((deadline - start).components.seconds)
        return "no result from \(service) within \(waited.text); \(activity.text)"
    }

    private func reportWait(of replay: RepairStore.Replay, for activity: ReplayActivity) async throws {
        let note = "waiting up to \(Self.stepTimeout.text) for results from \(replay.service): \(activity.text)"
        try await store.recordProgress(of: replay, note: note)
        onWait(note)
    }

    /// What the service has reported about the message's order, or else about its event.
    private func outcomes(
        about message: RepairStore.ReplayMessage,
        at service: String,
        _ client: ServiceClient
    ) async throws -> (entries: [Journey.Entry], hasOrder: Bool) {
        if let id = message.orderID, let order = try await client.order(id) {
            return (order.journey.entries.filter { $0.service == service }, true)
        }
        return ([try await client.lastOutcome(of: service, by: .id, message.key)].compactMap(\.self), false)
    }
}

extension DeadLetterQueue {
    /// Takes messages that were read earlier, as far as they are still in the queue.
    package func take(exactly letters: [DeadLetter], progress: (Int) -> Void = { _ in }) async throws -> [DeadLetter] {
        try await take(letters.map(RepairStore.ReplayMessage.init), progress: progress)
    }

    /// Takes exactly these messages out of the queue, each once.
    func take(_ messages: [RepairStore.ReplayMessage], progress: (Int) -> Void = { _ in }) async throws -> [DeadLetter]
    {
        // Messages without an id can be equal.
        var missing = CountedTexts(messages.map(\.identity))
        return try await take(
            where: { missing.remove(RepairStore.ReplayMessage($0).identity) },
            limit: messages.count,
            progress: progress
        )
    }
}
