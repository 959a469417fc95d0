import OrderEvents

/// How `orderctl jobs` reads and changes timers.
extension Timers {
    /// A timer that is not in the queue yet.
    struct Scheduled: Sendable {
        let id: String
        let type: String
        let subject: String
        let due: Timestamp
        let key: String

        var isRepeating: Bool { key.hasPrefix(RepeatingTimer.keyPrefix) }
    }

    /// The next timers of each type.
    static func scheduled(limit: Int, in transaction: Transaction) throws -> [Scheduled] {
        try types(in: transaction)
            .flatMap { try scheduled(where: "type = \($0) ORDER BY send_ms LIMIT \(limit)", in: transaction) }
    }

    static func scheduled(subject: String, limit: Int, in transaction: Transaction) throws -> [Scheduled] {
        try scheduled(where: "subject = \(subject) ORDER BY send_ms, id LIMIT \(limit)", in: transaction)
    }

    static func scheduled(id: String, in transaction: Transaction) throws -> [Scheduled] {
        try scheduled(where: "id = \(id)", in: transaction)
    }

    private static func scheduled(where condition: SQLStatement, in transaction: Transaction) throws -> [Scheduled] {
        let select: SQLStatement = "SELECT id, type, subject, key, due_ms FROM event_timers WHERE send_ms >= 0"
        return try transaction.query(sql: "\(sql: select) AND \(sql: condition)")
            .map { row in
                Scheduled(
                    id: try row.text("id"),
                    type: try row.text("type"),
                    subject: try row.text("subject"),
                    due: try row.value("due_ms", as: Timestamp.self),
                    key: try row.text("key")
                )
            }
    }

    static func body(id: String, in transaction: Transaction) throws -> String? {
        try transaction.queryOne(sql: "SELECT body FROM event_timers WHERE id = \(id)", as: String.self)
    }

    static func exists(id: String, in transaction: Transaction) throws -> Bool {
        try transaction.queryOne(sql: "SELECT 1 FROM event_timers WHERE id = \(id)") != nil
    }

    /// Leaves a timer as it is if it is due already, or if an instance has claimed it.
    static func makeDue(id: String, at now: Timestamp, in transaction: Transaction) throws {
        try transaction.execute(
            sql: """
                UPDATE event_timers SET due_ms = \(now), send_ms = \(now)
                WHERE id = \(id) AND send_ms = due_ms AND due_ms > \(now)
                """
        )
    }

    /// Adds a copy of a timer that is due. Repeating this with the same new id changes nothing.
    static func addExtraRun(of id: String, as newID: String, at now: Timestamp, in transaction: Transaction) throws {
        try transaction.execute(
            sql: """
                INSERT INTO event_timers (id, type, key, version, subject, body, due_ms, send_ms)
                SELECT \(newID), type, \("extra run \(newID)"), version, subject, body, \(now), \(now) FROM event_timers
                WHERE id = \(id) ON CONFLICT DO NOTHING
                """
        )
    }

    /// Deletes a timer only if it is queued or claimed. A timer that is not due yet stays.
    static func removeSent(id: String, in transaction: Transaction) throws {
        try transaction.enqueue(
            sql: "DELETE FROM event_timers WHERE id = \(id) AND (send_ms IS NULL OR send_ms <> due_ms)"
        )
    }
}
