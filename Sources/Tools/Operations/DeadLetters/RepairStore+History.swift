import OrderEvents
import ServiceKit

/// A restore must know which events were discarded or edited, for as long as the event log has them. So their ids stay
/// in `earlier_repairs` after the messages and actions have expired.
extension RepairStore {
    /// The discard or the edit of one event.
    struct Repair: Sendable {
        let id: String
        let service: String
        let event: String
        /// The id of the edited copy; nil for a discard.
        let copy: String?
    }

    static let historyMigration: Migration = Migration(
        "repairs-3",
        sql: """
            CREATE TABLE earlier_repairs (
                id TEXT PRIMARY KEY,
                service TEXT NOT NULL,
                event_id TEXT NOT NULL,
                copy_id TEXT
            ) WITHOUT ROWID
            """
    )

    /// Reads the repairs in `discarded_messages`, `actions` or `earlier_repairs`, oldest first.
    ///
    /// - Parameter end: Only rows with smaller ids; "z" sorts after every id.
    static func repairs(in table: String, before end: SQLValue = "z", of database: Database) async throws -> [Repair] {
        var (repairs, last): ([Repair], String) = ([], "")
        while true {
            let rows = try await database.read { [last] in
                try $0.query(
                    unsafeSQL: "SELECT * FROM \(table) WHERE id > $1 AND id < $2 ORDER BY id LIMIT 100",
                    [.text(last), end]
                )
            }
            guard let newest = rows.last else { return repairs }
            repairs += try rows.compactMap { try repair(in: $0, of: table) }
            last = try newest.text("id")
        }
    }

    private static func repair(in row: Row, of table: String) throws -> Repair? {
        let id = try row.text("id")
        switch table {
        case "discarded_messages":
            let event = (try? MessageDetails(snakeCaseJSON: Array(row.text("message").utf8)))?.eventID
            return try event.map { Repair(id: id, service: try row.text("service"), event: $0, copy: nil) }
        case "actions":
            // As `DeadLetterRepair` records an edit.
            return try row.text("text").wholeMatch(of: /replayed (\S+) to (\S+) with an edited body, as (\S+)/)
                .map { Repair(id: id, service: String($0.2), event: String($0.1), copy: String($0.3)) }
        default:
            let copy = try row.textIfPresent("copy_id")
            return Repair(id: id, service: try row.text("service"), event: try row.text("event_id"), copy: copy)
        }
    }

    /// Deletes everything that is older than a week, except the ids of discarded and edited events.
    func prune() async throws {
        let oldest = Self.oldestID
        let discards = try await Self.repairs(in: "discarded_messages", before: oldest, of: database)
        let edits = try await Self.repairs(in: "actions", before: oldest, of: database)
        try await database.write { tx in
            for repair in discards + edits {
                try tx.enqueue(
                    sql: """
                        INSERT INTO earlier_repairs
                        VALUES (\(repair.id), \(repair.service), \(repair.event), \(repair.copy)) ON CONFLICT DO NOTHING
                        """
                )
            }
            let ids = ["discarded_messages": "id", "actions": "id", "replays": "id", "replay_messages": "replay_id"]
            for (table, id) in ids { try tx.execute(unsafeSQL: "DELETE FROM \(table) WHERE \(id) < $1", [oldest]) }
        }
    }
}
