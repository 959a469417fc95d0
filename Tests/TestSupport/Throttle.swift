import FoundationEssentials
import SystemPackage
package import Testing

/// Limits the number of tasks that do something at the same time.
actor Throttle {
    private var free: Int
    private var waiting: [CheckedContinuation<Void, Never>] = []

    init(limit: Int) {
        free = limit
    }

    /// Waits for a turn, and runs the body. The timeouts of the other bodies limit the wait.
    nonisolated func run<Result>(hasPriority: Bool = false, _ body: () async throws -> Result) async throws -> Result {
        await enter(hasPriority: hasPriority)
        do {
            let result = try await body()
            await leave()
            return result
        } catch {
            await leave()
            throw error
        }
    }

    private func enter(hasPriority: Bool) async {
        guard free == 0 else { return free -= 1 }
        await withCheckedContinuation { waiting.insert($0, at: hasPriority ? 0 : waiting.count) }
    }

    private func leave() {
        if waiting.isEmpty { free += 1 } else { waiting.removeFirst().resume() }
    }
}

/// Runs at most three suites with this trait at a time.
///
/// With more, two cores are so busy that the programs' own timeouts expire.
package struct ThrottleTrait: SuiteTrait, TestTrait, TestScoping {
    private static let suites = Throttle(limit: 3)
    @TaskLocal private static var hasTurn = false

    /// For long suites, which must not be the last to start.
    var hasPriority = false

    package func prepare(for test: Test) async throws {
        try await SuiteSelection.check(test)
    }

    package func provideScope(
        for test: Test,
        testCase: Test.Case?,
        performing function: @concurrent @Sendable () async throws -> Void
    ) async throws {
        guard !Self.hasTurn else { return try await function() }
        try await Self.suites.run(hasPriority: hasPriority) {
            let started = ContinuousClock.now
            defer { Self.record(started.duration(to: .now), of: test) }
            try await Self.$hasTurn.withValue(true) { try await function() }
        }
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
