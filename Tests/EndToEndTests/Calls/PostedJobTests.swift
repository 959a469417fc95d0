import TestSupport
import Testing

@Suite("Types, schedules and subjects of jobs", .serialized, .broker, .tags(.core, .postgreSQL, .long))
struct PostedJobTests {
    @Test("a type is accepted as soon as its service announces it")
    func announcedTypes() async throws {
        try await Scenario.run("announced_types", python: Scenario.pythonWithPackages)
    }

    @Test("a schedule runs each period once, until its entry is removed")
    func schedules() async throws {
        try await Scenario.run("schedules", python: Scenario.pythonWithPackages)
    }

    @Test("the tools find a job by its subject")
    func subjects() async throws {
        try await Scenario.run("job_subjects", python: Scenario.pythonWithPackages)
    }
}
