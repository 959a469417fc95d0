package import OrderEvents

/// The part of `orderctl jobs cancel` that uses the database of a service. A worker runs it, or else the command itself.
///
/// Workers skip an event that has a receipt, so a canceled job needs no other state.
package struct JobCancellation: Sendable {
    /// Selects timers by their id, or else by their type, subject and the time at which they are due.
    package struct Selection: Codable, Sendable {
        package var id: String?
        package var type: String?
        package var subject: String?
        package var since: Timestamp?
        package var until: Timestamp?

        package init(id: String) {
            self.id = id
        }

        package init(type: String, subject: String?, since: Timestamp?, until: Timestamp?) {
            self.type = type
            self.subject = subject
            self.since = since
            self.until = until
        }
    }

    package struct Timer: Codable, Sendable {
        package let id: String
        package let type: String
        package let subject: String
        package let isRepeating: Bool
        package let due: Timestamp
    }

    /// What the service has for a selection.
    package struct Candidates: Codable, Sendable {
        /// At most one more than ``maxJobs``.
        package let timers: [Timer]
        /// Nil if the database is from a release that does not store them.
        package let handledTypes: [String]?
        /// The types with a handler of `onExternalWithoutReceipt`. Only a worker knows them.
        package var typesWithoutReceipts: [String]?
    }

    package struct Request: Codable, Sendable {
        let ids: [String]
        let isDryRun: Bool

        /// - Parameter ids: At most ``batchSize``.
        package init(ids: [String], isDryRun: Bool) {
            self.ids = ids
            self.isDryRun = isDryRun
        }
    }

    /// What the receipts show about one job after a request.
    package enum Receipt: String, Codable, Sendable {
        case absent, canceled, done, rejected
        /// `data.retention` may have deleted it.
        case expired
    }

    package static let result: HandlerResult = .rejected(detail)
    package static let detail: String = "Canceled by an operator"
    package static let maxJobs: Int = 100_000
    /// Handlers wait for each transaction.
    package static let batchSize: Int = 500
    package static let timeout: Duration = .seconds(30)

    private let database: Database
    /// The database of an earlier release lacks some tables.
    private let migrations: Set<String>

    /// Nil if the database does not have today's table of receipts.
    package init?(_ database: Database) async throws {
        self.database = database
        migrations = try await database.read(timeout: Self.timeout) {
            Set(try $0.query(sql: "SELECT name FROM schema_migrations", as: String.self))
        }
        guard migrations.contains("event-receipts-2") else { return nil }
    }

    private var hasTimers: Bool { migrations.contains(Timers.migrations[0].name) }

    package func candidates(_ selection: Selection) async throws -> Candidates {
        try await database.read(timeout: Self.timeout) { tx in
            let types: [String]? =
                migrations.contains(Subscriptions.migration.name)
                ? try tx.query(sql: "SELECT type FROM event_subscriptions", as: String.self) : nil
            return Candidates(timers: hasTimers ? try Self.timers(selection, in: tx) : [], handledTypes: types)
        }
    }

    private static func timers(_ selection: Selection, in tx: Transaction) throws -> [Timer] {
        var conditions: [SQLStatement] = [selection.id.map { "id = \($0)" } ?? "type = \(selection.type)"]
        if let subject = selection.subject { conditions.append("subject IN (\(subject), LOWER(\(subject)))") }
        if let since = selection.since { conditions.append("due_ms >= \(since)") }
        if let until = selection.until { conditions.append("due_ms <= \(until)") }
        let select: SQLStatement = """
            SELECT id, type, subject, key, due_ms FROM event_timers WHERE \(sql: conditions.joined(separator: " AND "))
            ORDER BY due_ms LIMIT \(maxJobs + 1)
            """
        return try tx.query(sql: select, as: (String, String, String, String, Timestamp).self)
            .map { Timer(id: $0, type: $1, subject: $2, isRepeating: $3.hasPrefix(RepeatingTimer.keyPrefix), due: $4) }
    }

    /// Cancels the jobs without a receipt, and returns one element per id.
    ///
    /// It takes the exclusive lock. Otherwise, on PostgreSQL, the receipt of a running handler could violate the key.
    package func perform(_ request: Request) async throws -> [Receipt] {
        let ids: [String] = request.ids
        guard !request.isDryRun else {
            return try await database.read(timeout: Self.timeout) { try receipts(of: ids, in: $0) }
        }
        return try await database.write(timeout: Self.timeout) { tx in
            let receipts: [Receipt] = try self.receipts(of: ids, in: tx)
            let open: [String] = zip(ids, receipts).filter { $1 == .absent }.map(\.0)
            for id in open { try EventReceipts.insert(id, Self.result, mayExist: true, in: tx) }
            if hasTimers { try tx.enqueue(sql: "DELETE FROM event_timers WHERE id \(in: open)") }
            return receipts.map { $0 == .absent ? .canceled : $0 }
        }
    }

    private func receipts(of ids: [String], in tx: Transaction) throws -> [Receipt] {
        let results: [ExactText: HandlerResult] = try EventReceipts.results(of: ids, in: tx)
        let horizon: RetentionHorizon =
            migrations.contains(RetentionHorizon.migration.name) ? try RetentionHorizon(in: tx) : RetentionHorizon(nil)
        return ids.map { id in
            switch results[id] {
            case nil: horizon.covers(id) ? .expired : .absent
            case Self.result?: .canceled
            case .rejected?: .rejected
            default: .done
            }
        }
    }
}
