public import OrderEvents
internal import RabbitMQ

/// The table of events that a service sends to itself later.
///
///     schedule ▶ waiting (send_ms = due_ms) ▶ claimed (send_ms later) ▶ queued (send_ms NULL) ▶ deleted
///
/// ``TimerRelay`` publishes the due rows. A row stays until its event has a receipt or is a dead letter, so that a backup
/// contains the timers that are in a queue.
///
/// Timers do not wait in the outbox, because that counts its rows every second, which would be too slow with a million
/// timers.
package enum Timers {
    static let migrations: [Migration] = [
        Migration(
            "timers-1",
            sql: """
                CREATE TABLE event_timers (
                    id TEXT PRIMARY KEY,
                    type TEXT NOT NULL,
                    key TEXT NOT NULL,
                    version BIGINT NOT NULL,
                    subject TEXT NOT NULL,
                    traceparent TEXT,
                    body TEXT NOT NULL,
                    due_ms BIGINT NOT NULL,
                    send_ms BIGINT,
                    UNIQUE (type, key)
                );
                CREATE INDEX event_timers_by_time ON event_timers (send_ms);
                CREATE INDEX event_timers_by_subject ON event_timers (subject)
                """
        ),
        Migration(
            "timers-2",
            sql: "DROP INDEX event_timers_by_time; CREATE INDEX event_timers_by_type ON event_timers (type, send_ms)"
        ),
    ]

    package static let maxBodySize: Int = 256 << 10
    package static let maxDelay: Duration = .seconds(3_650 * 86_400)
    /// The columns that ``message(_:service:)`` reads.
    static let columns: String = "id, type, key, version, subject, traceparent, body, due_ms"

    private static let canceledDetail: String = "The timer was canceled"
    /// The receipt of a timer that was canceled after it was sent.
    static let canceled: HandlerResult = .done(canceledDetail)

    /// Begins a query with the table `types`, whose last `name` is null. It reads one index entry per type.
    static let withTypes: SQLStatement = """
        WITH RECURSIVE types (name) AS (
            SELECT MIN(type) FROM event_timers UNION ALL
            SELECT (SELECT MIN(type) FROM event_timers WHERE type > name) FROM types WHERE name IS NOT NULL
        )
        """

    static func types(in transaction: Transaction) throws -> [String] {
        try transaction.query(sql: "\(sql: withTypes) SELECT name FROM types WHERE name IS NOT NULL", as: String.self)
    }

    package static func isValidKey(_ key: String) -> Bool { EventEnvelope.checked(key) != nil }

    package static func isReservedKey(_ key: String) -> Bool { key.hasPrefix(RepeatingTimer.keyPrefix) }

    static func message(_ row: Row, service: String) throws(DatabaseError) -> OutgoingMessage {
        let event = StoredEvent(
            id: try row.text("id"),
            type: try row.text("type"),
            version: Int(try row.integer("version")),
            source: "/\(service)-worker",
            subject: try row.text("subject"),
            at: try row.value("due_ms", as: Timestamp.self),
            traceparent: try row.textIfPresent("traceparent"),
            body: Array(try row.text("body").utf8)
        )
        var message = event.message(exchange: ServiceTopology(service).failures, routingKey: ServiceTopology.retryKey)
        message.properties.headers[EventHeaders.timer] = .bool(true)
        if event.type == EndpointMode.timerType(of: service) {
            message.properties.headers[EventHeaders.timerKey] = .string(try row.text("key"))
        }
        return message
    }

    /// False if the database cannot be read.
    static func exist(in database: Database) async -> Bool {
        let rows: [Row]? = try? await database.read(timeout: .seconds(5)) {
            try $0.query(sql: "SELECT 1 FROM event_timers LIMIT 1")
        }
        return rows?.isEmpty == false
    }

    /// Deletes the rows of those events that are timers.
    ///
    /// Call it before their receipts are read. On PostgreSQL, it then waits for a cancellation that is in progress.
    static func remove(_ events: [EventEnvelope], in transaction: Transaction) throws(DatabaseError) {
        let ids = events.filter(\.isTimer).map(\.id)
        if !ids.isEmpty { try transaction.enqueue(sql: "DELETE FROM event_timers WHERE id \(in: ids)") }
    }

    /// The result of an external handler that was running when its timer was canceled. Its call has happened, so this also
    /// corrects the receipt. If that fails, only the journey has the result.
    static func recordRun(
        ofCanceled id: String,
        returning result: HandlerResult,
        hadWrites: Bool,
        in database: Database
    ) async -> HandlerResult {
        let own: String = result.finalOutcome?.detail.map { ". Its result: \($0)" } ?? ""
        let recorded: HandlerResult =
            hadWrites ? .done("The handler ran, but a cancellation of its timer discarded its writes\(own)") : result
        try? await database.write(lock: .none, timeout: .seconds(5)) {
            try $0.enqueue(sql: "DELETE FROM event_receipts WHERE event_id = \(id) AND detail = \(canceledDetail)")
            try EventReceipts.insert(id, recorded, mayExist: true, in: $0)
        }
        return recorded
    }

    /// For an event that has left the queue without a receipt from the worker. If this fails, a restore sends it again.
    static func remove(_ event: EventEnvelope, from database: Database) async {
        guard event.isTimer else { return }
        try? await database.write(lock: .none, timeout: .seconds(5)) { try remove([event], in: $0) }
    }
}

extension Transaction {
    /// Sends an event to this service at a later time, if the transaction commits.
    ///
    /// The event is handled like any other: once, with retries and dead letters. It replaces the timer with the same
    /// type and key, as ``cancelScheduled(_:key:)`` would. Begin its type with the service's name and a dot, so that
    /// `orderctl` does not expect it in `event.types`.
    ///
    /// - Parameters:
    ///   - event: What the handler receives.
    ///   - time: At most 3,650 days ahead. A time in the past means now.
    ///   - key: One line of 1 to 255 bytes. It is also the subject, if the event has none.
    /// - Throws: `DatabaseError` if the timer cannot be stored, if a limit is exceeded, or if its JSON is over 256 KiB.
    public func schedule<Event: EventPayload>(_ event: Event, at time: Timestamp, key: String) throws {
        let (now, body) = (Timestamp.now, try event.json())
        let subject = event.subject.isEmpty ? key : event.subject
        func refusal(_ reason: String) -> DatabaseError {
            DatabaseError(.misuse, during: .statement, "cannot schedule \(Event.eventType): \(reason)")
        }
        guard [key, subject, Event.eventType].allSatisfy({ EventEnvelope.checked($0) != nil }) else {
            throw refusal("its key, subject and type must each be one line of 1 to 255 bytes")
        }
        guard body.count <= Timers.maxBodySize else { throw refusal("its JSON is over 256 KiB") }
        guard time <= now + Timers.maxDelay else { throw refusal("it is more than 3,650 days ahead") }
        let version = event.encodedEventVersion
        try schedule(type: Event.eventType, version: version, subject: subject, body: body, at: time, key: key)
    }

    /// Stores a timer whose limits the caller has checked.
    package func schedule(
        type: String,
        version: Int = 1,
        subject: String,
        body: [UInt8],
        at time: Timestamp,
        key: String
    ) throws {
        let due = max(time, .now)
        try cancelScheduled(type: type, key: key)
        // `data.retention` judges an event by the time in its id. A conflict is possible only on PostgreSQL, with a
        // handler that has another key.
        try enqueue(
            sql: """
                INSERT INTO event_timers (id, type, key, version, subject, traceparent, body, due_ms, send_ms)
                VALUES (\(UUIDv7(at: due)), \(type), \(key), \(version), \(subject),
                    \(publishing?.cause.traceparent), \(String(decoding: body, as: UTF8.self)), \(due), \(due))
                ON CONFLICT (type, key) DO UPDATE SET id = excluded.id, version = excluded.version,
                    subject = excluded.subject, traceparent = excluded.traceparent, body = excluded.body,
                    due_ms = excluded.due_ms, send_ms = excluded.send_ms
                """
        )
    }

    /// Cancels the timer with this type and key, even if it is due and in the queue.
    ///
    /// It does not stop an external handler that is running, but what that handler stores or publishes is discarded.
    ///
    /// - Returns: False if there is no such timer, if it was handled, or if it is a dead letter.
    @discardableResult
    public func cancelScheduled<Event: EventPayload>(_ type: Event.Type, key: String) throws -> Bool {
        try cancelScheduled(type: type.eventType, key: key)
    }

    @discardableResult
    package func cancelScheduled(type: String, key: String) throws -> Bool {
        let rows = try query(
            sql: "DELETE FROM event_timers WHERE type = \(type) AND key = \(key) RETURNING id, due_ms, send_ms"
        )
        guard let row = rows.first else { return false }
        if try row.integerIfPresent("send_ms") != row.integer("due_ms") {
            try EventReceipts.insert(row.text("id"), Timers.canceled, mayExist: true, in: self)
        }
        return true
    }
}
