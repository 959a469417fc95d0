import TestSupport
import Testing

@Suite("endpoint.mode jobs, with handlers under gunicorn and uvicorn", .serialized, .broker, .tags(.postgreSQL, .long))
struct JobsModeTests {
    @Test("a slow job runs once, also across a restart and in a stepped replay")
    func slowJobs() async throws {
        try await Scenario.run("jobs_mode", "SlowJobs", python: Scenario.pythonWithPackages)
    }

    @Test("a response sets timers, which the tools treat like any others")
    func timers() async throws {
        try await Scenario.run("jobs_mode", "Timers", python: Scenario.pythonWithPackages)
    }

    @Test("the mode belongs to one service, and changes its settings")
    func settings() async throws {
        try await Scenario.run("jobs_mode", "Settings", python: Scenario.pythonWithPackages)
    }

    @Test("prefetched jobs survive kills and a drain, and can be canceled")
    func prefetch() async throws {
        try await Scenario.run("jobs_mode", "Prefetch", python: Scenario.pythonWithPackages)
    }

    @Test("a deploy that adds or removes a type loses no job")
    func deploys() async throws {
        try await Scenario.run("unhandled_jobs", "Deploys", python: Scenario.pythonWithPackages)
    }
}
