import TestSupport
import Testing

@Suite("Delayed events and periodic jobs under crashes", .serialized, .brokerInstalled, .tags(.postgreSQL, .long))
struct DelayedEventFaultTests {
    @Test("each delayed event takes effect once and never early, and a canceled one never")
    func randomKills() async throws {
        try await Scenario.run("delayed_event_faults", python: Scenario.pythonWithPackages)
    }
}
