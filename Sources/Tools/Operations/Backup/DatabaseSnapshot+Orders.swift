import OrderEvents
import ServiceKit
import SystemPackage

/// For the database of the order service.
extension DatabaseSnapshot {
    /// The number of stored orders that are newer than the last one in the backup. Ids increase with time.
    func countOrders(newerThan folder: BackupFolder) async throws -> Int {
        guard try hasData() else { return 0 }
        let last = try await lastOrder(in: folder.path.appending(file).string)
        let database = try Database.open(location, migrations: [])
        defer { database.close() }
        return try await database.read(timeout: timeout) {
            try $0.queryOne(sql: "SELECT COUNT(*) FROM orders WHERE id > \(last)", as: Int.self) ?? 0
        }
    }

    /// The number of events by type that the backup lacks, including delayed ones. It leaves out those that follow from
    /// a new order.
    ///
    /// The time alone does not decide: events arrive during the backup, and a delayed one is logged when it is due.
    func countEvents(newerThan folder: BackupFolder, startedAt start: Timestamp) async throws -> [String: Int] {
        guard try hasData() else { return [:] }
        let saved = Set(try await eventIDs(in: folder.path.appending(file).string, since: start))
        let database = try Database.open(location, migrations: [])
        defer { database.close() }
        let derived = [Order.Created.eventType, Order.Reserved.eventType, Order.Rejected.eventType]
        let events = try await database.read(timeout: timeout) { tx in
            var select: SQLStatement =
                "SELECT id, type FROM events WHERE at_ms >= \(start) AND NOT (type \(in: derived))"
            if try tx.timeOfMigration(Self.delayedEventsMigration) != nil {
                select = "\(sql: select) UNION SELECT id, type FROM event_timers WHERE due_ms IS NOT NULL"
            }
            return try tx.query(sql: select, as: (String, String).self)
        }
        return events.filter { !saved.contains($0.0) }.reduce(into: [:]) { $0[$1.1, default: 0] += 1 }
    }

    private static let delayedEventsMigration = "delayed-events-1"

    /// The ids of the delayed events in the file, and of the logged ones since a time.
    private func eventIDs(in file: String, since start: Timestamp) async throws -> [String] {
        guard case .postgres(_, let schema) = location else {
            let backup = SQLiteFile(file)
            var select = "SELECT id FROM events WHERE at_ms >= \(start.milliseconds)"
            if try backup.text(selectedBy: "SELECT name FROM sqlite_master WHERE name = 'event_timers'") != nil {
                select += " UNION SELECT id FROM event_timers"
            }
            return try backup.rows(selectedBy: select).flatMap(\.self)
        }
        // A row of `events` begins with the id and the time. A line has 100 ids, because only 100,000 lines are kept.
        let ids = try await run(
            #"""
            start=$1; shift
            pg_restore --data-only --table=events --table=event_timers --file=- "$@" |
            LC_ALL=C awk -F '\t' -v start="$start" '
                /^COPY / { isDelayed = /event_timers/ }
                NF > 1 && (isDelayed || $2 >= start) { printf "%s%s", $1, ++count % 100 ? "\t" : "\n" }
                END { print "" }'
            """#,
            ["\(start.milliseconds)", "--schema=\(schema)", file],
            failing: "Cannot read \(file)"
        )
        return ids.split { $0 == "\t" || $0 == "\n" }.map(String.init)
    }

    /// Empty if the file has no orders.
    private func lastOrder(in file: String) async throws -> String {
        guard case .postgres(_, let schema) = location else {
            return try SQLiteFile(file).text(selectedBy: "SELECT MAX(id) FROM orders") ?? ""
        }
        // The id is the first column of each row.
        return try await run(
            #"""
            pg_restore --data-only --table=orders --file=- "$@" |
            LC_ALL=C awk -F '\t' 'NF > 1 && $1 > last { last = $1 } END { print last }'
            """#,
            ["--schema=\(schema)", file],
            failing: "Cannot read \(file)"
        )
    }
}
