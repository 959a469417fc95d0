import ServiceLifecycle

/// Closes the database after everything that uses it has stopped.
package struct DatabaseService: Service {
    let database: Database

    package init(database: Database) {
        self.database = database
    }

    package func run() async throws {
        try? await gracefulShutdown()
        database.close()
    }
}

extension Database {
    /// For `/health/ready`: whether the database can be read.
    func health() async -> HealthCheck {
        do {
            _ = try await read { try $0.queryOne(sql: "SELECT 1 AS one") }
            return .ok
        } catch {
            return .failing("\(error)")
        }
    }
}
