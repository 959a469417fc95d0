import ServiceKit

/// Reads or changes a pause in the service's database, for a service that has no worker to ask.
struct StoredPause: Sendable {
    let service: String
    let location: SystemLocation

    /// - Throws: ``CommandError`` if the pause is unknown.
    func read() async throws -> ServicePause? {
        let result: Result<ServicePause?, any Error>? = await withTimeout(.seconds(2)) {
            do {
                return .success(
                    try await withDatabase(for: "services") { try await ServicePause.read(of: service, in: $0) }
                )
            } catch {
                return .failure(error)
            }
        }
        guard let result else { throw CommandError.unavailable("The database of \(service) does not respond.") }
        return try result.get()
    }

    func apply(_ change: ServicePause.Change) async throws -> ServicePause? {
        try await withDatabase(for: command(for: change)) { try await ServicePause.apply(change, to: service, in: $0) }
    }

    private func command(for change: ServicePause.Change) -> String {
        guard case .pause(let milliseconds, let reason) = change else { return "resume \(service)" }
        return "pause \(service)" + (milliseconds.map { " --for \(Duration.milliseconds($0).text)" } ?? "")
            + (reason.map { " --reason=\($0.shellQuoted)" } ?? "")
    }

    /// - Parameter command: The arguments of `orderctl` with which a container that has the login can do the same.
    private func withDatabase(
        for command: String,
        _ body: (Database) async throws -> ServicePause?
    ) async throws -> ServicePause? {
        let system = try SystemData(directory: location.namedDirectory)
        let place: DatabaseLocation = try system.database(of: service)
        let elsewhere = "If its database is elsewhere, name it in \(SystemData.variable(of: service))."
        do {
            let existing = try await BlockingExecutor.run {
                try Database.openExisting(place, lockTimeout: ServicePause.timeout)
            }
            guard let database = existing else {
                throw CommandError.unavailable("No worker of \(service) has created \(place). \(elsewhere)")
            }
            defer { database.close() }
            let select: SQLStatement = "SELECT 1 FROM schema_migrations WHERE name = \(ServicePause.migration.name)"
            guard try await database.read(timeout: .seconds(5), { try $0.queryOne(sql: select) != nil }) else {
                throw CommandError.negativeResult(
                    "\(service) is not paused, and cannot be, because only workers of an earlier release have used \(place). "
                        + "To stop its jobs, stop or upgrade its workers."
                )
            }
            return try await body(database)
        } catch let error as DatabaseError {
            let advice: String? = try? await BlockingExecutor.run {
                try system.adviceOnContainer(toOpen: service, for: command)
            }
            throw CommandError.unavailable(advice ?? "Cannot use \(place): \(error). \(elsewhere)")
        }
    }
}
