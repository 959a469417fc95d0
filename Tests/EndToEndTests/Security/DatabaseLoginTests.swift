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
            try await TestBroker.current().host.forgetDatabases()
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

    @Test("a container without the logins of the services names the container backup", .broker)
    func wrongContainer() async throws {
        try await Terminals.run { shop in
            let service = try await shop.startReady("order-service")
            let worker = try await shop.startReady("notification-worker")
            try await shop.waitForOutcome("done", of: shop.order(), at: "notification")
            await worker.stop()
            let url = try #require(shop.databaseURL)
            var settings = ["ORDER_EVENTS_CONTAINER": "1", "DATABASE_URL": url]
            let permitted = try await shop.orderctl("backup", "saved", settings: settings)
            #expect(permitted.exit == .code(0), "\(permitted)")

            let role = try await TestPostgreSQL.shared().createRole()
            settings["DATABASE_URL"] = url.replacing(/\/\/[^@]*@/, with: "//\(role)@")
            let backup = try await shop.orderctl("backup", "refused", settings: settings)
            let cancel = try await shop.orderctl(
                "jobs",
                "cancel",
                "notification",
                "--type=order.created",
                "--since=1h",
                settings: settings
            )
            await service.stop()
            let restore = try await shop.orderctl("restore", "saved", "--force", settings: settings)
            #expect([backup.exit, cancel.exit, restore.exit] == [.code(78), .code(69), .code(78)])
            for (run, command) in [(backup, "backup"), (cancel, "jobs cancel"), (restore, "restore")] {
                #expect(run.error.contains("backup orderctl \(command)") && !run.error.contains("GRANT"), "\(run)")
            }
        }
    }

    @Test("the script of a second system on a server changes nothing, unless its roles have a suffix")
    func secondSystem() async throws {
        try await TestPostgreSQL.withServer { server in
            let folder = try TemporaryDirectory("two-systems")
            func prepare(_ database: TestPostgreSQL, _ flags: String...) async throws -> FinishedProgram {
                try await runScript(from: folder.text(of: database.name), on: database, flags: flags)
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

    @Test("the script of the same folder prepares a second, empty database")
    func sameFolder() async throws {
        try await withShop { shop, folder in
            let second = try await shop.createDatabase()
            let result = try await runScript(from: folder.text(of: "shop"), on: second)
            #expect(result.error == "")
            try await second.login(as: "inventory").query("CREATE TABLE inventory.stock (sku TEXT)")
        }
    }

    @Test("the script of another folder changes no password for a copy of the database, unless it is overridden")
    func copiedDatabase() async throws {
        try await withShop { shop, folder in
            let copy = try await shop.createDatabase(named: "copy", "TEMPLATE shop")
            let passwords = "SELECT rolname, rolpassword FROM pg_authid ORDER BY 1"
            let before = try await shop.query(passwords)
            let refused = try await runScript(from: folder.text(of: "other"), on: copy)
            let after = try await shop.query(passwords)
            let takeOver = "SET order_events.take_over = on"
            #expect(refused.error.contains(takeOver), "\(refused)")
            #expect(after == before)

            let forced = try await runScript(from: folder.text(of: "other"), on: copy, options: ["-c", takeOver])
            #expect(forced.error == "")
            let repeated = try await runScript(from: folder.text(of: "other"), on: copy)
            #expect(repeated.error == "")
        }
    }

    @Test("a folder that is created again from its logins.json is accepted beside a copy of the database")
    func sameSecrets() async throws {
        try await withShop { shop, folder in
            _ = try await shop.createDatabase(named: "copy", "TEMPLATE shop")
            try FileManager.default.removeItem(atPath: folder.text(of: "shop/postgresql"))
            let result = try await runScript(from: folder.text(of: "shop"), on: shop)
            #expect(result.error == "")
        }
    }

    @Test("a new folder replaces a lost one if the roles own nothing in another database")
    func lostFolder() async throws {
        try await withShop { shop, folder in
            let second = try await shop.createDatabase()
            for database in [shop, second] {
                let result = try await runScript(from: folder.text(of: "new"), on: database)
                #expect(result.error == "")
            }
        }
    }

    @Test("a role without an id must own its schema, and gets the id only while it owns nothing in another database")
    func roleWithoutID() async throws {
        try await withShop { shop, folder in
            let logins = folder.text(of: "shop")
            try await shop.query("COMMENT ON ROLE inventory IS NULL")
            _ = try await shop.createDatabase(named: "copy", "TEMPLATE shop")
            let empty = try await shop.createDatabase()
            let accepted = try await runScript(from: logins, on: shop)
            #expect(accepted.error == "")
            let refused = try await runScript(from: logins, on: empty)
            #expect(refused.error.contains("The role inventory owns objects"), "\(refused)")

            try await shop.query("DROP DATABASE copy")
            for database in [shop, empty] {
                let result = try await runScript(from: logins, on: database)
                #expect(result.error == "")
            }
        }
    }

    @Test("the script keeps an administrator's comment on a role")
    func administratorsComment() async throws {
        try await withShop { shop, folder in
            try await shop.query("COMMENT ON ROLE inventory IS 'Warehouse team'")
            let result = try await runScript(from: folder.text(of: "shop"), on: shop)
            let comment = try await shop.query("SELECT shobj_description('inventory'::regrole, 'pg_authid')")
            #expect(result.error == "")
            #expect(comment == "Warehouse team")
        }
    }

    @Test("a failed ALTER ROLE does not put the password into the server's log")
    func failedPasswordChange() async throws {
        try await TestPostgreSQL.withServer { server in
            let folder = try TemporaryDirectory("failed-password")
            let administrator = try await server.createRole("CREATEROLE")
            let shop = try await server.createDatabase(named: "shop", "OWNER \(administrator)")
            // Only a superuser can alter it.
            try await server.query("CREATE ROLE inventory SUPERUSER")
            _ = try await runScript(from: folder.text, on: shop.login(as: administrator))

            let logins = try BrokerLogins.read(folder.path.appending("operator/logins.json"))
            let password: String = try #require(logins?.password(of: "inventory"))
            let data = FilePath(try await server.query("SHOW data_directory"))
            let log = try String(contentsOfFile: data.removingLastComponent().appending("log").string, encoding: .utf8)
            #expect(log.contains("ERROR:  Cannot set the password of the role inventory"))
            #expect(!log.contains(password))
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

    /// Runs a server whose database `shop` has the logins of the subfolder `shop`.
    private func withShop(_ body: (TestPostgreSQL, TemporaryDirectory) async throws -> Void) async throws {
        try await TestPostgreSQL.withServer { server in
            let folder = try TemporaryDirectory("login-folders")
            let shop = try await server.createDatabase(named: "shop")
            let result = try await runScript(from: folder.text(of: "shop"), on: shop)
            try #require(result.error == "")
            try await body(shop, folder)
        }
    }

    /// Writes the logins with the `flags` of orderctl, and runs their script with the `options` of psql.
    private func runScript(
        from folder: String,
        on database: TestPostgreSQL,
        flags: [String] = [],
        options: [String] = []
    ) async throws -> FinishedProgram {
        let address = "127.0.0.1:\(database.port)/\(database.name)"
        let arguments: [String] = ["broker", "logins", "--into", folder, "--database", address] + flags
        let written = try await ProgramUnderTest.run("orderctl", arguments)
        try #require(written.exit == .code(0), "\(written.error)")
        let script = "\(folder)/postgresql/logins.sql"
        return try await ProgramUnderTest.run("/usr/bin/psql", options + ["-f", script, database.url])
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
