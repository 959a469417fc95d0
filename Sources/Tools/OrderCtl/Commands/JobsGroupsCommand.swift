import ArgumentParser
import Operations
import ServiceKit

struct JobsGroupsCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "groups",
        abstract: "Counts the retrying jobs by cause, to show what is failing most.",
        discussion: """
            It reads the stored results, not the queues. `jobs list` shows the jobs that wait for a server inside a worker, and \
            `dead-letters groups <service>` those that have failed permanently.
            """
    )

    @Argument(help: "Only the jobs of this service.", transform: JobsCommand.serviceName) var service: String?
    @Option(help: "Maximum number of jobs to read per service.") var limit: Int = 10_000
    @OptionGroup var location: LocationOptions

    func validate() throws {
        try check("--limit", limit, in: 1...JobList.Selection.maxEnd)
    }

    func run() async throws {
        let client = ServiceClient(try await location.locate()).waitingForRateLimit()
        let known = await KnownServices(client, timeout: .seconds(5))
        if let error = known.errors.records { throw error }
        let retries = try await RetryGroups(of: known.selecting(service), limit: limit, client)
        if location.json {
            try Console.json(retries.groups)
        } else if retries.groups.isEmpty {
            Console.line("No job waits for a retry.")
        } else {
            var table = Table("COUNT", "SERVICE", "TYPE", "CAUSE")
            for group in retries.groups { table.add("\(group.count)", group.service, group.type, group.cause) }
            Console.line(table.text)
        }
        for wait in await ServiceLoad.waitsForServers(of: try known.selecting(service), client) { Console.error(wait) }
        if !location.json {
            Console.error(
                "Dead letters and most jobs that wait for a server are not counted, but purged retries are; "
                    + "see `\(Installation.current.orderctl) doctor`."
            )
        }
        for note in retries.notes { Console.error(note) }
        if service == nil, let warning = known.warning { Console.error(warning) }
    }
}
