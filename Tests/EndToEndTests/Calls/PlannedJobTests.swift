import TestSupport
import Testing

@Suite("New types, delayed events, periodic jobs and subjects", .serialized, .broker, .tags(.core, .postgreSQL, .long))
struct PlannedJobTests {
    @Test("each works with the tools", arguments: ["Types", "Delays", "Schedules", "Subjects", "PostgreSQL"])
    func scenario(testCase: String) async throws {
        try await Scenario.run("planned_jobs", testCase, python: Scenario.pythonWithPackages)
    }
}
