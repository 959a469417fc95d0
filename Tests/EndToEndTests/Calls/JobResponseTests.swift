import TestSupport
import Testing

@Suite("Responses and faults of an HTTP handler", .serialized, .broker, .tags(.core, .postgreSQL, .long))
struct JobResponseTests {
    private func run(_ testCase: String, in script: String = "jobs_mode") async throws {
        try await Scenario.run(script, testCase, python: Scenario.pythonWithPackages)
    }

    @Test("only its own response decides about a job")
    func responses() async throws { try await run("Responses") }

    @Test("outages and crashes neither lose nor repeat an effect")
    func faults() async throws { try await run("Faults") }

    @Test("the body of a 2xx decides as endpoint.strict says")
    func bodies() async throws { try await run("Bodies", in: "job_responses") }
}
