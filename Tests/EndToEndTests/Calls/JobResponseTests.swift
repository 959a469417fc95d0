import TestSupport
import Testing

@Suite("Responses and faults of an HTTP handler", .serialized, .broker, .tags(.core, .postgreSQL, .long))
struct JobResponseTests {
    private func run(_ testCase: String) async throws {
        try await Scenario.run("jobs_mode", testCase, python: Scenario.pythonWithPackages)
    }

    @Test("only its own response decides about a job")
    func responses() async throws { try await run("Responses") }

    @Test("outages and crashes neither lose nor repeat an effect")
    func faults() async throws { try await run("Faults") }
}
