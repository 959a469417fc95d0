import TestSupport
import Testing

@Suite("Removed types", .serialized, .broker, .tags(.core, .postgreSQL))
struct RemovedTypeTests {
    @Test("no queued or delayed job disappears if its type is removed, and a repeated key does not hide a new time")
    func scenario() async throws {
        try await Scenario.run("removed_types")
    }
}
