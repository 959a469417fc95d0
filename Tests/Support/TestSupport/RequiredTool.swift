import FoundationEssentials
import Testing

/// A program or a Python module that some tests need, and that a developer may not have installed.
package enum RequiredTool {
    static let isCI: Bool = ProcessInfo.processInfo.environment["CI"] == "true"

    /// `Config/test` sets the first variable, because it has installed everything. The second is an alias.
    package static let isEnforced: Bool =
        isCI || ["REQUIRE_TOOLS", "REQUIRE_BROKER"].contains { ProcessInfo.processInfo.environment[$0] == "1" }

    /// Skips the current test, or lets it fail under `Config/test`.
    static func missing(_ name: String) throws -> Never {
        let reason: String = "\(name) is missing; `Config/install test` installs it"
        guard !isEnforced, Test.current != nil else { throw TestFailure(description: reason) }
        try Test.cancel(Comment(rawValue: reason))
    }

    static func check(_ path: String) throws {
        if !FileManager.default.isExecutableFile(atPath: path) { try missing(path) }
    }

    /// Reads the errors of a program that has ended.
    static func check(errors: [String]) throws {
        guard let module = errors.last?.wholeMatch(of: /ModuleNotFoundError: No module named '(.+)'/) else { return }
        try missing("the Python module \(module.1)")
    }
}

extension ConditionTrait {
    /// Skips a test that cannot run on this machine or with this build. With `CI=true`, the test fails instead.
    static func requires(_ reason: String, _ condition: @escaping @Sendable () async -> Bool) -> Self {
        .enabled(Comment(rawValue: reason)) {
            if await condition() { return true }
            if RequiredTool.isCI { throw TestFailure(description: reason) }
            return false
        }
    }
}
