import ArgumentParser
import Operations
import OrderEvents
import ServiceKit

struct EventsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "events",
        abstract: "Lists, shows and publishes events, and sends past events again to one service.",
        discussion: """
            The order service stores events until event.retention expires. It stores the CloudEvents attributes, the \
            version, the trace and the body of an event, but no other headers.
            """,
        subcommands: [List.self, Show.self, EventsPublishCommand.self, EventsReplayCommand.self]
    )

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Lists the newest events, newest last.")
        @OptionGroup var options: EventOptions
        @Option(help: "Maximum number of events.") var limit = 50

        func validate() throws {
            try check("--limit", limit, in: 1...1_000_000)
        }

        func run() async throws {
            let client = ServiceClient(try await options.location.locate()).waitingForRateLimit()
            let subjects: [String?] = try await options.orderName(client)?.subjects() ?? [nil]
            var query = options.query(now: .now)
            var events: [LoggedEvent] = []
            for subject in subjects {
                query.subject = subject
                events += try await newest(query, client)
            }
            if subjects.count > 1 { events = events.sorted { $0.id < $1.id }.suffix(limit) }
            guard !options.location.json else { return try Console.json(events) }
            guard !events.isEmpty else { return Console.line("No events.") }
            var table = Table("TIME", "ID", "TYPE", "VERSION", "SUBJECT", "STATE")
            for event in events {
                let subject = event.subject.isEmpty ? "-" : event.subject
                table.add(event.time, event.id, event.type, "\(event.version)", subject, event.state)
            }
            Console.line(table.text)
        }

        /// Newest last.
        private func newest(_ query: EventQuery, _ client: ServiceClient) async throws -> [LoggedEvent] {
            var events: [LoggedEvent] = []
            let pages = Pages<LoggedEvent.Page> { id throws(CommandError) in
                let count = min(limit - events.count, LoggedEvent.pageSize)
                return try await client.events(query, after: id, limit: count, newestFirst: true)
            }
            for try await page in pages {
                for var event in page.events {
                    // The list shows no bodies, and each can have a megabyte.
                    event.data = .null
                    events.append(event)
                }
                guard events.count < limit else { break }
            }
            return events.reversed()
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Shows an event with its properties, headers and body, and what each service did with it."
        )
        @Argument(help: "The event's id.", transform: textArgument) var id: String
        @OptionGroup var location: LocationOptions

        private struct Output: Encodable {
            private enum CodingKeys: CodingKey {
                case id, journey
            }

            var id: String
            var event: LoggedEvent?
            var message: MessageDetails?
            var journey: [Journey.Entry]

            func encode(to encoder: any Encoder) throws {
                var container: KeyedEncodingContainer<CodingKeys> = encoder.container(keyedBy: CodingKeys.self)
                try container.encode(id, forKey: .id)
                try container.encode(journey, forKey: .journey)
                try event?.encode(to: encoder)
                try message?.encode(to: encoder)
            }
        }

        func run() async throws {
            // With one connection, a frozen worker would delay the requests to all others.
            let client = ServiceClient(try await location.locate(), connections: 16)
            let found: (event: LoggedEvent?, journey: Journey)? = try await client.eventWithJourney(id)
            let event: LoggedEvent? = found?.event
            let journey: Journey = if let found { found.journey } else { try await resultsFromWorkers(client) }
            let message: MessageDetails? = event.map { MessageDetails($0.message(exchange: OrderEvents.exchange)) }
            guard !location.json else {
                return try Console.json(Output(id: id, event: event, message: message, journey: journey.entries))
            }
            guard let event, let message else { return Console.line(journey.text) }
            var table = Table("FIELD", "VALUE")
            table.add("state", event.state)
            if event.isScheduled { table.add("due", event.time) }
            message.add(to: &table)
            // The body stays last, where scripts expect it.
            Console.line([table.text, journey.text, message.body].joined(separator: "\n\n"))
        }

        /// The order service cannot find the timer of an order by its id, but its worker has a receipt.
        private func resultsFromWorkers(_ client: ServiceClient) async throws(CommandError) -> Journey {
            let search = await TimerSearch(for: id, client)
            let journey = Journey(entries: search.jobs.flatMap(\.results))
            guard journey.entries.isEmpty else { return journey }
            if let job = search.jobs.first {
                throw .negativeResult(
                    "Event \(id) is \(job.stateText) at \(job.service), and no result is known; see `\(Installation.current.orderctl) jobs list`."
                )
            }
            let error: CommandError = .negativeResult("Event \(id) does not exist, or is older than event.retention.")
            throw error.adding(search.note ?? "A timer has no result until it has run.")
        }
    }
}
