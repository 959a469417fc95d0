import BrokerNode
import Curl
import Glibc
import TestSupport
import Testing

@Suite(
    "Single programs on PostgreSQL as it is run in production",
    .serialized,
    .broker,
    .postgreSQLOnly,
    .tags(.postgreSQL)
)
struct PostgreSQLProgramTests {
    private let server: TestPostgreSQL

    init() throws {
        server = try .shared()
    }

    // MARK: - A frozen instance

    @Test("if an order service is stopped under load while it holds the lock, another accepts orders within 10 s")
    func stoppedUnderLoad() async throws {
        try await withTwoOrderServices { pair in
            // With a network delay, the service holds the lock for most of the time.
            await pair.proxy.apply(.delay(.milliseconds(5)), to: [.toClient])
            let load = OrderLoad(to: pair.firstAddress, rate: 200)
            try await load.run {
                try await load.accept(20)
                var stoppedAt = ContinuousClock.now
                defer { pair.first.process.send(SIGCONT) }
                try await eventually(within: .seconds(60), "the service is stopped while it holds the lock") {
                    pair.first.process.send(SIGSTOP)
                    stoppedAt = .now
                    if try await pair.isLockStuck() { return true }
                    pair.first.process.send(SIGCONT)
                    return false
                }
                try await pair.expectSecondAcceptsOrders(since: stoppedAt)
                pair.first.process.send(SIGCONT)
                try await load.accept(20)
            }
            #expect(try await pair.orderCount() == load.record.accepted.count + 1)
        }
    }

    /// An order is sent twice, for its own row and for that of its event. The server's idle timeout applies only until
    /// the first message of a pipeline is complete.
    @Test(
        "if an order service freezes in the middle of a pipeline, another accepts orders within 10 s",
        arguments: [0.5, 1.5]
    )
    func frozenInPipeline(forwardedCopies: Double) async throws {
        let line = #"{"sku":"1","name":"\#(String(repeating: "x", count: 500))","quantity":1,"price":1}"#
        let order = #"{"items":[\#(Array(repeating: line, count: 1_000).joined(separator: ","))]}"#
        try await withTwoOrderServices { pair in
            // Prepares the statements, which would otherwise divide the pipeline.
            #expect(try await pair.system.place(order, key: "first", at: pair.firstAddress).status == 201)
            let bytes = Int(Double(order.utf8.count) * forwardedCopies)
            await pair.proxy.apply(.stallAfter(bytes: bytes), to: [.toServer])
            async let interrupted = try? pair.system.place(order, key: "large", at: pair.firstAddress)
            try await eventually("the pipeline is stuck") { try await pair.isLockStuck() }
            pair.first.process.send(SIGSTOP)
            defer { pair.first.process.send(SIGCONT) }
            try await pair.expectSecondAcceptsOrders(since: .now)

            await pair.proxy.heal()
            pair.first.process.send(SIGCONT)
            _ = await interrupted
            try await eventually("the first service accepts the order") {
                try await pair.system.place(order, key: "large", at: pair.firstAddress).status == 201
            }
            #expect(try await pair.orderCount() == 3)
        }
    }

    private func withTwoOrderServices(_ body: (OrderServicePair) async throws -> Void) async throws {
        // Like the logins that `orderctl up` creates. A superuser could end any session.
        let owner = try await server.createRole()
        let role = try await server.createRole("IN ROLE \(owner)")
        try await server.query("ALTER ROLE \(role) SET role = \(owner)")
        let database = try await server.createDatabase("OWNER \(owner)").login(as: role)
        let system = try LooseSystem(database: database.url)
        try await FaultProxy.with(upstream: database.port) { proxy in
            try await system.run("order-service", ["DATABASE_URL": database.at(port: proxy.port).url]) {
                first,
                address in
                try await system.run("order-service") { _, secondAddress in
                    try await body(
                        OrderServicePair(
                            system: system,
                            database: database,
                            proxy: proxy,
                            first: first,
                            firstAddress: address,
                            secondAddress: secondAddress
                        )
                    )
                }
            }
        }
    }

    // MARK: - Settings of the database

    @Test("a login with only row privileges gets the GRANT that it lacks, and then works")
    func rowPrivileges() async throws {
        let database = try await server.createDatabase()
        let system = try LooseSystem(database: database.url)
        try await system.runWorker(of: "inventory") { _ in }
        let role = try await server.createRole()
        try await database.query(
            "GRANT USAGE ON SCHEMA inventory TO \(role)",
            "GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA inventory TO \(role)",
            "REVOKE SELECT, UPDATE ON inventory.service_leases FROM \(role)"
        )
        let login = ["DATABASE_URL": database.login(as: role).url]
        let refused = try await system.start("inventory-worker", login)
        let grant = "GRANT SELECT, UPDATE ON inventory.service_leases TO \(role);"
        #expect(try await refused.exit() == .code(70))
        #expect(refused.count(grant) == 1, "\(refused.transcript)")
        try await database.query(grant)
        try await system.runWorker(of: "inventory", login) { _ in }
    }

    @Test("a worker with nothing new to store starts while another one holds the lock of its service")
    func startWhileLocked() async throws {
        let database = try await server.createDatabase()
        let system = try LooseSystem(database: database.url)
        try await system.runWorker(of: "inventory") { _ in }
        let lock = ["-c", "SELECT 'locked', pg_advisory_lock(hashtext('order-events inventory'))"]
        try await ProgramUnderTest.with("/usr/bin/psql", [database.url] + lock + ["-c", "SELECT pg_sleep(60)"]) {
            holder in
            _ = try await holder.line(containing: "locked")
            try await system.runWorker(of: "inventory") { _ in }
        }
    }

    @Test("a program does not create its tables in a database with the encoding LATIN1")
    func latin1() async throws {
        let database = try await server.createDatabase("TEMPLATE template0 ENCODING LATIN1")
        try await expectRefusal(of: database.url, naming: "LATIN1")
    }

    @Test("with existing tables in LATIN1, a program warns, and an order that cannot be stored gets 422")
    func existingLatin1() async throws {
        let original = try await server.createDatabase()
        let database = try await server.createDatabase("TEMPLATE template0 ENCODING LATIN1")
        let system = try LooseSystem(database: database.url)
        try await system.run("order-service", ["DATABASE_URL": original.url]) { _, _ in }
        let copy = #"pg_dump "$0" | psql --set=ON_ERROR_STOP=1 "$1""#
        let copied = try await ProgramUnderTest.run("/bin/sh", ["-c", copy, original.url, database.url])
        try #require(copied.exit == .code(0), "\(copied.error)")

        try await system.run("order-service") { service, address in
            #expect((service.lines + service.errorLines).contains { $0.contains("warning") && $0.contains("LATIN1") })
            // In one burst, so that the orders share a transaction.
            let responses = try await concurrently(12) { number in
                let name = number == 5 ? "Łukasz" : "Jürgen"
                let order = #"{"name":"\#(name)","items":[{"sku":"1","quantity":1,"price":1}]}"#
                return try await system.place(order, key: "order-\(number)", at: address)
            }
            #expect(responses.map(\.status) == (0..<12).map { $0 == 5 ? 422 : 201 })
            #expect(responses[5].text.contains("LATIN1"), "\(responses[5].text)")
        }
    }

    @Test("an order is committed synchronously, although synchronous_commit is off", arguments: ["DATABASE", "ROLE"])
    func synchronousCommit(offFor object: String) async throws {
        let role = try await server.createRole()
        let database = try await server.createDatabase("OWNER \(role)").login(as: role)
        try await server.query(
            "ALTER \(object) \(object == "ROLE" ? role : database.name) SET synchronous_commit = off"
        )
        let system = try LooseSystem(database: database.url)
        try await system.run("order-service") { _, address in
            // A deferred trigger runs during the commit.
            try await database.query(
                """
                CREATE TABLE public.commits (setting TEXT);
                CREATE FUNCTION public.record() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    INSERT INTO public.commits VALUES (current_setting('synchronous_commit'));
                    RETURN NULL;
                END $$;
                CREATE CONSTRAINT TRIGGER record AFTER INSERT ON "order-service".orders INITIALLY DEFERRED
                FOR EACH ROW EXECUTE FUNCTION public.record()
                """
            )
            for key in ["first", "second"] {
                #expect(try await system.place(orderBody(), key: key, at: address).status == 201)
            }
            #expect(try await database.query("SELECT setting FROM public.commits") == "on\non")
        }
    }

    // MARK: - Connections

    @Test("database.connections limits a program, and the log has the server's reason for refusing a connection")
    func connections() async throws {
        let role = try await server.createRole()
        let system = try LooseSystem(database: await server.createDatabase("OWNER \(role)").login(as: role).url)
        let sessions = "FROM pg_stat_activity WHERE usename = '\(role)'"
        try await system.run("order-service", ["DATABASE_CONNECTIONS": "2"]) { service, address in
            let statuses = try await concurrently(200) { number in
                number % 4 == 0
                    ? try await system.place(orderBody(), key: "order-\(number)", at: address).status
                    : try await system.get("/orders", of: service).status
            }
            #expect(Set(statuses) == [200, 201])
            #expect(["1", "2"].contains(try await server.query("SELECT COUNT(*) \(sessions)")))

            try await server.query(
                "ALTER ROLE \(role) CONNECTION LIMIT 0",
                "SELECT pg_terminate_backend(pid, 10000) \(sessions)"
            )
            #expect(try await system.get("/orders", of: service).status == 503)
            _ = try await service.line(containing: "too many connections for role", within: .seconds(30))
            try await server.query("ALTER ROLE \(role) CONNECTION LIMIT -1")
            try await eventually("orders are accepted again") {
                try await system.place(orderBody(), key: "later", at: address).status == 201
            }
        }
    }

    // MARK: - Refusals

    @Test(
        "without the privilege to create its tables, a program names a GRANT that is sufficient",
        arguments: [
            "", #"CREATE SCHEMA "order-service""#,
            #"CREATE SCHEMA "order-service"; GRANT USAGE ON SCHEMA "order-service" TO PUBLIC"#,
        ]
    )
    func missingPrivilege(preparation: String) async throws {
        let role = try await server.createRole()
        let database = try await server.createDatabase()
        try await database.query(preparation)
        let url = database.login(as: role).url
        let message = try await expectRefusal(of: url, naming: "GRANT")
        let grant = try #require(message.firstMatch(of: /GRANT [A-Z, ]+ ON (?:DATABASE|SCHEMA) \S+ TO "?\w+"?/))
        try await database.query(String(grant.0))
        let system = try LooseSystem(database: url)
        try await system.run("order-service") { _, address in
            let response = try await system.place(orderBody(), key: "order", at: address)
            #expect(response.status == 201)
        }
    }

    @Test("a program names an unknown parameter of DATABASE_URL")
    func unknownParameter() async throws {
        try await expectRefusal(of: server.url + "?schema=public", naming: "schema", "parameter")
    }

    @Test("a program ignores a newline at the end of DATABASE_URL")
    func finalNewline() async throws {
        let system = try LooseSystem(database: await server.createDatabase().url + "\n")
        try await system.run("order-service") { _, address in
            let response = try await system.place(orderBody(), key: "order", at: address)
            #expect(response.status == 201)
        }
    }

    /// Returns the message with which the order service ends.
    @discardableResult
    private func expectRefusal(of url: String, naming words: String...) async throws -> String {
        let environment = ["DATABASE_URL": url, "RABBITMQ_URL": try TestBroker.current().url, "HTTP_PORT": "0"]
        let finished = try await ProgramUnderTest.run("order-service", environment: environment, within: .seconds(30))
        #expect(finished.exit == .code(78))
        #expect(words.allSatisfy { finished.error.contains($0) }, "\(finished.error)")
        return finished.error
    }
}

/// Two order services with one database, to which the first one connects through a proxy.
private struct OrderServicePair {
    let system: LooseSystem
    let database: TestPostgreSQL
    let proxy: FaultProxy
    let first: ProgramUnderTest
    let firstAddress: String
    let secondAddress: String

    /// Whether a session holds the write lock and has been waiting for its client for a while.
    func isLockStuck() async throws -> Bool {
        let sql = """
            SELECT COUNT(*) FROM pg_locks JOIN pg_stat_activity USING (pid)
            WHERE datname = current_database() AND locktype = 'advisory' AND mode = 'ExclusiveLock' AND granted
                AND wait_event = 'ClientRead' AND state_change < now() - INTERVAL '400 ms'
            """
        // Only the login itself can see what its sessions wait for.
        return try await database.query("SET ROLE NONE", "SELECT pg_sleep(0.5)", sql) != "0"
    }

    func expectSecondAcceptsOrders(since start: ContinuousClock.Instant) async throws {
        try await eventually(within: .seconds(15), "the second service accepts an order") {
            try await system.place(orderBody(), key: "at-second", at: secondAddress).status == 201
        }
        #expect(start.duration(to: .now) <= .seconds(10))
    }

    func orderCount() async throws -> Int? {
        try await Int(database.query(#"SELECT COUNT(*) FROM "order-service".orders"#))
    }
}
