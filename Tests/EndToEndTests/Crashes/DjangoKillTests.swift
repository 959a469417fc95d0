import TestSupport
import Testing

@Suite("Django's tasks under crashes", .serialized, .brokerInstalled, .tags(.long))
struct DjangoKillTests {
    @Test("each committed task runs and ends, no rolled-back one runs, and no period is enqueued twice")
    func randomKills() async throws {
        try await Scenario.run("django_kills", python: Scenario.pythonWithPackages)
    }
}
