import ArgumentParser
import FoundationEssentials
import LocalSystem
import Operations
import SystemPackage

struct RestartCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "restart",
        abstract: "Replaces the workers of a running `orderctl up` with the program that is now on disk.",
        discussion: """
            For each worker, it starts a new one, waits until that is ready, and lets the old one finish its events in \
            progress within worker.drain. If a new worker cannot start or is not ready in time, it is stopped, the old \
            ones keep running, and the exit code is 69.
            """
    )

    @Argument(help: ArgumentHelp("A service, such as inventory.", valueName: "service"))
    var services: [String]

    @Option(help: "Directory of a running `orderctl up` (UP_DIRECTORY; default .run).")
    var directory: String?

    @Option(help: "Seconds to wait until a new worker is ready.")
    var timeout: Int = 60

    @Flag(help: "Print JSON instead of a table.")
    var json: Bool = false

    func validate() throws {
        try check("--timeout", timeout, in: 1...3_600)
        for service in services where services.count(where: { $0 == service }) > 1 {
            throw ValidationError("\(service) is given more than once")
        }
    }

    func run() async throws {
        let directory: FilePath = UpDirectory.choose(directory, environment: ProcessInfo.processInfo.environment)
        let restart = Restart(services, in: directory, timeout: timeout)
        let rows: [Restart.Row] = try await restart.run()
        for warning in await restart.warnings() {
            Console.error("Warning: \(warning.check) \(warning.detail).\n  → \(warning.remedy ?? "")")
        }
        for row in rows where row.startedByHand > 0 {
            Console.error("Not replaced: \(counted(row.startedByHand, "worker")) of \(row.service), started by hand.")
        }
        for row in rows where row.replaced == 0 {
            Console.error(
                "`orderctl up` runs no worker of \(row.service); `orderctl scale \(row.service)=1` starts one."
            )
        }
        guard !json else { return try Console.json(rows) }
        var table = Table("SERVICE", "REPLACED")
        for row in rows { table.add(row.service, "\(row.replaced)") }
        Console.line(table.text)
    }
}
