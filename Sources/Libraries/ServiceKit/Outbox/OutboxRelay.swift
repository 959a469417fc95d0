internal import CrashPoints
internal import Logging
internal import Metrics
internal import OrderEvents
internal import RabbitMQ
internal import ServiceLifecycle
internal import Synchronization

/// Publishes the events that wait in an ``Outbox``, oldest first, and deletes each from it after the broker's confirm.
///
/// Several instances of a program can share an outbox. Each row names one instance in its column `owner`, and only that instance
/// publishes it. ``Outbox`` assigns the rows of a stopped instance to a running one.
///
/// An event that exceeds the broker's `max_message_size` stays in the outbox, and later events pass it.
final class OutboxRelay: Sendable {
    typealias Failure = Outbox.Failure

    private static let batchSize = 1_024
    /// Limits the total size of the events that are published together. A limit on their number is not enough, because a single
    /// order can have 1 MiB.
    private static let batchBytes = 4 << 20
    /// The relay waits after a batch of at least this size. It does not wait after a full batch, because more events are ready.
    private static let busySize: Int = 16
    private static let backoff = Backoff(base: .milliseconds(100), limit: .seconds(5))

    private let database: Database
    private let publisher: Publisher
    private let instance: String
    private let keepsHistory: Bool
    private let state = Mutex<(failure: Failure?, isStopping: Bool)>((nil, false))
    private let (wakeUps, wakeUp) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    private let unroutableLog: OutageLog
    private let failureLog: OutageLog
    private let counters:
        (published: Counter, unroutable: Counter, refused: Counter, unknown: Counter, notSent: Counter)

    init(
        _ database: Database,
        publisher: Publisher,
        instance: String,
        keepsHistory: Bool,
        metrics: PrometheusRegistry,
        logger: Logger
    ) {
        self.database = database
        self.publisher = publisher
        self.instance = instance
        self.keepsHistory = keepsHistory
        unroutableLog = OutageLog(
            began: "No queue is bound to the exchange; events stay in the outbox",
            ended: "A queue is bound to the exchange again; publishing events",
            logger: logger
        )
        failureLog = OutageLog(
            began: "Publishing failed; events stay in the outbox",
            ended: "Publishing recovered",
            logger: logger
        )
        counters = (
            metrics.counter("outbox_published_total", help: "Events confirmed by the broker."),
            metrics.counter(
                "outbox_unroutable_total",
                help: "Events returned by the broker because no queue is bound to the exchange."
            ),
            metrics.counter("outbox_refused_total", help: "Events that the broker rejected."),
            metrics.counter(
                "outbox_unknown_total",
                help: "Events that the broker did not confirm in time; they are published again."
            ),
            metrics.counter(
                "outbox_not_sent_total",
                help: "Events that were not sent, because there was no connection."
            )
        )
    }

    var failure: Failure? { state.withLock { $0.failure } }

    /// Makes the relay read the outbox again. Call it after events were added.
    func wake() { wakeUp.yield() }

    /// Makes `run` return when the outbox is empty or publishing fails.
    func stop() {
        state.withLock { $0.isStopping = true }
        wake()
    }

    /// Returns after a call of ``wake()``, or when the program stops.
    func waitForEvent() async {
        var first = wakeUps.makeAsyncIterator()
        await withGracefulShutdownHandler {
            _ = await first.next()
        } onGracefulShutdown: {
            self.wake()
        }
    }

    /// Publishes batches until the program stops.
    ///
    /// - Parameter onRemoved: Called with the number of confirmed events that were deleted from the outbox.
    func run(
        isHeld: () async -> Bool,
        unwanted: (Set<String>) async throws -> Set<String>,
        onPublished: ([StoredEvent]) -> Void,
        onRemoved: (Int) -> Void,
        onDatabaseError: (DatabaseError?) -> Void
    ) async {
        var wakeUps = wakeUps.makeAsyncIterator()
        var confirmed: [String] = []
        var attempt = 0
        while true {
            var failure: Failure?
            let start: ContinuousClock.Instant = .now
            do {
                let batch = try await nextBatch(removing: confirmed, onRemoved)
                confirmed = []
                if batch.isEmpty {
                    report(nil)
                    guard !isStopping else { return }
                    _ = await wakeUps.next()
                    continue
                }
                if await isHeld() {
                    report(nil)
                    guard !isStopping else { return }
                    try? await Task.sleep(for: .seconds(1))
                    continue
                }
                let messages = batch.map { $0.message(exchange: OrderEvents.exchange) }
                var outcomes = await publisher.publish(skippingOversized: messages, within: .seconds(10))
                let returned: [Int] = batch.indices.filter {
                    if case .unroutable = outcomes[$0] { true } else { false }
                }
                if !returned.isEmpty {
                    let types: Set<String> = try await unwanted(Set(returned.map { batch[$0].type }))
                    for index in returned where types.contains(batch[index].type) { outcomes[index] = .confirmed }
                }
                let published = zip(batch, outcomes).filter { $0.1.isConfirmed }.map { $0.0 }
                failure = count(outcomes)
                if !published.isEmpty {
                    CrashPoint.reached(.publishConfirmed)
                    confirmed = published.map(\.id)
                    onPublished(published)
                }
                try await storeSizes(of: zip(batch, outcomes).filter { $0.1.exceedsSizeLimit }.map { $0.0 })
            } catch {
                // The database has failed. `confirmed` is unchanged, so the next pass of this loop deletes those events from the outbox.
                failure = .database("\(error)")
                onDatabaseError(error as? DatabaseError)
            }
            report(failure)
            guard failure != nil else {
                attempt = 0
                await waitUnderLoad(afterPublishing: confirmed.count, since: start)
                continue
            }
            attempt += 1
            let delay = Self.backoff.delay(attempt: attempt)
            let hasWaited = (try? await cancelWhenGracefulShutdown { try await Task.sleep(for: delay) }) != nil
            if !hasWaited || isStopping {
                // This is a last attempt to delete the confirmed events. If it fails, they are published again after the restart,
                // and the workers skip them as duplicates.
                _ = try? await nextBatch(removing: confirmed, onRemoved)
                return
            }
        }
    }

    /// Lets the next batch grow, so that the broker and all workers handle more events per write; see `Config/bench http`. The wait
    /// is twice as long as the last batch took, so it is short unless the machine is busy, and ends 40 ms after that batch began.
    private func waitUnderLoad(afterPublishing count: Int, since start: ContinuousClock.Instant) async {
        guard (Self.busySize..<Self.batchSize).contains(count), !isStopping else { return }
        try? await Task.sleep(until: start + min(start.duration(to: .now) * 3, .milliseconds(40)))
    }

    private var isStopping: Bool { state.withLock { $0.isStopping } || Task.isCancelled }

    /// Deletes confirmed events from the outbox, and reads the oldest ones of this instance.
    ///
    /// Both happen in one transaction, because each transaction costs a switch to the database's thread.
    private func nextBatch(removing confirmed: [String], _ onRemoved: (Int) -> Void) async throws -> [StoredEvent] {
        let maxSize = Int64(publisher.maxMessageSize ?? .max)
        let batch = try await database.write(lock: .none) { [instance, keepsHistory] transaction in
            if !confirmed.isEmpty {
                try transaction.enqueue(sql: "DELETE FROM outbox WHERE event_id \(in: confirmed)")
                if !keepsHistory { try transaction.enqueue(sql: "DELETE FROM events WHERE id \(in: confirmed)") }
            }
            return
                try transaction.query(
                    unsafeSQL: """
                        SELECT id, at_ms, type, version, source, subject, traceparent, body FROM events
                        WHERE id IN (
                            SELECT event_id FROM (
                                SELECT event_id,
                                    SUM(body_size) OVER (ORDER BY event_id ROWS UNBOUNDED PRECEDING) - body_size AS earlier
                                FROM outbox WHERE owner = $1 AND body_size <= $2 ORDER BY event_id LIMIT \(Self.batchSize)
                            ) AS oldest WHERE earlier < \(Self.batchBytes)
                        )
                        ORDER BY id
                        """,
                    [.text(instance), .integer(maxSize)]
                )
                .map { try StoredEvent(row: $0) }
        }
        if !confirmed.isEmpty {
            CrashPoint.reached(.eventRemoved)
            onRemoved(confirmed.count)
        }
        return batch
    }

    /// Writes `body_size` for events that have turned out to be too large for the broker, so that `nextBatch` skips them from now on.
    /// That column is 0 in rows from an older version of this program.
    private func storeSizes(of events: [StoredEvent]) async throws {
        guard !events.isEmpty else { return }
        try await database.write(lock: .none) { tx in
            for event in events {
                try tx.enqueue(sql: "UPDATE outbox SET body_size = \(event.body.count) WHERE event_id = \(event.id)")
            }
        }
    }

    /// Counts the outcomes, and returns the first failure.
    private func count(_ outcomes: [PublishOutcome]) -> Failure? {
        for outcome in outcomes {
            switch outcome {
            case .confirmed: counters.published.increment()
            case .unroutable: counters.unroutable.increment()
            case .refused, .unsendable: counters.refused.increment()
            case .unknown: counters.unknown.increment()
            case .notSent: counters.notSent.increment()
            }
        }
        guard let failed = outcomes.first(where: { !$0.isConfirmed && !$0.exceedsSizeLimit }) else { return nil }
        switch failed {
        case .unroutable(let reason): return .unroutable(reason)
        case .unknown(let reason) where publisher.closeReason?.kind == .refused(.accessRefused):
            return .broker(
                "\(reason); add the service to broker.publishers in orderctl.yaml, or give its login write permission "
                    + "in rabbitmq/definitions.json"
            )
        default: return .broker("\(failed)")
        }
    }

    private func report(_ failure: Failure?) {
        state.withLock { $0.failure = failure }
        switch failure {
        case nil:
            unroutableLog.succeeded()
            failureLog.succeeded()
        case .unroutable(let reason): unroutableLog.failed(["reason": "\(reason)"])
        case .broker(let reason): failureLog.failed(["reason": "\(reason)"])
        // The database logs its own outage, so this code does not.
        case .database: break
        }
    }
}
