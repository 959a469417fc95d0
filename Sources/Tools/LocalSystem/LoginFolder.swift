import BrokerNode
import FoundationEssentials
import ServiceKit
package import SystemPackage

/// The logins for a system that `orderctl up` does not start, such as the one in `compose.yaml`. Each user has a
/// folder, so that each container gets its own login only.
package struct LoginFolder {
    /// Precedes the folder's id in the comment of a PostgreSQL role.
    private static let commentPrefix: String = "order-events logins "

    let path: FilePath
    /// Host and port at which programs reach the broker; for a cluster, several, separated by commas.
    let address: String
    /// Host, port and name of the PostgreSQL database of all services.
    let database: String?
    /// Follows the name of each PostgreSQL role, after an underscore.
    let roleSuffix: String?

    package init(path: FilePath, address: String, database: String? = nil, roleSuffix: String? = nil) {
        self.path = path
        self.address = address
        self.database = database
        self.roleSuffix = roleSuffix
    }

    /// Writes all files and returns the users. The containers run as other users, so the files are readable by
    /// everyone.
    package func write(configuration: FilePath, services: [String], publishers: [String] = []) throws -> [String] {
        var definitions = try BrokerDefinitions(inFolder: configuration.appending("rabbitmq"))
        for service in services { definitions.add(worker: service) }
        for service in publishers { definitions.permitPublishing(by: service) }
        let own = path.appending(BrokerLogins.operatorName)
        let logins = try BrokerLogins.loadOrCreate(in: own.appending("logins.json"), for: definitions.users)
        let users = definitions.users.sorted()
        for user in users {
            guard let password = logins.password(of: user) else { continue }
            let urls: [String] = address.split(separator: /\s*,\s*/).map { "amqp://\(user):\(password)@\($0)" }
            try put(urls.joined(separator: ",") + "\n", "url", in: path.appending(user))
            try put(logins.operatorKeyEntry, "keys", in: path.appending(user))
        }
        try put(logins.operatorKey, "key", in: own)
        if let database { try writeDatabaseLogins(logins, of: users, at: database) }
        try put(
            String(decoding: definitions.rendered(with: logins), as: UTF8.self),
            "definitions.json",
            in: path.appending("broker")
        )
        return users
    }

    private func writeDatabaseLogins(_ logins: BrokerLogins, of users: [String], at database: String) throws {
        let server = path.appending("postgresql")
        let id: String = try loadOrCreateID(in: server, for: logins)
        var passwords: String = ""
        var checks: String = ""
        var changes: String = ""
        for (index, user) in users.enumerated() {
            guard let password = logins.password(of: user) else { continue }
            let role: String = roleSuffix.map { "\(user)_\($0)" } ?? user
            try put("postgres://\(role):\(password)@\(database)\n", "database", in: path.appending(user))
            let schema = user == BrokerLogins.operatorName ? "dashboard" : user
            passwords += "SET LOCAL order_events.password_\(index) = '\(password)';\n"
            checks += Self.check(role: role, schema: schema, id: id)
            changes += """
                \(Database.ownershipScript(for: schema, owner: "'\(role)'", keepsAccess: false));
                BEGIN
                    EXECUTE format('ALTER ROLE "\(role)" LOGIN PASSWORD %L', current_setting('order_events.password_\(index)'));
                EXCEPTION WHEN OTHERS OR query_canceled THEN
                    -- The context of the original error contains the password, and the server would log it.
                    RAISE EXCEPTION 'Cannot set the password of the role \(role): %', SQLERRM USING ERRCODE = SQLSTATE;
                END;
                \(Self.mark(role: role, id: id))

                """
        }
        // Runs at each start, so that services that were added later get a login, too. psql continues after an error, so
        // one statement has all checks and changes. The server logs it if it fails, so it must not contain the passwords.
        let script: String = """
            SET client_min_messages = warning;
            BEGIN;
            \(passwords)DO $all$
            DECLARE
                take_over BOOLEAN := coalesce(nullif(current_setting('order_events.take_over', true), ''), 'off');
                role_id OID;
                role_comment TEXT;
                other_database TEXT;
            BEGIN
            \(checks)\(changes)END
            $all$;
            COMMIT;

            """
        try put(script, "logins.sql", in: server)
        // The superuser's password. The server reads it only when it creates the database.
        if !FileManager.default.fileExists(atPath: server.appending("password").string) {
            try put(BrokerLogins.secret(), "password", in: server)
        }
    }

    /// A folder that is created again from its `logins.json` gets the same id. The file keeps the id when the secrets change.
    private func loadOrCreateID(in folder: FilePath, for logins: BrokerLogins) throws -> String {
        let file: String = folder.appending("id").string
        if !FileManager.default.fileExists(atPath: file) {
            try put(Hex.text(Digest.sha256(Array("folder \(logins.operatorKey)".utf8))), "id", in: folder)
        }
        return try String(contentsOfFile: file, encoding: .utf8).filter { !$0.isWhitespace }
    }

    /// Statements that fail if the role belongs to another system. Roles are shared by all databases of a server, so a
    /// new password would lock that system out, and would give this one its tables.
    ///
    /// A copy of a database has the same owners, so the owner of the schema counts only if the role has no folder's id.
    private static func check(role: String, schema: String, id: String) -> String {
        """
        \(lookUp(role: role))
        IF other_database IS NOT NULL AND NOT take_over AND role_comment <> '\(commentPrefix)\(id)' AND (
            role_comment LIKE '\(commentPrefix)%'
            OR NOT EXISTS (SELECT FROM pg_namespace WHERE nspname = '\(schema)' AND nspowner = role_id)
        ) THEN
            RAISE EXCEPTION 'The role \(role) owns objects in the database %, so it may belong to another system. Nothing was changed. Run orderctl broker logins again with a --role-suffix of its own, such as --role-suffix staging.', other_database
                USING HINT = 'To take over the roles, run psql with -c "SET order_events.take_over = on" before -f. This locks out programs that use the passwords of another folder.';
        END IF;

        """
    }

    /// Statements that store the folder's id in the role's comment, unless the role may belong to another system, or an
    /// administrator has written the comment.
    private static func mark(role: String, id: String) -> String {
        """
        \(lookUp(role: role))
        IF take_over OR (other_database IS NULL AND (role_comment = '' OR role_comment LIKE '\(commentPrefix)%')) THEN
            COMMENT ON ROLE "\(role)" IS '\(commentPrefix)\(id)';
        END IF;
        """
    }

    /// Statements that set the script's variables for a role, which need not exist.
    private static func lookUp(role: String) -> String {
        """
        role_id := (SELECT oid FROM pg_roles WHERE rolname = '\(role)');
        role_comment := coalesce(shobj_description(role_id, 'pg_authid'::name), '');
        other_database := (SELECT min(datname) FROM pg_shdepend JOIN pg_database ON pg_database.oid = dbid
            WHERE refobjid = role_id AND deptype = 'o' AND datname <> current_database());
        """
    }

    private func put(_ text: String, _ name: String, in folder: FilePath) throws {
        try FileManager.default.createDirectory(atPath: folder.string, withIntermediateDirectories: true)
        try Data(text.utf8).write(to: URL(filePath: folder.appending(name).string), options: .atomic)
    }
}
