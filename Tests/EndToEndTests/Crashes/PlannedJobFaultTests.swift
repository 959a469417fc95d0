import TestSupport
import Testing

@Suite("Delayed events and periodic jobs under crashes", .serialized, .brokerInstalled, .tags(.postgreSQL, .long))
struct PlannedJobFaultTests {
    @Test("each delayed event takes effect once and never early, and a canceled one never")
    func randomKills() async throws {
        try await Scenario.run("planned_job_faults", python: Scenario.pythonWithPackages)
    }
}
