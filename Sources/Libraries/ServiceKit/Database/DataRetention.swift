package import Logging
internal import Metrics
package import OrderEvents
internal import ServiceLifecycle

/// Deletes the rows that are older than `data.retention`, by the time in their UUIDv7 ids. Rows with other ids stay.
///
/// Each batch advances the ``RetentionHorizon`` under the service's exclusive lock, so a handler in any instance finds
/// either a receipt or the horizon. Several instances may delete at the same time.
package struct DataRetention: Service {
    /// A table with a row per event or per order.
    package struct Table: Sendable {
        fileprivate let select: String
        fileprivate let deletes: [(table: String, column: String)]

        /// - Parameters:
        ///   - id: An indexed column that compares bytes; see `Migration.comparingBytes`.
        ///   - condition: Selects the rows that may be deleted.
        ///   - dependents: Tables whose rows are deleted in the same transaction, by their column `order_id`.
        package init(_ name: String, id: String, condition: String = "true", dependents: [String] = []) {
            select = """
                SELECT \(id) AS id FROM \(name)
                WHERE \(id) > $1 AND \(id) < $2 AND \(id) LIKE '________-____-7___-____-____________' AND \(condition)
                ORDER BY \(id) LIMIT \(DataRetention.batchSize)
                """
            deletes = [(name, id)] + dependents.map { ($0, "order_id") }
        }
    }

    private static let batchSize: Int = 500
    private static let timeout: Duration = .seconds(30)

    private let database: Database
    private let tables: [Table]
    private let period: Duration?
    private let metrics: PrometheusRegistry
    private let logger: Logger

    /// - Parameter period: Nil keeps everything.
    package init(_ database: Database, tables: [Table], period: Duration?, metrics: PrometheusRegistry, logger: Logger)
    {
        self.database = database
        self.tables = tables
        self.period = period
        self.metrics = metrics
        self.logger = logger
    }

    package func run() async throws {
        await RetentionLoop.run(deleting: "data", after: period, logger: logger) { time in
            metrics.counter("data_pruned_total", help: "Orders or rows deleted because of their age.")
                .increment(by: try await prune(before: time))
        }
    }

    /// Deletes the rows from before the time or the stored horizon, and returns their number without dependent rows.
    @discardableResult
    package func prune(before time: Timestamp) async throws -> Int {
        let stored = try await database.read(timeout: Self.timeout) { try RetentionHorizon(in: $0).time }
        var count = 0
        for table in tables { count += try await prune(table, before: max(time, stored ?? time)) }
        return count
    }

    private func prune(_ table: Table, before time: Timestamp) async throws -> Int {
        let (horizon, end) = (RetentionHorizon(time), UUIDv7(firstAt: time).description)
        var (last, count) = (UUIDv7(firstAt: Timestamp(milliseconds: 1)).description, 0)
        while true {
            let start = ContinuousClock.now
            let found = try await database.read(timeout: Self.timeout) { [last] transaction in
                try transaction.query(unsafeSQL: table.select, [.text(last), .text(end)]).map { try $0.text("id") }
            }
            let ids = found.filter(horizon.covers)
            if !ids.isEmpty {
                try await database.write(timeout: Self.timeout) { transaction in
                    try RetentionHorizon.advance(.data, past: ids, in: transaction)
                    for (name, column) in table.deletes {
                        try transaction.enqueue(
                            sql: "DELETE FROM \(unescaped: name) WHERE \(unescaped: column) \(in: ids)"
                        )
                    }
                }
            }
            count += ids.count
            guard found.count == Self.batchSize else { return count }
            last = found[found.count - 1]
            // Other writes get the lock for at least half of the time.
            try await Task.sleep(for: max(.now - start, .milliseconds(10)))
        }
    }
}

extension SettingsReader {
    /// Reads `data.retention`; nil keeps everything.
    package mutating func dataRetention() -> Duration? {
        retention("data.retention", default: nil, "how long orders, receipts and other rows per order are kept")
    }

    /// Reads a period from 1 hour to 10 years, or `off`.
    package mutating func retention(_ key: String, default days: Int?, _ help: String) -> Duration? {
        value(
            key,
            default: days.map { Duration.seconds($0 * 86_400) },
            shownAs: days.map { "\($0)d" } ?? "off",
            "\(help); off keeps all"
        ) { text throws(InvalidValue) in
            if text == "off" { return nil }
            guard let period = Duration(text: text) else {
                throw InvalidValue("must be a duration such as 12h or 30d, or off")
            }
            guard (Duration.seconds(3_600)...(.seconds(3_650 * 86_400))).contains(period) else {
                throw InvalidValue("must be from 1h to 3650d, or off")
            }
            return period
        }
    }
}
