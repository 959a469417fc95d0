import BrokerNode
import Curl
import FoundationEssentials
import OrderEvents
import ServiceKit
import SystemPackage
import TestSupport
import Testing

@Suite("Restoring services that are started by hand", .serialized, .broker, .tags(.core, .postgreSQL, .onDisk))
struct RestoreTests {
    @Test("inventory alone is restored from a backup that lacks newer tables, as the manual says", .postgreSQLOnly)
    func inventoryAlone() async throws {
        let system = try await LooseSystem()
        let url = try #require(system.databaseURL)
        func shell(_ script: String) async throws {
            let path = system.directory.path
            let result = try await ProgramUnderTest.run(
                "/bin/sh",
                ["-ec", script],
                environment: ["DATABASE_URL": url],
                in: path
            )
            try #require(result.exit == .code(0), "\(result)")
        }
        let archive = "\(PackageLayout.root)/Tests/CompatibilityTests/Releases/3e845a6/postgresql/backup.tar.gz"
        try await shell("mkdir -p backups/monday && tar xf '\(archive)' -C backups/monday --strip-components=1")
        let blocks = try DocumentationPage("Sources/Manual/Guides/Backup.md").blocks
        let steps = try #require(blocks.first { $0.heading.contains("Restore inventory alone") }).text
        // The system begins with the database of the backup, so that the broker records its id. The worker adds the newer tables.
        try await shell("psql \"$DATABASE_URL\" -c 'CREATE SCHEMA inventory'\n" + steps)
        try await system.runWorker(of: "inventory") { _ in }

        try await shell(steps.split(separator: "\n").filter { !$0.contains("DROP TABLE") }.joined(separator: "\n"))
        let refused = try await system.start("inventory-worker")
        #expect(try await refused.exit() == .code(70))
        #expect(refused.count("first drop all tables of the schema") == 1, "\(refused.transcript)")

        try await shell(steps)
        try await system.runWorker(of: "inventory") { _ in }
        #expect(try await system.count("reservations", of: "inventory") > 0)
    }

    @Test("every event ends in the right place, wherever it was during the backup")
    func catchUp() async throws {
        var rig = try await RestoreRig()
        try await rig.succeed("topology", "apply", "inventory", "notification", "loyalty", "order-service")
        // These two create their databases, and have all events in their queues during the backup.
        for worker in ["notification-worker", "loyalty-worker"] { try await rig.run(worker) { _ in } }

        // Inventory decides, but its messages never reach the order service.
        let unknown = [("dead", 900, 1), ("discarded", 901, 1), ("edited", 902, 1), ("edit lost", 903, 1)]
        try await rig.place(unknown + [("sold", 1, 10), ("rejected", 1, 60)])
        try await rig.run("inventory-worker") { [rig] _ in
            try await eventually(within: .seconds(60), "four events are dead") {
                try await rig.deadLetters().count == 4
            }
            try await rig.edit("edited")
            try await rig.wait(for: 3, "SELECT COUNT(*) AS x FROM event_receipts", of: "inventory")
            for table in ["outbox", "unconfirmed_outcomes"] {
                try await rig.wait(for: 0, "SELECT COUNT(*) AS x FROM \(table)", of: "inventory")
            }
        }
        try await rig.succeed("dead-letters", "discard", "inventory", "--id", rig.event("discarded"))
        try await rig.edit("edit lost")
        #expect(try await rig.system.management("DELETE", "queues/{vhost}/order-service").status == 204)
        try await rig.succeed("topology", "apply", "order-service")

        // The order service has decisions that inventory lacks. The stock of 40 is enough for only one large order.
        try await rig.place([("undecided", 1, 30), ("sold later", 1, 30), ("rejected later", 1, 1), ("canceled", 1, 5)])
        try await rig.setStatus("reserved", of: "sold later")
        try await rig.setStatus("rejected", of: "rejected later")

        try await rig.expire("dead", in: "loyalty")

        try await checkClientPrograms(rig)
        try await rig.succeed("backup", rig.backup)
        try await checkRefusals(rig)
        // The second restore must replace the messages of the first.
        for _ in 0..<2 { try await rig.succeed("restore", rig.backup, "--force") }
        try await checkResults(rig)
    }

    @Test("the refusal and the result give the number of orders that are newer than the backup")
    func newerOrders() async throws {
        var rig = try await RestoreRig()
        try await rig.succeed("topology", "apply", "inventory", "order-service")
        try await rig.place([("old", 1, 1), ("newest in the backup", 1, 1)])
        try await rig.succeed("backup", rig.backup)
        try await rig.place([("a", 1, 1), ("b", 1, 1), ("c", 1, 1)])

        let refused = try await rig.orderctl(["restore", rig.backup])
        #expect(refused.exit == .code(1) && refused.error.contains("3 orders newer than"), "\(refused.error)")
        #expect(try await rig.succeed("restore", rig.backup, "--force").contains("Deleted 3 orders newer than"))
        #expect(try await rig.system.count("orders", of: "order-service") == 2)
        #expect(try await rig.succeed("restore", rig.backup, "--force", "--json").contains(#""deleted_orders":0"#))
    }

    private func checkResults(_ rig: RestoreRig) async throws {
        let expected = [
            "dead": "accepted", "discarded": "accepted", "edit lost": "accepted", "edited": "reserved",
            "sold": "reserved", "rejected": "rejected", "undecided": "rejected", "sold later": "reserved",
            "rejected later": "rejected", "canceled": "canceled",
        ]
        let receipts = "SELECT COUNT(*) AS x FROM event_receipts"
        try await rig.run("order-service") { _ in
            try await rig.run("inventory-worker") { _ in
                for (name, status) in expected {
                    let sql =
                        "SELECT COUNT(*) AS x FROM orders WHERE id = '\(rig.order(name))' AND status = '\(status)'"
                    try await rig.wait(for: 1, sql, of: "order-service")
                }
                // Seven orders and one cancellation.
                try await rig.wait(for: 8, receipts, of: "inventory")
                // Ten orders, three rejections and one cancellation.
                try await rig.wait(for: 14, "SELECT COUNT(*) AS x FROM events", of: "order-service")
            }
            try await rig.run("notification-worker") { _ in try await rig.wait(for: 14, receipts, of: "notification") }
            try await rig.run("loyalty-worker") { _ in
                let events = expected.keys.map { "'\(rig.event($0))'" }.joined(separator: ", ")
                try await rig.wait(for: 9, "\(receipts) WHERE event_id IN (\(events))", of: "loyalty")
            }
            #expect(try await rig.deadLetters(of: "loyalty").isEmpty)
            try await eventually(within: .seconds(60), "the order service consumes") {
                try await rig.orderctl(["restore", rig.backup]).error.contains("has a consumer")
            }
            let file = rig.system.directory.text(of: "stale.db")
            try Database.open(.sqlite(path: file), migrations: []).close()
            let stale = try await rig.orderctl(
                ["backup", rig.backup + "-stale"],
                ["ORDER_SERVICE_DATABASE": "sqlite:\(file)"]
            )
            #expect(stale.exit == .code(78) && stale.error.contains("is running, but does not use"), "\(stale.error)")
            let refused = try await rig.orderctl(["restore", rig.backup, "--force"])
            #expect(refused.exit == .code(1) && refused.error.contains("stop all programs"), "\(refused.error)")
        }
        #expect(try await rig.system.number("SELECT stock AS x FROM stock WHERE sku = '1'", of: "inventory") == 10)
        let letters = try await rig.deadLetters()
        #expect(letters.compactMap(\.id).sorted() == [rig.event("dead"), rig.event("edit lost")].sorted())
        #expect(letters.first { $0.id == rig.event("edit lost") }?.error?.contains("edit it again") == true)
        let discarded = try await rig.succeed("dead-letters", "restore", "inventory")
        #expect(discarded == "1 message restored.")
    }

    private func checkRefusals(_ rig: RestoreRig) async throws {
        func expectRefusal(_ arguments: String..., saying text: String) async throws {
            let refused = try await rig.orderctl(arguments)
            #expect(refused.exit == .code(1) && refused.error.contains(text), "\(refused.error)")
        }
        try await expectRefusal("backup", rig.backup, saying: "is not empty")
        try await expectRefusal("restore", rig.backup, saying: "--force")
        let changes = [
            ("truncate --size=-1 dead-letters.jsonl", "is damaged"), ("rm inventory.*", "is damaged"),
            (#"sed -i 's/"version":"[0-9.]*"/"version":"99.0.0"/' backup.json"#, "newer release (99.0.0)"),
            ("rm backup.json", "was interrupted"), (#"sed -i 's/"format":1/"format":2/' backup.json"#, "newer release"),
        ]
        for (index, (change, text)) in changes.enumerated() {
            let copy = "\(rig.backup)-\(index)"
            _ = try await ProgramUnderTest.run(
                "/bin/sh",
                ["-c", "cp -a \(rig.backup) \(copy) && cd \(copy) && \(change)"]
            )
            try await expectRefusal("restore", copy, "--force", saying: text)
        }
    }

    /// Neither an old `pg_dump` nor a failing one leaves a file, and its arguments contain no password.
    private func checkClientPrograms(_ rig: RestoreRig) async throws {
        guard TestDatabase.isPostgreSQL else { return }
        let folder = try TemporaryDirectory("pg-dump")
        let url = try String(contentsOfFile: rig.login("loyalty/database"), encoding: .utf8)
        let password = String(try #require(url.firstMatch(of: /:([^:]+)@/)).1)
        for (version, text) in [(9, "install the package postgresql-client-"), (99, "has the password")] {
            let script = """
                #!/bin/sh
                [ "$1" != --version ] || exec echo 'pg_dump (PostgreSQL) \(version).1'
                [ "$PGPASSWORD" != '\(password)' ] || echo "The environment has the password. Arguments: $*" >&2
                exit 1
                """
            try Data(script.utf8).write(to: URL(filePath: folder.text(of: "pg_dump")))
            try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: folder.text(of: "pg_dump"))
            let failed = try await rig.orderctl(["backup", rig.backup], path: folder.text)
            #expect(failed.exit != .code(0) && failed.error.contains(text), "\(failed.error)")
            #expect(!failed.error.contains(password))
            let files = (try? FileManager.default.contentsOfDirectory(atPath: rig.backup)) ?? []
            #expect(files.isEmpty)
        }
    }
}

/// Services that run one at a time. On PostgreSQL, logins and `orderctl` are arranged as in `compose.yaml`.
private struct RestoreRig: Sendable {
    private static let services: [String] = ["order-service", "inventory", "notification", "loyalty"]

    let system: LooseSystem
    private let database: String?
    /// By the name that the test gives the order.
    private var ids: [String: (order: String, event: String)] = [:]

    init() async throws {
        database = try await TestDatabase.createDatabase(named: "restore-\(UInt64.random(in: 0...(.max)))")
        system = try LooseSystem(database: database)
        guard let database, let address = database.split(separator: "@").last else { return }
        _ = try await ProgramUnderTest.run(
            "orderctl",
            [
                "broker", "logins", "--into", login(""), "--database", "\(address)", "--role-suffix",
                "\(UInt32.random(in: 0...(.max)))",
            ]
        )
        let script = login("postgresql/logins.sql")
        let created = try await ProgramUnderTest.run(
            "/usr/bin/psql",
            ["-v", "ON_ERROR_STOP=1", "-f", script, database]
        )
        try #require(created.exit == .code(0), "\(created.error)")
        try Data(system.broker.url.utf8).write(to: URL(filePath: login("operator/url")))
    }

    var backup: String { system.directory.text(of: "backup") }

    func login(_ file: String) -> String { system.directory.text(of: "logins/\(file)") }
    func order(_ name: String) -> String { ids[name]?.order ?? "" }
    func event(_ name: String) -> String { ids[name]?.event ?? "" }

    /// With one handler, a worker takes its events in the order of the queue.
    func run(_ program: String, _ body: (_ address: String) async throws -> Void) async throws {
        var settings = ["WORKER_CONCURRENCY": "1", "ADMIN_PORT": "0"]
        if database != nil {
            settings["DATABASE_URL"] = ""
            settings["DATABASE_URL_FILE"] = login("\(program.replacing("-worker", with: ""))/database")
        }
        try await system.run(program, settings) { try await body($1) }
    }

    func orderctl(
        _ arguments: [String],
        _ variables: [String: String] = [:],
        input: String = "",
        path: String = "/usr/bin"
    ) async throws -> FinishedProgram {
        var environment = [
            "PATH": "\(path):\(PackageLayout.programs):/usr/bin:/bin", "INPUT": input,
            "MANAGEMENT_URL": system.broker.managementURL, "CONFIG_DIRECTORY": PackageLayout.configuration.string,
        ]
        for service in Self.services {
            let variable = service.uppercased().replacing("-", with: "_") + "_DATABASE"
            if database == nil {
                environment[variable] = "sqlite:\(system.databasePath(of: service))"
            } else {
                environment["\(variable)_FILE"] = login("\(service)/database")
            }
        }
        environment[database == nil ? "RABBITMQ_URL" : "RABBITMQ_URL_FILE"] =
            database == nil ? system.broker.url : login("operator/url")
        let entry = PackageLayout.configuration.appending("container/entry").string
        return try await ProgramUnderTest.run(
            "/bin/sh",
            ["-c", #"printf %s "$INPUT" | "$@""#, "sh", entry, "orderctl"] + arguments,
            environment: environment.merging(variables) { $1 },
            in: system.directory.path,
            within: .seconds(120)
        )
    }

    @discardableResult
    func succeed(_ arguments: String..., input: String = "") async throws -> String {
        let finished = try await orderctl(arguments, input: input)
        try #require(finished.exit == .code(0), "\(arguments): \(finished.error)")
        return finished.output
    }

    func deadLetters(of service: String = "inventory") async throws -> [DeadLetter] {
        try decode([DeadLetter].self, await succeed("dead-letters", "list", service, "--json"))
    }

    func wait(for number: Int, _ sql: String, of service: String) async throws {
        var found: Int?
        try await eventually(within: .seconds(60), "\(service): \(sql) gives \(number), not \(found ?? -1)") {
            found = try await system.number(sql, of: service)
            return found == number
        }
    }

    /// Runs the order service until it has published the orders. It cancels the order with the name `canceled`.
    mutating func place(_ orders: [(name: String, product: Int, quantity: Int)]) async throws {
        var ids = ids
        try await run("order-service") { address in
            for (name, product, quantity) in orders {
                let body = orderBody(user: 123, product: product, quantity: quantity, price: "1")
                let id = try await system.place(body, key: name.replacing(" ", with: "-"), at: address).accepted()
                let event = try await system.rows(
                    "SELECT event_id AS x FROM orders WHERE id = '\(id)'",
                    of: "order-service"
                )
                ids[name] = (id, try #require(event.first))
                guard name == "canceled" else { continue }
                #expect(try await system.http.send(HTTPRequest("POST", "\(address)/orders/\(id)/cancel")).status == 200)
            }
            try await wait(for: 0, "SELECT COUNT(*) AS x FROM outbox", of: "order-service")
        }
        self.ids = ids
    }

    /// Sends a dead letter again, for product 2.
    func edit(_ name: String) async throws {
        let sql = "SELECT body AS x FROM events WHERE id = '\(event(name))'"
        let body = try #require(try await system.rows(sql, of: "order-service").first)
        let edited = body.replacing(/"product_id": ?[0-9]+/, with: #""product_id":2"#)
        try await succeed("dead-letters", "edit", "inventory", "--id", event(name), input: edited)
    }

    /// As if inventory had decided after its snapshot.
    func setStatus(_ status: String, of name: String) async throws {
        try await system.change("order-service", "UPDATE orders SET status = '\(status)' WHERE id = '\(order(name))'")
    }

    /// As if retention had deleted the receipts up to that of this order.
    func expire(_ name: String, in service: String) async throws {
        let time = try #require(UUIDv7(event(name))).timestamp.milliseconds + 1
        try await system.change(service, "INSERT INTO retention_horizons VALUES ('data', \(time))")
    }
}
