import ArgumentParser
import FoundationEssentials
import LocalSystem
import Operations

struct ScaleCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "scale",
        abstract: "Changes the number of workers of a running `orderctl up`; without arguments, shows the numbers.",
        discussion: """
            Returns when the new workers are ready, and the surplus workers have finished their events in progress and \
            ended. The numbers apply until `up` stops. Workers that were started by hand are shown, but not changed. \
            To stop a service for a while, use `orderctl pause`.
            """
    )

    @Argument(help: ArgumentHelp("A service and its number of workers, such as inventory=3.", valueName: "service=N"))
    var counts: [String] = []

    @Option(help: "Directory of a running `orderctl up` (UP_DIRECTORY; default .run).")
    var directory: String?

    @Option(help: "Seconds to wait for the change (default 60, or as long as worker.drain needs).")
    var timeout: Int?

    @Flag(help: "Print JSON instead of a table.")
    var json: Bool = false

    private var requests: [WorkerCount] { counts.compactMap(WorkerCount.init) }

    func validate() throws {
        if let timeout { try check("--timeout", timeout, in: 1...3_600) }
        for text in counts where WorkerCount(argument: text) == nil {
            throw ValidationError(
                "'\(text)' must be a service and a number from 0 to \(WorkerCount.range.upperBound), such as inventory=3"
            )
        }
        for request in requests where requests.count(where: { $0.service == request.service }) > 1 {
            throw ValidationError("\(request.service) is given more than once")
        }
    }

    func run() async throws {
        let directory = UpDirectory.choose(directory, environment: ProcessInfo.processInfo.environment)
        let scaling = Scaling(requests, in: directory, timeout: timeout)
        let rows = try await scaling.run()
        for warning in await scaling.warnings() {
            Console.error("Warning: \(warning.check) \(warning.detail).\n  → \(warning.remedy ?? "")")
        }
        for sentence in await scaling.remainingWorkers() { Console.error(sentence) }
        guard !json else { return try Console.json(rows) }
        var table = Table("SERVICE", "WORKERS", "STARTED BY HAND")
        for row in rows { table.add(row.service, "\(row.workers)", "\(row.startedByHand)") }
        Console.line(table.text)
    }
}
