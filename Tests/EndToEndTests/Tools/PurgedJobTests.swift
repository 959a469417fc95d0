import TestSupport
import Testing

@Suite("Purged jobs", .serialized, .broker, .tags(.long))
struct PurgedJobTests {
    @Test("the advice repairs a loss beyond the checked events, and a later run ends the warning about a lost one")
    func scenario() async throws {
        try await Scenario.run("purged_jobs", python: Scenario.pythonWithPackages)
    }
}
