import Logging
import RabbitMQ
import Synchronization

/// Finds the message that crashes its worker among hundreds that were delivered together with it.
///
/// The broker counts how often each message was returned (`x-delivery-count`), which happens to every prefetched
/// message when a worker crashes, and dead-letters it at 20 (`x-delivery-limit`). Therefore:
///
/// * A message with three returns is handled while no other handler of the process runs, and its id is stored in the
///   database during that time. If it is delivered again and the id is still there, this message crashed the worker: a
///   failed attempt.
/// * At ten returns without a crash of its own, a copy with a fresh count replaces the message. This happens before any
///   handler runs: otherwise, a worker that crashes on every message would never reach some of them.
///
/// A prefetch of 1 would also show which message causes the crashes, and so would storing each event's id before handling
/// it. But both would slow down all events because of a rare fault.
package final class PoisonMessages: Sendable {
    /// A lost connection causes one return, and a broker restart two. Three or more may be due to a crash.
    static let suspiciousReturns = 3
    /// Leaves ten more deliveries in which the worker can replace the message.
    static let returnLimit = 10
    /// Crashes before a message is dead-lettered, even if the retry schedule is shorter: an operator may have killed
    /// the worker.
    static let minimumCrashes = 3
    private static let exclusiveTimeout = Duration.seconds(30)

    package static let migration = Migration(
        "poison-messages-1",
        sql: """
            DROP TABLE IF EXISTS suspect_journal;
            CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
            """
    )

    /// The number of returns. A first delivery can have the count of another queue, because a shovel copies the header.
    static func returns(of delivery: Delivery) -> Int {
        guard delivery.wasRedelivered else { return 0 }
        return Int(clamping: max(0, delivery.headers["x-delivery-count"]?.integer ?? 0))
    }

    static func isSuspect(_ delivery: Delivery) -> Bool {
        returns(of: delivery) >= suspiciousReturns || delivery.headers[RetryHeaders.crashes] != nil
    }

    /// Whether its handler has exceeded `worker.deadline` before, and it was not returned often enough to suggest a crash.
    static func hasOnlyHung(_ delivery: Delivery) -> Bool {
        delivery.headers[RetryHeaders.hung] != nil && returns(of: delivery) < suspiciousReturns
    }

    private struct State {
        var running = 0
        var isExclusive = false
        var waitingForExclusive = 0
        var waiting: [CheckedContinuation<Void, Never>] = []
    }

    private let database: Database
    private let logger: Logger
    private let state = Mutex(State())
    /// Logs the beginning and the end of the time in which messages are processed one at a time.
    private let isolationLog: OutageLog

    init(_ database: Database, logger: Logger) {
        self.database = database
        self.logger = logger
        isolationLog = OutageLog(
            began: """
                Possible poison messages: processing them one at a time. They were redelivered after crashes, hung \
                handlers, lost connections, or Get messages in the management UI
                """,
            ended: "Processing events concurrently again",
            logger: logger
        )
    }

    /// Waits while a possible poison message is handled. Call ``endConcurrentRun()`` after each of the events.
    func beginConcurrentRuns(_ count: Int) async {
        await enter { state in
            guard !state.isExclusive, state.waitingForExclusive == 0 else { return false }
            state.running += count
            return true
        }
    }

    func endConcurrentRun() {
        leave { $0.running -= 1 }
        isolationLog.succeeded()
    }

    /// Runs a function that calls no handler. Possible poison messages are handled after it.
    func runFirst<Result>(_ body: () async -> Result) async -> Result {
        state.withLock { $0.running += 1 }
        defer { leave { $0.running -= 1 } }
        return await body()
    }

    /// Runs a handler after all others have finished. No other handler starts until it returns.
    ///
    /// It does not wait longer than 30 s, because one handler that hangs must not stop the worker.
    func runExclusively(_ handle: () async -> Void) async {
        isolationLog.failed([:])
        state.withLock { $0.waitingForExclusive += 1 }
        let deadline = ContinuousClock.now + Self.exclusiveTimeout
        await withTaskGroup(of: Void.self) { group in
            group.addTask {
                if (try? await Task.sleep(until: deadline)) != nil { self.leave { _ in } }
            }
            await enter { state in
                guard !state.isExclusive, state.running == 0 || deadline <= .now else { return false }
                state.isExclusive = true
                state.waitingForExclusive -= 1
                return true
            }
            group.cancelAll()
        }
        await handle()
        leave { $0.isExclusive = false }
    }

    private func enter(_ tryToEnter: (inout State) -> Bool) async {
        if state.withLock({ tryToEnter(&$0) }) { return }
        var hasEntered = false
        while !hasEntered {
            await withCheckedContinuation { continuation in
                hasEntered = state.withLock { state in
                    if tryToEnter(&state) { return true }
                    state.waiting.append(continuation)
                    return false
                }
                if hasEntered { continuation.resume() }
            }
        }
    }

    private func leave(_ change: (inout State) -> Void) {
        let waiting = state.withLock { state in
            change(&state)
            return exchange(&state.waiting, with: [])
        }
        for continuation in waiting { continuation.resume() }
    }

    /// Whether a worker crashed, or lost its connection, while it handled only this event; nil if `isCurrent` became
    /// false.
    func hasCrashed(_ eventID: String, while isCurrent: () -> Bool) async -> Bool? {
        await retrying(while: isCurrent) { [database] in
            try await database.read { transaction in
                let sql = "SELECT event_id FROM possible_poison_messages WHERE event_id = $1"
                return try transaction.queryOne(unsafeSQL: sql, [.text(eventID)]) != nil
            }
        }
    }

    /// Records that the handling of an event begins.
    ///
    /// - Returns: The same as ``hasCrashed(_:while:)``.
    func begin(_ eventID: String, while isCurrent: () -> Bool) async -> Bool? {
        await retrying(while: isCurrent) { [database] in
            try await database.write(lock: .none) { transaction in
                let inserted = try transaction.execute(
                    unsafeSQL: "INSERT INTO possible_poison_messages (event_id) VALUES ($1) ON CONFLICT DO NOTHING",
                    [.text(eventID)]
                )
                // If the id is still stored, the previous attempt never reached `end`.
                return inserted == 0
            }
        }
    }

    /// Waits while the database is unavailable.
    private func retrying(while isCurrent: () -> Bool, _ body: () async throws -> Bool) async -> Bool? {
        while isCurrent(), !Task.isCancelled {
            do {
                return try await body()
            } catch {
                logger.debug("Recording a possible poison message failed; retrying", metadata: ["error": "\(error)"])
                try? await Task.sleep(for: .seconds(1))
            }
        }
        return nil
    }

    /// Records that the worker did not crash. If this write fails, the next delivery counts as a failed attempt.
    func end(_ eventID: String) async {
        _ = try? await database.write(lock: .none) { transaction in
            try transaction.execute(
                unsafeSQL: "DELETE FROM possible_poison_messages WHERE event_id = $1",
                [.text(eventID)]
            )
        }
    }
}
