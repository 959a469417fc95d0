import ArgumentParser
import Operations
import ServiceKit

struct PauseCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "pause",
        abstract: "Makes the workers of a service start no jobs. Its events wait, and use no attempts.",
        discussion: """
            Running jobs finish. The pause is stored in the service's database, so it also applies to workers that start later. \
            Repeating the command replaces the end and the reason. The exit code is 1 if a worker may still start jobs; the \
            pause is stored anyway. If no worker is running, the command opens the service's database as `backup` does.
            """
    )

    @OptionGroup var service: ServiceArgument
    @Option(name: .customLong("for"), help: "End the pause after this time, such as 20m.") var duration: String?
    @Option(help: "One line that the tools show with the pause.", transform: textArgument) var reason: String?
    @OptionGroup var location: LocationOptions

    private var change: ServicePause.Change {
        get throws {
            do {
                return try ServicePause.Change(duration: duration, reason: reason)
            } catch {
                throw ValidationError("--\(error.rule)")
            }
        }
    }

    func validate() throws { _ = try change }

    func run() async throws { try await Self.perform(change, at: service.name, location) }

    fileprivate static func perform(
        _ change: ServicePause.Change,
        at service: String,
        _ options: LocationOptions
    ) async throws {
        let client = ServiceClient(try await options.locate(), connections: 8).waitingForRateLimit()
        let report: PauseChange.Report = try await PauseChange(of: service, client).perform(change)
        if options.json {
            try Console.json(report)
        } else {
            for line in [report.summary] + report.notes + report.problems { Console.line(LogText.escaped(line)) }
        }
        if !report.problems.isEmpty { throw CommandError.negativeResult }
    }
}

struct ResumeCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "resume",
        abstract: "Ends the pause of a service."
    )

    @OptionGroup var service: ServiceArgument
    @OptionGroup var location: LocationOptions

    func run() async throws { try await PauseCommand.perform(.resume, at: service.name, location) }
}
