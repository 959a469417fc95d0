import TestSupport
import Testing

@Suite("The types in the queue of an HTTP service", .serialized, .broker, .tags(.core, .postgreSQL, .rabbitMQ4, .long))
struct TypeFilterTests {
    @Test("it gets only its own types, and a removed one is refused")
    func filter() async throws {
        try await Scenario.run("type_filter", "Filter")
    }

    @Test("no job is lost in a deploy or a restore")
    func changes() async throws {
        try await Scenario.run("type_filter", "Changes")
    }
}
