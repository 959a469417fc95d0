import FoundationEssentials
import TestSupport
import Testing

@testable import ServiceKit

/// SQLite's locks work between two handles as they do between two processes.
@Suite("Checkpoints of a shared SQLite file", .sqliteOnly, .timeLimit(.minutes(2)), .tags(.onDisk))
struct WriteAheadLogTests {
    private let directory: TemporaryDirectory

    init() throws { directory = try TemporaryDirectory("checkpoints") }

    private func open(lockTimeout: Duration = .seconds(30)) throws -> Database {
        let blobs = Migration("blobs-1", sql: "CREATE TABLE blobs (id INTEGER PRIMARY KEY, bytes BLOB)")
        let location = DatabaseLocation.sqlite(path: directory.text(of: "test.db"))
        return try Database.open(location, migrations: [blobs], lockTimeout: lockTimeout)
    }

    private func size(of file: String) throws -> UInt64 {
        try #require(FileManager.default.attributesOfItem(atPath: directory.text(of: file))[.size] as? UInt64)
    }

    @Test("closing does not change the file while another process writes, and the last one leaves a complete file")
    func closing() async throws {
        let (first, second) = (try open(), try open())
        try await first.store(megabytes: 1)
        let before = try size(of: "test.db")
        let latch = Latch()
        let (begun, begin) = AsyncStream.makeStream(of: Void.self)
        async let write: Void = second.write { _ in
            begin.yield()
            latch.wait()
        }
        for await _ in begun { break }
        first.close()
        #expect(try size(of: "test.db") == before)
        latch.open()
        try await write
        second.close()
        #expect(try FileManager.default.contentsOfDirectory(atPath: directory.text) == ["test.db"])
        #expect(try size(of: "test.db") > 1 << 20)
    }

    @Test("SQLite starts no checkpoints of its own, and the log stays small while two processes write")
    func bounded() async throws {
        let databases = [try open(), try open()]
        let limit = try await databases[0].write { try $0.queryOne(sql: "PRAGMA wal_autocheckpoint")?.values }
        #expect(limit == [.integer(0)])
        try await withThrowingDiscardingTaskGroup { group in
            for database in databases {
                group.addTask { for _ in 0..<50 { try await database.store(megabytes: 1) } }
            }
        }
        #expect(try size(of: "test.db-wal") < 40 << 20)
        let rows = try await databases[1].read { try $0.query(sql: "SELECT id FROM blobs").count }
        #expect(rows == 100)
    }

    @Test("a log that has grown during a long read shrinks afterwards")
    func shrinking() async throws {
        let database = try open()
        let latch = Latch()
        let (begun, begin) = AsyncStream.makeStream(of: Void.self)
        async let read: Void = database.read { transaction in
            _ = try transaction.query(sql: "SELECT id FROM blobs")
            begin.yield()
            latch.wait()
        }
        for await _ in begun { break }
        for _ in 0..<4 { try await database.store(megabytes: 10) }
        #expect(try size(of: "test.db-wal") > 40 << 20)
        latch.open()
        try await read
        for _ in 0..<3 { try await database.store(megabytes: 0) }
        #expect(try size(of: "test.db-wal") <= 20 << 20)
    }

    @Test("a purge fails while another process reads old rows, and empties the log afterwards")
    func purge() async throws {
        let (first, second) = (try open(lockTimeout: .milliseconds(200)), try open())
        try await second.store(megabytes: 1)
        let latch = Latch()
        let (begun, begin) = AsyncStream.makeStream(of: Void.self)
        async let read: Void = second.read { transaction in
            _ = try transaction.query(sql: "SELECT id FROM blobs")
            begin.yield()
            latch.wait()
        }
        for await _ in begun { break }
        let error = await #expect(throws: DatabaseError.self) { try await first.purge() }
        #expect(error?.kind == .busy)
        latch.open()
        try await read
        #expect(try await first.purge())
        #expect(try size(of: "test.db-wal") == 0)
        try await second.store(megabytes: 1)
    }
}

extension Database {
    fileprivate func store(megabytes: Int64) async throws {
        try await write {
            _ = try $0.execute(
                unsafeSQL: "INSERT INTO blobs (bytes) VALUES (zeroblob($1))",
                [.integer(megabytes << 20)]
            )
        }
    }
}
