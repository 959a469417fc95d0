import OrderEvents
import ServiceKit
import TestSupport
import Testing

@Suite("SQL with interpolated values")
struct SQLStatementTests {
    private enum State: String, SQLConvertible { case open, void }

    private let directory: TemporaryDirectory
    private let database: Database

    init() throws {
        directory = try TemporaryDirectory("sql")
        let table = """
            CREATE TABLE items (
                name TEXT, count INTEGER, price INTEGER, at INTEGER, is_gift INTEGER, weight REAL, photo BLOB, state TEXT
            )
            """
        database = try Database.open(
            TestDatabase.location(directory.text(of: "items.db")),
            migrations: [Migration("items-1", sql: table)]
        )
    }

    @Test("text stays text", arguments: ["O'Brien", "'); DROP TABLE items; --", "$1", "\\", "\"", "日本", ""])
    func text(name: String) async throws {
        defer { database.close() }
        let found = try await database.write { tx in
            try tx.execute(sql: "INSERT INTO items (name) VALUES (\(name)), ('other')")
            let condition: SQLStatement = "name = \(name)"
            return try tx.query(
                sql: "SELECT name FROM items WHERE \(sql: condition) AND name \(in: [name, "x"])",
                as: String.self
            )
        }
        #expect(found == [name])
    }

    @Test("values return with their types")
    func types() async throws {
        defer { database.close() }
        let (price, now, id) = (Money(minorUnits: 99_999), Timestamp.now, UUIDv7.next())
        try await database.write { tx in
            try tx.enqueue(
                sql: """
                    INSERT INTO items VALUES
                        (\(id), \(Int?.none), \(price), \(now), \(true), \(0.5), \([0, 255] as [UInt8]), \(State.void))
                    """
            )
        }
        let row = try #require(try await database.read { try $0.query(sql: "SELECT * FROM items").first })
        let values = try row.decode((UUIDv7, Int?, Money, Timestamp, Bool, Double, [UInt8], State).self)
        #expect(values.0 == id && values.1 == nil && values.2 == price && values.3 == now)
        #expect(values.4 && values.5 == 0.5 && values.6 == [0, 255] && values.7 == .void)
        #expect(try row.value("price", as: Money?.self) == price)
        let sum = try await database.read { try $0.queryOne(sql: "SELECT SUM(price) FROM items", as: Money.self) }
        #expect(sum == price)
        let wrong = #expect(throws: DatabaseError.self) { try row.value("count", as: Int.self) }
        #expect(wrong?.detail == "column count is not of the type Int")
        let short = #expect(throws: DatabaseError.self) { try row.decode((String, Int?).self) }
        #expect(short?.detail == "the result has 8 columns instead of 2")
    }

    @Test("a list can have any length", arguments: [0, 1, 70_000])
    func lists(length: Int64) async throws {
        defer { database.close() }
        let found = try await database.write { tx in
            try tx.execute(sql: "INSERT INTO items (count) VALUES (0), (69999), (70000)")
            let numbers = Array(0..<length)
            return try tx.queryOne(sql: "SELECT COUNT(*) FROM items WHERE count \(in: numbers)", as: Int64.self)
        }
        #expect(found == min(length, 2))
    }

    @Test("one statement inserts any number of rows, with their types", arguments: [0, 1, 5_000])
    func rows(count: Int) async throws {
        defer { database.close() }
        let (name, price) = ("O'Brien \"\\ 日本 $1", Money(minorUnits: .max))
        let (inserted, found) = try await database.write { tx in
            let rows: [[any SQLConvertible]] = (0..<count)
                .map { [name, ($0 == 0 ? nil : $0) as Int?, price, Int?.none, "007"] }
            let inserted = try tx.execute(sql: "INSERT INTO items (name, count, price, at, state) \(rows: rows)")
            let select: SQLStatement = """
                SELECT COUNT(*), COUNT(count) FROM \(unescaped: "items")
                WHERE name = \(name) AND price = \(price) AND at IS NULL AND state = '007'
                """
            return (inserted, try tx.query(sql: select, as: (Int, Int).self)[0])
        }
        #expect(inserted == count && found == (count, max(count - 1, 0)))
    }

    @Test("rows that differ in length or type, or contain NUL, are refused")
    func invalidRows() async throws {
        defer { database.close() }
        let kinds = try await database.write { tx in
            let lists: [[[any SQLConvertible]]] = [[["a"], ["a", "b"]], [["a"], [1]], [[0.5]], [["a\0b"]]]
            return lists.map { rows in
                #expect(throws: DatabaseError.self) { try tx.execute(sql: "INSERT INTO items (name) \(rows: rows)") }?
                    .kind
            }
        }
        #expect(kinds == [.misuse, .misuse, .misuse, .constraint])
    }

    @Test("queries that run together each return their own rows")
    func together() async throws {
        defer { database.close() }
        let results = try await database.write { tx in
            try tx.enqueue(sql: "INSERT INTO items (name) \(rows: [["a"], ["b"]])")
            return try tx.query(together: [
                "SELECT name FROM items WHERE name = \("b")", "SELECT column1 AS name FROM (\(rows: [])) AS list",
                "SELECT column1 AS name FROM (\(rows: [["c"]])) AS list",
            ])
        }
        #expect(try results.map { try $0.map { try $0.text("name") } } == [["b"], [], ["c"]])
    }

    @Test("a value in quotes is an error; an apostrophe in a comment or a constant is not")
    func quotes() async throws {
        defer { database.close() }
        let name = "x"
        let error = await #expect(throws: DatabaseError.self) {
            try await database.write { try $0.execute(sql: "INSERT INTO items (name) VALUES ('%\(name)%')") }
        }
        #expect(error?.detail == "an interpolated value must not be in quotes")
        let found = try await database.read {
            try $0.queryOne(sql: "SELECT -- it's\n /* it's */ 'it''s -- ' || \(name) AS \"it's\"", as: String.self)
        }
        #expect(found == "it's -- x")
    }
}
