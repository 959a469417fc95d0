import OrderEvents
import ServiceKit

/// The posted events that are not due yet.
///
///     POST /events ──▶ waiting ──▶ DelayedEventRelay ──▶ the log and the outbox
///                         └──▶ canceled: a marker without subject or data, which keeps its key from being used again
///
/// The key of a delayed event is stored in `event_keys` when the event is posted. Orders and undelayed events never use the table
/// `event_timers`, because a PostgreSQL login that was granted its privileges table by table may have none for that table.
enum DelayedEvents {
    /// `due_ms` is NULL in the marker of a canceled event.
    static let migration: Migration = Migration(
        "delayed-events-1",
        sql: """
            CREATE TABLE event_timers (
                id TEXT NOT NULL PRIMARY KEY,
                type TEXT NOT NULL,
                subject TEXT NOT NULL,
                traceparent TEXT,
                due_ms BIGINT,
                body TEXT NOT NULL
            );
            CREATE INDEX event_timers_due ON event_timers (due_ms, type);
            CREATE INDEX event_timers_subject ON event_timers (subject, due_ms)
            """
    )

    /// Whether the database login may use `event_timers`. This queries the privileges instead of trying a statement,
    /// because a refused statement would count as an error of the database, and raise an alert.
    static func isPermitted(in tx: Transaction) throws -> Bool {
        guard tx.isPostgreSQL else { return true }
        let privileges: [SQLStatement] = ["SELECT", "INSERT", "UPDATE", "DELETE"]
            .map { (name: String) in "has_table_privilege('event_timers', '\(unescaped: name)')" }
        return try tx.queryOne(sql: "SELECT 1 WHERE \(sql: privileges.joined(separator: " AND "))") != nil
    }

    /// - Parameter event: `event.at` is the time at which the event is due.
    static func add(_ event: StoredEvent, in tx: Transaction) throws {
        try tx.enqueue(
            sql: """
                INSERT INTO event_timers (id, type, subject, traceparent, due_ms, body)
                VALUES (\(event.id), \(event.type), \(event.subject), \(event.traceparent), \(event.at),
                    \(String(decoding: event.body, as: UTF8.self)))
                """
        )
    }

    static func find(_ id: String, in tx: Transaction) throws -> EventLog.Entry? {
        guard let row = try tx.queryOne(sql: "SELECT * FROM event_timers WHERE id = LOWER(\(id))") else { return nil }
        let due: Timestamp? = try row.integerIfPresent("due_ms").map { Timestamp(milliseconds: $0) }
        let time: Timestamp = try due ?? UUIDv7(row.text("id"))?.timestamp ?? .now
        return EventLog.Entry(event: try event(in: row, at: time), state: due == nil ? .canceled : .scheduled)
    }

    /// Removes those of the events that are still waiting, and returns them with the present as their time.
    static func take(_ ids: [String], in tx: Transaction) throws -> [StoredEvent] {
        try tx.query(sql: "DELETE FROM event_timers WHERE id \(in: ids) AND due_ms IS NOT NULL RETURNING *")
            .map { try event(in: $0, at: .now) }
    }

    /// Replaces a waiting event with its marker. Returns false if the event is neither waiting nor canceled.
    static func cancel(_ id: String, in tx: Transaction) throws -> Bool {
        try tx.execute(
            sql: "UPDATE event_timers SET due_ms = NULL, subject = '', traceparent = NULL, body = '{}' WHERE id = \(id)"
        ) > 0
    }

    /// Makes a waiting event due now. Has no effect if the event is already due or canceled.
    static func makeDue(_ id: String, in tx: Transaction) throws {
        let now = Timestamp.now
        try tx.enqueue(sql: "UPDATE event_timers SET due_ms = \(now) WHERE id = \(id) AND due_ms > \(now)")
    }

    /// Deletes the markers of events that would have been due before a time, with their keys; returns how many.
    static func pruneMarkers(before time: Timestamp, limit: Int, in database: Database) async throws -> Int {
        let expired: [String] = try await database.read(timeout: .seconds(30)) { tx in
            guard try isPermitted(in: tx) else { return [] }
            return try tx.query(
                sql:
                    "SELECT id FROM event_timers WHERE id < \(UUIDv7(firstAt: time).description) AND due_ms IS NULL LIMIT \(limit)",
                as: String.self
            )
        }
        guard !expired.isEmpty else { return 0 }
        return try await database.write(timeout: .seconds(30)) { tx in
            try tx.enqueue(sql: "DELETE FROM event_keys WHERE event_id \(in: expired)")
            return try tx.execute(sql: "DELETE FROM event_timers WHERE id \(in: expired)")
        }
    }

    private static func event(in row: Row, at time: Timestamp) throws -> StoredEvent {
        StoredEvent(
            id: try row.text("id"),
            type: try row.text("type"),
            version: 1,
            source: OrderEvents.source,
            subject: try row.text("subject"),
            at: time,
            traceparent: try row.textIfPresent("traceparent"),
            body: Array(try row.text("body").utf8)
        )
    }
}
