extension Database {
    /// Creates a PostgreSQL login that can use only the schema of one service, and checks that it works. Blocks its
    /// thread.
    ///
    /// Several systems can use one database: each has a login of its own, whose name depends on the password. The
    /// schema and its tables belong to a role that all logins of the service share.
    ///
    /// - Parameter url: The database, with the login of an administrator.
    /// - Returns: The URL with the new login, or nil if the login in `url` may not create others.
    package static func createLogin(
        of service: String,
        password: String,
        at url: String
    ) throws(DatabaseError) -> String? {
        // Services can create functions in their schemas, which an administrator must not call.
        guard case .postgres(let url, let schema) = try DatabaseLocation.parse(url, schema: "pg_catalog") else {
            return nil
        }
        let session = PostgreSQLSession(url: url, schema: schema, lockTimeout: .seconds(5))
        let connection = session.connection
        defer { connection.close() }
        try session.begin(.exclusive)
        let roles = "SELECT 1 AS one FROM pg_roles WHERE rolname = current_user AND"
        guard try !session.query("\(roles) (rolsuper OR rolcreaterole)", []).isEmpty else { return nil }
        guard !connection.isPooled else {
            throw DatabaseError(
                .unsupported,
                during: .open,
                "the server is behind a pooler, which has its own list of logins"
            )
        }
        let login = "\(service)_\(Hex.text(Digest.sha256(Array(password.utf8)).prefix(4)))"
        let owner = "left('\(service)_' || current_database(), 63)"
        try connection.run(ownershipScript(for: service, owner: owner, keepsAccess: true), during: .open)
        try connection.run(
            """
            DO $do$
            DECLARE owner TEXT := \(owner);
            BEGIN
                IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = '\(login)') THEN
                    CREATE ROLE "\(login)" LOGIN PASSWORD '\(try connection.hash(password, of: login))';
                END IF;
                EXECUTE format('GRANT %I TO "\(login)"', owner);
                EXECUTE format('ALTER ROLE "\(login)" IN DATABASE %I SET role = %I', current_database(), owner);
            END
            $do$
            """,
            during: .open
        )
        try session.commit()

        let own = PostgreSQLURL(url).replacingLogin(with: login, password: password)
        let check = PostgreSQLSession(url: own, schema: service, lockTimeout: .seconds(5))
        defer { check.connection.close() }
        do throws(DatabaseError) {
            try check.beginReading()
        } catch {
            throw DatabaseError(.unsupported, during: .open, error.detail)
        }
        return own
    }

    /// A repeatable statement that creates a role and a schema, and gives the schema and its tables to the role.
    ///
    /// - Parameters:
    ///   - owner: A SQL expression for the name of the role.
    ///   - keepsAccess: Whether the former owners of the tables become members of the role.
    package static func ownershipScript(for schema: String, owner: String, keepsAccess: Bool) -> String {
        """
        DO $do$
        DECLARE
            owner TEXT := \(owner);
            relation RECORD;
        BEGIN
            IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = owner) THEN
                EXECUTE format('CREATE ROLE %I', owner);
                -- Only a member can give tables to the role. The keyword CURRENT_USER crashes some Supabase servers.
                EXECUTE format('GRANT %I TO %I', owner, current_user);
            END IF;
            IF to_regnamespace('"\(schema)"') IS NULL THEN CREATE SCHEMA "\(schema)"; END IF;
            EXECUTE format('GRANT ALL ON SCHEMA "\(schema)" TO %I', owner);
            -- pg_restore restores grants last. Before that, only a superuser can give tables to a role that does
            -- not own their schema.
            BEGIN
                EXECUTE format('ALTER SCHEMA "\(schema)" OWNER TO %I', owner);
            EXCEPTION WHEN insufficient_privilege THEN NULL;
            END;
            -- Tables that were created with another login, for example by `orderctl database copy`.
            FOR relation IN SELECT oid::regclass AS name, relowner::regrole AS owner FROM pg_class
                WHERE relnamespace = '"\(schema)"'::regnamespace AND relkind IN ('r', 'p')
                    AND relowner <> quote_ident(owner)::regrole
            LOOP
                IF \(keepsAccess) THEN EXECUTE format('GRANT %I TO %s', owner, relation.owner); END IF;
                EXECUTE format('ALTER TABLE %s OWNER TO %I', relation.name, owner);
            END LOOP;
        END
        $do$
        """
    }
}
