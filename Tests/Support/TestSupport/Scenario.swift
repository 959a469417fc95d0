import BrokerNode
import FoundationEssentials
package import SystemPackage

/// A black-box test in `Tests/Scripts/Scenarios`.
package enum Scenario {
    package static let systemPython: String = "/usr/bin/python3"
    /// Has the packages of `Tests/Programs/Servers/requirements.txt`.
    package static let pythonWithPackages: String = "\(PackageLayout.root)/.build/test-python/bin/python3"

    /// Runs a script with the programs and the servers of the current test, and returns its output if it passes.
    @discardableResult
    package static func run(
        _ script: String,
        _ arguments: String...,
        python: String = systemPython,
        programs: FilePath = PackageLayout.programs,
        within timeout: Duration = .seconds(900)
    ) async throws -> String {
        var environment: [String: String] = TestBroker.inScope?.host.environment ?? [:]
        environment["PROGRAMS"] = programs.string
        environment["TEST_POSTGRES_URL"] = TestDatabase.url
        environment["TMPDIR"] = TestStorage.folder.string
        let finished: FinishedProgram = try await ProgramUnderTest.run(
            python,
            ["-B", "\(PackageLayout.root)/Tests/Scripts/Scenarios/\(script).py"] + arguments,
            environment: environment,
            within: timeout
        )
        guard finished.exit == .code(0) else {
            throw TestFailure(description: "\(script) \(arguments): \(finished.error)\n\(finished.output)")
        }
        return finished.output
    }
}
