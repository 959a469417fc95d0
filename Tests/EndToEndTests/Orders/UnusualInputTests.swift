import TestSupport
import Testing

@Suite(
    "Unusual inputs work or are refused, and none is guessed",
    .serialized,
    .broker,
    .tags(.core, .postgreSQL, .long)
)
struct UnusualInputTests {
    @Test("events")
    func events() async throws {
        try await Scenario.run("unusual_events")
    }

    @Test("commands and files")
    func operations() async throws {
        try await Scenario.run("unusual_operations")
    }
}
