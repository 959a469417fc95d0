import ArgumentParser
import Operations
import ServiceKit

extension ReportedState: ExpressibleByArgument {
    package static var allValueStrings: [String] { (listed + [.done]).map(\.rawValue) }

    package init?(argument: String) {
        guard Self.allValueStrings.contains(argument) else { return nil }
        self.init(rawValue: argument)
    }
}

struct JobsCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "jobs",
        abstract:
            "Lists the jobs that are running, retrying, scheduled or done, groups the retries by cause, runs jobs now, gives them up, or cancels them.",
        discussion: "A job is one event at one service.",
        subcommands: [List.self, JobsGroupsCommand.self, Run.self, Fail.self, JobsCancelCommand.self]
    )

    struct List: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            abstract: "Lists jobs; it reads no queue."
        )

        @Argument(help: "Only the jobs of this service.", transform: serviceName) var service: String?
        @Option(
            help: "Only the jobs in this state. Jobs that are done are listed only on request, if they have no order."
        )
        var state: ReportedState?
        @Option(help: "Only the jobs of this type.", transform: textArgument) var type: String?
        @Option(
            help: "Only the jobs with this subject, or those of the order with this id or reference.",
            transform: textArgument
        )
        var subject: String?
        @Option(help: "Maximum number of jobs in each state.") var limit: Int = 50
        @Flag(help: "Add a column with each order's reference.") var wide: Bool = false
        @Flag(help: "Add a last column with each scheduled timer's key.") var showKey: Bool = false
        @OptionGroup var location: LocationOptions

        func validate() throws {
            try check("--limit", limit, in: 1...JobList.Selection.maxEnd)
        }

        func run() async throws {
            let client = ServiceClient(try await location.locate(), connections: 8).waitingForRateLimit()
            let (services, warning): ([JobList.Service], String?) = try await JobList.Service.read(service, client)
            let selection = JobList.Selection(
                subject: subject,
                type: type,
                limit: limit,
                isOfAllServices: service == nil
            )
            var lists: [JobList] = []
            for state in state.map({ [$0] }) ?? ReportedState.listed {
                lists.append(await JobList.read(state, of: services, selection, client))
            }
            if location.json {
                try Console.json(lists.flatMap(\.jobs))
                for list in lists { for note in list.notes { Console.error("\(list.state.rawValue): \(note)") } }
            } else {
                let orders = OrderReferences(timeout: .seconds(30))
                let references: [String: String]? =
                    wide ? await orders.references(of: lists.flatMap(\.jobs), client) : nil
                Console.line(lists.map { $0.text(references: references, showsKey: showKey) }.joined(separator: "\n\n"))
                if let note = await orders.note { Console.error(note) }
                if state == nil {
                    let title: String =
                        subject != nil ? "Queued, with any subject" : type != nil ? "Queued, of any type" : "Queued"
                    Console.line((["", title] + services.map(\.queueSummary)).joined(separator: "\n"))
                }
                if let subject, state == nil { Console.error(Self.otherPlaces(of: subject)) }
            }
            if let warning { Console.error(warning) }
            guard !lists.contains(where: \.lacksServer), warning == nil || !services.isEmpty else {
                throw CommandError.unavailable("The list is incomplete.")
            }
        }

        private static func otherPlaces(of subject: String) -> String {
            let program = Installation.current.orderctl
            // With the equals sign, a subject can begin with a hyphen.
            let argument = (subject.hasPrefix("-") ? "=" : " ") + LogText.escaped(subject).shellQuoted
            return """

                Its dead letters: \(program) dead-letters list --subject\(argument)
                Its events: \(program) events list --order\(argument)
                """
        }
    }

    struct Run: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            abstract: "Runs a retrying or scheduled job now.",
            discussion: """
                The handler of a timer acts as if its time had come; --dry-run shows how early that is. A periodic job gets an \
                extra run with a new id, so the regular one still happens.
                """
        )

        @Option(help: "The id of the job's event.", transform: textArgument) var id: String?
        @Flag(help: "Run all retrying jobs of the service.") var all: Bool = false
        @OptionGroup var options: Options

        func validate() throws {
            guard all == (id == nil) else { throw ValidationError("run requires either --id or --all") }
        }

        func run() async throws {
            try await options.perform { if let id { try await $0.run(id) } else { try await $0.runAll() } }
        }
    }

    struct Fail: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            abstract: "Makes a retrying or running job a dead letter.",
            discussion: "Of running jobs, only those of onExternal can be stopped. Their effect may still happen."
        )

        @Option(help: "The id of the job's event.", transform: textArgument) var id: String
        @OptionGroup var options: Options

        func run() async throws {
            try await options.perform { try await $0.fail(id) }
        }
    }

    struct Options: ParsableArguments {
        @Argument(help: "The service, for example inventory.", transform: serviceName) var service: String
        @Flag(help: "Dry run: show what would happen, without reading a queue.") var dryRun: Bool = false
        @OptionGroup var location: LocationOptions

        func perform(_ action: (JobActions) async throws -> JobActions.Result) async throws {
            let client = ServiceClient(try await location.locate(), connections: 8).waitingForRateLimit()
            let result: JobActions.Result = try await action(JobActions(of: service, client, isDryRun: dryRun))
            if location.json { try Console.json(result) } else { Console.line(LogText.escaped(result.message)) }
        }
    }

    @Sendable static func serviceName(_ text: String) throws -> String {
        guard text.isServiceName else { throw ValidationError("is not the name of a service") }
        return text
    }
}
