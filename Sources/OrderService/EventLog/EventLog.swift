import Hummingbird
import OrderEvents
import ServiceKit

/// The events of the orders, `inventory.rejected`, the posted events, and those of the types that `event.types` lists.
struct EventLog: Sendable {
    struct Query: Sendable {
        /// Only events after this one in the order of the result.
        var after: String?
        var limit = 50
        var type: String?
        /// For example an order's id.
        var subject: String?
        var since: Timestamp?
        var until: Timestamp?
        var newestFirst = false
        /// If false, each body is an empty object.
        var withData: Bool = true
    }

    struct Entry: Hashable, Sendable {
        enum State: String {
            /// Only a delayed event has these two states. Its time is then the one at which it is due.
            case scheduled, canceled
            /// It is in the outbox.
            case pending
            case published
        }

        let event: StoredEvent
        let state: State
        /// The current status of the order that the event concerns.
        var orderStatus: String?

        var isLogged: Bool { state == .pending || state == .published }
    }

    let database: Database

    /// Events in the order of their ids. An event that a handler published follows its cause, even if it is much newer.
    func events(_ query: Query) async throws -> Page<Entry> {
        try await database.read { tx in
            try Page(limit: query.limit, after: query.after, element: Entry.init(row:)) { after, count in
                try Self.rows(query, after: after, count: count, in: tx)
            }
        }
    }

    private static func rows(_ query: Query, after: String?, count: Int, in tx: Transaction) throws -> [Row] {
        var sql: SQLStatement = "\(sql: select(withData: query.withData)) WHERE true"
        func add(_ condition: SQLStatement) { sql = "\(sql: sql) AND \(sql: condition)" }
        if let after { add(query.newestFirst ? "id < \(after)" : "id > \(after)") }
        if let type = query.type { add("type = \(type)") }
        if let subject = query.subject { add("subject IN (\(subject), LOWER(\(subject)))") }
        if let since = query.since { add("events.at_ms >= \(since)") }
        if let until = query.until { add("events.at_ms <= \(until)") }
        let order: SQLStatement = query.newestFirst ? "DESC" : "ASC"
        return try tx.query(sql: "\(sql: sql) ORDER BY id \(sql: order) LIMIT \(count)")
    }

    /// Also finds a delayed event that is not in the log yet.
    func event(_ id: String) async throws -> Entry? {
        try await database.read { tx in
            if let entry = try Self.loggedEvent(id, in: tx) { return entry }
            guard try Self.isPosted(id, in: tx) else { return nil }
            // It can move to the log between the reads.
            return try DelayedEvents.find(id, in: tx) ?? Self.loggedEvent(id, in: tx)
        }
    }

    private static func loggedEvent(_ id: String, in tx: Transaction) throws -> Entry? {
        try tx.queryOne(sql: "\(sql: select(withData: true)) WHERE id IN (\(id), LOWER(\(id)))")
            .map { try Entry(row: $0) }
    }

    /// An event that a key with the scope `events:write` may see: a posted one, or one of a listed type.
    func postedEvent(_ id: String, _ types: EventTypes) async throws -> Entry {
        if let entry = try await event(id) {
            if types.external.contains(entry.event.type) { return entry }
            if try await database.read(timeout: .seconds(10), { try Self.isPosted(id, in: $0) }) { return entry }
        }
        throw HTTPProblem(.notFound, "There is no posted event with this id.")
    }

    /// Whether a client has posted the event, whatever has become of its type.
    static func isPosted(_ id: String, in tx: Transaction) throws -> Bool {
        try tx.queryOne(sql: "SELECT 1 FROM event_keys WHERE event_id = LOWER(\(id))") != nil
    }

    private static func select(withData: Bool) -> SQLStatement {
        let body: SQLStatement = withData ? "body" : "'{}' AS body"
        return """
            SELECT id, events.at_ms AS at_ms, type, version, source, subject, traceparent, \(sql: body),
                outbox.event_id AS unpublished, (SELECT status FROM orders WHERE orders.id = events.subject) AS order_status
            FROM events LEFT JOIN outbox ON outbox.event_id = events.id
            """
    }

    /// The types of the events that each order has had, including listed types whose events have expired.
    static func types(ofOrders ids: [String], in tx: Transaction) throws -> [String: Set<String>] {
        guard !ids.isEmpty else { return [:] }
        let select: SQLStatement = """
            SELECT subject, type FROM events WHERE subject \(in: ids)
            UNION SELECT order_id, type FROM expired_events WHERE order_id \(in: ids)
            """
        return try tx.query(sql: select)
            .reduce(into: [:]) { $0[try $1.text("subject"), default: []].insert(try $1.text("type")) }
    }

    /// The condition for a row with an `event_id` whose event ``prune(before:limit:)`` keeps because of its id. That is the case for
    /// a delayed event that was run early, whose results are older than its id.
    static func outlasts(_ time: Timestamp) -> SQLStatement {
        "(event_id >= \(UUIDv7(firstAt: time).description) AND EXISTS (SELECT 1 FROM events WHERE events.id = event_id))"
    }

    /// Deletes published events that are older than a time, oldest first, with their keys, and returns how many.
    func prune(before time: Timestamp, limit: Int) async throws -> Int {
        try await database.write { tx in
            let isExpired: SQLStatement = "at_ms < \(time) AND id NOT IN (SELECT event_id FROM outbox)"
            let found = try tx.query(together: [
                """
                SELECT id FROM events WHERE id < \(UUIDv7(firstAt: time).description) AND \(sql: isExpired)
                ORDER BY id LIMIT \(limit)
                """,
                """
                SELECT id FROM events WHERE id NOT LIKE '________-____-7___-____-____________' AND \(sql: isExpired)
                ORDER BY at_ms LIMIT \(limit)
                """,
            ])
            let ids = try found.joined().prefix(limit).map { try $0.text("id") }
            guard !ids.isEmpty else { return 0 }
            // Without this record, a cancellation with `unless` would cancel an order that was paid long ago.
            try tx.enqueue(
                sql: """
                    INSERT INTO expired_events (order_id, type) SELECT subject, type FROM events
                    WHERE id \(in: ids) AND NOT (type \(in: Array(OrderEvents.builtInTypes)))
                        AND EXISTS (SELECT 1 FROM orders WHERE orders.id = events.subject)
                    ON CONFLICT DO NOTHING
                    """
            )
            try tx.enqueue(
                sql: """
                    INSERT INTO expired_payments (order_id, event_id, key)
                    SELECT subject, id, key FROM events LEFT JOIN event_keys ON event_id = id
                    WHERE id \(in: ids) AND type \(in: PaymentEvent.types)
                        AND EXISTS (SELECT 1 FROM orders WHERE orders.id = events.subject)
                    ON CONFLICT DO NOTHING
                    """
            )
            try tx.enqueue(sql: "DELETE FROM event_keys WHERE event_id \(in: ids)")
            try RetentionHorizon.advance(.events, past: ids.filter(RetentionHorizon(time).covers), in: tx)
            return try tx.execute(sql: "DELETE FROM events WHERE id \(in: ids)")
        }
    }

    /// The state of an unfinished replay to a service, as `orderctl events replay` has stored it.
    func replayState(of service: String) async throws -> String? {
        try await database.read { tx in
            try tx.queryOne(sql: "SELECT state FROM replays WHERE service = \(service)", as: String.self)
        }
    }

    /// - Parameter state: Nil after the replay has finished.
    func setReplayState(_ state: String?, of service: String) async throws {
        _ = try await database.write { tx in
            guard let state else { return try tx.execute(sql: "DELETE FROM replays WHERE service = \(service)") }
            return try tx.execute(
                sql: """
                    INSERT INTO replays (service, state) VALUES (\(service), \(state))
                    ON CONFLICT (service) DO UPDATE SET state = excluded.state
                    """
            )
        }
    }
}

extension EventLog.Entry {
    fileprivate init(row: Row) throws(DatabaseError) {
        event = try StoredEvent(row: row)
        state = try row.textIfPresent("unpublished") == nil ? .published : .pending
        orderStatus = try row.textIfPresent("order_status")
    }
}
