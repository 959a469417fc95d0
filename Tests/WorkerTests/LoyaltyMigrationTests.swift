import ServiceKit
import TestSupport
import Testing

@testable import LoyaltyWorker

@Suite("The tables of the loyalty service")
struct LoyaltyMigrationTests {
    @Test("points of numeric users remain when ids become text")
    func upgrade() async throws {
        let old = try await WorkerFixture("loyalty", migrations: [LoyaltyWorker.tables[0]]) { _ in }
        _ = try await old.database.write { try $0.execute(sql: "INSERT INTO points VALUES (7, 3)") }
        old.database.close()
        let new = try await WorkerFixture("loyalty", migrations: LoyaltyWorker.tables, in: old.directory) { _ in }
        _ = try await new.database.write { try $0.execute(sql: "INSERT INTO points VALUES ('007', 1), ('K-7', 1)") }
        #expect(try await new.number("SELECT points FROM points WHERE user_id = '7'") == 3)
    }
}
