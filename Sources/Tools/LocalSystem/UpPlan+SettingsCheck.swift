import BrokerNode
import Operations
import OrderEvents
import ServiceKit
import SystemPackage

extension UpPlan {
    /// What a program has printed with `--check-settings`.
    struct SettingsReport: Sendable {
        let program: String
        var problems: [String] = []
        var warnings: [String] = []
    }

    /// Checks the settings of every program, before anything starts.
    ///
    /// - Throws: `SettingsError` with each invalid setting once.
    func checkSettings(environment: [String: String]) async throws {
        var problems: [String] = []
        for problem in try await settingsReports(environment: environment).flatMap(\.problems) {
            if !problems.contains(problem) { problems.append(problem) }
        }
        if !problems.isEmpty { throw SettingsError(problems: problems) }
    }

    /// Runs every program with `--check-settings`.
    ///
    /// - Parameter added: Further variables, by the name of the program.
    func settingsReports(
        environment: [String: String],
        adding added: [String: [String: String]] = [:]
    ) async throws -> [SettingsReport] {
        // The programs run in another directory, so a relative path would refer to another file.
        let own = environment.filter { !$0.value.isEmpty && $0.key != "CONFIG_DIRECTORY" }
        let programs = Dictionary(
            self.programs.filter(\.arguments.isEmpty).map { ($0.executable, $0) }
        ) { first, _ in first }
        return try await withThrowingTaskGroup(of: SettingsReport.self) { group in
            for (executable, program) in programs {
                let name: String = program.isWorker ? "\(program.service)-worker" : program.name
                let command = ChildCommand(
                    executable: executable,
                    arguments: ["--check-settings"],
                    // This includes variables that `up` replaces when it starts the program.
                    environment: program.environment.merging(inheritable(own, by: program.service)) { $1 }
                        .merging(added[name] ?? [:]) { $1 },
                    workingDirectory: workingDirectory
                )
                group.addTask {
                    var report: SettingsReport = try await Self.report(of: name, command)
                    report.problems = report.problems.map { namingFile(in: $0, of: program.service) }
                    return report
                }
            }
            return try await group.reduce(into: []) { $0.append($1) }.sorted { $0.program < $1.program }
        }
    }

    /// A missing setting has no line to name, and all HTTP services have the same keys.
    private func namingFile(in problem: String, of service: String) -> String {
        let file = "\(service)-worker.yaml"
        let lacksFile = httpServices.contains(service) && problem.hasPrefix("endpoint.") && !problem.contains(file)
        return lacksFile ? "\(problem) (\(file))" : problem
    }

    private static func report(of program: String, _ command: ChildCommand) async throws -> SettingsReport {
        let output = OutputLines()
        var command = command
        command.output = .lines { output.append($0) }
        let process = try await ChildProcess.start(command)
        let exit = await process.waitForExit(within: .seconds(30))
        await process.kill()
        switch exit {
        case .code(0):
            // Only a log in JSON has these.
            let warnings = output.all.compactMap { (try? JSONValue(Array($0.utf8)))?.object?["setting"]?.string }
            return SettingsReport(program: program, warnings: warnings)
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
            return SettingsReport(program: program, problems: problems.isEmpty ? output.all : problems)
        default:
            let ending = exit.map { "\($0)" } ?? "still running after 30 s"
            throw CommandError.failure(
                "\(command.executable) --check-settings: \(ending)\n\(output.all.joined(separator: "\n"))"
            )
        }
    }
}
