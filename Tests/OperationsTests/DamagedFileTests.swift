import FoundationEssentials
import ServiceKit
import TestSupport
import Testing

@testable import Operations

@Suite("The backup of a damaged SQLite file", .sqliteOnly, .tags(.onDisk))
struct DamagedFileTests {
    @Test("fails if a checkpoint has lost a page of an index")
    func lostPage() async throws {
        let (data, backup) = (try TemporaryDirectory("damaged"), try TemporaryDirectory("backup"))
        let file = URL(filePath: data.text(of: "inventory.db"))
        let location = DatabaseLocation.sqlite(path: file.path)
        let table = Migration("notes-1", sql: "CREATE TABLE notes (text TEXT UNIQUE); INSERT INTO notes VALUES ('old')")
        try Database.open(location, migrations: [table]).close()
        let old = try Data(contentsOf: file)
        let database = try Database.open(location, migrations: [table])
        let page = try await database.write { tx in
            try tx.execute(sql: "UPDATE notes SET text = 'new'")
            return try tx.query(sql: "SELECT rootpage FROM sqlite_master WHERE type = 'index'")[0].integer("rootpage")
        }
        database.close()
        var bytes = try Data(contentsOf: file)
        let range = Int(page - 1) * 4_096..<Int(page) * 4_096
        bytes[range] = old[range]
        try bytes.write(to: file)

        let snapshot = DatabaseSnapshot(service: "inventory", location: location, timeout: .seconds(10))
        let error = await #expect(throws: CommandError.self) {
            try await snapshot.save(in: BackupFolder(path: backup.path))
        }
        #expect(error?.message.contains("\(file.path) is damaged") == true)
        #expect(error?.message.contains("earlier backup") == true)
    }
}
