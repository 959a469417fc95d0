import BrokerNode
import Curl
import SystemPackage
import TestSupport
import Testing

@Suite(
    "The whole system on PostgreSQL as it is run in production",
    .serialized,
    .broker,
    .postgreSQLOnly,
    .tags(.postgreSQL)
)
struct PostgreSQLSystemTests {
    private static let services = ["inventory", "analytics", "notification"]
    private let server: TestPostgreSQL

    init() throws {
        server = try .shared()
    }

    // MARK: - PgBouncer

    @Test(
        "behind PgBouncer in transaction mode, each order takes effect once, and no session state is left behind",
        arguments: ["", "?pgbouncer=true"]
    )
    func pgBouncer(parameter: String) async throws {
        let role = try await server.createRole()
        let database = try await server.createDatabase("OWNER \(role)")
        try await database.login(as: role)
            .withPgBouncer(poolSize: 3) { pooler in
                try await OrderSystem.run(on: pooler.url + parameter) { system in
                    let record = try await system.underLoad { try await $0.accept(100) }
                    #expect(record.errors.isEmpty)
                    try await expectNoFailedAttempt(system)
                    try await expectNoSessionState(behind: pooler)
                }
            }
    }

    private func expectNoSessionState(behind pooler: TestPostgreSQL) async throws {
        // PgBouncer sets the excluded settings itself, for each client.
        let sql = """
            SELECT pg_backend_pid(), ARRAY(
                SELECT name FROM pg_settings WHERE source = 'session'
                    AND name NOT IN ('application_name', 'client_encoding')
                UNION ALL SELECT statement FROM pg_prepared_statements
                UNION ALL SELECT 'advisory lock' FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()
            )
            """
        var states: [Substring: Substring] = [:]
        try await eventually("each server connection was inspected") {
            let columns = try await pooler.query(sql).split(separator: "|", maxSplits: 1)
            states[columns[0]] = columns[1]
            let pids = try await server.query("SELECT pid FROM pg_stat_activity WHERE usename = '\(pooler.user)'")
            return pids.split(separator: "\n").allSatisfy { states[$0] != nil }
        }
        #expect(Set(states.values) == ["{}"])
    }

    // MARK: - Switchover

    @Test("after a switchover, all programs use the new primary, although the old one is still up and read-only")
    func switchover() async throws {
        try await TestPostgreSQL.withServer { old in
            try await TestPostgreSQL.withServer(standbyOf: old) { new in
                let url = old.url.replacing(":\(old.port)/", with: ":\(old.port),127.0.0.1:\(new.port)/")
                try await OrderSystem.run(on: url) { system in
                    let processes = try system.state().processes.map(\.pid)
                    let record = try await system.underLoad { load in
                        try await load.accept(30)
                        try await switchOver(from: old, to: new)
                        try await load.accept(30, within: .seconds(30))
                    }
                    #expect(record.errors.allSatisfy { $0.contains(": 503 ") })
                    let orders = try await new.query(#"SELECT COUNT(*) FROM "order-service".orders"#)
                    #expect(orders == "\(record.accepted.count)")
                    #expect(try system.state().processes.map(\.pid) == processes, "no program was restarted")
                }
            }
        }
    }

    /// Promotes the standby when it has all transactions, and leaves the connections to the old primary open.
    private func switchOver(from old: TestPostgreSQL, to new: TestPostgreSQL) async throws {
        try await old.query("ALTER SYSTEM SET default_transaction_read_only = on", "SELECT pg_reload_conf()")
        try await eventually("the old primary is read-only") {
            try await old.query("SHOW transaction_read_only") == "on"
        }
        let time = try await old.query("SELECT now()")
        try await eventually("earlier transactions have ended") {
            try await old.query("SELECT COUNT(*) FROM pg_stat_activity WHERE xact_start < '\(time)'") == "0"
        }
        let position = try await old.query("SELECT pg_current_wal_flush_lsn()")
        try await eventually("the standby has caught up") {
            try await new.query("SELECT pg_last_wal_replay_lsn() >= '\(position)'") == "t"
        }
        #expect(try await new.query("SELECT pg_promote()") == "t")
    }

    // MARK: - Changed tables

    @Test("a change of column types fails no request or event; doctor reports a missing table and a revoked privilege")
    func changedTables() async throws {
        let database = try await server.createDatabase()
        // `doctor` expects the retry queues of the default delays.
        try await OrderSystem.run(on: database.url, environment: ["RETRY_DELAYS": ""]) { system in
            let record = try await system.underLoad { load in
                try await load.accept(30)
                try await expectReadsSucceed(system)
                let columns = [
                    (#""order-service".orders"#, "currency"), (#""order-service".orders"#, "event_id"),
                    (#""order-service".events"#, "type"), (#""order-service".journey"#, "service"),
                    ("inventory.stock", "name"), ("analytics.first_orders", "order_id"),
                    ("analytics.order_totals", "currency"), ("notification.event_receipts", "detail"),
                ]
                for (table, column) in columns {
                    try await database.query("ALTER TABLE \(table) ALTER \(column) TYPE VARCHAR(300)")
                }
                try await expectReadsSucceed(system)
                try await load.accept(30, within: .seconds(30))
            }
            #expect(record.errors.isEmpty)
            try await expectNoFailedAttempt(system)
            try await checkDoctor(system, database)
        }
    }

    private func checkDoctor(_ system: OrderSystem, _ database: TestPostgreSQL) async throws {
        struct Finding: Decodable {
            var check: String
            var state: String
            var detail: String
        }
        func waitForProblem(of service: String) async throws {
            var output = ""
            try await eventually("doctor reports the database of \(service): \(output)") {
                _ = try await system.place(#"{"user_id":1,"product_id":1,"quantity":1,"price":1.25}"#)
                let doctor = try await system.orderctl("doctor", "--json")
                output = doctor.output
                let problems = try decode([Finding].self, output).filter { $0.state == "problem" }
                    .map { "\($0.check) \($0.detail)" }
                return doctor.exit == .code(1) && problems.contains { $0.contains(service) && $0.contains("database") }
            }
        }
        let healthy = try await system.orderctl("doctor")
        #expect(healthy.exit == .code(0), "\(healthy.output)")
        try await database.query(#"REVOKE UPDATE ON inventory.stock FROM "inventory_\#(database.name)""#)
        try await waitForProblem(of: "inventory")
        try await database.query(#"ALTER TABLE "order-service".orders RENAME TO taken_away"#)
        try await waitForProblem(of: "order-service")
    }

    // MARK: - Collation

    @Test("with the collation da-DK, in which `aa` follows `z`, pages are in byte order and the audit is clean")
    func danishCollation() async throws {
        let database = try await server.createDatabase("TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'da-DK'")
        try await OrderSystem.run(on: database.url) { system in
            let orderService = try system.state().order_service
            let lists = [
                (orderService, "/orders", #""order-service".orders"#, "id"),
                (orderService, "/events", #""order-service".events"#, "id"),
                (try system.admin(of: "analytics"), "/receipts", "analytics.event_receipts", "event_id"),
            ]
            try await system.underLoad { _ in
                for (_, _, table, id) in lists {
                    let sql = """
                        SELECT array_agg(\(id) ORDER BY \(id) COLLATE "default") <>
                            array_agg(\(id) ORDER BY \(id) COLLATE "C") FROM \(table)
                        """
                    try await eventually(within: .seconds(120), "the collation changes the order of \(table)") {
                        try await database.query(sql) == "t"
                    }
                }
            }
            for (address, path, table, id) in lists {
                let rows: String = try await database.query("SELECT \(id) FROM \(table)")
                var stored: [String] = rows.split(separator: "\n").map { String($0) }.sorted()
                if path == "/orders" { stored.reverse() }
                let isInByteOrder = try await system.ids(in: path, at: [address]) == stored
                #expect(isInByteOrder, "\(path)")
            }
        }
    }

    // MARK: - Connections

    @Test("ten connections are enough for the whole system under load, and idle connections are closed")
    func connectionLimit() async throws {
        let role = try await server.createRole("CONNECTION LIMIT 10")
        let database = try await server.createDatabase("OWNER \(role)")
        try await OrderSystem.run(on: database.login(as: role).url) { system in
            let record = try await system.underLoad { load in
                for _ in 0..<5 {
                    try await expectReadsSucceed(system)
                    try await load.accept(20, within: .seconds(30))
                }
            }
            #expect(record.errors.isEmpty)
            try await expectNoFailedAttempt(system)
            // A worker's regular checks of its timers and its outbox can coincide, which keeps more than one connection
            // in use. All others must be closed.
            let quiet = try await server.query("SELECT now() + interval '5 s'")
            let sql = "SELECT COUNT(*) FROM pg_stat_activity WHERE usename = '\(role)' AND state_change < '\(quiet)'"
            var count = ""
            try await eventually(within: .seconds(40), "the unused connections are closed; there are \(count)") {
                count = try await server.query(sql)
                return count == "0"
            }
        }
    }

    // MARK: - No superuser

    @Test("an administrator who is not a superuser can restore a dump, and the system continues on the copy")
    func restore() async throws {
        let role = try await server.createRole("CREATEROLE")
        let original = try await server.createDatabase("OWNER \(role)").login(as: role)
        let copy = try await server.createDatabase("OWNER \(role)").login(as: role)
        let directory = try TemporaryDirectory("order-system")
        var before: [String] = []
        try await OrderSystem.run(on: original.url, in: directory) { system in
            before = try await system.underLoad { try await $0.accept(20) }.accepted
            let users = "SELECT COUNT(DISTINCT usename) FROM pg_stat_activity WHERE datname = '\(original.name)'"
            #expect(try await server.query(users) == "\(1 + Self.services.count)", "each service has its own login")
        }
        let file = directory.text(of: "dump")
        let dump = try await ProgramUnderTest.run("/usr/bin/pg_dump", ["--format=custom", "-f", file, original.url])
        try #require(dump.exit == .code(0), "\(dump.error)")
        let restore = try await ProgramUnderTest.run("/usr/bin/pg_restore", ["--dbname", copy.url, file])
        try #require(restore.exit == .code(0), "\(restore.error.prefix(1_000))")
        try await OrderSystem.run(on: copy.url, in: directory) { system in
            // The load begins with the same idempotency keys as before.
            let after = try await system.underLoad { try await $0.accept(before.count + 20) }
            #expect(after.errors.isEmpty && Set(after.accepted).isSuperset(of: before))
        }
    }

    // MARK: - URL

    @Test("`up` names an unknown parameter of DATABASE_URL, and ignores a final newline")
    func url() async throws {
        let database = try await server.createDatabase()
        let refused = try await ProgramUnderTest.runOrderctl(
            ["up"],
            environment: ["DATABASE_URL": database.url + "?schema=public"]
        )
        #expect(refused.exit == .code(78))
        #expect(refused.error.contains("schema") && refused.error.contains("parameter"), "\(refused.error)")
        try await OrderSystem.run(on: database.url + "\n") { system in
            let record = try await system.underLoad { try await $0.accept(5) }
            #expect(record.errors.isEmpty)
        }
    }

    // MARK: - Checks

    /// Reads from every program with more concurrent requests than it has connections.
    private func expectReadsSucceed(_ system: OrderSystem) async throws {
        let orderService = try system.state().order_service
        let urls = [
            "\(orderService)/orders", "\(orderService)/events", "\(try system.admin(of: "inventory"))/stock",
            "\(try system.admin(of: "analytics"))/stats", "\(try system.admin(of: "notification"))/receipts",
        ]
        for url in urls {
            let failures = try await concurrently(16) { _ in try await system.send(to: url) }
                .filter { $0.status != 200 }
            #expect(failures.count == 0, "\(url): \(failures.first?.text ?? "")")
        }
    }

    private func expectNoFailedAttempt(_ system: OrderSystem) async throws {
        for service in Self.services {
            let outcomes = try await system.outcomes(of: service)
            #expect(outcomes["retried"] == 0 && outcomes["dead_lettered"] == 0, "\(service): \(outcomes)")
        }
    }
}
