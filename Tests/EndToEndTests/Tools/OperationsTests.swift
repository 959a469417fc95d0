import BrokerNode
import SystemPackage
import TestSupport
import Testing

/// Runs the scripts in `Tests/Operations`.
@Suite("The tools report what they could not read", .serialized, .broker)
struct OperationsTests {
    private func run(_ script: String, _ arguments: String...) async throws {
        let broker = try TestBroker.current()
        let finished = try await ProgramUnderTest.run(
            "/usr/bin/python3",
            ["-B", "\(PackageLayout.root)/Tests/Operations/\(script).py"] + arguments,
            environment: [
                "PROGRAMS": PackageLayout.programs.string, "RABBITMQ_URL": broker.url,
                "MANAGEMENT_URL": broker.managementURL,
                "PYTHONPATH": "\(PackageLayout.root)/Tests/CompatibilityTests/Scripts",
            ],
            within: .seconds(900)
        )
        #expect(finished.exit == .code(0), "\(finished.error)")
    }

    @Test("policies, stopped and retired services, and work in progress")
    func oneNode() async throws {
        try await run("one_node")
    }

    /// `Config/laboratory cluster` runs the other faults.
    @Test("on three nodes, the first is drained or down, and then the majority")
    func cluster() async throws {
        try await run("cluster", "-k", "first_node", "-k", "no_leader")
    }
}
