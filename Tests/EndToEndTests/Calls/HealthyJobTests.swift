import TestSupport
import Testing

@Suite("Jobs that use no attempt", .serialized, .broker, .tags(.core))
struct HealthyJobTests {
    @Test("a handler postpones a job with Retry-After, for up to a day")
    func postponed() async throws {
        try await Scenario.run("healthy_jobs", "Postponed", python: Scenario.pythonWithPackages)
    }

    @Test("a job is sent again if the server has closed a kept connection")
    func connections() async throws {
        try await Scenario.run("healthy_jobs", "Connections", python: Scenario.pythonWithPackages)
    }
}
