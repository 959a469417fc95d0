import TestSupport
import Testing

@Suite("Short HTTP jobs under crashes", .serialized, .brokerInstalled, .tags(.postgreSQL, .rabbitMQ4, .long))
struct FastJobFaultTests {
    @Test("no job is lost, and the repeats stay within the limit")
    func randomKills() async throws {
        try await Scenario.run("fast_job_faults")
    }
}
