package import Logging

extension Database {
    /// Opens the database of a program, or throws a ``StartError`` with the exit code and what to do.
    ///
    /// If the database is unavailable, it tries again for 10 s, because the disk may not be mounted yet.
    package static func openAtStart(
        _ location: DatabaseLocation,
        migrations: [Migration],
        lockTimeout: Duration = .seconds(5),
        connections: Int,
        logger: Logger
    ) async throws -> Database {
        let deadline = ContinuousClock.now + .seconds(10)
        var isFirstFailure = true
        while true {
            do throws(DatabaseError) {
                let database = try open(
                    location,
                    migrations,
                    lockTimeout: lockTimeout,
                    connections: connections,
                    logger: logger
                )
                logger.info("Database opened", metadata: ["database": "\(location)"])
                await database.warnIfNewer(than: migrations, logger)
                return database
            } catch {
                if error.isDueToMigration { throw StartError(error.exitCode, error.explanation) }
                guard error.exitCode == .unavailable, .now < deadline else {
                    throw StartError(
                        error.exitCode,
                        "database.url: \(location) cannot be used: \(error.explanation)"
                    )
                }
                if isFirstFailure {
                    logger.warning(
                        "The database is not available yet; retrying",
                        metadata: ["error": "\(error)"]
                    )
                }
                isFirstFailure = false
            }
            try await Task.sleep(for: .milliseconds(500))
        }
    }

    /// Only a warning, because old and new instances run together during an update.
    private func warnIfNewer(than migrations: [Migration], _ logger: Logger) async {
        let applied = try? await read(timeout: .seconds(5)) { transaction in
            try transaction.query(sql: "SELECT name FROM schema_migrations").map { try $0.text("name") }
        }
        let unknown = Set(applied ?? []).subtracting(migrations.map(\.name)).subtracting(Migration.formerNames)
        guard !unknown.isEmpty else { return }
        logger.warning(
            "The database is newer than this program, or belongs to another one: it has unknown migrations",
            metadata: ["migrations": "\(unknown.sorted().joined(separator: ", "))"]
        )
    }
}

extension DatabaseError: ExplainedError {
    /// The exit code of a program that cannot start because of this error.
    public var exitCode: ExitCode {
        switch kind {
        case .busy, .conflict, .full, .readOnly, .unavailable: .unavailable
        case .unsupported: .settings
        case .corrupt, .constraint, .outcomeUnknown, .closed, .misuse: .failure
        }
    }

    /// The message on standard error.
    public var explanation: String { remedy.map { "\(self); \($0)" } ?? description }

    fileprivate var isDueToMigration: Bool { operation == .migrate && (kind == .misuse || kind == .constraint) }

    private var remedy: String? {
        if isDueToMigration { return "correct the migration; nothing was changed" }
        return switch kind {
        case .busy, .conflict: "another process holds the lock: stop it"
        case .full: "free up space on its disk"
        case .readOnly, .unavailable: "check that the file is writable, or that the server is reachable"
        case .corrupt: "restore it from a backup; nothing was changed"
        // The detail says what to change.
        case .unsupported: nil
        case .constraint, .outcomeUnknown, .closed, .misuse: "start the program again"
        }
    }
}
