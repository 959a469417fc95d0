import OrderEvents
import ServiceKit

/// The database of a worker's service, while the service is stopped. It may be from an earlier release.
struct RestoredWorker: Sendable {
    let service: String
    let database: Database

    /// The instances that held notification's claims no longer exist, so their messages need not wait.
    func expireClaims() async throws {
        guard service == StandardService.notification.name else { return }
        _ = try await database.write { try $0.execute(sql: "UPDATE notification_claims SET expires_at = 0") }
    }

    /// Resets the timers that were in the broker, except for dead letters and discarded ones.
    ///
    /// - Returns: The number of timers that are due.
    func resetTimers(_ repairs: RepairHistory) async throws -> Int {
        guard try await database.read({ try $0.timeOfMigration("timers-1") }) != nil else { return 0 }
        // A timer can fail after the snapshot of its row, and before that of the dead letters.
        let failed = repairs.eventsSetAside(for: service)
        return try await database.write(timeout: .seconds(600)) { tx in
            for start in stride(from: 0, to: failed.count, by: 1_000) {
                try tx.execute(sql: "DELETE FROM event_timers WHERE id \(in: Array(failed[start...].prefix(1_000)))")
            }
            try tx.execute(sql: "UPDATE event_timers SET send_ms = due_ms WHERE send_ms IS NULL OR send_ms <> due_ms")
            let overdue: SQLStatement = "SELECT COUNT(*) FROM event_timers WHERE due_ms <= \(Timestamp.now)"
            return try tx.queryOne(sql: overdue, as: Int.self) ?? 0
        }
    }

    /// The events that the service would have handled without the restore. A standard service needs all orders.
    ///
    /// - Parameter mayHaveBacklog: False if its queue was empty. Its older receipts may then be those of a replay.
    func expectedEvents(in log: RestoredLog, mayHaveBacklog: Bool = true) async throws -> HandledTypes {
        if let standard = StandardService(rawValue: service) { return HandledTypes(standard.eventTypes) }
        var types = try await database.read(Self.subscriptions)
        for time in Set(types.since.values) where mayHaveBacklog {
            guard let start = try await startOfBacklog(at: time, in: log) else { continue }
            types.since = types.since.mapValues { $0 == time ? start : $0 }
        }
        return types
    }

    private static func subscriptions(in tx: Transaction) throws -> HandledTypes {
        let rows =
            try tx.timeOfMigration("subscriptions-1") == nil
            ? [] : tx.query(sql: "SELECT type, since_ms FROM event_subscriptions")
        guard !rows.isEmpty else {
            let created = try tx.timeOfMigration("event-receipts-1")
            return HandledTypes([EventEnvelope.anyType], since: created ?? HandledTypes.beginning)
        }
        return HandledTypes(
            since: try rows.reduce(into: [:]) { $0[try $1.text("type")] = try $1.value("since_ms", as: Timestamp.self) }
        )
    }

    /// A queue can have older events when a worker starts. Returns the time of the first one, or nil if the service has
    /// reached the events after that start. Then its older receipts may be those of a replay, and show no backlog.
    private func startOfBacklog(at start: Timestamp, in log: RestoredLog) async throws -> Timestamp? {
        let (first, last) = (UUIDv7(firstAt: Timestamp(milliseconds: 1)), UUIDv7(firstAt: start))
        let older: SQLStatement = """
            FROM event_receipts WHERE event_id > \(first) AND event_id < \(last) AND event_id LIKE '________-____-7%'
            """
        // If it has handled nothing since the start, the backlog begins where it had stopped.
        let position: SQLStatement = """
            SELECT COALESCE((SELECT MIN(event_id) \(sql: older) AND handled_at >= \(start)),
                (SELECT MAX(event_id) \(sql: older)), '')
            """
        // A delayed event that was run early has a newer id, too.
        let newer: SQLStatement =
            "SELECT event_id FROM event_receipts WHERE event_id >= \(last) AND handled_at >= \(start) ORDER BY event_id LIMIT 1000"
        let (id, ids) = try await database.read {
            (try $0.queryOne(sql: position, as: String.self), try $0.query(sql: newer, as: String.self))
        }
        // Only an event of the log shows progress, because a canceled timer has a receipt, too.
        guard try await !log.containsAny(of: ids) else { return nil }
        return id.flatMap { UUIDv7($0)?.timestamp }
    }
}
