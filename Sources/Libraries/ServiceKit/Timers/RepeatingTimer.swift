import OrderEvents

/// An event that a service sends to itself regularly.
///
/// Each instance stores the next occurrence as an ordinary timer. Its time and id follow from the clock, so all instances
/// store the same row, and need no leader.
package struct RepeatingTimer: Sendable {
    static let keyPrefix: String = "repeating timer at "

    let event: any EventPayload
    /// The first occurrence after a time.
    let next: @Sendable (Timestamp) -> Timestamp

    var type: String { Swift.type(of: event).eventType }

    /// Also removes the waiting occurrence of an earlier schedule.
    ///
    /// - Parameter skipped: The milliseconds by which a test has advanced the time.
    func storeNext(after now: Timestamp, skipped: Int64 = 0, in tx: Transaction) throws {
        let time: Timestamp = next(now + .milliseconds(skipped))
        let (key, due): (String, Int64) = (Self.keyPrefix + time.text, time.milliseconds - skipped)
        let id: UUIDv7 = UUIDv7(derivedFrom: UUIDv7(firstAt: time).description, for: type)
        try tx.enqueue(
            sql: """
                DELETE FROM event_timers
                WHERE type = \(type) AND key LIKE \(Self.keyPrefix + "%") AND key <> \(key) AND due_ms > \(now)
                """
        )
        try tx.enqueue(
            sql: """
                INSERT INTO event_timers (id, type, key, version, subject, body, due_ms, send_ms)
                VALUES (\(id), \(type), \(key), \(event.encodedEventVersion), \(event.subject.singleLine(limit: 255)),
                    \(String(decoding: try event.json(), as: UTF8.self)), \(due), \(due))
                ON CONFLICT DO NOTHING
                """
        )
    }
}
