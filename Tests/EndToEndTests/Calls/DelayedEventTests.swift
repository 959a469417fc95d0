import TestSupport
import Testing

@Suite("Delayed events", .serialized, .broker, .tags(.core, .postgreSQL, .long))
struct DelayedEventTests {
    @Test("an event waits until it is due, and the tools list, run and cancel it")
    func scenario() async throws {
        try await Scenario.run("delayed_events", python: Scenario.pythonWithPackages)
    }
}
