import BrokerNode
import Operations
import ServiceKit
import SystemPackage

extension UpPlan {
    /// Runs every program with `--check-settings`, before anything starts.
    ///
    /// - Throws: `SettingsError` with each invalid setting once.
    func checkSettings(environment: [String: String]) async throws {
        // The programs run in another directory, so a relative path would refer to another file.
        let own = environment.filter { !$0.value.isEmpty && $0.key != "CONFIG_DIRECTORY" }
        let programs = Dictionary(
            self.programs.filter(\.arguments.isEmpty).map { ($0.executable, $0) }
        ) { first, _ in first }
        let found = try await withThrowingTaskGroup(of: (String, [String]).self) { group in
            for (executable, program) in programs {
                let command = ChildCommand(
                    executable: executable,
                    arguments: ["--check-settings"],
                    // This includes variables that `up` replaces when it starts the program.
                    environment: program.environment.merging(inheritable(own, by: program.service)) { $1 },
                    workingDirectory: workingDirectory
                )
                group.addTask {
                    let problems = try await Self.invalidSettings(command)
                    return (executable.string, problems.map { namingFile(in: $0, of: program.service) })
                }
            }
            return try await group.reduce(into: []) { $0.append($1) }
        }
        var problems: [String] = []
        for problem in found.sorted(by: { $0.0 < $1.0 }).flatMap({ $0.1 }) where !problems.contains(problem) {
            problems.append(problem)
        }
        if !problems.isEmpty { throw SettingsError(problems: problems) }
    }

    /// A missing setting has no line to name, and all HTTP services have the same keys.
    private func namingFile(in problem: String, of service: String) -> String {
        let file = "\(service)-worker.yaml"
        let lacksFile = httpServices.contains(service) && problem.hasPrefix("endpoint.") && !problem.contains(file)
        return lacksFile ? "\(problem) (\(file))" : problem
    }

    private static func invalidSettings(_ command: ChildCommand) async throws -> [String] {
        let output = OutputLines()
        var command = command
        command.output = .lines { output.append($0) }
        let process = try await ChildProcess.start(command)
        let exit = await process.waitForExit(within: .seconds(30))
        await process.kill()
        switch exit {
        case .code(0): return []
        case .code(ExitCode.settings.rawValue):
            // The program prints a `SettingsError`: each problem is indented by two spaces, its other lines by more.
            var problems: [String] = []
            for line in output.all where line.hasPrefix("  ") {
                if line.hasPrefix("   "), let problem = problems.popLast() {
                    problems.append("\(problem)\n\(line)")
                } else {
                    problems.append(String(line.dropFirst(2)))
                }
            }
            return problems.isEmpty ? output.all : problems
        default:
            let ending = exit.map { "\($0)" } ?? "still running after 30 s"
            throw CommandError.failure(
                "\(command.executable) --check-settings: \(ending)\n\(output.all.joined(separator: "\n"))"
            )
        }
    }
}
