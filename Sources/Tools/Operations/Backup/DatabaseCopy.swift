package import ServiceKit

/// Copies all tables in batches. Each batch is one transaction, and the rows are read in the order of their keys, so the
/// number of rows in the copy is the position at which an interrupted copy continues.
package struct DatabaseCopy {
    private static let maxBatchSize: Int64 = 5_000
    /// An order can have a megabyte, so tables with large rows are read in smaller batches.
    private static let maxBatchBytes: Int64 = 64 << 20
    private static let duplicateTable = "42P07"

    private struct CopiedTable {
        var name: String
        var columns: [String]
        var key: [String]
        var batchSize: Int
    }

    private let source: Database
    private let target: Database
    private let tables: [CopiedTable]
    private let remedy: String

    package init(from source: Database, to location: DatabaseLocation, schema: String) async throws {
        self.source = source
        let (statements, tables) = try await source.read { transaction in
            let objects = try transaction.query(
                sql: """
                    SELECT type, name, sql FROM sqlite_master
                    WHERE type IN ('table', 'index') AND sql IS NOT NULL AND name <> 'schema_migrations'
                        AND name NOT GLOB 'sqlite_*'
                    ORDER BY type DESC, name
                    """
            )
            let tables = try objects.filter { try $0.text("type") == "table" }
                .map { row in
                    let name = try row.text("name")
                    let columns = try transaction.query(
                        unsafeSQL: "SELECT name, pk FROM pragma_table_info($1)",
                        [.text(name)]
                    )
                    let key = try columns.filter { try $0.integer("pk") > 0 }.map { try "\"\($0.text("name"))\"" }
                    let names = try columns.map { try "\"\($0.text("name"))\"" }
                    return CopiedTable(
                        name: name,
                        columns: names,
                        key: key.isEmpty ? ["rowid"] : key,
                        batchSize: try Self.batchSize(of: name, columns: names, in: transaction)
                    )
                }
            return (try objects.map { try $0.text("sql") }.joined(separator: ";\n"), tables)
        }
        self.tables = tables
        remedy = """
            If the service has stored new data in PostgreSQL, keep that data and do not copy again. Otherwise, run \
            DROP SCHEMA "\(schema)" CASCADE, then repeat this command.
            """
        // A start that the broker has refused leaves the id of a new database. If it stays, the next step reports why.
        if case .postgres(let url, _) = location, try !location.hasData() {
            _ = try? PostgreSQLCatalog(url: url).clear(schema)
        }
        do throws(DatabaseError) {
            let sql = "\(statements);\n\(Migration.byteOrder(of: tables.map(\.name)))"
            target = try Database.open(location, migrations: [Migration(Migration.copyName, sql: sql)])
        } catch {
            guard error.hasSQLState(Self.duplicateTable) else { throw error }
            throw CommandError.negativeResult("The service already has tables in \(location). \(remedy)")
        }
    }

    private static func batchSize(of table: String, columns: [String], in transaction: Transaction) throws -> Int {
        let size = columns.map { "COALESCE(LENGTH(\($0)), 0)" }.joined(separator: " + ")
        let row = try transaction.queryOne(unsafeSQL: "SELECT COALESCE(MAX(\(size)), 0) AS size FROM \"\(table)\"")
        let largest = try row?.integer("size") ?? 0
        return Int(min(maxBatchSize, maxBatchBytes / (largest + 1) + 1))
    }

    /// Copies the missing rows and compares all rows. A finished copy is only compared, because it may be in use.
    ///
    /// - Returns: The rows and the checksum of each table.
    package func run() async throws -> [(name: String, rows: Int, checksum: String)] {
        // The names of the migrations are copied last. Until then, the service cannot start with the copy.
        let isFinished = try await target.read { try $0.query(sql: "SELECT name FROM schema_migrations").count > 1 }
        var result: [(String, Int, String)] = []
        for table in tables {
            let rows = try await isFinished ? count(table, in: target) : copy(table)
            let expected = try await sourceChecksum(of: table)
            guard try await targetChecksum(of: table) == expected else {
                throw CommandError.negativeResult(
                    "The rows of \(table.name) differ: one of the databases has changed since the copy began. \(remedy)"
                )
            }
            result.append((table.name, rows, String(expected, radix: 16)))
        }
        let migrations = try await source.read { try $0.query(sql: "SELECT name FROM schema_migrations").map(\.values) }
        try await target.write { transaction in
            guard !isFinished else { return }
            try transaction.execute(unsafeSQL: PostgreSQLDialect.advanceSequences)
            for migration in migrations {
                try transaction.execute(unsafeSQL: "INSERT INTO schema_migrations (name) VALUES ($1)", migration)
            }
        }
        source.close()
        target.close()
        return result
    }

    private func copy(_ table: CopiedTable) async throws -> Int {
        let total = try await count(table, in: source)
        var done = try await count(table, in: target)
        var progress = Progress("rows of \(table.name)", total: total)
        let columns = table.columns.joined(separator: ", ")
        let insert = "INSERT INTO \"\(table.name)\" (\(columns)) VALUES \(placeholders(table.columns.indices))"
        var last = done > 0 ? try await key(of: table, number: done) : nil
        while done < total {
            let rows = try await rows(of: table, after: last)
            // A running service may have deleted rows since they were counted.
            if rows.isEmpty { break }
            try await target.write { transaction in
                for row in rows { try transaction.enqueue(unsafeSQL: insert, Array(row.prefix(table.columns.count))) }
            }
            done += rows.count
            last = rows.last.map { Array($0.dropFirst(table.columns.count)) }
            progress.advance(to: done)
        }
        return done
    }

    private func count(_ table: CopiedTable, in database: Database) async throws -> Int {
        try await database.read { transaction in
            Int(
                try transaction.queryOne(unsafeSQL: "SELECT COUNT(*) AS count FROM \"\(table.name)\"")?.integer("count")
                    ?? 0
            )
        }
    }

    /// The key of a row in the source, counted from 1.
    private func key(of table: CopiedTable, number: Int) async throws -> [SQLValue]? {
        let key = table.key.joined(separator: ", ")
        return try await source.read { transaction in
            try transaction.queryOne(
                unsafeSQL: "SELECT \(key) FROM \"\(table.name)\" ORDER BY \(key) LIMIT 1 OFFSET $1",
                [.integer(Int64(number - 1))]
            )?
            .values
        }
    }

    /// The next rows of the source, each followed by its key.
    private func rows(of table: CopiedTable, after last: [SQLValue]?) async throws -> [[SQLValue]] {
        let key = table.key.joined(separator: ", ")
        let condition = last == nil ? "" : "WHERE (\(key)) > \(placeholders(table.key.indices))"
        return try await source.read { transaction in
            try transaction.query(
                unsafeSQL: """
                    SELECT \((table.columns + table.key).joined(separator: ", ")) FROM "\(table.name)"
                    \(condition) ORDER BY \(key) LIMIT \(table.batchSize)
                    """,
                last ?? []
            )
            .map(\.values)
        }
    }

    private func sourceChecksum(of table: CopiedTable) async throws -> UInt64 {
        var (sum, last) = (UInt64(0), [SQLValue]?.none)
        while true {
            let rows = try await rows(of: table, after: last)
            guard let final = rows.last else { return sum }
            for row in rows { sum &+= Self.hash(row.prefix(table.columns.count)) }
            last = Array(final.dropFirst(table.columns.count))
        }
    }

    /// Reads the table in the order of its blocks, because the collation of PostgreSQL's keys can differ from SQLite's.
    private func targetChecksum(of table: CopiedTable) async throws -> UInt64 {
        let columns = table.columns.joined(separator: ", ")
        let blocks = try await target.read { transaction in
            try transaction.queryOne(
                unsafeSQL: "SELECT pg_relation_size($1::regclass) / current_setting('block_size')::bigint AS blocks",
                [.text("\"\(table.name)\"")]
            )?
            .integer("blocks") ?? 0
        }
        var sum = UInt64(0)
        // A block has about 50 rows, because large values are stored outside of it.
        let step = max(1, table.batchSize / 50)
        for block in stride(from: 0, to: Int(blocks), by: step) {
            let rows = try await target.read { transaction in
                try transaction.query(
                    unsafeSQL: """
                        SELECT \(columns) FROM "\(table.name)"
                        WHERE ctid >= '(\(block),0)'::tid AND ctid < '(\(block + step),0)'::tid
                        """
                )
            }
            for row in rows { sum &+= Self.hash(row.values[...]) }
        }
        return sum
    }

    /// The checksum of a table is the sum of these, so it does not depend on the order of the rows.
    private static func hash(_ values: ArraySlice<SQLValue>) -> UInt64 {
        Digest.sha256(Array("\(Array(values))".utf8)).prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
    }
}
