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
                let isMigrating: Bool = error.kind == .busy && error.operation != .open
                let reason: String = isMigrating ? error.explainingLock(storing: "a new migration") : error.explanation
                guard error.exitCode == .unavailable, .now < deadline else {
                    throw StartError(error.exitCode, "database.url: \(location) cannot be used: \(reason)")
                }
                if isFirstFailure {
                    logger.warning("The database is not available yet; retrying", metadata: ["error": "\(reason)"])
                }
                isFirstFailure = false
            }
            try await Task.sleep(for: .milliseconds(500))
        }
    }

    /// Runs a step of a program's start, and adds the remedy if it fails because of the lock or a privilege.
    ///
    /// - Parameter change: What the step may have to store, for the error message.
    package func runAtStart<Value>(storing change: String, _ step: () async throws -> Value) async throws -> Value {
        do {
            return try await step()
        } catch let error as DatabaseError where error.kind == .busy {
            throw StartError(error.exitCode, error.explainingLock(storing: change))
        } catch let error as DatabaseError where error.hasSQLState("42501") {
            // The server's message names only the first table, and no privilege.
            guard let remedy = await missingGrants() else { throw error }
            throw StartError(error.exitCode, "\(error); \(remedy)")
        }
    }

    /// Says which privileges a PostgreSQL login needs; nil if it lacks none, or if that is unknown.
    package func missingGrants() async -> String? {
        let grants: [String]? = try? await read(timeout: .seconds(10)) {
            try $0.query(sql: Self.selectGrants, as: String.self)
        }
        guard let grants, !grants.isEmpty else { return nil }
        return "the login lacks privileges; as the owner of the tables, run: \(grants.joined(separator: " "))"
    }

    private static let selectGrants: SQLStatement = """
        SELECT format('GRANT %s ON %I.%I TO %I;', string_agg(privilege, ', '), current_schema(), relname, current_user)
        FROM pg_class, unnest(ARRAY['SELECT', 'INSERT', 'UPDATE', 'DELETE']) AS privilege
        WHERE relnamespace = to_regnamespace(quote_ident(current_schema())) AND relkind = 'r'
            AND relname <> 'schema_migrations' AND NOT has_table_privilege(pg_class.oid, privilege)
        GROUP BY relname ORDER BY relname
        """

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

    fileprivate func explainingLock(storing change: String) -> String {
        "\(self); \(change) must be stored before this program is ready, and another process holds the lock, such as a "
            + "worker with a backlog or a long job: start it again later, or stop that process"
    }

    private var remedy: String? {
        // The table exists, but its migration is not recorded.
        if isDueToMigration, hasSQLState("42P07") {
            return
                "nothing was changed. If you have restored an older backup with pg_restore, first drop all tables of the "
                + "schema, and restore it again (see \"Restore inventory alone\" in Backup.md). Otherwise, correct the migration"
        }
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
