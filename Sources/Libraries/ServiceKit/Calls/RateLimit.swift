internal import Synchronization

/// Spaces the calls to a server evenly, across all instances of a service; see `WorkerSetup.rateLimit(_:perSecond:)`.
///
/// One row holds the next free time, by the database's clock. A caller takes that time and moves it ahead. Only the first
/// few callers of a process do so; otherwise, an instance that stops would leave a long time unused.
public final class RateLimit: Sendable {
    static let migration: Migration = Migration(
        "rate-limits-1",
        sql: "CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID"
    )
    static let range: ClosedRange<Double> = 0.01...10_000

    /// Providers count arrivals per second, and the time in transit varies. With 5% more, it may vary by 50 ms.
    private static let microsecondsPerSecondWithMargin: Double = 1_050_000

    /// Where the next free time is.
    package enum Scope: Sendable {
        case service(Database)
        case process
        /// All calls pass at once.
        case none
    }

    /// Zero if calls never wait.
    let interval: Duration
    let name: String
    /// How many callers hold a time at once: enough to cover a commit of 100 ms.
    private let window: Int
    private let scope: Scope
    private let nextInProcess: Mutex<ContinuousClock.Instant> = Mutex(.now)
    private let lastTicket: Atomic<Int> = Atomic(0)
    /// In the order of arrival; at most `worker.concurrency`.
    private let waiting: Mutex<[Int]> = Mutex([])

    package init(_ name: String, perSecond rate: Double, scope: Scope) {
        self.name = name
        interval =
            if case .none = scope { .zero } else {
                .microseconds(Int64((Self.microsecondsPerSecondWithMargin / rate).rounded(.up)))
            }
        window = 1 + Int(rate / 10)
        self.scope = scope
    }

    /// Waits for the turn of one call. `onExternal(_:timeout:breaker:limit:_:)` does this itself.
    ///
    /// - Returns: Nil if the call may begin. Otherwise, the handler's result: `postpone` after the deadline or while the
    ///   database is unavailable, `release` if the worker is stopping or paused.
    public func wait(until deadline: ContinuousClock.Instant) async -> HandlerResult? {
        guard interval > .zero else { return nil }
        return await HandlerClock.excluding { await waitForTurn(until: deadline) }
    }

    private func waitForTurn(until deadline: ContinuousClock.Instant) async -> HandlerResult? {
        let ticket = lastTicket.add(1, ordering: .relaxed).newValue
        waiting.withLock { $0.append(ticket) }
        defer { waiting.withLock { $0.removeAll { $0 == ticket } } }
        let later = HandlerResult.postpone("waiting for the rate limit \(name)", after: .seconds(60))
        do {
            while case let ahead = waiting.withLock({ $0.firstIndex(of: ticket) ?? 0 }) - window, ahead >= 0 {
                guard .now < deadline else { return later }
                try await pause(until: .now + min(max(interval * (ahead + 1) / 4, .milliseconds(2)), .seconds(1)))
            }
            let turn = try await takeTurn(before: deadline)
            guard turn < deadline else { return later }
            try await pause(until: turn)
            return nil
        } catch {
            return error is CancellationError ? .release : .postpone("\(error)", after: .seconds(5))
        }
    }

    private func pause(until time: ContinuousClock.Instant) async throws {
        repeat {
            if Task.isStoppingOrPaused { throw CancellationError() }
            try await Task.sleep(until: min(time, .now + .milliseconds(250)))
        } while .now < time
    }

    private func takeTurn(before deadline: ContinuousClock.Instant) async throws -> ContinuousClock.Instant {
        if case .service(let database) = scope {
            return try await database.write(lock: .none, timeout: .seconds(10)) { try self.takeTurn(in: $0) }
        }
        return nextInProcess.withLock { next in
            let turn: ContinuousClock.Instant = max(next, .now)
            if turn < deadline { next = turn + interval }
            return turn
        }
    }

    private func takeTurn(in transaction: Transaction) throws -> ContinuousClock.Instant {
        let step = Int64(interval / .microseconds(1))
        let now: SQLStatement = "\(unescaped: transaction.currentTime) * 1000"
        // A time beyond this is from before the clock was set back.
        let limit = 60_000_000 + step * 1_000
        let row = try transaction.query(
            sql: """
                INSERT INTO shared_rate_limits AS stored (name, next_us) VALUES (\(name), \(sql: now) + \(step))
                ON CONFLICT (name) DO UPDATE SET next_us = CASE
                    WHEN stored.next_us - \(sql: now) BETWEEN 0 AND \(limit) THEN stored.next_us ELSE \(sql: now)
                END + \(step)
                RETURNING next_us - \(sql: now) AS ahead
                """
        )
        return .now + .microseconds((try row.first?.integer("ahead") ?? step) - step)
    }
}
