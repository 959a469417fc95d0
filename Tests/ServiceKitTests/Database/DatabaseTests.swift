import FoundationEssentials
import TestSupport
import Testing

@testable import ServiceKit

@Suite("A database", .tags(.onDisk))
struct DatabaseTests {
    @Test("is flushed at every commit, keeps a write-ahead log and checks foreign keys", .sqliteOnly)
    func pragmas() async throws {
        let rig = try DatabaseRig()
        let database = rig.database
        let pragmas = try await database.write { transaction in
            try ["synchronous", "foreign_keys"].map { try transaction.queryOne(unsafeSQL: "PRAGMA \($0)")?.values }
        }
        // 2 is FULL: https://www.sqlite.org/pragma.html#pragma_synchronous
        #expect(pragmas == [[.integer(2)], [.integer(1)]])
        let journal = try await database.read { try $0.queryOne(sql: "PRAGMA journal_mode")?.values }
        #expect(journal == [.text("wal")])
    }

    @Test("leaves no write-ahead log when it is closed after reads and writes", .sqliteOnly)
    func closeRemovesLog() async throws {
        let directory = try TemporaryDirectory("database")
        let database = try Database.open(.sqlite(path: directory.text(of: "test.db")), migrations: [])
        try await database.write { _ = try $0.execute(sql: "CREATE TABLE items (name TEXT)") }
        _ = try await database.read { try $0.query(sql: "SELECT name FROM items") }
        database.close()
        #expect(try FileManager.default.contentsOfDirectory(atPath: directory.text) == ["test.db"])
    }

    @Test("refuses text with a NUL character, at which SQLite would truncate it")
    func nul() async throws {
        let rig = try DatabaseRig()
        try await rig.database.add("a")
        let error = await #expect(throws: DatabaseError.self) { try await rig.database.add("a\u{0}b") }
        #expect(error?.kind == .constraint)
        let names = try await rig.database.read { transaction in
            try transaction.query(sql: "SELECT name FROM items").map { try $0.text("name") }
        }
        #expect(names == ["a"])
        await #expect(throws: DatabaseError.self) {
            try await rig.database.read { try $0.queryOne(unsafeSQL: "SELECT $1 AS x", [.text("a\u{0}")]) }
        }
    }

    @Test("a statement runs once, however many were enqueued before it")
    func enqueued() async throws {
        let rig = try DatabaseRig()
        try await rig.database.add("counter", 0)
        let sizes = 95...105
        for size in sizes {
            try await rig.database.write { transaction in
                for number in 0..<size {
                    try transaction.enqueue(
                        unsafeSQL: "INSERT INTO items (name) VALUES ($1)",
                        [.text("\(size)-\(number)")]
                    )
                }
                try transaction.execute(sql: "UPDATE items SET amount = amount + 1 WHERE name = 'counter'")
            }
        }
        let amount = try await rig.database.read {
            try $0.queryOne(sql: "SELECT amount FROM items WHERE name = 'counter'")?.integer("amount")
        }
        #expect(amount == Int64(sizes.count))
    }

    @Test("a query sees the inserts that were enqueued before it", arguments: [1, 2, 16, 17, 2_000])
    func enqueuedInserts(count: Int) async throws {
        let rig = try DatabaseRig()
        let rows: [[SQLValue]] = (0..<count)
            .map { [.text("\(10_000 + $0)"), $0.isMultiple(of: 3) ? .null : .integer(Int64($0))] }
        let stored = try await rig.database.write { transaction in
            for row in rows {
                try transaction.enqueueInsert(unsafeSQL: "INSERT INTO items (name, amount) VALUES ($1, $2)", row)
            }
            return try transaction.query(sql: "SELECT name, amount FROM items ORDER BY name").map(\.values)
        }
        #expect(stored == rows)
    }

    @Test(
        "an enqueued insert that fails does not affect the other writes of its commit",
        arguments: [["negative", -1], ["NUL \u{0}", 1]] as [[SQLValue]]
    )
    func failedInsert(invalid: [SQLValue]) async throws {
        let rig = try DatabaseRig()
        let sql = "INSERT INTO items (name, amount) VALUES ($1, $2)"
        try await withThrowingDiscardingTaskGroup { group in
            for number in 0..<50 {
                group.addTask {
                    try await rig.database.write { try $0.enqueueInsert(unsafeSQL: sql, [.text("\(number)"), 1]) }
                }
                group.addTask {
                    let error = await #expect(throws: DatabaseError.self) {
                        try await rig.database.write { try $0.enqueueInsert(unsafeSQL: sql, invalid) }
                    }
                    #expect(error?.kind == .constraint)
                }
                group.addTask {
                    _ = try? await rig.database.write { transaction in
                        try transaction.enqueueInsert(unsafeSQL: sql, invalid)
                        throw CancellationError()
                    }
                }
            }
        }
        #expect(try await rig.database.names().count == 50)
    }

    @Test("two handles on one file see each other's commits, and both may write")
    func twoHandles() async throws {
        let rig = try DatabaseRig()
        let other = try rig.reopened()
        try await withThrowingTaskGroup(of: Void.self) { group in
            for index in 0..<50 {
                group.addTask { try await rig.database.add("left-\(index)") }
                group.addTask { try await other.add("right-\(index)") }
            }
            try await group.waitForAll()
        }
        #expect(try await rig.database.names().count == 100)
        #expect(try await other.names().count == 100)
    }

    @Test("many handles may open one new file at once", .sqliteOnly)
    func openingTogether() async throws {
        let rig = try DatabaseRig()
        let location = DatabaseLocation.sqlite(path: rig.path("new.db"))
        let count = try await withThrowingTaskGroup(of: Database.self) { group in
            for _ in 0..<4 {
                group.addTask { try Database.open(location, migrations: [DatabaseRig.items]) }
            }
            return try await group.reduce(into: 0) { count, _ in count += 1 }
        }
        #expect(count == 4)
    }

    @Test("migrations run once, in order, and either all or none", .sqliteOnly)
    func migrations() async throws {
        let rig = try DatabaseRig()
        let second = Migration(
            "items-2",
            sql: "ALTER TABLE items ADD COLUMN note TEXT; INSERT INTO items (name) VALUES ('seed')"
        )
        for _ in 0..<2 {
            let database = try rig.reopened([DatabaseRig.items, second])
            #expect(try await database.names() == ["seed"])
        }
        let broken = [
            Migration("items-3", sql: "CREATE TABLE half (x)"), Migration("items-4", sql: "NONSENSE"),
        ]
        #expect(throws: DatabaseError.self) { try rig.reopened(broken) }
        let tables = try await rig.database.read {
            try $0.query(sql: "SELECT name FROM sqlite_master WHERE name = 'half'")
        }
        #expect(tables.isEmpty)
    }

    @Test("without migrations, a database can be opened and read while another process writes", .sqliteOnly)
    func openWhileLocked() async throws {
        let rig = try DatabaseRig()
        let script = "\(PackageLayout.root)/Tests/Programs/Servers/hold_lock.py"
        guard case .sqlite(let path) = rig.database.location else { throw TestFailure(description: "not SQLite") }
        try await ProgramUnderTest.with("/usr/bin/python3", [script, path]) { holder in
            _ = try await holder.line(containing: "held")
            let reader = try Database.open(.sqlite(path: path), migrations: [])
            defer { reader.close() }
            #expect(try await reader.names().isEmpty)
        }
    }

    @Test("placeholders are numbered, can appear in any order, and are not replaced in strings")
    func placeholders() async throws {
        let rig = try DatabaseRig()
        let row = try await rig.database
            .read { transaction in
                try transaction.queryOne(unsafeSQL: "SELECT $2 AS b, $1 AS a, $2 || '$1' AS c", ["first", "second"])
            }
        #expect(row?.values == [.text("second"), .text("first"), .text("second$1")])
    }

    @Test("too few or too many arguments are an error, and the statement still works", .sqliteOnly)
    func argumentCount() async throws {
        let rig = try DatabaseRig()
        let sql = "SELECT $3, $1"
        for arguments in [[], [1, 2], [1, 2, 3, 4]] as [[SQLValue]] {
            let error = await #expect(throws: DatabaseError.self) {
                try await rig.database.write { try $0.query(unsafeSQL: sql, arguments) }
            }
            #expect(error?.kind == .misuse)
            #expect(try await rig.database.write { try $0.queryOne(unsafeSQL: sql, [1, 2, 3])?.values } == [3, 1])
        }
    }

    @Test("every type of value is read as it was written")
    func values() async throws {
        let values: [SQLValue] = [
            .integer(.min), .text("naïve\u{1F4E6}"), .blob([0, 255]), .real(0.5), .null,
        ]
        let rig = try DatabaseRig()
        let row = try await rig.database
            .read { try $0.queryOne(unsafeSQL: "SELECT $1, $2, $3, $4, $5", values) }
        #expect(row?.values == values)
    }

    @Test("a missing column or a wrong type is an error, not a crash")
    func rows() async throws {
        let rig = try DatabaseRig()
        let row = try #require(
            try await rig.database.read { try $0.queryOne(sql: "SELECT 'x' AS a, NULL AS b") }
        )
        #expect(try row.text("a") == "x")
        #expect(try row.textIfPresent("b") == nil)
        #expect(throws: DatabaseError.self) { try row.integer("a") }
        #expect(throws: DatabaseError.self) { try row.text("b") }
        #expect(throws: DatabaseError.self) { try row.text("c") }
    }

    @Test("a read transaction cannot write")
    func readingOnly() async throws {
        let rig = try DatabaseRig()
        let database = rig.database
        await #expect {
            try await database.read { try $0.execute(sql: "INSERT INTO items (name) VALUES ('x')") }
        } throws: { ($0 as? DatabaseError)?.kind == .readOnly }
    }

    @Test("a full database refuses a write that does not fit, and continues to work", .sqliteOnly)
    func full() async throws {
        let rig = try DatabaseRig()
        let database = rig.database
        try await database.add("first")
        _ = try await database.write { try $0.query(sql: "PRAGMA max_page_count = 1") }
        let big = String(repeating: "x", count: 1_000_000)
        await #expect {
            try await database.add(big)
        } throws: { ($0 as? DatabaseError)?.kind == .full }
        #expect(try await database.names() == ["first"])
        _ = try await database.write { try $0.query(sql: "PRAGMA max_page_count = 100000") }
        try await database.add("second")
        #expect(try await database.names() == ["first", "second"])
    }

    @Test("a file that is not a database is reported as corrupt, and a directory is refused", .sqliteOnly)
    func notADatabase() throws {
        let rig = try DatabaseRig()
        let path = rig.path("text.db")
        #expect(
            FileManager.default.createFile(
                atPath: path,
                contents: Data(String(repeating: "text", count: 500).utf8)
            )
        )
        #expect { try Database.open(.sqlite(path: path), migrations: []) } throws: {
            ($0 as? DatabaseError)?.kind == .corrupt
        }
        #expect(throws: DatabaseError.self) {
            try Database.open(.sqlite(path: rig.path("")), migrations: [])
        }
    }

    @Test(
        "only valid locations are accepted",
        arguments: [
            ("sqlite:a.db", DatabaseLocation.sqlite(path: "a.db")),
            ("sqlite:/x/y.db", .sqlite(path: "/x/y.db")),
            ("postgres://u:p@h/d", .postgres(url: "postgres://u:p@h/d", schema: "shop")),
            ("sqlite:", nil), ("sqlite::memory:", nil), ("sqlite:dir/", nil), ("mysql://x", nil), ("", nil),
        ] as [(String, DatabaseLocation?)]
    )
    func locations(text: String, expected: DatabaseLocation?) {
        #expect((try? DatabaseLocation.parse(text, schema: "shop")) == expected)
    }

    @Test(
        "another login replaces that of a PostgreSQL URL, wherever it is",
        arguments: [
            ("postgres://h/d", "postgres://me:new@h/d"), ("postgresql://u@h:1,i:2/d", "postgresql://me:new@h:1,i:2/d"),
            ("postgres://u:p?p@h/d?sslmode=require", "postgres://me:new@h/d?sslmode=require"),
            ("postgres:///d?user=u&host=/run&password=p", "postgres://me:new@/d?host=/run"),
            ("postgres:///d?user=u", "postgres://me:new@/d"),
        ]
    )
    func login(url: String, expected: String) {
        #expect(PostgreSQLURL(url).replacingLogin(with: "me", password: "new") == expected)
    }

    @Test(
        "no part of a password is reported, whichever characters it contains",
        arguments: ["?", "/", "@", "%", "#", ":", "&", "=", "/?", "@[", "%00"],
        ["postgres://user:PASSWORD@127.0.0.1:1/name", "postgres://127.0.0.1:1/name?password=PASSWORD"]
    )
    func unusualPassword(characters: String, url: String) {
        let url = url.replacing("PASSWORD", with: "hunter\(characters)hunter")
        let error = #expect(throws: DatabaseError.self) {
            let location = try DatabaseLocation.parse(url, schema: "shop")
            #expect("\(location)" == "postgres://127.0.0.1:1/name schema shop")
            _ = try Database.open(location, migrations: [])
        }
        #expect(error?.detail.contains("hunter") == false)
    }

    @Test("a PostgreSQL server that cannot be reached is reported without the password")
    func unreachable() throws {
        let location = try DatabaseLocation.parse("postgres://user:hunter2@127.0.0.1:1/name", schema: "shop")
        #expect("\(location)" == "postgres://127.0.0.1:1/name schema shop")
        #expect { try Database.open(location, migrations: []) } throws: {
            ($0 as? DatabaseError)?.kind == .unavailable && !"\($0)".contains("hunter2")
        }
    }

    @Test("a function that ignores the error of a rollback writes nothing afterwards", .sqliteOnly)
    func ignoredRollback() async throws {
        let rig = try DatabaseRig()
        await #expect(throws: DatabaseError.self) {
            try await rig.database.write { transaction in
                try transaction.execute(sql: "INSERT INTO items (name) VALUES ('effect')")
                _ = try? transaction.execute(sql: "INSERT OR ROLLBACK INTO items (name) VALUES ('effect')")
                try transaction.execute(sql: "INSERT INTO items (name) VALUES ('receipt')")
            }
        }
        #expect(try await rig.database.names().isEmpty)
    }
}
