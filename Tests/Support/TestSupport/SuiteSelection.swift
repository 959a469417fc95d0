import FoundationEssentials
package import Testing

/// These tags select among the suites with servers.
extension Tag {
    /// Part of a plain `swift test`.
    @Tag package static var everyday: Self
    /// `Config/test --ci` runs it, in addition to the everyday suites.
    @Tag package static var core: Self
    /// `Config/test all` runs it a second time, on that server.
    @Tag package static var postgreSQL: Self
    @Tag package static var rabbitMQ4: Self
    /// It uses the build folder, so no other build may run.
    @Tag package static var buildsPackage: Self
}

/// The suites with servers that this process runs: those that `--filter` names, or else the everyday ones. The variable
/// `TEST_SUITES` selects one of the cases instead.
enum SuiteSelection: String {
    case everyday, core, all, package
    /// Each of these has its own server, in memory or on disk.
    case postgresql
    case postgresqlOnDisk = "postgresql-on-disk"
    case rabbitMQ4 = "rabbitmq-4"
    /// All except `everyday` and `package`.
    case others

    static let current: SuiteSelection? = {
        guard let name = ProcessInfo.processInfo.environment["TEST_SUITES"] else {
            return CommandLine.arguments.contains { $0.hasPrefix("--filter") } ? .all : .everyday
        }
        return SuiteSelection(rawValue: name)
    }()

    /// Skips a suite that is not selected.
    static func check(_ suite: Test) async throws {
        guard let current else { throw TestFailure(description: "TEST_SUITES has an unknown value") }
        let isSelected: Bool =
            switch current {
            case .all: true
            case .everyday: suite.tags.contains(.everyday)
            case .core: suite.tags.contains(.core)
            case .postgresql: suite.tags.contains(.postgreSQL) && !suite.tags.contains(.onDisk)
            case .postgresqlOnDisk: suite.tags.isSuperset(of: [.postgreSQL, .onDisk])
            case .rabbitMQ4: suite.tags.contains(.rabbitMQ4)
            case .package: suite.tags.contains(.buildsPackage)
            case .others: suite.tags.isDisjoint(with: [.everyday, .buildsPackage])
            }
        guard !isSelected else { return }
        try await ConditionTrait.disabled("not selected; name it with --filter, or run Config/test all")
            .prepare(for: suite)
    }
}
