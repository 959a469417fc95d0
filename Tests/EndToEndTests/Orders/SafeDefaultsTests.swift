import TestSupport
import Testing

@Suite("Safe defaults", .serialized, .broker, .tags(.core, .postgreSQL))
struct SafeDefaultsTests {
    @Test("with nothing set but addresses, no result about money, messages, stock or access is wrong")
    func scenario() async throws {
        try await Scenario.run("safe_defaults")
    }
}
