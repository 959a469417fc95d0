import FoundationEssentials
import SystemPackage
import TestSupport
import Testing

@testable import AnalyticsWorker
@testable import FulfillmentWorker
@testable import InventoryWorker
@testable import NotificationWorker
@testable import Operations
@testable import OrderService
@testable import ServiceKit

@Suite("What the baseline release has published")
struct InterfaceTests {
    @Test("every command, flag and setting still exists")
    func commands() async throws {
        try await check("commands")
    }

    @Test("every public declaration still exists, and no public enum has a new case")
    func declarations() async throws {
        try await check("declarations")
    }

    @Test("no released migration is changed or removed")
    func migrations() throws {
        let lists = [
            OrderSchema.migrations, Stock.migrations, Totals.migrations, NotificationClaims.migrations,
            RepairStore.migrations, [RemovedTypes.migration],
            // This list includes the tables that every worker has.
            FulfillmentWorker.program.allMigrations,
        ]
        let file = URL(filePath: Release.baseline.folder.appending("migrations.json").string)
        let released = try JSONDecoder().decode([String: String].self, from: Data(contentsOf: file))
        #expect(!released.isEmpty)
        for (name, sql) in released {
            let texts = lists.joined().filter { $0.name == name }
                .map { migration in
                    (migration.sql + (migration.postgreSQL.map { " PostgreSQL: \($0)" } ?? ""))
                        .split(whereSeparator: \.isWhitespace).joined(separator: " ")
                        .replacing(/\d{4}-\d\d-\d\dT[\d:.]+Z|\b\d{13}\b/, with: "<now>")
                }
            #expect(Set(texts) == [sql], "\(name) is released; add a migration instead of changing it")
        }
    }

    private func check(_ function: String) async throws {
        try await Scenario.run("compatibility", function, programs: PackageLayout.debugBuild)
    }
}
