import BrokerNode
import FoundationEssentials
import SystemPackage
import TestSupport

/// An operation that a user tries at the broker, through a third-party client.
struct BrokerAction: Hashable, CustomStringConvertible {
    let words: [String]

    init(_ words: String...) {
        self.words = words
    }

    var description: String { words.map { $0.isEmpty ? "\"\"" : $0 }.joined(separator: " ") }
}

/// Runs operations as several users, and returns the broker's reply codes.
enum BrokerActions {
    private struct User: Encodable {
        var user: String
        var url: String
        var actions: [[String]]
    }

    /// Runs all operations as each user.
    ///
    /// - Parameters:
    ///   - actions: The operations, in order. Allowed operations take effect.
    ///   - logins: The broker's URL with each user's login.
    /// - Returns: For each user and operation, 0 if it succeeded, or else the broker's reply code.
    /// - Throws: ``TestFailure`` with the client's error output if it could not connect.
    static func codes(
        of actions: [BrokerAction],
        as logins: [(user: String, url: String)]
    ) async throws -> [String: [Int]] {
        let directory = try TemporaryDirectory("broker-actions")
        let users = logins.map { User(user: $0.user, url: $0.url, actions: actions.map(\.words)) }
        let file = directory.text(of: "actions.json")
        try JSONEncoder().encode(users).write(to: URL(filePath: file))
        let script = "\(PackageLayout.root)/Tests/Programs/Servers/broker_actions.py"
        // Debian's Python has the required packages; another Python on the PATH may not.
        let finished = try await ProgramUnderTest.run("/usr/bin/python3", [script, file])
        guard finished.exit == .code(0) else { throw TestFailure(description: finished.error) }
        return try JSONDecoder().decode([String: [Int]].self, from: Data(finished.output.utf8))
    }
}
