import BrokerNode
import TestSupport
import Testing

extension ReferenceTests {
    @Test("the reference of orderctl names only commands of --help, with flags that they have")
    func commandReference() async throws {
        let help = try await Self.help()
        let rows = try DocumentationTests.page("Reference/orderctl").prose.split(separator: "")
            .filter { $0.first?.hasPrefix("| Command |") == true }.joined()
            .compactMap { $0.wholeMatch(of: /\| `([a-z -]+)` \|(.+)/) }
        #expect(!rows.isEmpty)
        for row in rows {
            #expect(help[String(row.1)] != nil, "there is no command \(row.1)")
            for flag in Self.flags(in: String(row.2)) {
                #expect(
                    help[String(row.1)]?.replacing(",", with: " ").contains("\(flag) ") == true,
                    "\(row.1) has no \(flag)"
                )
            }
        }
    }

    @Test("every flag of orderctl that a page names exists, and every variable is explained")
    func orderctl() async throws {
        let help = try await Self.help("--help-hidden").values.joined(separator: " ")
        let pages = [
            "Reference/Settings", "Reference/orderctl", "Reference/Limits", "Guides/Services", "Guides/Orders",
            "Guides/Tour", "Guides/Production", "Guides/Scaling", "Guides/Troubleshooting", "Guides/Dashboard",
            "Guides/PostgreSQL", "Guides/Backup", "Guides/Data", "Guides/Stock", "Guides/Reports", "Guides/Jobs",
            "Guides/ExternalHandlers", "Guides/MissingEvents", "Reference/Workers", "Reference/Jobs",
            "Reference/Checks", "Reference/Broker",
        ]
        let quoted = try pages.flatMap { try DocumentationTests.page($0).quoted } + DocumentationPage().quoted
        for variable in Set(help.matches(of: /\(([A-Z]+(_[A-Z]+)+)[;)]/).map { String($0.1) }) {
            let key = variable.lowercased().replacing("_", with: ".")
            #expect(quoted.contains(variable) || quoted.contains(key), "\(variable) is on no page")
        }
        // Of docker compose, systemctl and the services.
        let others: Set = ["--build", "--scale", "--profile", "--rm", "--now", "--http-port", "--check-settings"]
        for flag in Set(quoted.flatMap(Self.flags)) {
            #expect(help.contains("\(flag) ") || others.contains(flag), "orderctl has no \(flag)")
        }
    }

    /// The help of each command that has no subcommands, on one line, by its name such as `events list`.
    private static func help(_ flag: String = "--help", below command: [String] = []) async throws -> [String: String] {
        let finished = try await ProgramUnderTest.run("orderctl", command + [flag])
        #expect(finished.exit == .code(0))
        guard let list = finished.output.split(separator: "SUBCOMMANDS:", maxSplits: 1).dropFirst().first else {
            return [command.joined(separator: " "): finished.output.replacing(/\s+/, with: " ")]
        }
        var all: [String: String] = [:]
        for name in list.matches(of: /\n  ([a-z-]+)\s/) {
            all.merge(try await help(flag, below: command + [String(name.1)])) { first, _ in first }
        }
        return all
    }

    private static func flags(in text: String) -> [String] {
        text.matches(of: /--[a-z][a-z-]+/).map { String($0.0) }
    }
}
