import OrderEvents
import ServiceKit

/// The outcomes of events that concern no order, such as posted jobs and repeating timers, by the id of the event.
///
/// Subjects and details can be personal data; see `Erasure+Tables.swift`.
enum JobOutcomes {
    typealias Report = (service: String, outcome: Outcome)

    /// The indexes on `next_ms` are partial, so that only a failure causes a write to them.
    static let migration: Migration =
        Migration(
            "job-outcomes-1",
            sql: """
                CREATE TABLE job_outcomes (
                    event_id TEXT NOT NULL,
                    service TEXT NOT NULL,
                    attempt BIGINT NOT NULL,
                    state TEXT NOT NULL,
                    number BIGINT NOT NULL,
                    event_type TEXT NOT NULL,
                    at_ms BIGINT NOT NULL,
                    next_ms BIGINT,
                    detail TEXT,
                    subject TEXT NOT NULL,
                    arrived_ms BIGINT NOT NULL,
                    PRIMARY KEY (event_id, service, attempt, state)
                ) WITHOUT ROWID;
                CREATE INDEX job_outcomes_arrived ON job_outcomes (arrived_ms);
                CREATE INDEX job_outcomes_types ON job_outcomes (service, event_type, at_ms);
                CREATE INDEX job_outcomes_retries ON job_outcomes (service, next_ms) WHERE state = 'retrying';
                CREATE INDEX journey_retries ON journey (service, next_ms) WHERE state = 'retrying'
                """
        )

    /// A repeated outcome changes nothing, as in a journey.
    static func record(_ reports: [Report], in tx: Transaction) throws {
        // The order service reports only the arrival of an event, which a client could mistake for the result.
        let valid: [Report] = reports.filter { service, outcome in
            service != "order-service"
                && [service, outcome.eventID, outcome.eventType].allSatisfy { $0.singleLine(limit: 255) == $0 }
        }
        guard !valid.isEmpty else { return }
        let events: [ExactText: [Report]] = Dictionary(grouping: valid) { ExactText($0.outcome.eventID) }
        let ids: [String] = events.values.map { $0[0].outcome.eventID }
        let stored: [ExactText: [Row]] = try Dictionary(
            grouping: tx.query(sql: "SELECT \(sql: JourneyEntry.columns) FROM job_outcomes WHERE event_id \(in: ids)")
        ) { ExactText(try $0.text("event_id")) }
        var rows: [[any SQLConvertible]] = []
        for (id, reports) in events {
            var journey = Journey(lastNumber: try stored[id]?.map { try $0.integer("number") }.max() ?? 0)
            for row in stored[id] ?? [] { try journey.add(row) }
            for (service, outcome) in reports { _ = journey.record(outcome, of: service) }
            let subject: String = reports[0].outcome.subject?.singleLine(limit: 255) ?? ""
            rows += journey.changes.map { $0.row(of: subject) + [Timestamp.now] }
        }
        try tx.enqueueInsert(
            sql: """
                INSERT INTO job_outcomes (subject, \(sql: JourneyEntry.columns), arrived_ms) \(rows: rows)
                ON CONFLICT (event_id, service, attempt, state) DO UPDATE SET number = excluded.number,
                    at_ms = excluded.at_ms, next_ms = excluded.next_ms, detail = excluded.detail,
                    arrived_ms = excluded.arrived_ms
                """
        )
    }

    /// The entries of one event, whether it concerns an order or not, oldest first.
    ///
    /// - Parameter orders: Selects the ids of the orders whose journeys are searched, too.
    static func entries(of event: String, orders: SQLStatement, in tx: Transaction) throws -> [JourneyEntry] {
        let select: SQLStatement = """
            SELECT subject, \(sql: JourneyEntry.columns) FROM job_outcomes WHERE event_id = \(event)
            UNION ALL SELECT order_id, \(sql: JourneyEntry.columns) FROM journey
            WHERE order_id IN (\(sql: orders)) AND event_id = \(event)
            ORDER BY at_ms, number LIMIT 1000
            """
        return try tx.query(sql: select).compactMap { try JourneyEntry(withSubject: $0) }
    }

    /// The last entry of each of these logged events at one service.
    static func lastEntries(of events: [String], at service: String, in tx: Transaction) throws -> [JourneyEntry] {
        // `|| ''` hides the indexes that begin with the service.
        let select: SQLStatement = """
            SELECT \(sql: JourneyEntry.columns) FROM job_outcomes WHERE event_id \(in: events) AND service || '' = \(service)
            UNION ALL SELECT \(sql: JourneyEntry.columns)
            FROM (SELECT id, subject FROM events WHERE id \(in: events)) AS wanted CROSS JOIN journey
            WHERE order_id = wanted.subject AND service = \(service) AND event_id = wanted.id
            ORDER BY at_ms, number
            """
        let entries: [JourneyEntry] = try tx.query(sql: select).compactMap { try JourneyEntry($0) }
        return Array(Dictionary(entries.map { ($0.eventID, $0) }) { $1 }.values)
    }

    /// Reads one index entry per type, however many outcomes there are.
    static func types(of service: String, in tx: Transaction) throws -> [String] {
        let next: SQLStatement = "SELECT MIN(event_type) FROM job_outcomes WHERE service = \(service)"
        let select: SQLStatement = """
            WITH RECURSIVE types (name) AS (
                \(sql: next) UNION ALL SELECT (\(sql: next) AND event_type > name) FROM types WHERE name IS NOT NULL
            )
            SELECT name FROM types WHERE name IS NOT NULL
            """
        return try tx.query(sql: select, as: String.self)
    }

    /// Deletes the entries that arrived before a time, oldest first; returns how many. An id need not contain a time.
    static func prune(before time: Timestamp, limit: Int, in database: Database) async throws -> Int {
        let key: SQLStatement = "event_id, service, attempt, state"
        return try await database.write {
            try $0.execute(
                sql: """
                    DELETE FROM job_outcomes WHERE (\(sql: key)) IN (
                        SELECT \(sql: key) FROM job_outcomes WHERE arrived_ms < \(time) AND NOT \(sql: EventLog.outlasts(time))
                        ORDER BY arrived_ms LIMIT \(limit)
                    )
                    """
            )
        }
    }
}
