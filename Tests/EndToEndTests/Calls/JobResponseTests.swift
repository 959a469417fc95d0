import TestSupport
import Testing

@Suite("Responses and faults of an HTTP handler", .serialized, .broker, .tags(.core, .postgreSQL, .long))
struct JobResponseTests {
    @Test("only its own response decides about a job")
    func responses() async throws {
        try await Scenario.run("jobs_mode", "Responses", python: Scenario.pythonWithPackages)
    }

    @Test("outages and crashes neither lose nor repeat an effect")
    func faults() async throws {
        try await Scenario.run("jobs_mode", "Faults", python: Scenario.pythonWithPackages)
    }

    @Test("the body of a 2xx decides as endpoint.strict says")
    func bodies() async throws {
        try await Scenario.run("job_responses", "Bodies", python: Scenario.pythonWithPackages)
    }
}
