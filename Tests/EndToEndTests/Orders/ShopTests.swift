import BrokerNode
import SystemPackage
import TestSupport
import Testing

@Suite(
    "A shop's day from the checkout to the parcel",
    .serialized,
    .brokerInstalled,
    .timeLimit(.minutes(20)),
    .tags(.postgreSQL)
)
struct ShopTests {
    @Test("payments, deadlines and shipping stay exact while every program is killed, and after a restore")
    func day() async throws {
        let directory = try TemporaryDirectory("shop")
        var environment = ["PYTHONDONTWRITEBYTECODE": "1"]
        for (index, variable) in ["DATABASE_URL", "RESTORED_DATABASE_URL"].enumerated() {
            let name = "\(directory.path.lastComponent?.string ?? "")-\(index)"
            environment[variable] = try await TestDatabase.createDatabase(named: name)
        }
        let result = try await ProgramUnderTest.run(
            "\(PackageLayout.root)/.build/test-python/bin/python",
            ["\(PackageLayout.root)/Tests/Shop/shop.py", "--restore", "--programs", PackageLayout.programs.string],
            environment: environment,
            within: .seconds(900)
        )
        #expect(result.exit == .code(0) && result.output.contains("OK: 50 orders"), "\(result.output)\n\(result.error)")
    }
}
