import TestSupport
import Testing

@Suite("Safe data", .serialized, .broker, .tags(.core, .postgreSQL))
struct SafeDataTests {
    @Test("tracking numbers are kept, erasures reach receipts and outlive a restore, which counts what it deletes")
    func scenario() async throws {
        try await Scenario.run("safe_data", python: Scenario.pythonWithPackages)
    }
}
