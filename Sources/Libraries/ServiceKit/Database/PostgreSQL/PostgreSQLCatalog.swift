/// The schemas of a PostgreSQL database, for backups. Unlike `Database.open`, reading creates nothing.
///
/// Each call opens a connection and blocks its thread.
package struct PostgreSQLCatalog {
    private let url: String

    package init(url: String) {
        self.url = url
    }

    /// The URL for the command line of a client program, and the password, which is still percent-encoded.
    package var separatingPassword: (url: String, password: String?) { PostgreSQLURL(url).separatingPassword }

    /// For example 17.
    package func majorVersion() throws(DatabaseError) -> Int {
        Int(try query("SELECT current_setting('server_version_num')::bigint AS number")[0].integer("number") / 10_000)
    }

    /// The schemas in which a worker has created its tables, also those that the login may not use.
    package func workerSchemas() throws -> [String] {
        try query("SELECT nspname::text AS name FROM \(Self.tables) AND relname = 'event_receipts'")
            .map { try $0.text("name") }
    }

    /// Whether the schema has a table besides those of the migrations and of the database's id.
    func hasTables(in schema: String) throws(DatabaseError) -> Bool {
        let sql =
            "SELECT 1 FROM \(Self.tables) AND nspname = $1 AND relname NOT IN ('schema_migrations', 'database_id')"
        return try !query(sql, schema).isEmpty
    }

    /// Whether the schema exists, and the login may not use it.
    package func deniesAccess(to schema: String) throws(DatabaseError) -> Bool {
        try !query("SELECT 1 FROM pg_namespace WHERE nspname = $1 AND NOT has_schema_privilege(oid, 'USAGE')", schema)
            .isEmpty
    }

    /// Whether the login may create tables in the schema, or the schema if it does not exist.
    package func mayCreateTables(in schema: String) throws(DatabaseError) -> Bool {
        let sql = """
            SELECT COALESCE(
                has_schema_privilege(to_regnamespace(quote_ident($1)), 'CREATE'),
                has_database_privilege(current_database(), 'CREATE')
            ) AS may
            """
        return try query(sql, schema)[0].integer("may") == 1
    }

    /// Creates the schema, or drops its tables except one. The schema stays, because a service's login cannot create it.
    ///
    /// - Returns: The owner of the schema, if the login can act as that role.
    package func clear(_ schema: String, keeping table: String = "") throws -> String? {
        let session = PostgreSQLSession(url: url, schema: "pg_catalog", lockTimeout: .seconds(10))
        defer { session.connection.close() }
        try session.begin(.none)
        let statements = """
            SELECT format('CREATE SCHEMA %I', $1::text) AS sql WHERE to_regnamespace(quote_ident($1)) IS NULL
            UNION ALL
            SELECT format('DROP TABLE IF EXISTS %I.%I CASCADE', nspname, relname) FROM \(Self.tables) AND nspname = $1
                AND relname <> $2
            """
        for row in try session.query(statements, [.text(schema), .text(table)]) {
            try session.connection.run(row.text("sql"), during: .statement)
        }
        let owner = try session.query(
            """
            SELECT pg_get_userbyid(nspowner)::text AS name FROM pg_namespace
            WHERE nspname = $1 AND pg_has_role(nspowner, 'USAGE')
            """,
            [.text(schema)]
        )
        try session.commit()
        return try owner.first?.text("name")
    }

    private static let tables: String =
        "pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace WHERE relkind IN ('r', 'p')"

    private func query(_ sql: String, _ arguments: String...) throws(DatabaseError) -> [Row] {
        let session = PostgreSQLSession(url: url, schema: "pg_catalog", lockTimeout: .seconds(10))
        defer { session.connection.close() }
        try session.beginReading()
        return try session.query(sql, arguments.map { .text($0) })
    }
}
