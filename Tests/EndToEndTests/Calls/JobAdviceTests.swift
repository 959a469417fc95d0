import TestSupport
import Testing

@Suite("What the tools report about HTTP jobs", .serialized, .broker, .tags(.long))
struct JobAdviceTests {
    @Test("messages name the cause, and their advice works")
    func messages() async throws {
        try await Scenario.run("job_responses", "Messages", python: Scenario.pythonWithPackages)
    }

    @Test("a job that no worker handles is kept and reported")
    func unhandled() async throws {
        try await Scenario.run("unhandled_jobs", "Unhandled", python: Scenario.pythonWithPackages)
    }
}
