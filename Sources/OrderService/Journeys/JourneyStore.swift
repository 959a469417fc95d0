import Metrics
import OrderEvents
import ServiceKit

/// Stores the outcomes that the services report for each order's events.
struct JourneyStore: Sendable {
    /// How many outcomes of a batch changed a journey, were known already, or belong to no order.
    struct Summary: Hashable, Sendable {
        var kept = 0
        var known = 0
        var foreign = 0
    }

    let database: Database

    private let kept: Counter
    private let known: Counter
    private let foreign: Counter

    init(_ database: Database, metrics: PrometheusRegistry) {
        self.database = database
        func counter(result: String) -> Counter {
            metrics.counter(
                "journey_outcomes_total",
                help: "Outcomes reported by services, by result.",
                labels: ["result": result]
            )
        }
        kept = counter(result: "kept")
        known = counter(result: "known")
        foreign = counter(result: "foreign")
    }

    // MARK: - Record

    /// Stores the outcomes of several messages with one read and one write. A repeated outcome changes nothing.
    @discardableResult
    func record(_ batches: [OutcomeBatch], in transaction: Transaction) throws -> Summary {
        var outcomes: [UUIDv7: [JobOutcomes.Report]] = [:]
        var withoutOrder: [JobOutcomes.Report] = []
        for batch in batches {
            for outcome in batch.outcomes {
                guard let order = outcome.subject.flatMap({ UUIDv7($0) }) else {
                    withoutOrder.append((batch.service, outcome))
                    continue
                }
                outcomes[order, default: []].append((batch.service, outcome))
            }
        }
        // In the order of the primary key, so that SQLite changes each page once.
        let orders: [UUIDv7] = outcomes.keys.sorted()
        let ids: [String] = orders.map(\.description)
        let events: [[String]] = zip(orders, ids)
            .flatMap { order, id in (outcomes[order] ?? []).map { [id, $0, $1.eventID] } }
        var journeys: [String: Journey] = try Self.journeys(of: ids, events: Array(Set(events)), in: transaction)
        var summary = Summary()
        var rows: [[any SQLConvertible]] = []
        for (order, id) in zip(orders, ids) {
            guard var journey = journeys.removeValue(forKey: id) else {
                withoutOrder += outcomes[order] ?? []
                continue
            }
            for (service, outcome) in outcomes[order] ?? [] {
                if journey.record(outcome, of: service) { summary.kept += 1 } else { summary.known += 1 }
            }
            for entry in journey.changes { rows.append(entry.row(of: id)) }
        }
        summary.foreign = withoutOrder.count
        try JobOutcomes.record(withoutOrder, in: transaction)
        try transaction.enqueueInsert(
            sql: """
                INSERT INTO journey (order_id, \(sql: JourneyEntry.columns)) \(rows: rows)
                ON CONFLICT (order_id, service, event_id, attempt, state) DO UPDATE SET
                    number = excluded.number, at_ms = excluded.at_ms, next_ms = excluded.next_ms, detail = excluded.detail
                """
        )
        transaction.onCommit { [self, summary] in
            kept.increment(by: summary.kept)
            known.increment(by: summary.known)
            foreign.increment(by: summary.foreign)
        }
        return summary
    }

    /// The journeys of those orders that exist, with only the entries that new outcomes can repeat. The time therefore
    /// does not depend on the length of a journey.
    ///
    /// - Parameter events: The order, the service and the event of each outcome.
    private static func journeys(
        of orders: [String],
        events: [[String]],
        in transaction: Transaction
    ) throws -> [String: Journey] {
        guard !orders.isEmpty else { return [:] }
        let last: SQLStatement = "SELECT MAX(number) FROM journey WHERE order_id = id"
        let entries: SQLStatement = "order_id = column1 AND service = column2 AND event_id = column3"
        // With a plain join, PostgreSQL would keep the plan that it made while the table was small.
        let join: SQLStatement =
            transaction.isPostgreSQL
            ? "LATERAL (SELECT * FROM journey WHERE \(sql: entries) OFFSET 0) AS found"
            : "journey WHERE \(sql: entries)"
        let rows: [[Row]] = try transaction.query(together: [
            "SELECT id, COALESCE((\(sql: last) AND number > 32), (\(sql: last)), 0) AS last FROM orders WHERE id \(in: orders)",
            "SELECT order_id, \(sql: JourneyEntry.columns) FROM (\(rows: events)) AS wanted CROSS JOIN \(sql: join)",
        ])
        var journeys: [String: Journey] = [:]
        for row in rows[0] { journeys[try row.text("id")] = Journey(lastNumber: try row.integer("last")) }
        for row in rows[1] { try journeys[row.text("order_id")]?.add(row) }
        return journeys
    }

    /// Adds an entry of the order service for each event, so that a journey also shows one that no worker handles.
    ///
    /// - Parameter uncounted: By the id of a payment, why it has added nothing to the sums.
    func recordArrival(of events: [StoredEvent], uncounted: [String: String], in transaction: Transaction) throws {
        let outcomes = events.filter { UUIDv7($0.subject) != nil }
            .map {
                Outcome(
                    eventID: $0.id,
                    eventType: $0.type,
                    subject: $0.subject,
                    state: .done,
                    attempt: 1,
                    at: $0.at,
                    detail: uncounted[$0.id].map { "Received, but not counted: \($0)" } ?? "Received"
                )
            }
        guard !outcomes.isEmpty else { return }
        try record([OutcomeBatch(service: "order-service", outcomes: outcomes)], in: transaction)
    }

    // MARK: - Read

    /// The entries of an order with a higher number, in the order of the numbers.
    static func entries(
        of order: String,
        after number: Int64,
        limit: Int,
        in transaction: Transaction
    ) throws -> [JourneyEntry] {
        let select: SQLStatement = """
            SELECT \(sql: JourneyEntry.columns) FROM journey WHERE order_id = \(order) AND number > \(number)
            ORDER BY number LIMIT \(limit)
            """
        return try transaction.query(sql: select).compactMap { try JourneyEntry($0) }
    }

    /// The journey of an order: at most 1,000 entries, far more than services and attempts.
    func entries(of order: String) async throws -> [JourneyEntry] {
        try await entries(of: [order])[order] ?? []
    }

    func entries(of orders: [String]) async throws -> [String: [JourneyEntry]] {
        try await database.read { transaction in
            try orders.reduce(into: [:]) {
                $0[$1] = try Self.entries(of: $1, after: 0, limit: 1_000, in: transaction)
            }
        }
    }

    /// Deletes entries if both they and their order are older than a time, oldest order first; returns how many.
    ///
    /// Old orders can have many newer entries. A read skips those, because new orders would wait for a write.
    ///
    /// - Parameter position: The id of the order at which the search begins. It advances for the next batch.
    func prune(before time: Timestamp, limit: Int, from position: inout String) async throws -> Int {
        let expired: SQLStatement =
            "at_ms < \(time) AND NOT \(sql: EventLog.outlasts(time)) ORDER BY order_id LIMIT \(limit)"
        let search: SQLStatement = """
            SELECT order_id FROM journey
            WHERE order_id >= \(position) AND order_id < \(UUIDv7(firstAt: time)) AND \(sql: expired)
            """
        let orders: [String] = try await database.read { try $0.query(sql: search, as: String.self) }
        guard let last = orders.last else {
            position = UUIDv7(firstAt: time).description
            return 0
        }
        position = last
        let key: SQLStatement = "order_id, service, event_id, attempt, state"
        return try await database.write { transaction in
            try transaction.execute(
                sql: """
                    DELETE FROM journey WHERE (\(sql: key)) IN (
                        SELECT \(sql: key) FROM journey WHERE order_id \(in: orders) AND \(sql: expired)
                    )
                    """
            )
        }
    }
}

extension JourneyStore {
    /// Ids of orders increase with time, so new entries are added near the end of the table, and the entries of old
    /// orders form a range.
    static let migrations = [
        Migration(
            "journey-1",
            sql: """
                CREATE TABLE journey (
                    order_id TEXT NOT NULL,
                    service TEXT NOT NULL,
                    event_id TEXT NOT NULL,
                    attempt BIGINT NOT NULL,
                    state TEXT NOT NULL,
                    number BIGINT NOT NULL,
                    event_type TEXT NOT NULL,
                    at_ms BIGINT NOT NULL,
                    next_ms BIGINT,
                    detail TEXT,
                    PRIMARY KEY (order_id, service, event_id, attempt, state)
                ) WITHOUT ROWID;
                """
        ),
        Migration(
            "journey-failures-1",
            sql: """
                CREATE INDEX journey_failures ON journey (order_id) WHERE state IN ('retrying', 'dead-lettered')
                """
        ),
    ]

    /// The index is partial, so that ordinary orders, which have fewer entries, cause no writes to it.
    static let longJourneys: Migration = Migration(
        "journey-numbers-1",
        sql: "CREATE INDEX journey_numbers ON journey (order_id, number) WHERE number > 32"
    )

    /// The condition for a row of `journey` whose event has this type, and was dead-lettered. Its first part selects the index.
    static func isDeadLetter(of type: String) -> SQLStatement {
        "state IN ('retrying', 'dead-lettered') AND state <> 'retrying' AND event_type = \(type)"
    }

    /// The condition for a row of `journey` whose event failed and has not been handled since.
    ///
    /// A later success with another id counts, because it can be an edited copy or a later timer, unless it belongs to another
    /// posted event. The tools have the same rule, and explain it, in `Journey.results(of:type:)`.
    static let isOpenFailure: SQLStatement = """
        state IN ('retrying', 'dead-lettered') AND NOT EXISTS (
            SELECT 1 FROM journey AS handled WHERE handled.order_id = journey.order_id
                AND handled.service = journey.service AND handled.event_type = journey.event_type
                AND handled.state IN ('done', 'rejected')
                AND (handled.event_id = journey.event_id OR handled.at_ms >= journey.at_ms AND NOT EXISTS (
                    SELECT 1 FROM journey AS posted WHERE posted.order_id = journey.order_id
                        AND posted.service = 'order-service' AND posted.event_type = journey.event_type
                        AND SUBSTR(posted.event_id, 1, 13) = SUBSTR(handled.event_id, 1, 13)
                        AND (posted.event_id = handled.event_id
                            OR SUBSTR(posted.event_id, 1, 13) <> SUBSTR(journey.event_id, 1, 13))
                ))
        )
        """
}
