import TestSupport
import Testing

@Suite("False alarms and wrong states", .serialized, .broker, .tags(.postgreSQL, .long))
struct FalseAlarmTests {
    @Test("the tools report what is true", arguments: ["Ages", "Clock", "DelayedEvents"])
    func scenario(testCase: String) async throws {
        try await Scenario.run("false_alarms", testCase, python: Scenario.pythonWithPackages)
    }
}
