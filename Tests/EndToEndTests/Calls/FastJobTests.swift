import TestSupport
import Testing

@Suite("Short HTTP jobs", .serialized, .broker, .tags(.core, .postgreSQL, .rabbitMQ4))
struct FastJobTests {
    @Test("they are fetched in advance and share commits, but keep their order, and none is stranded or acked early")
    func scenario() async throws {
        try await Scenario.run("fast_jobs")
    }
}
