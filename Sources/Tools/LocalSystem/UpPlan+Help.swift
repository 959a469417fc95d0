import BrokerNode
import Operations
import OrderEvents
import SystemPackage

extension UpPlan {
    /// The environment variables of the settings that each further worker reads, by service, according to its `--help`.
    func variablesOfFurtherWorkers() async -> [String: Set<String>] {
        await withTaskGroup(of: (String, Set<String>).self) { group in
            for service in services where !StandardService.names.contains(service) {
                group.addTask { (service, await variables(of: service)) }
            }
            return await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
        }
    }

    /// A program that has no such help text reads none.
    private func variables(of service: String) async -> Set<String> {
        let flags = await Self.output(of: executable(of: service), "--help", environment: inherited)
            .compactMap { $0.prefixMatch(of: /\s\s--([a-z0-9-]+)\s/)?.1 }
        return Set(flags.map { $0.uppercased().replacing("-", with: "_") })
    }

    /// The folder of `orderctl`, with workers from elsewhere. Their `--version` names their service.
    static func folder(adding programs: [String], environment: [String: String]) async throws -> ProgramFolder {
        var folder: ProgramFolder = .own
        for path in programs.map({ FilePath.current.pushing(FilePath($0)) }) {
            let version: String = await output(of: path, "--version", environment: environment).first ?? ""
            guard let service = version.prefixMatch(of: /(\S+)-worker\s/).map({ String($0.1) }), service.isServiceName
            else {
                throw CommandError.usage("--program: \(path) \(problem(of: path, firstLine: version))")
            }
            guard !["orders", "order-service", "dashboard", BrokerLogins.operatorName].contains(service),
                folder.added.updateValue(path, forKey: service) == nil
            else { throw CommandError.usage("--program: the name \(service) of \(path) is taken.") }
        }
        return folder
    }

    private static func problem(of program: FilePath, firstLine: String) -> String {
        guard program.exists else { return "does not exist." }
        // The dynamic loader reports a missing library in this form.
        if firstLine.hasPrefix("\(program): error") { return "cannot start. \(firstLine)" }
        return
            "is not a worker. It must be an executable that is built with ServiceKit, or a link to webhooks-worker that is named "
            + "<service>-worker. Start a program in another language yourself; see Guides/Handlers.md."
    }

    private static func output(of program: FilePath, _ flag: String, environment: [String: String]) async -> [String] {
        let output = OutputLines()
        let command = ChildCommand(
            executable: program,
            arguments: [flag],
            environment: environment.filter { ["PATH", "LD_LIBRARY_PATH"].contains($0.key) },
            output: .lines { output.append($0) }
        )
        guard let process = try? await ChildProcess.start(command) else { return [] }
        _ = await process.waitForExit(within: .seconds(30))
        await process.kill()
        return output.all
    }
}
