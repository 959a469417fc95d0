import Dispatch
import Synchronization
import TestSupport
import Testing

@testable import ServiceKit

@Suite("Failures of a PostgreSQL server", .enabled(if: TestDatabase.isPostgreSQL))
struct PostgreSQLTests {
    @Test("a write and a read succeed after the server has closed all connections")
    func reconnecting() async throws {
        let rig = try DatabaseRig()
        try await rig.database.add("before")
        let process: @Sendable (Transaction) throws -> SQLValue? = {
            try $0.queryOne(sql: "SELECT pg_backend_pid() AS pid")?.value("pid")
        }
        let processes = [try await rig.database.write(process), try await rig.database.read(process)]
        let other = try DatabaseRig()
        for case let process? in processes {
            _ = try await other.database.read {
                try $0.query(unsafeSQL: "SELECT pg_terminate_backend($1::int) AS ended", [process])
            }
        }
        try await rig.database.add("after")
        #expect(try await rig.database.names() == ["after", "before"])
    }

    @Test("a write is retried after a conflict", arguments: ["deadlock_detected", "serialization_failure"])
    func conflict(condition: String) async throws {
        // A rollback does not reset a sequence, so only the first attempt fails.
        let failOnce = Migration(
            "fail-once-1",
            sql: """
                CREATE SEQUENCE attempts;
                CREATE FUNCTION fail_once() RETURNS trigger LANGUAGE plpgsql AS
                    $$ BEGIN IF nextval('attempts') = 1 THEN RAISE \(condition); END IF; RETURN NULL; END $$;
                CREATE TRIGGER fail_once AFTER INSERT ON items FOR EACH ROW EXECUTE FUNCTION fail_once();
                """
        )
        let database = try DatabaseRig().reopened([failOnce])
        try await database.add("retried")
        #expect(try await database.names() == ["retried"])
    }

    @Test("if the server does not respond, waiting reads fail together instead of connecting one after the other")
    func silentServer() async throws {
        guard case .postgres(let url, let schema) = try DatabaseRig().database.location else { return }
        let port = try #require(url.firstMatch(of: /:([0-9]+)\//).flatMap { UInt16($0.1) })
        try await FaultProxy.with(upstream: port) { proxy in
            let url = url.replacing(":\(port)/", with: ":\(proxy.port)/") + "?connect_timeout=2"
            let location = DatabaseLocation.postgres(url: url, schema: schema)
            // `open` blocks its thread, and the proxy needs the cooperative pool.
            let database = try await withCheckedThrowingContinuation { continuation in
                DispatchQueue(label: "open")
                    .async { continuation.resume(with: Result { try Database.open(location, migrations: []) }) }
            }
            await proxy.cut()
            await proxy.apply(.discard)
            let operations = await withTaskGroup(of: DatabaseError.Operation?.self) { group in
                for _ in 0..<100 {
                    group.addTask {
                        await #expect(throws: DatabaseError.self) {
                            try await database.read(timeout: .seconds(20)) { _ in }
                        }?
                        .operation
                    }
                }
                return await group.reduce(into: []) { $0.append($1) }
            }
            #expect(operations.count { $0 == .open } == 100)
            await proxy.heal()
            try await eventually("a read succeeds") { try await database.names().isEmpty }
        }
    }

    @Test("statements are prepared again after a column has changed its type")
    func alteredColumn() async throws {
        let rig = try DatabaseRig()
        let other = try rig.reopened()
        let amount: @Sendable (Transaction) throws -> SQLValue? = {
            try $0.queryOne(sql: "SELECT amount FROM items WHERE name = 'a'")?.value("amount")
        }
        func alter(_ type: String) async throws {
            _ = try await other.write { try $0.execute(unsafeSQL: "ALTER TABLE items ALTER amount TYPE \(type)") }
        }
        func insert(_ name: String, _ amount: Int64) async throws {
            try await rig.database.write {
                try $0.enqueueInsert(unsafeSQL: "INSERT INTO items VALUES ($1, $2)", [.text(name), .integer(amount)])
            }
        }
        try await alter("int4")
        try await insert("a", 1)
        #expect(try await [rig.database.read(amount), rig.database.write(amount)] == [1, 1])
        try await alter("float8")
        #expect(try await rig.database.read(amount) == .real(1))
        #expect(try await rig.database.write(amount) == .real(1))
        try await alter("int4")
        try await insert("b", 2)
        try await alter("int8")
        try await insert("c", 1 << 40)
    }

    @Test("a key that stays locked does not make the writes with other keys fail")
    func lockedKey() async throws {
        let rig = try DatabaseRig()
        let waiting = try Database.open(rig.database.location, migrations: [], lockTimeout: .milliseconds(100))
        let (latch, hasLock) = (Latch(), Latch())
        async let holder: Void = rig.database.write(lock: .keys(["locked"])) { _ in
            hasLock.open()
            latch.wait()
        }
        try await rig.database.read { _ in hasLock.wait() }
        let failures = await withTaskGroup(of: String?.self) { group in
            for key in Array(repeating: "locked", count: 8) + ["a", "b"] {
                group.addImmediateTask { (try? await waiting.write(lock: .keys([key])) { _ in }) == nil ? key : nil }
            }
            return await group.reduce(into: []) { $0.append($1) }.compactMap(\.self)
        }
        #expect(failures == Array(repeating: "locked", count: 8))
        latch.open()
        try await holder
    }

    @Test("a view on an id does not prevent the migration of its collation")
    func viewOnID() async throws {
        let view = Migration("view-1", sql: "CREATE VIEW names AS SELECT name FROM items")
        #expect(try await DatabaseRig().reopened([view, .comparingBytes("bytes-1", in: ["items"])]).names().isEmpty)
    }

    @Test("a connection keeps a limited number of prepared statements")
    func statementCache() async throws {
        let rig = try DatabaseRig()
        for round in 0..<3 {
            let count = try await rig.database.write { transaction in
                for number in 0..<400 { try transaction.enqueue(unsafeSQL: "SELECT \(round * 400 + number)") }
                return try transaction.queryOne(sql: "SELECT COUNT(*) AS count FROM pg_prepared_statements")?
                    .integer("count")
            }
            #expect(count == 256)
        }
    }

    @Test("a write without a lock does not wait for one that holds the lock, in this process or in another")
    func unlocked() async throws {
        let rig = try DatabaseRig()
        let (other, latch) = (try rig.reopened(), Latch())
        let hasLock = Atomic(false)
        async let holder: Void = rig.database.write { _ in
            hasLock.store(true, ordering: .relaxed)
            latch.wait()
        }
        try await eventually("the lock is held") { hasLock.load(ordering: .relaxed) }
        for (name, database) in [("same", rig.database), ("other", other)] {
            try await database.write(lock: .none) {
                try $0.enqueue(unsafeSQL: "INSERT INTO items VALUES ($1, 1)", [.text(name)])
            }
        }
        #expect(try await other.names() == ["other", "same"])
        latch.open()
        try await holder
    }

    @Test("a write does not scan a table that was small when its statement was prepared")
    func growingTable() async throws {
        let rig = try DatabaseRig()
        try await rig.database.add("first")
        let scanned = try await rig.database.write { transaction in
            try transaction.execute(sql: "ANALYZE items")
            for number in 0..<500 {
                try transaction.execute(unsafeSQL: "INSERT INTO items (name) VALUES ($1)", [.text("\(number)")])
                try transaction.execute(unsafeSQL: "UPDATE items SET amount = 1 WHERE name = $1", [.text("\(number)")])
            }
            let sql = "SELECT seq_tup_read FROM pg_stat_xact_user_tables WHERE relid = 'items'::regclass"
            return try transaction.queryOne(unsafeSQL: sql)?.integer("seq_tup_read")
        }
        #expect(scanned == 0)
    }

    @Test("a server that became a standby is not used")
    func standby() async throws {
        let rig = try DatabaseRig()
        guard case .postgres(let url, let schema) = rig.database.location else { return }
        // As on a standby, all sessions of this login are read-only.
        let login = "standby_\(UInt32.random(in: 0 ... .max))"
        _ = try await rig.database.write {
            try $0.execute(unsafeSQL: "CREATE ROLE \(login) SUPERUSER LOGIN")
            try $0.execute(unsafeSQL: "ALTER ROLE \(login) SET default_transaction_read_only = on")
        }
        let standby = url.replacing(/\/\/[^@\/]*@|\/\//, with: "//\(login)@")
        let error = #expect(throws: DatabaseError.self) {
            try Database.open(.postgres(url: standby, schema: schema), migrations: [DatabaseRig.items])
        }
        #expect(error?.kind == .unavailable)
    }

    @Test("a migration may take longer than other statements")
    func longMigration() async throws {
        let rig = try DatabaseRig()
        let timeout = Migration(
            "timeout-1",
            sql: "CREATE TABLE timeouts AS SELECT current_setting('statement_timeout') AS value"
        )
        let value = try await rig.reopened([timeout])
            .read { transaction in
                try transaction.queryOne(
                    sql: "SELECT value, current_setting('statement_timeout') AS usual FROM timeouts"
                )?
                .values
            }
        #expect(value == [.text("0"), .text("30s")])
    }

    @Test("if the connection is lost before the commit, nothing was written; during the commit, the outcome is unknown")
    func lostConnection() async throws {
        let rig = try DatabaseRig()
        await #expect {
            try await rig.database.write { transaction in
                try transaction.execute(sql: "INSERT INTO items (name) VALUES ('x')")
                _ = try transaction.query(sql: "SELECT pg_terminate_backend(pg_backend_pid()) AS ended")
            }
        } throws: { ($0 as? DatabaseError)?.kind == .unavailable }
        #expect(try await rig.database.names().isEmpty)

        // PostgreSQL runs a deferred trigger during the commit.
        _ = try rig.reopened([
            Migration(
                "kill-1",
                sql: """
                    CREATE FUNCTION kill() RETURNS trigger LANGUAGE plpgsql AS
                        $$ BEGIN PERFORM pg_terminate_backend(pg_backend_pid()); RETURN NULL; END $$;
                    CREATE CONSTRAINT TRIGGER kill AFTER INSERT ON items DEFERRABLE INITIALLY DEFERRED
                        FOR EACH ROW WHEN (NEW.name = 'kill') EXECUTE FUNCTION kill();
                    """
            )
        ])
        await #expect {
            try await rig.database.add("kill")
        } throws: { ($0 as? DatabaseError)?.kind == .outcomeUnknown }
        await #expect {
            try await rig.database.write {
                try $0.enqueueInsert(unsafeSQL: "INSERT INTO items (name) VALUES ($1)", ["kill"])
            }
        } throws: { ($0 as? DatabaseError)?.kind == .outcomeUnknown }
        try await rig.database.add("next")
    }
}
