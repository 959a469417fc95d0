import TestSupport
import Testing

@Suite("Messages about faults", .serialized, .brokerInstalled, .timeLimit(.minutes(25)), .tags(.long))
struct AlertTests {
    @Test("each fault sends a message to a webhook and by email, and so does its end")
    func messages() async throws {
        try await Scenario.run("alerts", within: .seconds(1_400))
    }
}
