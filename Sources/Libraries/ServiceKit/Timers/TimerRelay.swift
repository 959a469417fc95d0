import Logging
import Metrics
import OrderEvents
import RabbitMQ
import ServiceLifecycle

/// Publishes a service's due timers to its own queue. Every instance runs one.
///
/// An instance claims rows by moving `send_ms` ahead. If it crashes before the broker's confirm is recorded, another
/// one publishes them again, and the receipt prevents a second effect.
///
/// Timers whose server has no room for them stay in the table. In the queue, they would delay all events behind them.
struct TimerRelay: Sendable {
    private static let interval: Duration = .milliseconds(500)
    private static let timeout: Duration = .seconds(5)
    /// Longer than publishing and recording the confirms together.
    private static let lease: Duration = .seconds(15)
    private static let batchSize: Int = 256

    let service: String
    let repeating: [RepeatingTimer]
    let pause: PauseState
    /// By the type of the timers that need them.
    let servers: [String: CircuitBreaker]
    /// Set if the schedule is a setting. Returns whether a worker of the service handles a type; nil if that is unknown.
    let isHandled: (@Sendable (_ type: String) async -> Bool?)?
    let database: Database
    let databaseGuard: DatabaseGuard?
    let publisher: Publisher
    let countSent: @Sendable (_ count: Int, _ type: String) -> Void
    let metrics: PrometheusRegistry
    let logger: Logger

    /// Runs until it is canceled, or the program stops.
    func run() async {
        await cancelWhenGracefulShutdown {
            await withTaskGroup { group in
                group.addTask { await sendRegularly() }
                group.addTask { await countRegularly() }
                if let isHandled { group.addTask { await removeOtherSchedules(unless: isHandled) } }
            }
        }
    }

    private func sendRegularly() async {
        let log = OutageLog(began: "Sending due timers failed; retrying", ended: "Sending timers again", logger: logger)
        let overdue = metrics.gauge(
            "worker_timers_overdue_seconds",
            help: "How long the oldest due timer has waited to be queued.",
            labels: ["service": service]
        )
        var storedAt: Timestamp?
        var monitor = TimerReadMonitor(reading: "due timers", of: service, metrics: metrics, logger: logger)
        while !Task.isCancelled {
            // A pause skips the runs of periodic jobs, as a time without workers does.
            guard let due = await monitor.read(dueTypes), !pause.isActive else {
                if pause.isActive { overdue.set(0) }
                try? await Task.sleep(for: Self.interval)
                continue
            }
            overdue.set(Double(due.first?.delay ?? 0) / 1_000)
            var (hasMore, congested): (Bool, [CircuitBreaker]) = (false, [])
            do {
                let now = Timestamp.now
                try await storeRuns(at: now, previous: storedAt)
                storedAt = now
                // The health checks report a broker that is unavailable.
                for (type, _) in due where publisher.status.isOpen {
                    let limit: Int = min(servers[type]?.capacity.room ?? .max, Self.batchSize)
                    let (count, failure) = limit > 0 ? try await sendBatch(of: type, limit: limit) : (0, nil)
                    countSent(count, type)
                    if let failure { log.failed(["outcome": "\(failure)"]) } else if count > 0 { log.succeeded() }
                    guard count == limit else { continue }
                    if let server = servers[type] { congested.append(server) } else { hasMore = true }
                }
                databaseGuard?.reportTimers(nil)
            } catch {
                databaseGuard?.reportTimers(error as? DatabaseError)
                if !Task.isCancelled { log.failed(["error": "\(error)"]) }
            }
            if !hasMore { try? await wait(untilACallEndsAt: congested) }
        }
    }

    /// Writes only if a run has become due, or has come within its lead time, since the previous successful call.
    private func storeRuns(at now: Timestamp, previous: Timestamp?) async throws {
        for timer in repeating {
            let time: Timestamp = timer.next(now)
            guard let previous, timer.next(previous) == time else {
                try await database.write(timeout: Self.timeout) { try timer.storeNext(after: now, in: $0) }
                continue
            }
            if previous + RepeatingTimer.leadTime < time, time <= now + RepeatingTimer.leadTime {
                try await database.write(timeout: Self.timeout) { try timer.storeAgain(time, in: $0) }
            }
        }
    }

    /// Removes the waiting runs of the entries that this worker's schedule lacks: at its start, and again if no worker has the
    /// entry any longer, because an old one may have stored its run in the meantime.
    private func removeOtherSchedules(unless isHandled: (String) async -> Bool?) async {
        let own: [String] = repeating.map(\.type) + [EndpointMode.timerType(of: service)]
        var isFirst = true
        repeat {
            // The health checks report a database that fails.
            let types: [String]? = try? await database.read(timeout: Self.timeout) { try Timers.types(in: $0) }
            for type in types ?? [] where !own.contains(type) {
                if !isFirst, await isHandled(type) != false { continue }
                try? await database.write(timeout: Self.timeout) { try RepeatingTimer.removeWaiting(of: type, in: $0) }
            }
            isFirst = false
        } while (try? await Task.sleep(for: .seconds(5))) != nil
    }

    /// The room of a server does not reflect the timers that are on their way, so more are sent only as calls end.
    private func wait(untilACallEndsAt servers: [CircuitBreaker]) async throws {
        let (end, calls) = (ContinuousClock.now + Self.interval, servers.map(\.capacity.finishedCalls))
        repeat {
            try await Task.sleep(for: servers.isEmpty ? Self.interval : .milliseconds(10))
        } while .now < end && servers.map(\.capacity.finishedCalls) == calls
    }

    /// Each type that has due timers, with the milliseconds since the first one should have been sent; the longest first.
    ///
    /// It reads two index entries per type, however many timers wait. An idle worker only reads.
    private func dueTypes() async throws -> [(type: String, delay: Int64)] {
        let rows = try await database.read(timeout: Self.timeout) {
            try $0.query(
                sql: """
                    \(sql: Timers.withTypes)
                    SELECT name, (SELECT MIN(send_ms) FROM event_timers WHERE type = name) FROM types
                    WHERE name IS NOT NULL
                    """,
                as: (String, Int64?).self
            )
        }
        let now: Int64 = Timestamp.now.milliseconds
        return rows.map { ($0, now - ($1 ?? .max)) }.filter { $0.1 >= 0 }.sorted { $0.1 > $1.1 }
    }

    private func sendBatch(of type: String, limit: Int) async throws -> (confirmed: Int, failure: PublishOutcome?) {
        let messages = try await database.write(lock: .none, timeout: Self.timeout) { transaction in
            let now = Timestamp.now
            let rows = try transaction.query(
                sql: """
                    SELECT \(unescaped: Timers.columns) FROM event_timers WHERE type = \(type) AND send_ms <= \(now)
                    ORDER BY send_ms LIMIT \(limit) \(sql: transaction.skipLocked)
                    """
            )
            let ids = try rows.map { try $0.text("id") }
            try transaction.enqueue(sql: "UPDATE event_timers SET send_ms = \(now + Self.lease) WHERE id \(in: ids)")
            return try rows.map { try Timers.message($0, service: service) }
        }
        let outcomes = await publisher.publish(skippingOversized: messages, within: Self.timeout)
        for case .unroutable in outcomes { publisher.redeclareTopology() }
        let confirmed = zip(messages, outcomes).filter(\.1.isConfirmed).compactMap(\.0.properties.messageID)
        // Handlers are deleting some of these rows already; waiting for them could cause a deadlock.
        try await database.write(lock: .none, timeout: Self.timeout) { transaction in
            try transaction.enqueue(
                sql: """
                    UPDATE event_timers SET send_ms = NULL
                    WHERE id IN (SELECT id FROM event_timers WHERE id \(in: confirmed) \(sql: transaction.skipLocked))
                    """
            )
        }
        return (confirmed.count, outcomes.first { !$0.isConfirmed })
    }

    /// Counting reads a whole index, so it is repeated less often if it takes long.
    private func countRegularly() async {
        let count = metrics.gauge(
            "worker_timers",
            help: "Timers of the service that are waiting or queued.",
            labels: ["service": service]
        )
        var duration: Duration
        repeat {
            let start = ContinuousClock.now
            let rows = try? await database.read(timeout: .seconds(30)) {
                try $0.queryOne(sql: "SELECT COUNT(*) FROM event_timers", as: Int64.self)
            }
            if let rows { count.set(rows) }
            duration = start.duration(to: .now)
        } while (try? await Task.sleep(for: min(max(duration * 500, .seconds(1)), .seconds(60)))) != nil
    }
}

extension Transaction {
    /// SQLite has only one writer.
    fileprivate var skipLocked: SQLStatement { isPostgreSQL ? "FOR UPDATE SKIP LOCKED" : "" }
}
