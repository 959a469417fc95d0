import Logging

extension PostgreSQLSession {
    /// Runs the missing migrations in one transaction. If several processes start at the same time, the others wait.
    func migrate(_ migrations: [Migration]) throws(DatabaseError) {
        let usualTimeout = connection.responseTimeout
        defer { connection.responseTimeout = usualTimeout }
        do throws(DatabaseError) {
            // A long handler holds the lock of the service, so it is taken only for a missing migration.
            try begin(.none)
            let status = try SchemaStatus(of: self)
            try status.checkEncoding(logger)
            if status.exists { try status.require("USAGE", if: !status.mayUse) }
            // Without the permission to create anything, an existing schema can be used.
            let isComplete: Bool = try missing(migrations, status).isEmpty
            try commit()
            if status.hasMigrations, isComplete { return }

            try begin(.exclusive)
            // Copying a large table or creating an index on it can take hours.
            try connection.run("SET LOCAL statement_timeout = 0", during: .migrate)
            connection.responseTimeout = .seconds(86_400)
            let current = try SchemaStatus(of: self)
            let missing: [Migration] = try missing(migrations, current)
            if !missing.isEmpty || !current.hasMigrations { try apply(missing, current) }
            try commit()
        } catch {
            rollback()
            guard error.hasSQLState("42501") else { throw error }
            let remedy = "the login must own the tables of the schema \(schema), or be a member of their owner"
            throw DatabaseError(.unsupported, during: .migrate, "\(error.detail); \(remedy)")
        }
    }

    private func missing(_ migrations: [Migration], _ status: SchemaStatus) throws(DatabaseError) -> [Migration] {
        guard status.hasMigrations else { return migrations }
        let applied = Set(try query("SELECT name FROM schema_migrations", []).map(\.values))
        return migrations.filter { !applied.contains([.text($0.name)]) }
    }

    private func apply(_ migrations: [Migration], _ status: SchemaStatus) throws(DatabaseError) {
        try status.require("CREATE", if: !status.mayCreate)
        if !status.exists { try connection.run("CREATE SCHEMA \(status.schema)", during: .migrate) }
        try connection.run(
            """
            CREATE TABLE IF NOT EXISTS schema_migrations (
                name TEXT PRIMARY KEY,
                applied_at TIMESTAMPTZ NOT NULL DEFAULT now()
            )
            """,
            during: .migrate
        )
        for migration in migrations {
            do {
                try connection.run(migration.postgreSQL ?? PostgreSQLDialect.translate(migration.sql), during: .migrate)
            } catch {
                throw migration.failure(error)
            }
            _ = try execute("INSERT INTO schema_migrations (name) VALUES ($1)", [.text(migration.name)])
        }
        try connection.run(PostgreSQLDialect.advanceSequences, during: .migrate)
    }
}

/// What exists of a service's schema, and what the login may do with it. Names are quoted for SQL.
private struct SchemaStatus {
    let schema: String
    let exists: Bool
    let hasMigrations: Bool
    let mayUse: Bool
    /// Tables in the schema if it exists; otherwise the schema.
    let mayCreate: Bool
    private let database: String
    private let role: String
    private let encoding: String

    init(of session: PostgreSQLSession) throws(DatabaseError) {
        let sql = """
            SELECT quote_ident($1) AS schema, quote_ident(current_database()) AS database,
                quote_ident(current_user) AS role, current_setting('server_encoding') AS encoding,
                existing IS NOT NULL AS exists,
                EXISTS (SELECT FROM pg_class WHERE relnamespace = existing AND relname = 'schema_migrations') AS migrated,
                COALESCE(has_schema_privilege(existing, 'USAGE'), false) AS may_use,
                COALESCE(
                    has_schema_privilege(existing, 'CREATE'), has_database_privilege(current_database(), 'CREATE')
                ) AS may_create
            FROM (SELECT to_regnamespace(quote_ident($1))::oid AS existing) AS namespace
            """
        let row = try session.query(sql, [.text(session.schema)])[0]
        (schema, database, role) = (try row.text("schema"), try row.text("database"), try row.text("role"))
        encoding = try row.text("encoding")
        (exists, hasMigrations) = (try row.integer("exists") == 1, try row.integer("migrated") == 1)
        (mayUse, mayCreate) = (try row.integer("may_use") == 1, try row.integer("may_create") == 1)
    }

    func require(_ privilege: String, if isMissing: Bool) throws(DatabaseError) {
        guard isMissing else { return }
        let grant = exists ? "USAGE, CREATE ON SCHEMA \(schema)" : "CREATE ON DATABASE \(database)"
        let detail = "the login lacks the privilege \(privilege); as an administrator, run: GRANT \(grant) TO \(role)"
        throw DatabaseError(.unsupported, during: .migrate, detail)
    }

    /// Existing data must keep opening, so it causes only a warning. SQL_ASCII stores any bytes.
    func checkEncoding(_ logger: Logger) throws(DatabaseError) {
        guard encoding != "UTF8", encoding != "SQL_ASCII" else { return }
        let problem = "the database's encoding \(encoding) cannot store all text; create one with ENCODING 'UTF8'"
        guard hasMigrations else { throw DatabaseError(.unsupported, during: .migrate, problem) }
        logger.configurationWarning("database.url: \(problem)")
    }
}
