import FoundationEssentials
import ServiceKit

extension Database {
    /// Opens the database of a worker, and creates and migrates nothing. Nil if no worker has created it. It blocks its thread.
    static func openExisting(_ location: DatabaseLocation, lockTimeout: Duration) throws -> Database? {
        let exists: Bool =
            switch location {
            case .sqlite(let path):
                FileManager.default.fileExists(atPath: path)
                    && (try? SQLiteFile(path).text(selectedBy: "SELECT MIN(name) FROM schema_migrations")) != nil
            case .postgres(let url, let schema): try PostgreSQLCatalog(url: url).workerSchemas().contains(schema)
            }
        return exists ? try open(location, migrations: [], lockTimeout: lockTimeout) : nil
    }
}
