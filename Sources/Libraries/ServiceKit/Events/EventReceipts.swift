internal import CrashPoints
internal import Logging
package import OrderEvents

/// The events that a service has applied, each with its result, in the service's own database.
///
/// A receipt is written in the transaction of the effect. If the event arrives again (after a crash, at another
/// instance, or through a replay), the stored result is used and the handler does not run.
///
/// The worker reads and writes the receipts for its handlers. Only a handler of
/// `WorkerSetup.onExternalWithoutReceipt(_:_:)` must use this type itself.
public struct EventReceipts: Sendable {
    static let migrations = [
        Migration(
            "event-receipts-1",
            sql: """
                CREATE TABLE event_receipts (
                    service TEXT NOT NULL,
                    event_id TEXT NOT NULL,
                    PRIMARY KEY (service, event_id)
                ) WITHOUT ROWID
                """
        ),
        Migration(
            "event-receipts-2",
            sql: """
                ALTER TABLE event_receipts RENAME TO event_receipts_1;
                CREATE TABLE event_receipts (
                    event_id TEXT PRIMARY KEY,
                    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
                    detail TEXT,
                    handled_at BIGINT NOT NULL
                ) WITHOUT ROWID;
                INSERT INTO event_receipts SELECT event_id, 'done', NULL, 0 FROM event_receipts_1;
                DROP TABLE event_receipts_1;
                """
        ),
        .comparingBytes("event-receipts-3", in: ["event_receipts"]),
        RetentionHorizon.migration,
    ]

    private let results: [ExactText: HandlerResult]
    private let horizon: RetentionHorizon

    /// The query for the receipts of some events. It can share a round trip with others; ``init(_:)`` reads its rows.
    public static func select(_ eventIDs: [String]) -> SQLStatement {
        """
        SELECT event_id, state, detail, NULL AS before_ms FROM event_receipts WHERE event_id \(in: eventIDs)
        UNION ALL SELECT NULL, NULL, NULL, before_ms FROM retention_horizons WHERE kind = 'data'
        """
    }

    /// Reads the rows of ``select(_:)``.
    public init(_ rows: [Row]) throws {
        var results: [ExactText: HandlerResult] = [:]
        var time: Timestamp?
        for row in rows {
            if let eventID = try row.textIfPresent("event_id") {
                results[eventID] = try Self.result(in: row)
            } else {
                time = try row.value("before_ms", as: Timestamp.self)
            }
        }
        self.results = results
        horizon = RetentionHorizon(time)
    }

    /// The stored result of an event, `done` or `rejected`; nil if it has no receipt.
    public subscript(eventID: String) -> HandlerResult? { results[eventID] }

    /// The result of an event that must not be handled: the stored one, or a dead letter if `data.retention` may have
    /// deleted its receipt. Nil for a new event.
    public func settledResult(of eventID: String) -> HandlerResult? {
        results[eventID] ?? (horizon.covers(eventID) ? Self.expired : nil)
    }

    /// The result of an event whose receipt may have been deleted.
    package static let expired: HandlerResult = .deadLetter(
        "the event or its order is older than the receipts that data.retention has kept, so it may have been handled"
    )

    /// The results of those events that must not reach their handler, by id: they have a receipt, or have expired.
    ///
    /// - Parameter events: If an event has an `order`, the event also expires once `data.retention` may have deleted the
    ///   service's rows about that order.
    static func settledResults(
        of events: [(id: String, order: String?)],
        in transaction: Transaction
    ) throws -> [ExactText: HandlerResult] {
        let receipts = try EventReceipts(transaction.query(sql: select(events.map(\.id))))
        var results = receipts.results
        for (id, order) in events where receipts.horizon.covers(id) || order.map(receipts.horizon.covers) == true {
            results[id] = results[id] ?? expired
        }
        return results
    }

    /// The results of those events that were applied before, by id.
    package static func results(of ids: [String], in transaction: Transaction) throws -> [ExactText: HandlerResult] {
        try transaction.query(sql: "SELECT event_id, state, detail FROM event_receipts WHERE event_id \(in: ids)")
            .keyed(by: "event_id", result(in:))
    }

    private static func result(in row: Row) throws(DatabaseError) -> HandlerResult {
        let detail = try row.textIfPresent("detail")
        return try row.text("state") == "done" ? .done(detail: detail) : .rejected(detail ?? "")
    }

    /// Records that an event was applied.
    ///
    /// - Parameters:
    ///   - eventID: The id of the event.
    ///   - result: `done` or `rejected`.
    ///   - mayExist: Keeps an earlier receipt instead of failing.
    ///   - transaction: The transaction of the event's effect.
    public static func insert(
        _ eventID: String,
        _ result: HandlerResult,
        mayExist: Bool = false,
        in transaction: Transaction
    ) throws(DatabaseError) {
        guard let (state, detail) = result.finalOutcome else {
            throw DatabaseError(.misuse, during: .statement, "an event without an effect has no receipt")
        }
        let sql = "INSERT INTO event_receipts (event_id, state, detail, handled_at) VALUES ($1, $2, $3, $4)"
        try transaction.enqueueInsert(
            unsafeSQL: mayExist ? sql + " ON CONFLICT DO NOTHING" : sql,
            [.text(eventID), .text(state.rawValue), .text(ifPresent: detail), .integer(Timestamp.now.milliseconds)]
        )
    }

    /// The columns `state`, `detail` and `handled_at` of an event's receipt.
    static func receipt(of eventID: String, in transaction: Transaction) throws -> Row? {
        try transaction.queryOne(
            sql: "SELECT state, detail, handled_at FROM event_receipts WHERE event_id = \(eventID)"
        )
    }

    /// JSON for `GET /receipts?only=ids`. The database builds the array, because `doctor` reads 10,000 ids from each service.
    static func pageOfIDs(after eventID: String, limit: Int, in database: Database) async throws -> [UInt8] {
        try await database.read { tx in
            let ids: SQLStatement = tx.isPostgreSQL ? "CAST(json_agg(event_id) AS TEXT)" : "json_group_array(event_id)"
            let page: Row? = try tx.queryOne(
                sql: """
                    SELECT \(sql: ids) AS ids, CASE WHEN COUNT(*) = \(limit) THEN MAX(event_id) END AS last
                    FROM (SELECT event_id FROM event_receipts WHERE event_id > \(eventID) ORDER BY event_id LIMIT \(limit)) AS page
                    """
            )
            return try JSONWriter.object { json in
                json.member("event_ids", json: Array((try page?.textIfPresent("ids") ?? "[]").utf8))
                json.member(next: try page?.textIfPresent("last"))
            }
        }
    }

    /// Receipts in the order of the event ids, for `GET /receipts`.
    package static func receipts(after eventID: String, limit: Int, in database: Database) async throws -> [Row] {
        try await database.read { transaction in
            try transaction.query(
                sql: """
                    SELECT event_id, state, detail, handled_at FROM event_receipts
                    WHERE event_id > \(eventID) ORDER BY event_id LIMIT \(limit)
                    """
            )
        }
    }
}

extension JSONWriter {
    /// Writes a row of `EventReceipts.receipts(after:limit:in:)`.
    mutating func receipt(_ row: Row) throws {
        try object { json in
            json.member("event_id", try row.text("event_id"))
            json.member("state", try row.text("state"))
            json.member("detail", try row.textIfPresent("detail"))
            json.member("handled_at", try row.value("handled_at", as: Timestamp.self))
        }
    }
}
