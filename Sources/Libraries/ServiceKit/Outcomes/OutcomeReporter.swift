import Metrics
import OrderEvents
import RabbitMQ
import Synchronization

/// Publishes outcomes in batches. The worker acks an event without waiting for its outcome, and no effect depends on an outcome.
///
/// If the broker is unavailable and the buffer is full, the oldest outcomes are dropped. If the process is killed, its
/// unpublished outcomes are lost. Only ``DurableOutcomes`` are published again.
final class OutcomeReporter: Sendable {
    private static let batchLimit = 256
    /// About 3 MB.
    private static let bufferLimit = 10_000
    /// Long enough to batch the outcomes of a busy worker, and too short for a person to notice.
    private static let linger = Duration.milliseconds(20)
    /// If this many outcomes arrive within `linger`, the batch waits longer, which saves the order service commits; see
    /// `Config/bench http`.
    private static let busySize: Int = 16
    private static let furtherLinger: Duration = .milliseconds(80)

    private let service: String
    private let exchange: String
    private let publisher: Publisher
    private let durable: DurableOutcomes?
    private let buffer = Mutex<[Outcome]>([])
    private let (wakeUps, wake) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    private let reported: Counter
    private let dropped: Counter

    init(
        service: String,
        exchange: String,
        publisher: Publisher,
        durable: DurableOutcomes?,
        metrics: PrometheusRegistry
    ) {
        self.durable = durable
        self.service = service
        self.exchange = exchange
        self.publisher = publisher
        reported = metrics.counter(
            "worker_outcomes_reported_total",
            help: "Outcomes published for the journeys.",
            labels: ["service": service]
        )
        dropped = metrics.counter(
            "worker_outcomes_dropped_total",
            help: "Outcomes that were dropped.",
            labels: ["service": service]
        )
    }

    /// Reports how the event's current attempt has ended.
    ///
    /// - Parameter delay: The time until its next attempt.
    func report(
        _ event: EventEnvelope,
        _ state: ReportedState,
        at now: Timestamp = .now,
        after delay: Duration? = nil,
        detail: String? = nil
    ) {
        report(
            Outcome(
                eventID: event.id,
                eventType: event.type,
                subject: event.subject,
                state: state,
                attempt: event.attempts + 1,
                at: now,
                nextAt: delay.map { now + $0 },
                detail: detail
            )
        )
    }

    func report(_ outcome: Outcome) {
        let count: Int = buffer.withLock { buffer in
            if buffer.count >= Self.bufferLimit {
                buffer.removeFirst(Self.batchLimit)
                dropped.increment(by: Self.batchLimit)
            }
            buffer.append(outcome)
            return buffer.count
        }
        if count == 1 { wake.yield() }
        // While outcomes pile up, makes the publisher reconnect at once: events arrive, so the broker is available
        // again. Otherwise, the backlog after an outage would fill the buffer before the publisher's backoff ends.
        if count.isMultiple(of: 4 * Self.batchLimit) { publisher.skipBackoff() }
    }

    /// Lets `run` publish the rest and return.
    func finish() {
        wake.finish()
    }

    func run() async {
        await withTaskGroup(of: Void.self) { group in
            if let durable { group.addTask { await self.republishOverdue(durable) } }
            for await _ in wakeUps {
                try? await Task.sleep(for: Self.linger)
                if (Self.busySize..<Self.batchLimit).contains(buffer.withLock { $0.count }) {
                    try? await Task.sleep(for: Self.furtherLinger)
                }
                await publishAll()
            }
            await publishAll()
            group.cancelAll()
        }
        // If this fails, the next worker publishes these outcomes again, which changes nothing.
        try? await durable?.deleteConfirmed()
    }

    private func publishAll() async {
        while case let batch = buffer.withLock({ $0.takeFirst(Self.batchLimit) }), !batch.isEmpty {
            (await publish(batch) ? reported : dropped).increment(by: batch.count)
        }
    }

    /// Each second, deletes the confirmed outcomes from the database and publishes the overdue ones again. After a
    /// failure, the outcomes stay for the next round, and the health checks report the cause.
    private func republishOverdue(_ durable: DurableOutcomes) async {
        while (try? await Task.sleep(for: .seconds(1))) != nil {
            while (try? await durable.deleteConfirmed()) != nil,
                let batch = try? await durable.overdue(limit: Self.batchLimit), !batch.isEmpty, await publish(batch)
            {
                reported.increment(by: batch.count)
            }
        }
    }

    /// Sends the service's record to the order service: when the worker connects, when the service gets its first
    /// timer, when its pause changes, and each minute. Runs until the task is canceled.
    ///
    /// - Parameter isReady: Whether the worker's queue is bound, which shows that the exchanges exist.
    func announce(_ record: ServiceRecord, database: Database, pause: PauseState, isReady: () -> Bool) async {
        var record: ServiceRecord = record
        var next: ContinuousClock.Instant = .now
        repeat {
            if !isReady() { next = .now }
            while !isReady(), !Task.isCancelled { try? await Task.sleep(for: .milliseconds(50)) }
            if !record.hasTimers, await Timers.exist(in: database) {
                record.hasTimers = true
                next = .now
            }
            guard .now >= next || record.pause != pause.value else { continue }
            record.pause = pause.value
            record.announcedAt = .now
            var batch: OutcomeBatch = OutcomeBatch(service: service, outcomes: [])
            batch.record = record
            let isConfirmed: Bool = await publisher.publish(batch.message(exchange: exchange), within: .seconds(10))
                .isConfirmed
            next = .now + .seconds(isConfirmed ? 60 : 5)
        } while (try? await Task.sleep(for: .seconds(1))) != nil
    }

    /// Returns whether the broker has confirmed the batch.
    private func publish(_ batch: [Outcome]) async -> Bool {
        let message: OutgoingMessage = OutcomeBatch(service: service, outcomes: batch).message(exchange: exchange)
        while !Task.isCancelled {
            switch await publisher.publish(message, within: .seconds(10)) {
            case .confirmed:
                durable?.confirm(batch)
                return true
            case .unsendable where batch.count > 1:
                // The broker's `max_message_size` can be smaller than a batch.
                let isFirstConfirmed = await publish(Array(batch[..<(batch.count / 2)]))
                return await publish(Array(batch[(batch.count / 2)...])) && isFirstConfirmed
            // No order service has declared its queue yet, or the message can never be sent.
            case .unroutable, .unsendable: return false
            // Retries after a fixed delay, because a backoff that grew during an outage would let the buffer overflow afterwards.
            case .refused, .unknown, .notSent: try? await Task.sleep(for: .milliseconds(200))
            }
        }
        return false
    }
}
