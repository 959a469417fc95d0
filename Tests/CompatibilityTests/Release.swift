import BrokerNode
import FoundationEssentials
import SystemPackage
import TestSupport
import Testing

/// An earlier release, whose fixtures are in `Releases`.
struct Release {
    /// The releases that `Scripts/record.py` has recorded.
    static let recorded = [Release(name: "3c00dd2")] + withBackups
    /// The releases that have baskets and backups.
    static let withBackups = [Release(name: "34981c8")] + withTimers
    /// The releases that also have timers and posted events.
    static let withTimers: [Release] = [Release(name: "cefad8b")] + withPayments
    /// The releases that also have payments and service records.
    static let withPayments: [Release] = [Release(name: "a2ebc72")]
    private static let tests = PackageLayout.root.appending("Tests/CompatibilityTests")

    let name: String

    var folder: FilePath { Self.tests.appending("Releases/\(name)") }

    /// Runs a function of `Scripts/check.py`.
    ///
    /// The checks share their code with the recorder, and none with the programs, so they cannot change with them.
    func check(_ function: String, on broker: TestBroker? = nil) async throws {
        var environment = ["PROGRAMS": PackageLayout.programs.string]
        environment["RABBITMQ_URL"] = broker?.url
        environment["MANAGEMENT_URL"] = broker?.managementURL
        environment["TEST_POSTGRES_URL"] = ProcessInfo.processInfo.environment["TEST_POSTGRES_URL"]
        let finished = try await ProgramUnderTest.run(
            "/usr/bin/python3",
            ["-B", Self.tests.appending("Scripts/check.py").string, function, name],
            environment: environment,
            within: .seconds(900)
        )
        #expect(finished.exit == .code(0), "\(finished.error)")
    }
}
