import TestSupport
import Testing

@Suite("Ordinary input", .serialized, .broker, .tags(.core))
struct OrdinaryInputTests {
    @Test("it is accepted as common programs write it, and a mistake gets advice")
    func scenario() async throws {
        try await Scenario.run("ordinary_input", python: Scenario.pythonWithPackages)
    }
}
