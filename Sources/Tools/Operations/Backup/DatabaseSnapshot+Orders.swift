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
