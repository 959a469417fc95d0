import FoundationEssentials
import OrderEvents
import RabbitMQ

extension Migration {
    /// The table that `WorkerSetup.requireSharedDatabase()` needs.
    public static let databaseID: Migration = Migration(
        "database-id-1",
        sql: "CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL)"
    )
}

extension WorkerSetup {
    /// Prevents this worker from taking events if the running workers of its service use another database.
    ///
    /// It then logs the reason, and until it is started again, it is not ready, and its routes return `421`. The broker
    /// compares a random id that is stored in the database, so a copy of a database counts as the same one. It needs
    /// `Migration.databaseID`.
    ///
    /// - Throws: `DatabaseError` if the id cannot be read or stored.
    public func requireSharedDatabase() async throws {
        let select: @Sendable (Transaction) throws -> String? = {
            try $0.queryOne(sql: "SELECT id FROM database_id", as: String.self)
        }
        var id: String? = try await database.read(timeout: .seconds(10), select)
        // The id is random, because a file's path or inode number can change while the database stays the same.
        if id == nil {
            id = try await database.write(timeout: .seconds(30)) { tx in
                try tx.execute(sql: "INSERT INTO database_id VALUES (1, \(UUIDv7.next())) ON CONFLICT DO NOTHING")
                return try select(tx)
            }
        }
        let conflict: String =
            "the running \(service) workers use another database than \(database.location.fullDescription). "
            + "On one machine, start all workers in the same folder, or set the same DATABASE_URL; on several, use "
            + "PostgreSQL. For a separate system, use another virtual host in RABBITMQ_URL"
        databaseID = id.map { SharedValue($0, name: "\(service).database", conflict: conflict) }
    }
}

extension DatabaseLocation {
    /// With the absolute path and the host, because the default path is the same in every folder and on every machine.
    package var fullDescription: String {
        guard case .sqlite(let path) = self else { return description }
        return "sqlite:\(URL(filePath: path).absoluteURL.standardized.path) on \(ProcessInfo.processInfo.hostName)"
    }
}
