import BrokerNode
import Curl
import FoundationEssentials
import ServiceKit
import SystemPackage
import TestSupport
import Testing

@Suite("The broker's record of each service's database", .serialized, .broker, .tags(.core, .postgreSQL, .rabbitMQ4))
struct DatabaseIDTests {
    private static let noBroker = ["RABBITMQ_URL": "amqp://127.0.0.1:1"]

    /// On SQLite, another folder is enough.
    private func otherDatabase() async throws -> [String: String] {
        let url = try await TestDatabase.createDatabase(named: "other-\(UInt64.random(in: 0...(.max)))")
        return url.map { ["DATABASE_URL": $0] } ?? [:]
    }

    private func stoppedSystem(withoutDatabaseOf service: String) async throws -> TemporaryDirectory {
        let directory = try TemporaryDirectory("lost")
        try await OrderSystem.run(in: directory) { _ in }
        for suffix in ["", "-wal", "-shm"] {
            try? FileManager.default.removeItem(atPath: directory.text(of: "\(service).db\(suffix)"))
        }
        return directory
    }

    /// Starts a program in another folder, and returns the message with which it exits.
    private func refusal(of name: String, _ shop: Terminals, _ settings: [String: String]) async throws -> String {
        let program = try await shop.launch(name, settings, in: "other")
        try #require(try await program.exit(within: .seconds(30)) == .code(78), "\(program.transcript)")
        let message = program.errorLines.joined(separator: "\n")
        for text in ["another database", "folder", "DATABASE_URL", "database copy", "virtual host", "database accept"] {
            #expect(message.contains(text))
        }
        return message
    }

    /// Runs the command in the last line of a refusal.
    private func accept(_ refusal: String, _ shop: Terminals) async throws -> FinishedProgram {
        let command = try #require(refusal.firstMatch(of: /orderctl database accept (\S+) (\S+)$/))
        return try await shop.orderctl("database", "accept", String(command.1), String(command.2))
    }

    @Test("a second order service in another folder exits, and takes no outcomes")
    func secondOrderService() async throws {
        try await Terminals.run { shop in
            let first = try await shop.startReady("order-service")
            try await shop.startReady("inventory-worker")
            _ = try await refusal(of: "order-service", shop, otherDatabase())
            for _ in 1...20 { try await shop.place(basket("1"), at: first.address()).accepted() }
            try await eventually("all orders are reserved") {
                try await shop.count("orders WHERE status = 'reserved'", of: "order-service") == 20
            }
        }
    }

    @Test("the only worker exits after a restart in another folder, until that database is accepted")
    func restartedWorker() async throws {
        try await Terminals.run { shop in
            // Like the login that inventory gets from `up`.
            let own = #"inventory(\\..*)?"#
            let permissions = #"{"configure":"^\#(own)$","write":"^(\#(own)|orders.*)$","read":"^(\#(own)|orders.*)$"}"#
            let login = ["RABBITMQ_URL": try await shop.host.setUser(password: "secret", permissions: permissions)]
            let other = try await otherDatabase().merging(login) { $1 }
            try await shop.startReady("order-service")
            let right = try await shop.startReady("inventory-worker", login)
            let early = try await accept(refusal(of: "inventory-worker", shop, other), shop)
            #expect(early.exit == .code(1) && early.error.contains("1 consumer"), "\(early)")

            await right.stop()
            try await shop.order()
            try await eventually("the order waits") { try await shop.waiting(in: "inventory") == 1 }
            let message = try await refusal(of: "inventory-worker", shop, other)
            #expect(try await shop.waiting(in: "inventory") == 1)

            for _ in 1...2 { #expect(try await accept(message, shop).exit == .code(0)) }
            try await shop.startReady("inventory-worker", other, in: "other")
            #expect(try await shop.launch("inventory-worker", login).exit() == .code(78))
        }
    }

    @Test(
        "a user's service has the check, with or without the migration in its list",
        arguments: ["JobWorker", "ReadmeService"]
    )
    func ownService(program: String) async throws {
        try await Terminals.run { shop in
            try await shop.host.declareSharedExchanges()
            try await shop.startReady(program).stop()
            _ = try await refusal(of: program, shop, otherDatabase())
        }
    }

    @Test("an order service that has accepted orders without a broker publishes none, and says how many it holds")
    func heldOrders() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service").stop()
            try await shop.startReady("inventory-worker").stop()
            let other = try await otherDatabase()
            let alone = try await shop.start("order-service", other.merging(Self.noBroker) { $1 }, in: "other")
            for _ in 1...3 { try await shop.order() }
            await alone.stop()

            #expect(try await refusal(of: "order-service", shop, other).contains("holds 3 orders that"))
            #expect(try await shop.waiting(in: "inventory") == 0)
        }
    }

    @Test("a worker whose tables exist exits when it connects, and leaves no consumer")
    func existingTables() async throws {
        try await Terminals.run { shop in
            try await shop.host.declareSharedExchanges()
            try await shop.startReady("inventory-worker").stop()
            let other = try await otherDatabase()
            try await shop.start("inventory-worker", other.merging(Self.noBroker) { $1 }, in: "other").stop()
            #expect(try await accept(refusal(of: "inventory-worker", shop, other), shop).exit == .code(0))
        }
    }

    @Test(
        "four simultaneous first starts with one database all succeed",
        arguments: ["order-service", "inventory-worker"]
    )
    func simultaneous(program: String) async throws {
        try await Terminals.run { shop in
            try await shop.host.declareSharedExchanges()
            let started = try await concurrently(4) { _ in try await shop.startReady(program) }
            #expect(started.map { $0.count("Cannot confirm") } == [0, 0, 0, 0])
        }
    }

    @Test("a worker that has passed only warns if another database has taken its place")
    func reconnection() async throws {
        struct Connection: Decodable {
            var name: String
            var user_provided_name: String?
        }
        try await Terminals.run { shop in
            try await shop.host.declareSharedExchanges()
            let first = try await shop.startReady("inventory-worker")
            let consumer = try await eventualValue("the broker lists the consumer") {
                try await decode([Connection].self, shop.host.manage("GET", "vhosts/{vhost}/connections"))
                    .first { try $0.user_provided_name?.contains(Regex(":\(first.process.pid) .* consume")) == true }
            }
            try await shop.host.manage("DELETE", "exchanges/{vhost}/inventory.database-id")
            try await shop.startReady("inventory-worker", otherDatabase(), in: "other")
            try await shop.host.manage("DELETE", "connections/\(consumer.name.percentEncoded)")
            _ = try await first.line(containing: "Cannot confirm")
            try await eventually("it is ready") { try await shop.get("/health/ready", of: first).status == 200 }
        }
    }

    @Test("a login without the permission for the record only causes a warning")
    func noComparison() async throws {
        try await Terminals.run { shop in
            try await shop.host.declareSharedExchanges()
            let permissions = #"{"configure":"^inventory(.(dead|failures|retry.*))?$","write":".*","read":".*"}"#
            let url = try await shop.host.setUser(password: "secret", permissions: permissions)
            _ = try await shop.startReady("inventory-worker", ["RABBITMQ_URL": url]).line(containing: "Cannot confirm")
        }
    }

    @Test("retire deletes the record, accept refuses an unknown service, and the workers have no queues of their own")
    func retirement() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            let worker = try await shop.startReady("analytics-worker")
            #expect(try await !shop.host.manage("GET", "queues/{vhost}?disable_stats=true").contains("worker-"))
            await worker.stop()
            let other = try await otherDatabase()
            let message = try await refusal(of: "analytics-worker", shop, other)
            #expect(try await accept(message.replacing("analytics", with: "analitics"), shop).exit == .code(1))

            #expect(try await shop.orderctl("services", "retire", "analytics").exit == .code(0))
            try await shop.startReady("analytics-worker", other, in: "other")
        }
    }

    @Test(
        "if a service has lost its database, up keeps the others running, and the printed command starts it",
        .sqliteOnly
    )
    func lostUnderUp() async throws {
        let directory = try await stoppedSystem(withoutDatabaseOf: "analytics")
        let environment = try TestBroker.current().host.environment
        try await ProgramUnderTest.with("orderctl", ["up", "--directory", directory.text], environment: environment) {
            up in
            _ = try await up.line(containing: "analytics-worker-1 cannot start")
            let line = try await up.line(containing: "orderctl database accept")
            let arguments = line.split(separator: " ").suffix(6).map(String.init)
            try await eventually("up is announced") {
                FileManager.default.fileExists(atPath: directory.text(of: "up.json"))
            }
            let accepted = try await ProgramUnderTest.run("orderctl", arguments)
            #expect(accepted.exit == .code(0), "\(accepted)")
            _ = try await up.line(containing: "established", "analytics-worker consume")
        }
    }

    @Test(
        "under up, the order service waits for the types of a refused worker, and doctor prints the remedy",
        .sqliteOnly
    )
    func typesOfRefusedWorker() async throws {
        let directory = try await stoppedSystem(withoutDatabaseOf: "notification")
        var environment = try TestBroker.current().host.environment
        environment["NOTIFICATION_CONFIRM"] = "reserved"
        try await ProgramUnderTest.with("orderctl", ["up", "--directory", directory.text], environment: environment) {
            up in
            _ = try await up.line(containing: "Not ready yet: order-service")
            let doctor = try await ProgramUnderTest.run("orderctl", ["doctor", "--directory", directory.text])
            let command = try #require(doctor.output.firstMatch(of: /→ orderctl (database accept .*?)  #/), "\(doctor)")
            let accepted = try await ProgramUnderTest.run("orderctl", command.1.split(separator: " ").map(String.init))
            #expect(accepted.exit == .code(0), "\(accepted)")
            _ = try await up.line(containing: "event.types is order.reserved")
            _ = try await up.line(containing: "established", "order-service publish")
            _ = try await up.line(containing: "established", "notification-worker consume")
            let repaired = try await ProgramUnderTest.run("orderctl", ["doctor", "--directory", directory.text])
            #expect(
                repaired.output.contains("order service") && !repaired.output.contains("cannot start"),
                "\(repaired)"
            )
        }
    }

    @Test("a restore replaces the databases that the broker has recorded", .sqliteOnly)
    func restore() async throws {
        try await Terminals.run { shop in
            let programs = [try await shop.startReady("order-service"), try await shop.startReady("inventory-worker")]
            let backup = try await shop.orderctl("backup", "backup")
            try #require(backup.exit == .code(0), "\(backup)")
            for program in programs {
                await program.stop()
                #expect(try await accept(refusal(of: program.name, shop, [:]), shop).exit == .code(0))
            }
            let restore = try await shop.orderctl("restore", "backup", "--force")
            try #require(restore.exit == .code(0), "\(restore)")
            for program in programs { try await shop.startReady(program.name) }
        }
    }

    @Test("after a refused start on PostgreSQL, database copy moves the data and its id", .postgreSQLOnly)
    func copy() async throws {
        try await Terminals.run { shop in
            let url = try #require(shop.databaseURL)
            for (program, service) in [("order-service", "order-service"), ("inventory-worker", "inventory")] {
                let file = "sqlite:\(shop.directory.text(of: "\(service).db"))"
                try await shop.startReady(program, ["DATABASE_URL": file]).stop()
                _ = try await refusal(of: program, shop, [:])
                let copy = try await shop.orderctl("database", "copy", "--from", file, "--to", url)
                try #require(copy.exit == .code(0), "\(copy)")
                try await shop.startReady(program)
            }
        }
    }

    @Test("doctor prints the paths of a database and its copy, which have the same id", .sqliteOnly)
    func doctor() async throws {
        try await Terminals.run { shop in
            try await shop.startReady("order-service")
            try await shop.startReady("JobWorker")
            try FileManager.default.createDirectory(
                atPath: shop.directory.text(of: "other/.run"),
                withIntermediateDirectories: true
            )
            try SQLiteFile(shop.databasePath(of: "jobs")).backUp(to: shop.directory.text(of: "other/.run/jobs.db"))
            try await shop.startReady("JobWorker", in: "other")
            try await eventually("doctor names both files") {
                let output = try await shop.orderctl("doctor").output
                return [".run", "other/.run"]
                    .allSatisfy { output.contains(shop.directory.text(of: "\($0)/jobs.db")) }
            }
        }
    }
}
