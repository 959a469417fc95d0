import TestSupport
import Testing

@Suite("Pauses", .serialized, .broker, .tags(.core, .postgreSQL, .rabbitMQ4, .long))
struct PauseTests {
    @Test("no job starts, and none uses an attempt")
    func jobs() async throws {
        try await Scenario.run("pauses", "Jobs")
    }

    @Test("the tools show a pause instead of a fault, and name the workers that do not follow")
    func tools() async throws {
        try await Scenario.run("pauses", "Tools")
    }
}
