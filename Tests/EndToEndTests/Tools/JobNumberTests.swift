import TestSupport
import Testing

@Suite("Numbers about jobs", .serialized, .broker, .tags(.core, .postgreSQL))
struct JobNumberTests {
    @Test("metrics and lists distinguish the types, and the page Load follows the backlog")
    func scenario() async throws {
        try await Scenario.run("job_numbers")
    }
}
