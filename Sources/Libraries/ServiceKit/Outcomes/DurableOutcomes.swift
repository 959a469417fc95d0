import OrderEvents
import Synchronization

/// The outbox for outcomes that must reach the order service: inventory's decisions, which set the status of orders.
///
/// The handler's transaction stores the outcome in a row. `OutcomeReporter` publishes the outcome like any other, and deletes the
/// row after the broker's confirm. If a row still exists after 5 s, any instance publishes its outcome again.
package final class DurableOutcomes: Sendable {
    private static let overdueMilliseconds: Int64 = 5_000
    private static let timeout: Duration = .seconds(5)

    let eventType: String
    private let database: Database
    /// The ids of the events whose outcomes the broker has confirmed since the last ``deleteConfirmed()``.
    private let confirmed: Mutex<[String]> = Mutex([])

    init(eventType: String, database: Database) {
        self.eventType = eventType
        self.database = database
    }

    func store(_ result: HandlerResult, _ context: EventContext, in transaction: Transaction) throws(DatabaseError) {
        guard let (state, detail) = result.finalOutcome else { return }
        try transaction.enqueueInsert(
            unsafeSQL: """
                INSERT INTO unconfirmed_outcomes (event_id, subject, state, attempt, at_ms, detail)
                VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT DO NOTHING
                """,
            [
                .text(context.eventID), .text(ifPresent: context.envelope.subject), .text(state.rawValue),
                .integer(Int64(context.attempt)), .integer(Timestamp.now.milliseconds), .text(ifPresent: detail),
            ]
        )
    }

    func confirm(_ outcomes: [Outcome]) {
        let ids = outcomes.filter { $0.state.isFinal && $0.eventType == eventType }.map(\.eventID)
        confirmed.withLock { $0 += ids }
    }

    /// Deletes the rows of confirmed outcomes. If that fails, the outcomes are published again later, which changes nothing.
    func deleteConfirmed() async throws {
        let ids = confirmed.withLock { exchange(&$0, with: []) }
        guard !ids.isEmpty else { return }
        try await database.write(lock: .none, timeout: Self.timeout) {
            try $0.enqueue(sql: "DELETE FROM unconfirmed_outcomes WHERE event_id \(in: ids)")
        }
    }

    /// Whether an outcome waits although the broker should have confirmed it.
    func hasOverdue() async throws -> Bool { try await !overdue(limit: 1).isEmpty }

    func overdue(limit: Int) async throws -> [Outcome] {
        try await database.read(timeout: Self.timeout) { [eventType] transaction in
            // ABS also finds rows that were written before the clock was set back.
            try transaction.query(
                unsafeSQL: """
                    SELECT event_id, subject, state, attempt, at_ms, detail FROM unconfirmed_outcomes
                    WHERE ABS(at_ms - $1) > $2 ORDER BY event_id LIMIT $3
                    """,
                [.integer(Timestamp.now.milliseconds), .integer(Self.overdueMilliseconds), .integer(Int64(limit))]
            )
            .map { row in
                Outcome(
                    eventID: try row.text("event_id"),
                    eventType: eventType,
                    subject: try row.textIfPresent("subject"),
                    state: try row.text("state") == "done" ? .done : .rejected,
                    attempt: Int(try row.integer("attempt")),
                    at: Timestamp(milliseconds: try row.integer("at_ms")),
                    detail: try row.textIfPresent("detail")
                )
            }
        }
    }
}

extension Migration {
    /// The table that `WorkerSetup.onBatchReportingDurably(_:_:)` needs.
    public static let durableOutcomes: Migration = Migration(
        "durable-outcomes-1",
        sql: """
            CREATE TABLE unconfirmed_outcomes (
                event_id TEXT PRIMARY KEY,
                subject TEXT,
                state TEXT NOT NULL,
                attempt BIGINT NOT NULL,
                at_ms BIGINT NOT NULL,
                detail TEXT
            ) WITHOUT ROWID
            """
    )
}
