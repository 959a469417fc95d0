import ServiceKit
import TestSupport
import Testing

@testable import Operations

@Suite("The time limit of a backup", .tags(.onDisk))
struct BackupTimeoutTests {
    @Test("the limit is a day, and BACKUP_TIMEOUT raises it", arguments: [(nil, 24), ("3d", 72)] as [(String?, Int)])
    func setting(text: String?, hours: Int) throws {
        var reader = SettingsReader(of: "orderctl", environment: ["BACKUP_TIMEOUT": text].compactMapValues { $0 })
        #expect(SystemLocation(reading: &reader).backupTimeout == .seconds(hours * 3_600))
        try reader.finish()
    }

    @Test("a pg_dump that exceeds the limit is ended, and the error names the setting", .postgreSQLOnly)
    func slowServer() async throws {
        let folder = try TemporaryDirectory("backup-timeout")
        let server = try await TestPostgreSQL.shared().createDatabase()
        let url = server.url + (server.url.contains("?") ? "&" : "?") + "options=-cpost_auth_delay%3D8"
        let location = DatabaseLocation.postgres(url: url, schema: "public")
        let snapshot = DatabaseSnapshot(service: "inventory", location: location, timeout: .seconds(1))
        let error = await #expect(throws: CommandError.self) {
            try await snapshot.save(in: BackupFolder(path: folder.path))
        }
        #expect(error?.code == 69)
        #expect(error?.message.contains("not finished after 1s; to wait longer, set BACKUP_TIMEOUT") == true)
    }
}
