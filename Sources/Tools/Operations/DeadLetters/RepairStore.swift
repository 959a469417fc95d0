package import OrderEvents
import RabbitMQ
package import ServiceKit

/// Replays with their progress, discarded messages, and a log of the operators' actions.
///
/// The setting `dashboard.database` selects the database. The ids are UUIDv7, so they contain the time.
package struct RepairStore: Sendable {
    /// How long discarded messages are kept.
    static let retention = Duration.seconds(7 * 86_400)

    package struct Replay: Sendable, Hashable {
        package enum State: String, Sendable, SQLConvertible {
            /// Performed by the dashboard.
            case running
            /// Performed by `orderctl dead-letters replay`.
            case foreground
            case finished, stopped
        }

        package let id: String
        package let service: String
        package let cause: String
        /// Messages per second.
        let rate: Int
        package let user: String
        package var state: State
        /// The progress, or why it stopped.
        package var note: String

        /// The time of the request, which is in the id. All of its messages had failed by then.
        var requestedAt: Timestamp { UUIDv7(id)?.timestamp ?? Timestamp(milliseconds: 0) }

        package init(
            _ service: String,
            id: String = UUIDv7.next().description,
            cause: String,
            rate: Int,
            by user: String,
            state: State = .running,
            note: String = "waiting to start"
        ) {
            (self.id, self.service, self.cause, self.rate) = (id, service, cause, rate)
            (self.user, self.state, self.note) = (user, state, note)
        }
    }

    package struct ReplayMessage: Sendable, Hashable {
        let key: String
        let orderID: String?
        /// The time of the last failure before the replay, which is also in the order's journey.
        let failedAt: String
        var isDone = false

        /// Differs after each failure, so that a message that has failed again is not replayed again.
        var identity: String { "\(key) \(failedAt)" }

        /// Whether the dead letter is a new failure of this message, and not an equal one that still awaits its replay.
        func hasFailedAgain(as letter: DeadLetter, in replay: Replay) -> Bool {
            guard key == letter.key else { return false }
            if failedAt < letter.lastFailedAt ?? "" { return true }
            // If a dead letter has no time, the header `replay-id` of its replayed copy is the time of sending.
            guard failedAt.isEmpty, let sentAt = letter.message.properties.headers[EventHeaders.replayID]?.integer
            else { return false }
            return sentAt > replay.requestedAt.milliseconds
        }
    }

    package struct Discarded: Sendable {
        package let id: String
        package let service: String
        package let message: MessageDetails
    }

    package struct Action: Sendable {
        package let at: Timestamp
        package let user: String
        package let text: String
    }

    package static let migrations = [
        Migration(
            "repairs-1",
            sql: """
                CREATE TABLE replays (
                    id TEXT PRIMARY KEY,
                    service TEXT NOT NULL,
                    cause TEXT NOT NULL,
                    rate BIGINT NOT NULL,
                    user_name TEXT NOT NULL,
                    state TEXT NOT NULL,
                    note TEXT NOT NULL
                ) WITHOUT ROWID;
                CREATE TABLE replay_messages (
                    replay_id TEXT NOT NULL,
                    number BIGINT NOT NULL,
                    message_key TEXT NOT NULL,
                    order_id TEXT,
                    failed_at TEXT NOT NULL,
                    is_done BIGINT NOT NULL,
                    PRIMARY KEY (replay_id, number)
                ) WITHOUT ROWID;
                CREATE TABLE discarded_messages (
                    id TEXT PRIMARY KEY,
                    service TEXT NOT NULL,
                    message TEXT NOT NULL
                ) WITHOUT ROWID;
                CREATE TABLE actions (
                    id TEXT PRIMARY KEY,
                    user_name TEXT NOT NULL,
                    text TEXT NOT NULL
                ) WITHOUT ROWID;
                """
        ),
        .comparingBytes("repairs-2", in: ["replays", "discarded_messages", "actions"]),
        historyMigration,
    ]

    let database: Database

    package init(_ location: DatabaseLocation) throws(DatabaseError) {
        // Discarded messages contain personal data.
        location.restrictToOwner()
        database = try Database.open(location, migrations: Self.migrations)
    }

    package func close() {
        database.close()
    }

    // MARK: - Replays

    package func add(_ replay: Replay, _ messages: [ReplayMessage]) async throws {
        try await database.write { tx in
            try tx.execute(
                sql: """
                    INSERT INTO replays (id, service, cause, rate, user_name, state, note)
                    VALUES (\(replay.id), \(replay.service), \(replay.cause), \(replay.rate), \(replay.user),
                        \(replay.state), \(replay.note))
                    """
            )
            for (number, message) in messages.enumerated() {
                try tx.enqueue(
                    sql: """
                        INSERT INTO replay_messages (replay_id, number, message_key, order_id, failed_at, is_done)
                        VALUES (\(replay.id), \(number), \(message.key), \(message.orderID), \(message.failedAt), 0)
                        """
                )
            }
            let count = counted(messages.count, "message")
            try Self.record(replay.user, "started a replay of \(count) to \(replay.service): \(replay.cause)", in: tx)
        }
    }

    /// The newest replays, newest first.
    package func replays(limit: Int = 5) async throws -> [Replay] {
        try await database.read { try $0.query(sql: "SELECT * FROM replays ORDER BY id DESC LIMIT \(limit)") }
            .map { try Replay(row: $0) }
    }

    /// The oldest replay to a service that the dashboard has to perform, or is performing.
    func nextReplay(of service: String) async throws -> (Replay, [ReplayMessage])? {
        try await database.read(timeout: .seconds(30)) { tx in
            let running: SQLStatement =
                "SELECT * FROM replays WHERE state = 'running' AND service = \(service) ORDER BY id LIMIT 1"
            guard let replay = try tx.queryOne(sql: running).map({ try Replay(row: $0) }) else { return nil }
            let rows = try tx.query(sql: "SELECT * FROM replay_messages WHERE replay_id = \(replay.id) ORDER BY number")
            return (replay, try rows.map { try ReplayMessage(row: $0) })
        }
    }

    func servicesWithReplays() async throws -> [String] {
        try await database.read(timeout: .seconds(10)) {
            try $0.query(sql: "SELECT DISTINCT service FROM replays WHERE state = 'running'", as: String.self)
        }
    }

    /// Whether the replay is still running: an operator may have stopped it.
    func isRunning(_ replay: Replay) async throws -> Bool {
        try await database.read {
            try !$0.query(sql: "SELECT id FROM replays WHERE \(sql: Self.active(replay.id))").isEmpty
        }
    }

    func recordProgress(of replay: Replay, done numbers: [Int] = [], note: String) async throws {
        try await database.write { tx in
            for number in numbers {
                try tx.enqueue(
                    sql: "UPDATE replay_messages SET is_done = 1 WHERE replay_id = \(replay.id) AND number = \(number)"
                )
            }
            // If the replay has ended, its note contains the reason and must remain.
            try tx.execute(sql: "UPDATE replays SET note = \(note) WHERE \(sql: Self.active(replay.id))")
        }
    }

    package func end(_ id: String, _ state: Replay.State, note: String) async throws {
        try await database.write { tx in
            try tx.enqueue(sql: "UPDATE replays SET state = \(state), note = \(note) WHERE \(sql: Self.active(id))")
        }
    }

    private static func active(_ id: String) -> SQLStatement { "id = \(id) AND state IN ('running', 'foreground')" }

    // MARK: - Discarded messages and actions

    /// Stores messages before they are deleted from their queue.
    ///
    /// An interrupted discard leaves rows for messages that are still in the queue. So each message replaces one equal row.
    func keep(_ letters: [DeadLetter], of service: String, discardedBy user: String) async throws {
        let messages: [String] = try letters.map { try $0.copyForRestore(at: service).snakeCaseJSON() }
        let replaced: [String] = try await idsOfRows(equalTo: messages, of: service)
        let rows = messages.map { (id: UUIDv7.next().description, message: $0) }
        try await database.write(timeout: .seconds(60)) { tx in
            for id in replaced { try tx.enqueue(sql: "DELETE FROM discarded_messages WHERE id = \(id)") }
            for (id, message) in rows {
                try tx.enqueue(sql: "INSERT INTO discarded_messages VALUES (\(id), \(service), \(message))")
            }
            try Self.record(user, "discarded \(counted(letters.count, "dead letter")) of \(service)", in: tx)
        }
    }

    /// At most one row per message, because messages without an id can be equal.
    private func idsOfRows(equalTo messages: [String], of service: String) async throws -> [String] {
        var unmatched = CountedTexts(messages)
        var ids: [String] = []
        var last = ""
        while true {
            let rows = try await database.read(timeout: .seconds(60)) { [last] in
                try $0.query(
                    sql: """
                        SELECT id, message FROM discarded_messages WHERE id > \(last) AND service = \(service)
                        ORDER BY id LIMIT 100
                        """,
                    as: (String, String).self
                )
            }
            guard let newest = rows.last else { return ids }
            for (id, message) in rows where unmatched.remove(message) { ids.append(id) }
            last = newest.0
        }
    }

    /// The smallest id that is kept.
    static var oldestID: SQLValue {
        let oldest = Timestamp(milliseconds: Timestamp.now.milliseconds - retention.milliseconds)
        return .text(UUIDv7(firstAt: oldest).description)
    }

    /// The newest discarded messages, newest first.
    package func discarded(of service: String? = nil, id: String? = nil, limit: Int) async throws -> [Discarded] {
        try await database.read { tx in
            try tx.query(
                unsafeSQL: """
                    SELECT * FROM discarded_messages WHERE id >= $3 AND ($1 = '' OR service = $1) AND ($4 = '' OR id = $4)
                    ORDER BY id DESC LIMIT $2
                    """,
                [.text(service ?? ""), .integer(Int64(clamping: limit)), Self.oldestID, .text(id ?? "")]
            )
            .compactMap { row in
                guard let message = try? MessageDetails(snakeCaseJSON: Array(row.text("message").utf8)) else {
                    return nil
                }
                return Discarded(id: try row.text("id"), service: try row.text("service"), message: message)
            }
        }
    }

    func forget(_ message: Discarded, restoredBy user: String) async throws {
        try await database.write { tx in
            try tx.execute(sql: "DELETE FROM discarded_messages WHERE id = \(message.id)")
            try Self.record(user, "restored a dead letter of \(message.service)", in: tx)
        }
    }

    /// Returns the time of the action.
    @discardableResult
    package func record(_ user: String, _ text: String) async throws -> Timestamp {
        try await database.write { try Self.record(user, text, in: $0) }
    }

    /// The newest actions, newest first.
    package func actions() async throws -> [Action] {
        try await database.read { tx in
            try tx.query(sql: "SELECT * FROM actions ORDER BY id DESC LIMIT 20")
                .map { row in
                    Action(
                        at: try UUIDv7(row.text("id"))?.timestamp ?? .now,
                        user: try row.text("user_name"),
                        text: try row.text("text")
                    )
                }
        }
    }

    @discardableResult
    private static func record(_ user: String, _ text: String, in tx: Transaction) throws -> Timestamp {
        let id: UUIDv7 = .next()
        try tx.execute(sql: "INSERT INTO actions (id, user_name, text) VALUES (\(id), \(user), \(text))")
        return id.timestamp
    }
}

extension RepairStore.Replay {
    fileprivate init(row: Row) throws(DatabaseError) {
        self.init(
            try row.text("service"),
            id: try row.text("id"),
            cause: try row.text("cause"),
            rate: Int(try row.integer("rate")),
            by: try row.text("user_name"),
            state: State(rawValue: try row.text("state")) ?? .stopped,
            note: try row.text("note")
        )
    }
}

extension RepairStore.ReplayMessage {
    package init(_ letter: DeadLetter) {
        self.init(key: letter.key, orderID: letter.orderID, failedAt: letter.lastFailedAt ?? "")
    }

    fileprivate init(row: Row) throws(DatabaseError) {
        self.init(
            key: try row.text("message_key"),
            orderID: try row.textIfPresent("order_id"),
            failedAt: try row.text("failed_at"),
            isDone: try row.integer("is_done") == 1
        )
    }
}
