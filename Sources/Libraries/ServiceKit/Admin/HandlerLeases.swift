import Logging
import OrderEvents
import ServiceLifecycle
import Synchronization

/// Records which event types the workers of a service handle. During a deploy, a worker that lacks a handler uses these
/// leases to pass an event on to another worker instead of skipping it.
///
/// Each worker renews a row of `service_leases` for each of its types. A type counts as handled for as long as its row
/// exists, and the workers delete the rows that are no longer renewed. The rows name the service, because several services
/// can share a SQLite file.
final class HandlerLeases: Service {
    static let migrations: [Migration] = [
        Migration(
            "handler-leases-1",
            sql: "CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID"
        ),
        Migration(
            "service-leases-1",
            sql: """
                CREATE TABLE service_leases (
                    service TEXT NOT NULL,
                    type TEXT NOT NULL,
                    renewed_ms BIGINT NOT NULL,
                    PRIMARY KEY (service, type)
                ) WITHOUT ROWID
                """
        ),
    ]

    /// Longer than a restart after a crash, for which `orderctl up` waits up to 30 s.
    private static let lifetime: Duration = .seconds(60)
    static let renewalInterval: Duration = .seconds(10)
    /// How long a worker uses the types that it has read.
    private static let cacheTime: Duration = .milliseconds(200)

    /// How a service keeps track of the types whose leases have ended.
    struct Removals {
        /// Runs before each renewal, in its transaction.
        let update: @Sendable (Transaction) throws -> Void
        /// Runs together with each read of the leases. Returns whether an event is a job of a removed type.
        let read: @Sendable (Transaction) throws -> @Sendable (EventEnvelope) -> Bool
    }

    /// The result of one read.
    private struct Snapshot {
        let leased: Set<String>
        let isRemoved: @Sendable (EventEnvelope) -> Bool
    }

    private let subscriptions: Subscriptions
    private let removals: Removals?
    private let database: Database
    private let logger: Logger
    private let lastRead: Mutex<(start: ContinuousClock.Instant, task: Task<Snapshot?, Never>)?> = Mutex(nil)

    private var service: String { subscriptions.service }
    /// An HTTP service receives a type only after ``TypeBindings`` has bound it, which then stores the subscription.
    private var storesSubscriptions: Bool { !subscriptions.isJobsMode }

    init(_ subscriptions: Subscriptions, removals: Removals?, database: Database, logger: Logger) {
        self.subscriptions = subscriptions
        self.removals = removals
        self.database = database
        self.logger = logger
    }

    /// Stores this worker's types if one is new, and waits until the caches of the other workers have expired.
    ///
    /// - Returns: The period in which the types were stored; nil if the service already had a lease, or is an HTTP service.
    @discardableResult
    func acquire() async throws -> ClosedRange<Timestamp>? {
        let select: SQLStatement = """
            SELECT type FROM service_leases JOIN event_subscriptions USING (type) WHERE service = \(service)
            """
        let stored: [String] = try await database.read(timeout: .seconds(10)) {
            // A login that lacks the privileges for a table fails now, when the error can name the remedy.
            _ = try self.snapshot(in: $0)
            return try $0.query(sql: select, as: String.self)
        }
        guard !Set(stored).isSuperset(of: subscriptions.handled) else { return nil }
        let start: Timestamp = .now
        let hasOthers: Bool = try await database.write(timeout: .seconds(30)) { tx in
            let hasOthers: Bool = try !self.types(in: tx).isEmpty
            try self.renew(in: tx)
            return hasOthers
        }
        if hasOthers { try await Task.sleep(for: Self.cacheTime) }
        guard storesSubscriptions else { return nil }
        try await storeSubscriptions()
        return stored.isEmpty ? start...max(start, .now) : nil
    }

    /// Whether a worker handles the type; nil if the database does not respond.
    func isHandled(_ type: String) async -> Bool? {
        await recentSnapshot().map { $0.leased.contains(type) || $0.leased.contains(EventEnvelope.anyType) }
    }

    /// Whether an event that no worker handles is a job of a removed type; nil if the database does not respond.
    func isJobOfRemovedType(_ event: EventEnvelope) async -> Bool? { await recentSnapshot()?.isRemoved(event) }

    private func recentSnapshot() async -> Snapshot? {
        let read: Task<Snapshot?, Never> = lastRead.withLock { last in
            if let last, .now < last.start + Self.cacheTime { return last.task }
            let start: ContinuousClock.Instant = .now
            // Unstructured because all events that arrive in the meantime share this read.
            let read: Task<Snapshot?, Never> = Task {
                try? await database.read(timeout: .seconds(5)) { try self.snapshot(in: $0) }
            }
            last = (start, read)
            return read
        }
        return await read.value
    }

    private func snapshot(in tx: Transaction) throws -> Snapshot {
        let leased: Set<String> = Set(try types(in: tx))
        guard let removals else { return Snapshot(leased: leased) { _ in false } }
        return Snapshot(leased: leased, isRemoved: try removals.read(tx))
    }

    /// Renews the leases. A failed step is repeated in the next round, and the health check reports an unavailable database.
    func run() async {
        await cancelWhenGracefulShutdown {
            var renewedAt: ContinuousClock.Instant?
            while !Task.isCancelled {
                // Limits the wait here, not with the write's own timeout. That timeout would count as a database error,
                // although the write may only be waiting for a long handler.
                let isRenewed: Bool? = await withTimeout(Self.renewalInterval) {
                    (try? await self.database.writeUnlessBusy { try self.renew(in: $0) }) != nil
                }
                // Deletes expired leases only after two renewals in a row, because after an outage of the database, the
                // other workers need time to renew their rows.
                if isRenewed == true, let renewedAt, .now < renewedAt + Self.renewalInterval * 2 {
                    _ = await withTimeout(Self.renewalInterval) { try? await self.deleteExpired() }
                }
                if isRenewed == true, self.storesSubscriptions { try? await self.storeSubscriptions() }
                renewedAt = isRenewed == true ? .now : nil
                try? await Task.sleep(for: isRenewed == true ? Self.renewalInterval : .seconds(1))
            }
        }
    }

    /// The SQL condition for a row of `event_subscriptions` whose type has a running worker. A lease counts only for the first
    /// half of its lifetime, because the audit must not expect the events of a type whose lease is about to expire.
    static func isRenewed(by service: String, in tx: Transaction) -> SQLStatement {
        "type IN (\(sql: selectTypes(of: service)) AND \(sql: age(in: tx)) < \((lifetime / 2).milliseconds))"
    }

    /// The age of a lease in milliseconds. ABS also expires rows that were written before the clock was set back.
    private static func age(in tx: Transaction) -> SQLStatement { "ABS(renewed_ms - \(unescaped: tx.currentTime))" }

    private static func selectTypes(of service: String) -> SQLStatement {
        "SELECT type FROM service_leases WHERE service = \(service)"
    }

    private func types(in tx: Transaction) throws -> [String] {
        try tx.query(sql: Self.selectTypes(of: service), as: String.self)
    }

    /// Includes those of the other services in a SQLite file.
    private static func allTypes(in tx: Transaction) throws -> [String] {
        try tx.query(sql: "SELECT type FROM service_leases", as: String.self)
    }

    private func renew(in tx: Transaction) throws {
        try removals?.update(tx)
        for type in subscriptions.handled {
            // Only workers of 2.0.0 read this table. They delete its expired rows, and skip a type that has none.
            try tx.enqueue(
                sql: """
                    INSERT INTO handler_leases VALUES (\(type), \(unescaped: tx.currentTime))
                    ON CONFLICT (type) DO UPDATE SET renewed_ms = excluded.renewed_ms
                    """
            )
            try tx.enqueue(
                sql: """
                    INSERT INTO service_leases (service, type, renewed_ms)
                    VALUES (\(service), \(type), \(unescaped: tx.currentTime))
                    ON CONFLICT (service, type) DO UPDATE SET renewed_ms = excluded.renewed_ms
                    """
            )
        }
    }

    private func deleteExpired() async throws {
        let expired: [String]? = try await database.writeUnlessBusy { tx in
            let isExpired: SQLStatement = "\(sql: Self.age(in: tx)) > \(Self.lifetime.milliseconds)"
            let delete: SQLStatement = "DELETE FROM service_leases WHERE \(sql: isExpired) RETURNING type"
            let deleted: [String] = try tx.query(sql: delete, as: String.self)
            let types: [String] = try Set(deleted).subtracting(Self.allTypes(in: tx)).sorted()
            if !types.isEmpty { try tx.enqueue(sql: "DELETE FROM event_subscriptions WHERE type \(in: types)") }
            return types
        }
        for type in expired ?? [] {
            let effect = removals == nil ? "its events are skipped" : "its remaining jobs become dead letters"
            logger.info("No worker handles this type any longer; \(effect)", metadata: ["type": "\(type)"])
        }
    }

    /// Stores this worker's types in `event_subscriptions`, and keeps every leased type, also those of other services
    /// in the file.
    func storeSubscriptions() async throws {
        let leased: [String] = try await database.read(timeout: .seconds(10)) { try Self.allTypes(in: $0) }
        try await subscriptions.store(in: database, keeping: leased)
    }
}
