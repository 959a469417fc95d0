import TestSupport
import Testing

@Suite("Batches of events", .serialized, .broker, .tags(.core, .postgreSQL))
struct EventBatchTests {
    @Test("each event gets the result of a single request, in order, and orders keep their room")
    func scenario() async throws {
        try await Scenario.run("event_batches")
    }
}
