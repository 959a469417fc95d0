import TestSupport
import Testing

@Suite("Safe commands", .serialized, .broker, .tags(.core))
struct SafeCommandTests {
    @Test("a command does what its preview has shown, and refuses a filter or a setting that would mislead")
    func scenario() async throws {
        try await Scenario.run("safe_commands", python: Scenario.pythonWithPackages)
    }
}
