import TestSupport
import Testing

@Suite("orderctl check", .serialized, .throttled, .tags(.core))
struct SettingsCheckTests {
    @Test("it finds the mistakes in settings files without a broker or secrets")
    func scenario() async throws {
        try await Scenario.run("settings_check")
    }
}
