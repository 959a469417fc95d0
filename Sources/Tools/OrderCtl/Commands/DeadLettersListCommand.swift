import ArgumentParser
import Operations

struct DeadLettersListCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "list",
        abstract: "Lists dead letters; every message stays in the queue."
    )

    @OptionGroup var options: DeadLetterListOptions
    @Flag(help: "Add a column with each order's reference, or its id if it has none. With --json, add both.")
    var wide: Bool = false
    @Flag(help: "Add a last column with each event's subject.") var showSubject: Bool = false

    /// An element of the JSON array.
    private struct Entry: Encodable {
        private enum CodingKeys: CodingKey {
            case service, orderId, reference
        }

        let letter: DeadLetter
        let service: String?
        /// By the id of the order; nil without `--wide`.
        let references: [String: String]?

        func encode(to encoder: any Encoder) throws {
            try letter.encode(to: encoder)
            var container = encoder.container(keyedBy: CodingKeys.self)
            try container.encodeIfPresent(service, forKey: .service)
            guard let references else { return }
            try container.encode(letter.orderID, forKey: .orderId)
            try container.encode(letter.orderID.flatMap { references[$0] }, forKey: .reference)
        }
    }

    func run() async throws {
        let listing: DeadLetterListing = try await options.read()
        let orders = OrderReferences(timeout: .seconds(30))
        var references: [String: String]?
        if wide {
            let client = ServiceClient(try await options.selection.location.locate())
            references = await orders.references(of: listing.queues.flatMap(\.letters), client)
        }
        if options.selection.location.json {
            try Console.json(
                listing.entries { letters, service in
                    letters.map { Entry(letter: $0, service: service, references: references) }
                }
            )
        } else {
            Console.line(listing.text { $0.text(references: references, showsSubject: showSubject) })
        }
        if let note = await orders.note { Console.error(note) }
        try listing.checkCompleteness()
    }
}
