import ServiceKit

/// Runs a `JobCancellation` through a worker of the service. If none can do that, it opens the service's database itself,
/// because an operator first stops the workers, and a job can also be crashing them.
final class ServiceReceipts {
    private let service: String
    private let client: ServiceClient
    /// Whether a worker in Swift has announced the service.
    private let isRegistered: Bool
    private var direct: (database: Database, cancellation: JobCancellation)?

    /// Nil while a worker is used.
    var databaseLocation: DatabaseLocation? { direct?.database.location }

    init(of service: String, isRegistered: Bool, _ client: ServiceClient) {
        self.service = service
        self.isRegistered = isRegistered
        self.client = client
    }

    deinit { direct?.database.close() }

    func candidates(_ selection: JobCancellation.Selection) async throws -> JobCancellation.Candidates {
        if direct == nil, await client.respondingWorker(of: service) == nil { try await open() }
        return try await askWorker {
            try await client.candidates(selection, at: service)
        } otherwise: {
            try await $0.candidates(selection)
        }
    }

    /// Returns one element per id. It is safe to repeat a request whose outcome is unknown.
    func perform(_ ids: [String], isDryRun: Bool) async throws -> [JobCancellation.Receipt] {
        let request = JobCancellation.Request(ids: ids, isDryRun: isDryRun)
        return try await askWorker {
            try await client.perform(request, at: service)
        } otherwise: {
            try await $0.perform(request)
        }
    }

    private func askWorker<Value>(
        _ request: () async throws -> Value,
        otherwise run: (JobCancellation) async throws -> Value
    ) async throws -> Value {
        var failure: CommandError?
        if direct == nil {
            do {
                return try await request()
            } catch let error as CommandError {
                failure = error
            }
        }
        let cancellation: JobCancellation = try await open(after: failure)
        do {
            return try await run(cancellation)
        } catch let error as DatabaseError {
            throw CommandError.unavailable("Cannot use the database of \(service): \(error)")
        }
    }

    /// It creates and migrates nothing.
    ///
    /// - Parameter failure: That of the request to a worker.
    @discardableResult
    private func open(after failure: CommandError? = nil) async throws -> JobCancellation {
        if let direct { return direct.cancellation }
        let system = try SystemData(directory: client.location.namedDirectory)
        let location: DatabaseLocation = try system.database(of: service)
        var problem: String = "\(location) does not have today's table of receipts"
        do {
            if let database = try Database.openExisting(location, lockTimeout: JobCancellation.timeout) {
                if let cancellation = try await JobCancellation(database) {
                    direct = (database, cancellation)
                    return cancellation
                }
                database.close()
            }
        } catch let error as DatabaseError {
            if isRegistered, let advice = try? system.adviceOnContainer(toOpen: service, for: "jobs cancel …") {
                throw CommandError.unavailable("No worker of \(service) can cancel jobs. \(advice)")
            }
            problem = "\(location) cannot be opened (\(error))"
        }
        let remedy: String = "If its database is elsewhere, name it in \(SystemData.variable(of: service))."
        guard isRegistered else {
            throw CommandError.negativeResult(
                "Jobs of \(service) cannot be canceled, because it keeps no receipts that are known, like an AMQP "
                    + "consumer: no worker has registered it, and \(problem). \(remedy)"
            )
        }
        let reason: String = failure.map { "\nThe request to a worker failed: \($0)" } ?? ""
        throw CommandError.unavailable("No worker of \(service) can cancel jobs, and \(problem). \(remedy)\(reason)")
    }
}
