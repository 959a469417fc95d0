import TestSupport
import Testing

@Suite("Periodic jobs", .serialized, .broker, .tags(.core, .postgreSQL, .long))
struct PeriodicJobTests {
    @Test("runs neither pile up nor starve", arguments: ["OneWorker", "ThreeWorkers", "Operator"])
    func scenario(testCase: String) async throws {
        try await Scenario.run("periodic_jobs", testCase, python: Scenario.pythonWithPackages)
    }
}
