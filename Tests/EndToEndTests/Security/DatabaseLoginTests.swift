import BrokerNode
import Curl
import FoundationEssentials
import SystemPackage
import TestSupport
import Testing

@Suite("Logins of services on a PostgreSQL server", .serialized, .throttled, .postgreSQLOnly, .tags(.postgreSQL))
struct DatabaseLoginTests {
    @Test(
        "with an administrator's DATABASE_URL, `up` gives each service a login that cannot read the data of another",
        .broker
    )
    func up() async throws {
        let directory = try TemporaryDirectory("database-login")
        // Roles belong to the whole server, and their names contain that of the database.
        for name in ["database-login", "Second.Database"] {
            let url = try #require(try await TestDatabase.createDatabase(named: name))
            try await createTableAsAdministrator(at: url)
            for start in 1...2 {
                try await OrderSystem.run(environment: ["DATABASE_URL": url], in: directory) { system in
                    try await checkLogins(of: system, url, database: name, orders: start)
                }
            }
        }
    }

    private func checkLogins(of system: OrderSystem, _ url: String, database: String, orders: Int) async throws {
        let placed = try await system.place(#"{"user_id":1,"product_id":1,"quantity":1,"price":999.99}"#)
        #expect(placed.status == 201)
        let receipts = "SELECT COUNT(*) FROM inventory.event_receipts"
        try await eventually("the inventory worker has stored the order") {
            try await query(receipts, at: url) == "\(orders)"
        }
        let users = try await query(
            "SELECT DISTINCT usename FROM pg_stat_activity WHERE datname = '\(database)'",
            at: url
        )
        .split(separator: "\n")
        for service in ["analytics", "inventory", "notification", "order-service"] {
            #expect(users.count { $0.hasPrefix("\(service)_") } == 1, "\(users); \(system.up.transcript)")
        }
        let inventory = try #require(users.first { $0.hasPrefix("inventory_") })
        let own = url.replacing(/\/\/[^@]*@/, with: "//\(inventory)@")
        #expect(try await query(receipts, at: own) == "\(orders)")
        await #expect(throws: TestFailure.self) {
            try await query("SELECT COUNT(*) FROM notification.event_receipts", at: own)
        }
        // With a stolen login, a function can be created that an administrator could call by mistake.
        _ = try await query(
            """
            CREATE OR REPLACE FUNCTION inventory.format(TEXT, TEXT) RETURNS TEXT LANGUAGE plpgsql
            AS 'BEGIN RAISE EXCEPTION ''called''; END'
            """,
            at: own
        )
    }

    @Test("with the logins of compose.yaml, each service can create its tables, and cannot read those of another")
    func logins() async throws {
        let folder = try TemporaryDirectory("database-logins")
        let url = try #require(try await TestDatabase.createDatabase(named: folder.path.lastComponent?.string ?? ""))
        let address = try #require(url.split(separator: "@").last)
        try await createTableAsAdministrator(at: url)
        var passwords: Set<String> = []
        let sql = folder.text(of: "postgresql/logins.sql")
        // At each start.
        for _ in 0..<2 {
            let created = try await ProgramUnderTest.run(
                "orderctl",
                ["broker", "logins", "--into", folder.text, "--database", String(address)]
            )
            #expect(created.exit == .code(0), "\(created.error)")
            passwords.insert(try String(contentsOfFile: folder.text(of: "postgresql/password"), encoding: .utf8))
            let prepared = try await ProgramUnderTest.run("/usr/bin/psql", ["-v", "ON_ERROR_STOP=1", "-f", sql, url])
            #expect(prepared.exit == .code(0), "\(prepared.error)")
        }
        // The superuser's password does not change, and the operator's containers cannot read it.
        let secrets = try String(contentsOfFile: folder.text(of: "operator/logins.json"), encoding: .utf8)
        #expect(passwords.count == 1 && !passwords.contains { secrets.contains($0) })

        let entry = PackageLayout.configuration.appending("container").appending("entry").string
        let environment = [
            "RABBITMQ_URL_FILE": folder.text(of: "inventory/url"), "LOG_FORMAT": "json", "ADMIN_PORT": "0",
            "PATH": "\(PackageLayout.programs):/usr/bin:/bin",
        ]
        try await ProgramUnderTest.with(entry, ["inventory-worker"], environment: environment) { worker in
            _ = try await worker.line(containing: "Catalog loaded")
        }
        func read(as user: String) async throws -> FinishedProgram {
            let own = url.replacing("tests@", with: "\(user)@")
            return try await ProgramUnderTest.run("/usr/bin/psql", [own, "-c", "SELECT name FROM inventory.stock"])
        }
        #expect(try await read(as: "inventory").output.contains("Laptop"))
        #expect(try await read(as: "analytics").error.contains("permission denied for schema inventory"))
    }

    @Test("the script of a second system on a server changes nothing, unless its roles have a suffix")
    func secondSystem() async throws {
        try await TestPostgreSQL.withServer { server in
            let folder = try TemporaryDirectory("two-systems")
            func prepare(_ database: TestPostgreSQL, _ flags: String...) async throws -> FinishedProgram {
                let into = folder.text(of: database.name)
                let address = "127.0.0.1:\(database.port)/\(database.name)"
                let arguments = ["broker", "logins", "--into", into, "--database", address] + flags
                try #require(try await ProgramUnderTest.run("orderctl", arguments).exit == .code(0))
                return try await ProgramUnderTest.run(
                    "/usr/bin/psql",
                    ["-f", "\(into)/postgresql/logins.sql", database.url]
                )
            }
            let shop = try await server.createDatabase(named: "shop")
            let staging = try await server.createDatabase(named: "staging")
            let passwords = "SELECT rolname, rolpassword FROM pg_authid WHERE rolname NOT LIKE '%staging' ORDER BY 1"
            for _ in 1...2 { #expect(try await prepare(shop).error == "") }
            try await shop.login(as: "inventory").query("CREATE TABLE inventory.stock (sku TEXT)")
            let before = try await server.query(passwords)

            let refused = try await prepare(staging)
            try #require(refused.error.contains("--role-suffix"), "\(refused)")
            #expect(try await staging.query("SELECT to_regnamespace('analytics')") == "")
            for _ in 1...2 { #expect(try await prepare(staging, "--role-suffix", "staging").error == "") }
            #expect(try await server.query(passwords) == before)
            let url = try String(contentsOfFile: folder.text(of: "staging/inventory/database"), encoding: .utf8)
            #expect(url.hasPrefix("postgres://inventory_staging:"))
            try await staging.login(as: "inventory_staging").query("CREATE TABLE inventory.stock (sku TEXT)")
            await #expect(throws: TestFailure.self) {
                try await shop.login(as: "inventory_staging").query("SELECT * FROM inventory.stock")
            }
            // Clients other than psql can run it, too.
            try await shop.query(String(contentsOfFile: folder.text(of: "shop/postgresql/logins.sql"), encoding: .utf8))
        }
    }

    @Test("the script names the administrator's role, because CURRENT_USER as a grantee crashes some servers")
    func grantee() async throws {
        try await TestPostgreSQL.withServer { server in
            let folder = try TemporaryDirectory("grantee")
            let administrator = try await server.createRole("CREATEROLE")
            let shop = try await server.createDatabase(named: "shop", "OWNER \(administrator)")
            _ = try await ProgramUnderTest.run(
                "orderctl",
                ["broker", "logins", "--into", folder.text, "--database", "db/shop"]
            )
            let script = folder.text(of: "postgresql/logins.sql")
            #expect(try !String(contentsOfFile: script, encoding: .utf8).contains("TO CURRENT_USER"))
            let result = try await ProgramUnderTest.run(
                "/usr/bin/psql",
                ["-f", script, shop.login(as: administrator).url]
            )
            #expect(result.error == "", "\(result)")
            #expect(try await shop.query("SELECT pg_has_role('\(administrator)', 'inventory', 'MEMBER')") == "t")
        }
    }

    /// Like `orderctl database copy` with the administrator's login.
    private func createTableAsAdministrator(at url: String) async throws {
        _ = try await query(
            """
            CREATE SCHEMA inventory; CREATE TABLE inventory.schema_migrations (
                name TEXT PRIMARY KEY, applied_at TIMESTAMPTZ NOT NULL DEFAULT now()
            )
            """,
            at: url
        )
    }

    private func query(_ sql: String, at url: String) async throws -> String {
        try await TestPostgreSQL(url: url).query(sql)
    }
}
