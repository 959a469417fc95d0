import TestSupport
import Testing

@Suite("Failures that could look like success", .serialized, .broker, .tags(.postgreSQL, .long))
struct ReportedFailureTests {
    @Test("each is reported", arguments: ["Commands", "Dashboard", "Warnings"])
    func scenario(testCase: String) async throws {
        try await Scenario.run("reported_failures", testCase, python: Scenario.pythonWithPackages)
    }
}
