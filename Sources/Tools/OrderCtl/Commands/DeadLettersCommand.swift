import ArgumentParser
import Operations
import OrderEvents
import RabbitMQ
import ServiceKit
import SystemPackage

struct DeadLettersCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "dead-letters",
        abstract: "Lists, shows, replays, edits or discards the messages that a service could not handle.",
        subcommands: [
            DeadLettersListCommand.self, DeadLettersGroupsCommand.self, Show.self, Export.self, Replay.self, Edit.self,
            Discard.self, Restore.self,
        ]
    )

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Shows dead letters with headers and body; every message stays in the queue.",
            discussion: """
                Plain text is printed as it is (body encoding utf-8), any other body in Base64. \
                To restore the original bytes of a body in Base64, for example of a gzipped event:

                orderctl dead-letters show inventory --id ID --json |
                jq -r '.[0].body' | base64 --decode > body.gz

                `dead-letters replay` sends the original bytes, not this output.
                """
        )
        @OptionGroup var service: ServiceArgument
        @OptionGroup var options: DeadLetterOptions

        func run() async throws {
            let letters = try await options.read(from: service.name).map(DeadLetterDetails.init)
            if let id = options.id, letters.isEmpty {
                throw CommandError.negativeResult("\(service.name) has no dead letter \(id).")
            }
            guard !options.location.json else { return try Console.json(letters) }
            Console.line(letters.map(\.text).joined(separator: "\n\n"))
        }
    }

    struct Export: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Prints each dead letter as a line of JSON; every message stays in the queue."
        )
        @OptionGroup var service: ServiceArgument
        @OptionGroup var options: DeadLetterOptions

        func run() async throws {
            for letter in try await options.read(from: service.name) { try Console.json(DeadLetterDetails(letter)) }
        }
    }

    struct Replay: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Returns dead letters to the queue of their service and resets their attempt counts.",
            discussion: """
                With --rate, it replays one message, then ten, then the rest. It stops if more than 20% of the messages in the first or second step fail again.
                """
        )
        @Flag(help: "Dry run: list matching messages.") var dryRun = false
        @Option(help: "Replay in steps, with at most this many messages per second.") var rate: Int?
        @OptionGroup var service: ServiceArgument
        @OptionGroup var options: DeadLetterOptions

        func validate() throws {
            try check("--rate", rate, in: 1...1_000)
        }

        func run() async throws {
            if let rate, !dryRun { return try await replayInSteps(rate) }
            let note: String =
                "If an event fails again, it may wait in the queues of \(service.name) for a retry or for its server "
                + "before it returns to the dead letters. `orderctl jobs list` and `orderctl doctor` show such events."
            try await options.settle(at: service.name, as: "replayed", dryRun: dryRun, note: note) {
                letters,
                queue,
                location in
                let requestedAt = Timestamp.now
                try await FailureWindow.waitUntilClosed(forFailuresAt: letters.map(\.lastFailedAt))
                return try await BrokerSession.withPublisher(location.broker) { publisher in
                    var progress = Progress("dead letters replayed", total: letters.count)
                    let result = await queue.replay(letters, through: publisher) { progress.advance(to: $0) }
                    let reporter = JobOutcomeReporter(service: service.name, location: location)
                    if await !reporter.reportAsReplayed(result.replayed, requestedAt: requestedAt) {
                        Console.error(
                            "The broker did not confirm the report to the order service, so the state of a posted "
                                + "event may stay dead-lettered until its next result."
                        )
                    }
                    return result
                }
            }
        }
    }

    struct Edit: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Sends a dead letter to its service again with another body, as a new event.",
            discussion: "orderctl dead-letters edit inventory --id ID < body.json"
        )
        @OptionGroup var service: ServiceArgument
        @OptionGroup var options: DeadLetterOptions

        func validate() throws {
            guard options.id != nil || options.order != nil else {
                throw ValidationError("edit requires --id or --order")
            }
        }

        func run() async throws {
            var body: [UInt8] = []
            while case let bytes = try FileDescriptor.standardInput.readAvailable(), !bytes.isEmpty {
                body += bytes
                guard body.count <= OutgoingMessage.maxBodySize else {
                    throw CommandError.usage("The body is larger than \(OutgoingMessage.maxBodySize >> 20) MiB.")
                }
            }
            let letters = try await options.read(from: service.name, toChange: true)
            guard let letter = letters.first else {
                throw CommandError.negativeResult(
                    "\(service.name) has no dead letter \(options.id ?? "of this order")."
                )
            }
            guard letters.allSatisfy({ $0.key == letter.key }) else {
                throw CommandError.negativeResult(
                    "The order has several dead letters; choose one with --id:\n\(letters.text)"
                )
            }
            let location: SystemLocation = try await options.location.locate()
            location.warnOfOwnRepairs()
            let copy: String =
                try await location
                .withRepair { try await $0.replay(letter, of: service.name, withBody: body) }
            if letter.orderID == nil {
                Console.error(
                    "The copy is a new event; its result: \(Installation.current.orderctl) events show \(copy)"
                )
            }
            guard !options.location.json else { return try Console.json(["sent": 1]) }
            Console.line("Sent the edited message to \(service.name).")
        }
    }

    struct Restore: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Returns a service's messages to its dead-letter queue if they were discarded in the past week."
        )
        @Argument(help: "The service, for example inventory.", transform: textArgument) var service: String
        @Option(help: "Only events of the order with this id or reference.", transform: textArgument) var order: String?
        @OptionGroup var location: LocationOptions

        func run() async throws {
            let system: SystemLocation = try await location.locate()
            let id: String? =
                if let order { try await OrderName.id(of: order, ServiceClient(system)).description } else { nil }
            let count =
                try await system
                .withRepair { repair in
                    let discarded = try await repair.store.discarded(of: service, limit: .max)
                        .filter { id == nil || DeadLetter($0.message).orderID == id }
                    try await repair.restore(discarded, of: service)
                    return discarded.count
                }
            guard !location.json else { return try Console.json(["restored": count]) }
            Console.line("\(counted(count, "message")) restored.")
        }
    }

    struct Discard: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Deletes dead letters; requires a filter or --all. To undo this within a week, use `restore`."
        )
        @Flag(help: "Dry run: list matching messages.") var dryRun = false
        @Flag(help: "Delete all dead letters of the service.") var all = false
        @OptionGroup var service: ServiceArgument
        @OptionGroup var options: DeadLetterOptions

        func validate() throws {
            guard
                all || options.filter != DeadLetterFilter() || options.order != nil || options.subject != nil
                    || options.limit != nil
            else {
                throw ValidationError("discard requires a filter, or --all to delete all dead letters")
            }
        }

        func run() async throws {
            try await options.location.locate().warnOfOwnRepairs()
            try await options.settle(at: service.name, as: "discarded", dryRun: dryRun) { letters, queue, location in
                try await location.withRepair { try await $0.discard(letters, in: queue, of: service.name) }
            }
        }
    }
}

extension DeadLettersCommand.Replay {
    fileprivate func replayInSteps(_ rate: Int) async throws {
        let letters = try await options.read(from: service.name, toChange: true)
        let location = try await options.location.locate()
        let result = try await location.withRepair { repair in
            try await ReplayEngine(
                store: repair.store,
                locate: { location },
                onWait: { Console.error("The replay is \($0).") }
            )
            .replay(letters, of: service.name, rate: rate, by: repair.user)
        }
        if options.location.json {
            try Console.json(["state": result.state.rawValue, "note": result.note])
        } else if result.state == .finished {
            Console.line("\(result.note).")
        }
        guard result.state == .finished else { throw CommandError.negativeResult("Replay result: \(result.note).") }
    }
}
