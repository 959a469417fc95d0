package import OrderEvents

/// The time before which a service has deleted rows, judged by the time in their UUIDv7 ids.
///
/// It is stored with each deletion and never moves back, so it still applies after the retention is raised or turned
/// off. It follows the deleted rows and not the clock, so a clock that was wrong for a while does not block new events.
package struct RetentionHorizon: Sendable {
    package enum Kind: String, Sendable {
        /// What `data.retention` deletes.
        case data
        /// What `event.retention` deletes.
        case events
    }

    package static let migration: Migration = Migration(
        "retention-horizons-1",
        sql: "CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID"
    )

    /// Nil if nothing was deleted.
    package let time: Timestamp?

    package init(_ time: Timestamp?) {
        self.time = time
    }

    package init(_ kind: Kind = .data, in transaction: Transaction) throws {
        time = try transaction.queryOne(
            sql: "SELECT before_ms FROM retention_horizons WHERE kind = \(kind.rawValue)",
            as: Timestamp.self
        )
    }

    /// Whether rows with this id may have been deleted. An id that is derived from one without a time has the time 0.
    package func covers(_ id: String) -> Bool {
        guard let time, let created = UUIDv7(id)?.timestamp else { return false }
        return created.milliseconds > 0 && created < time
    }

    /// Call it in the transaction that deletes the rows with these ids.
    package static func advance(_ kind: Kind, past ids: [String], in transaction: Transaction) throws {
        guard let newest = ids.compactMap({ UUIDv7($0) }).max() else { return }
        try transaction.enqueue(
            unsafeSQL: """
                INSERT INTO retention_horizons (kind, before_ms) VALUES ($1, $2) ON CONFLICT (kind)
                DO UPDATE SET before_ms = excluded.before_ms WHERE retention_horizons.before_ms < excluded.before_ms
                """,
            [.text(kind.rawValue), .integer(newest.timestamp.milliseconds + 1)]
        )
    }
}
