import OrderEvents

/// An event that a service sends to itself regularly.
///
/// Each instance stores the next run as an ordinary timer. Its time and id follow from the clock, so all instances
/// store the same row, and need no leader.
///
/// An instance cannot distinguish an earlier schedule from that of another running instance, and removes the runs of
/// both. So each instance stores its own again shortly before it is due, when no other one removes it.
package struct RepeatingTimer: Sendable {
    static let keyPrefix: String = "repeating timer at "
    /// How long before its time a run is stored again. It allows for a slow database, and for clocks that differ.
    static let leadTime: Duration = .seconds(30)

    let type: String
    let event: any EventPayload
    /// The first run after a time.
    let next: @Sendable (Timestamp) -> Timestamp

    /// - Parameter type: By default, that of the event.
    init(event: any EventPayload, type: String? = nil, next: @escaping @Sendable (Timestamp) -> Timestamp) {
        self.type = type ?? Swift.type(of: event).eventType
        self.event = event
        self.next = next
    }

    /// Whether the event is a regular run that has not ended. An extra run and a replayed dead letter are not.
    static func isRegularRun(_ id: String, in tx: Transaction) throws -> Bool {
        try tx.queryOne(sql: "SELECT 1 FROM event_timers WHERE id = \(id) AND key LIKE \(keyPrefix + "%")") != nil
    }

    static func removeWaiting(of type: String, in tx: Transaction) throws {
        try tx.enqueue(
            sql: "DELETE FROM event_timers WHERE type = \(type) AND key LIKE \(keyPrefix + "%") AND send_ms = due_ms"
        )
    }

    /// Whether a later run is due, or has ended. The clock alone does not show that, because downtime skips some.
    func hasSuccessor(of due: Timestamp, in tx: Transaction) throws -> Bool {
        let later: SQLStatement = """
            SELECT 1 FROM event_timers WHERE type = \(type) AND key LIKE \(Self.keyPrefix + "%")
                AND due_ms > \(due) AND due_ms <= \(Timestamp.now) LIMIT 1
            """
        return try tx.queryOne(sql: later) != nil
            || !EventReceipts.results(of: [id(at: next(due)).description], in: tx).isEmpty
    }

    /// Also removes the waiting run of another schedule, unless it is due soon.
    ///
    /// - Parameter skipped: The milliseconds by which a test has advanced the time.
    func storeNext(after now: Timestamp, skipped: Int64 = 0, in tx: Transaction) throws {
        let time: Timestamp = next(now + .milliseconds(skipped))
        try tx.enqueue(
            sql: """
                DELETE FROM event_timers WHERE type = \(type) AND key LIKE \(Self.keyPrefix + "%")
                    AND key <> \(key(at: time)) AND due_ms > \(now + Self.leadTime * 2)
                """
        )
        try insert(time, due: time.milliseconds - skipped, in: tx)
    }

    /// Does nothing once the run is due: it may have fired, and a dead letter leaves neither a row nor a receipt.
    func storeAgain(_ time: Timestamp, in tx: Transaction) throws {
        guard try EventReceipts.results(of: [id(at: time).description], in: tx).isEmpty, time > .now else { return }
        try insert(time, due: time.milliseconds, in: tx)
    }

    private func key(at time: Timestamp) -> String { Self.keyPrefix + time.text }

    private func id(at time: Timestamp) -> UUIDv7 { UUIDv7(derivedFrom: UUIDv7(firstAt: time).description, for: type) }

    private func insert(_ time: Timestamp, due: Int64, in tx: Transaction) throws {
        try tx.enqueue(
            sql: """
                INSERT INTO event_timers (id, type, key, version, subject, body, due_ms, send_ms)
                VALUES (\(id(at: time)), \(type), \(key(at: time)), \(event.encodedEventVersion),
                    \(event.subject.singleLine(limit: 255)), \(String(decoding: try event.json(), as: UTF8.self)),
                    \(due), \(due))
                ON CONFLICT DO NOTHING
                """
        )
    }
}
