/// What the instances of a service share about one server: a row of their database, whose clock they all use.
struct ServerRecord: Equatable, Sendable {
    /// When the row was read.
    var time: Duration = .zero
    /// When the latest accepted call began. Its end would not show that the server still worked after a failure.
    var acceptedAt: Duration = .zero
    var failingSince: Duration?
    /// Hashes of the ids of up to three events that were refused since the last acceptance.
    var refused: [Int64] = []

    var isOutage: Bool { refused.count >= 3 }

    func hasAcceptance(since history: CallHistory) -> Bool {
        history.refusedAt.map { acceptedAt >= $0 } ?? false
    }

    mutating func accept(begun age: Duration) {
        (acceptedAt, failingSince, refused) = (max(acceptedAt, time - age), nil, [])
    }

    mutating func add(_ failure: CallFailure, of event: Int64, _ history: CallHistory) {
        guard failure.kind != .final, failure.kind == .unknownOutcome || !hasAcceptance(since: history) else { return }
        failingSince = failingSince ?? time
        if failure.kind != .busy, !isOutage, !refused.contains(event) { refused.append(event) }
    }
}

extension ServerRecord {
    static let migration: Migration = Migration(
        "shared-servers-1",
        sql: """
            CREATE TABLE shared_servers (
                name TEXT PRIMARY KEY,
                accepted_ms BIGINT NOT NULL,
                failing_ms BIGINT,
                refused TEXT NOT NULL
            ) WITHOUT ROWID
            """
    )

    init(of server: String, in transaction: Transaction) throws {
        let row = try transaction.queryOne(
            sql: """
                SELECT \(unescaped: transaction.currentTime), accepted_ms, failing_ms, refused
                FROM (SELECT 1) AS one LEFT JOIN shared_servers ON name = \(server)
                """,
            as: (Int64, Int64?, Int64?, String?).self
        )
        guard let (now, accepted, failing, events) = row else { return }
        time = .milliseconds(now)
        // A later time is from before the clock was set back.
        if let accepted, accepted <= now { acceptedAt = .milliseconds(accepted) }
        failingSince = failing.map { .milliseconds(min($0, now)) }
        refused = (events ?? "").split(separator: " ").compactMap { Int64($0) }
    }

    func save(as server: String, in transaction: Transaction) throws {
        let events: String = refused.map(\.description).joined(separator: " ")
        try transaction.enqueue(
            sql: """
                INSERT INTO shared_servers (name, accepted_ms, failing_ms, refused)
                VALUES (\(server), \(acceptedAt.milliseconds), \(failingSince?.milliseconds), \(events))
                ON CONFLICT (name) DO UPDATE SET
                    accepted_ms = excluded.accepted_ms, failing_ms = excluded.failing_ms, refused = excluded.refused
                """
        )
    }
}
