import ArgumentParser
import LocalSystem
import Operations

struct CheckCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "check",
        abstract: "Checks every settings file that `up` would use; exit code 1 if one is invalid.",
        discussion: "It starts nothing, and needs neither a broker nor the secrets, so it can run in your CI."
    )

    @Flag(help: "Also exit with 1 for a warning.") var strict: Bool = false
    @Option(
        help: ArgumentHelp("Also check this worker from another folder; repeatable.", valueName: "path"),
        completion: .file()
    )
    var program: [String] = []
    @Flag(help: "Print JSON instead of a table.") var json: Bool = false

    func run() async throws {
        let findings: [Finding] = try await SettingsCheck.findings(programs: program)
        if json { try Console.json(findings) } else { Console.line(findings.text) }
        if findings.contains(where: { $0.state == .problem || strict && $0.state == .warning }) {
            throw CommandError.negativeResult
        }
    }
}
