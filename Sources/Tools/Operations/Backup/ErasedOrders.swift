import BrokerNode
import ServiceKit
import SystemPackage

/// The ids of the erased orders, which must outlive the database that a restore replaces.
///
/// Until the restore is complete, they are in a table of their own, so that its repetition finds them. With SQLite, the
/// table is in a file beside the database. With PostgreSQL, it is in the same schema, because a container keeps no files.
struct ErasedOrders: Sendable {
    static let table = "restore_erased_orders"
    /// Precedes the id of an erased order in `pending_erasures`, if a restore has deleted the order. The next restore can
    /// bring it back from a later backup.
    static let deletedPrefix = "erased "

    private let orders: DatabaseSnapshot
    private let store: DatabaseSnapshot

    init(of orders: DatabaseSnapshot) {
        self.orders = orders
        guard case .sqlite(let path) = orders.location else {
            store = orders
            return
        }
        store = DatabaseSnapshot(
            service: orders.service,
            location: .sqlite(path: "\(path).erased"),
            timeout: orders.timeout
        )
    }

    /// Returns the ids, including those of an interrupted restore. A missing or damaged database has none, because it must not
    /// prevent its restore.
    func save() async throws -> Set<String> {
        let saved = try? await read(store) {
            try $0.query(sql: "SELECT id FROM \(unescaped: Self.table)", as: String.self)
        }
        let current = try? await read(orders, Self.ids)
        let ids = Set((saved ?? []) + (current ?? []))
        guard !ids.isEmpty else { return [] }
        try await write { tx in
            try tx.execute(sql: "CREATE TABLE IF NOT EXISTS \(unescaped: Self.table) (id TEXT PRIMARY KEY)")
            for id in ids {
                try tx.enqueue(sql: "INSERT INTO \(unescaped: Self.table) VALUES (\(id)) ON CONFLICT DO NOTHING")
            }
        }
        return ids
    }

    func removeSaved() async throws {
        switch store.location {
        case .sqlite(let path): for suffix in ["", "-wal", "-shm"] { try FilePath(path + suffix).removeIfPresent() }
        case .postgres: try await write { try $0.execute(sql: "DROP TABLE IF EXISTS \(unescaped: Self.table)") }
        }
    }

    private static func ids(in tx: Transaction) throws -> [String] {
        let stored = try tx.query(sql: "SELECT id FROM orders WHERE is_erased = 1", as: String.self)
        guard try tx.timeOfMigration("pending-erasures-1") != nil else { return stored }
        let deleted: SQLStatement = "SELECT order_id FROM pending_erasures WHERE order_id LIKE \(deletedPrefix + "%")"
        return try stored + tx.query(sql: deleted, as: String.self).map { String($0.dropFirst(deletedPrefix.count)) }
    }

    private func read(
        _ source: DatabaseSnapshot,
        _ body: @escaping @Sendable (Transaction) throws -> [String]
    ) async throws -> [String]? {
        guard try source.hasData() else { return nil }
        let database = try Database.open(source.location, migrations: [])
        defer { database.close() }
        return try await database.read(timeout: source.timeout, body)
    }

    private func write(_ body: @escaping @Sendable (Transaction) throws -> Void) async throws {
        let database = try Database.open(store.location, migrations: [])
        defer { database.close() }
        try await database.write(timeout: store.timeout, body)
    }
}
