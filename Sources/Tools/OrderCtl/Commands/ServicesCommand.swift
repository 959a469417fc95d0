import ArgumentParser
import Operations

struct ServicesCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "services",
        abstract: "Lists the known services, or retires one.",
        subcommands: [List.self, Retire.self],
        defaultSubcommand: List.self
    )

    struct List: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            abstract: "Lists all services, also those without a running worker.",
            discussion: "WAITING does not include unacknowledged events, such as those that wait for a server."
        )

        @OptionGroup var location: LocationOptions

        func run() async throws {
            let system: SystemLocation = try await location.locate()
            let known: KnownServices = await KnownServices(ServiceClient(system))
            if let warning = known.warning { Console.error("Warning: \(warning)") }
            let services: [ServiceStatus] = try await ServiceStatus.read(known, at: system)
            guard !location.json else { return try Console.json(services) }
            var table: Table = Table("SERVICE", "VERSION", "WORKERS", "WAITING", "DEAD", "TIMERS", "ERASURE", "TYPES")
            for service in services {
                let counts: [String] = [service.workers, service.waiting, service.deadLetters].map { "\($0)" }
                let flags: [String] = [service.hasTimers, service.hasErasure]
                    .map { $0.map { $0 ? "yes" : "no" } ?? "-" }
                let types: String = service.types?.joined(separator: ", ") ?? "-"
                table.add([service.name, service.version ?? "-"] + counts + flags + [types])
            }
            Console.line(table.text)
        }
    }

    struct Retire: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            abstract: "Deletes the queues of a stopped service, and removes it from the list.",
            discussion:
                "Its database and logins stay. It returns if a worker starts, or if its queues are declared again."
        )

        @Argument(help: "The service.", transform: textArgument) var service: String
        @Flag(help: "Also delete queues that have messages.") var force: Bool = false
        @OptionGroup var location: LocationOptions

        func run() async throws {
            let result: Retirement = try await Retirement.run(service, force: force, at: location.locate())
            guard !location.json else { return try Console.json(result) }
            Console.line(
                """
                \(service) is retired: deleted \(counted(result.deletedQueues.count, "queue")) with \(counted(result.deletedMessages, "message")).
                Remove it from other.services. Delete \(service)-worker.yaml, or `orderctl up` starts it again.
                Its database stays, but backup and erase no longer include it.
                """
            )
        }
    }
}
