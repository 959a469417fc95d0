import FoundationEssentials
import Glibc
import SystemPackage
package import Testing

extension Tag {
    /// For suites that take minutes, so that they are not the last to start.
    @Tag package static var long: Self
}

/// Runs at most four suites with this trait at a time, counting all test processes of the machine.
///
/// With more, two cores are so busy that the programs' own timeouts expire. A turn is a lock on a directory, which the
/// kernel releases when its process ends. `with_turn` in `Tests/Scripts/steps.sh` takes the first one.
package struct ThrottleTrait: SuiteTrait, TestTrait, TestScoping {
    private static let turns: [String] = (1...4).map { "/tmp/order-events-turn-\($0)" }
    /// Only the next suite of a process asks for a turn.
    private static let line = Throttle(limit: 1)
    @TaskLocal private static var hasTurn = false

    package func prepare(for test: Test) async throws {
        try await SuiteSelection.check(test)
    }

    package func provideScope(
        for test: Test,
        testCase: Test.Case?,
        performing function: @concurrent @Sendable () async throws -> Void
    ) async throws {
        guard !Self.hasTurn else { return try await function() }
        let turn: FileDescriptor = try await Self.line.run(hasPriority: test.tags.contains(.long)) {
            try await eventualValue(within: .seconds(3_600), "another test releases one of \(Self.turns)") {
                try Self.takeTurn()
            }
        }
        let started = ContinuousClock.now
        defer {
            try? turn.close()
            Self.record(started.duration(to: .now), of: test)
        }
        try await Self.$hasTurn.withValue(true) { try await function() }
    }

    private static func takeTurn() throws -> FileDescriptor? {
        for path in turns {
            // Other users must be able to open it.
            try? FileManager.default.createDirectory(
                atPath: path,
                withIntermediateDirectories: false,
                attributes: [.posixPermissions: 0o755]
            )
            let directory: FileDescriptor = try .open(FilePath(path), .readOnly, options: [.closeOnExec])
            if flock(directory.rawValue, LOCK_EX | LOCK_NB) == 0 { return directory }
            try directory.close()
        }
        return nil
    }

    /// Adds a line to the file `SUITE_TIMES` of `Config/test`. The time that swift-testing reports includes the wait.
    private static func record(_ duration: Duration, of test: Test) {
        guard let path = ProcessInfo.processInfo.environment["SUITE_TIMES"],
            let file = try? FileDescriptor.open(FilePath(path), .writeOnly, options: [.append])
        else { return }
        let line: String = "\(duration.components.seconds) \(test.id)\n"
        _ = try? file.writeAll(Array(line.utf8))
        try? file.close()
    }
}

extension Trait where Self == ThrottleTrait {
    /// For a suite that starts programs; combine with `.serialized`. The traits for brokers include it.
    package static var throttled: ThrottleTrait { ThrottleTrait() }
}
