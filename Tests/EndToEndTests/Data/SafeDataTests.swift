import TestSupport
import Testing

@Suite("Safe data", .serialized, .broker, .tags(.core, .postgreSQL))
struct SafeDataTests {
    @Test("an order keeps its tracking number, an erasure reaches receipts, and a restore counts what it deletes")
    func scenario() async throws {
        try await Scenario.run("safe_data", python: Scenario.pythonWithPackages)
    }
}
