import ArgumentParser
import Operations
import ServiceKit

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
            discussion: """
                WAITING includes the RETRYING events, which wait for their delay, so more workers help only with the rest. \
                UNACKED events are in a worker, which handles them or waits for a server. That number is a few seconds \
                old. A question mark stands for an unknown number; if a queue is unavailable, the exit code is 69.
                """
        )

        @OptionGroup var location: LocationOptions

        func run() async throws {
            let system: SystemLocation = try await location.locate()
            let known: KnownServices = await KnownServices(ServiceClient(system))
            if let warning = known.warning { Console.error("Warning: \(warning)") }
            var (services, unavailable): ([ServiceStatus], [QueueReader.Unavailable]) = ([], [])
            try await QueueReader.with(system, withStatistics: known.errors.queues == nil) { reader in
                for name in known.names {
                    services.append(try await ServiceStatus(name, known, reader, unavailable: &unavailable))
                }
            }
            for index in services.indices { await services[index].readPause(known, ServiceClient(system)) }
            var table: Table = Table(
                [
                    "SERVICE", "VERSION", "WORKERS", "WAITING", "DEAD", "TIMERS", "ERASURE", "TYPES", "UNACKED",
                    "RETRYING",
                ]
            )
            for service in services {
                let counts: [String] = [
                    service.workers, service.waiting, service.deadLetters, service.unacknowledged, service.retrying,
                ]
                .map { $0?.description ?? "?" }
                let flags: [String] = [service.hasTimers, service.hasErasure]
                    .map { $0.map { $0 ? "yes" : "no" } ?? "-" }
                let types: String = service.types?.joined(separator: ", ") ?? "-"
                table.add(
                    [service.name, service.version ?? "-"] + counts.prefix(3) + flags + [types, counts[3], counts[4]]
                )
            }
            if location.json { try Console.json(services) } else { Console.line(table.text) }
            for service in services where !location.json {
                if let pause = service.pause { Console.line(LogText.escaped("\(service.name) is \(pause.text)")) }
            }
            guard let first = unavailable.first else { return }
            throw CommandError.unavailable("\(first) Not counted: \(unavailable.map(\.queue).joined(separator: ", ")).")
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
            let system: SystemLocation = try await location.locate()
            let known: KnownServices = await KnownServices(ServiceClient(system))
            let hasDelayedEvents: Bool? = try? await ServiceClient(system).hasDelayedEvents(of: service)
            let result: Retirement = try await Retirement.run(service, force: force, known, at: system)
            guard !location.json else { return try Console.json(result) }
            let (queues, messages): (String, String) = (
                counted(result.deletedQueues.count, "queue"), counted(result.deletedMessages, "message")
            )
            Console.line("\(service) is retired: deleted \(queues) with \(messages).")
            for line in result.advice(at: system) { Console.line(line) }
            Console.line("Its database stays, but backup and erase no longer include it.")
            if known.records[service]?.hasTimers == true {
                Console.line("Its timers do not fire until a worker starts again, and those in its queues are lost.")
            }
            if hasDelayedEvents == true {
                Console.line(
                    "Its delayed events are published only while the order service accepts their type, and otherwise wait; "
                        + "see `\(system.installation.orderctl) jobs list --state scheduled`."
                )
            }
        }
    }
}
