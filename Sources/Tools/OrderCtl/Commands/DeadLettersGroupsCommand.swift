import ArgumentParser
import Operations

struct DeadLettersGroupsCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "groups",
        abstract: "Groups dead letters by their cause; every message stays in the queue."
    )

    @OptionGroup var options: DeadLetterListOptions

    private struct Row: Encodable {
        var service: String?
        var count: Int
        var cause: String
        var type: String
        var reason: String
        var firstFailedAt: String?
        var lastFailedAt: String?
    }

    func run() async throws {
        let listing: DeadLetterListing = try await options.read()
        if options.selection.location.json {
            try Console.json(listing.entries(Self.rows))
        } else {
            Console.line(listing.text(Self.table))
        }
        try listing.checkCompleteness()
    }

    private static func rows(of letters: [DeadLetter], service: String?) -> [Row] {
        FailureGroup.groups(letters)
            .map { group in
                Row(
                    service: service,
                    count: group.letters.count,
                    cause: group.title,
                    type: group.type,
                    reason: group.reason,
                    firstFailedAt: group.letters.first?.lastFailedAt,
                    lastFailedAt: group.letters.last?.lastFailedAt
                )
            }
    }

    private static func table(of letters: [DeadLetter]) -> String {
        var table = Table("MESSAGES", "CAUSE", "TYPE", "REASON", "FIRST", "LAST")
        for row in rows(of: letters, service: nil) {
            let times: [String] = [row.firstFailedAt, row.lastFailedAt].map { $0 ?? "-" }
            table.add(["\(row.count)", row.cause.shortened(to: 120), row.type, row.reason] + times)
        }
        return table.text
    }
}
