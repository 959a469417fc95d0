import ArgumentParser
import Operations
import ServiceKit

struct TimersCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "timers",
        abstract: "Repairs the timers of a service.",
        subcommands: [Resend.self]
    )

    struct Resend: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            abstract: "Sends the due timers again that were lost with a purged or deleted queue.",
            discussion: """
                A worker of the service must be running. A timer counts as lost if it is not a dead letter, and each \
                message in the service's queues is known to be another job; that takes 12 s. If that cannot be determined, as during \
                a backlog, nothing is sent, and the exit code is 1.
                """
        )

        @Argument(help: "The service, for example fulfillment.") var service: String
        @OptionGroup var location: LocationOptions

        func validate() throws {
            guard service.isServiceName else { throw ValidationError("\"\(service)\" is not the name of a service") }
        }

        func run() async throws {
            let count: Int = try await LostTimers(of: service, ServiceClient(location.locate(), connections: 8))
                .resend()
            guard !location.json else { return try Console.json(["resent": count]) }
            guard count > 0 else {
                Console.line("No timer of \(service) is lost.")
                return Console.error("Timers that were purged from \(service).dead cannot be sent again.")
            }
            Console.line("\(counted(count, "timer")) sent to \(service) again.")
            if count == QueuedTimers.limit { Console.line("More may be lost; run the command again.") }
        }
    }
}
