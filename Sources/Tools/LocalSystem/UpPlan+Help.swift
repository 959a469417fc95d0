import BrokerNode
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
        let output = OutputLines()
        let command = ChildCommand(
            executable: executable(of: service),
            arguments: ["--help"],
            environment: inherited.filter { ["PATH", "LD_LIBRARY_PATH"].contains($0.key) },
            output: .lines { output.append($0) }
        )
        guard let process = try? await ChildProcess.start(command) else { return [] }
        _ = await process.waitForExit(within: .seconds(30))
        await process.kill()
        let flags = output.all.compactMap { $0.prefixMatch(of: /\s\s--([a-z0-9-]+)\s/)?.1 }
        return Set(flags.map { $0.uppercased().replacing("-", with: "_") })
    }
}
