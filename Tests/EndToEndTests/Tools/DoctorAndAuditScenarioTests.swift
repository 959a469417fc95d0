import TestSupport
import Testing

@Suite("doctor, audit and other commands report what they could not read", .serialized, .throttled, .tags(.long))
struct DoctorAndAuditScenarioTests {
    @Test("policies, stopped and retired services, and work in progress", .broker)
    func oneNode() async throws {
        try await Scenario.run("one_node")
    }

    @Test("doctor and the dashboard give ten faults the same level and cause", .broker)
    func sameFindings() async throws {
        try await Scenario.run("same_findings", python: Scenario.pythonWithPackages)
    }

    /// `Tests/Scripts/laboratory cluster` runs the other faults.
    @Test("on three nodes, the first is drained or down, and then the majority", .brokerInstalled, .tags(.onDisk))
    func cluster() async throws {
        try await Scenario.run("cluster", "-k", "first_node", "-k", "no_leader", "-k", "dead_leader")
    }
}
