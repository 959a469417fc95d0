import ArgumentParser
import Operations
import OrderEvents
import ServiceKit

struct EraseCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "erase",
        abstract: "Removes the personal data of a customer. This cannot be undone.",
        discussion: """
            Removes names, addresses, telephone numbers, metadata and other personal data, at any depth, from \
            orders, events, journeys, receipts, dead letters and discarded events. Lines, amounts and statuses stay, \
            and the customer gets no more messages about these orders, except for events that are already in a queue. The \
            command counts these, lists what it cannot reach, and can be repeated. The exit code is 69 if a step \
            failed or events are still on their way.
            """
    )

    @Option(help: "The orders with this customer id.", transform: nonEmptyArgument) var customer: String?
    @Option(help: "The orders with this address in any letter case, and all mentions of it.") var email: String?
    @Flag(help: "Dry run: count what would change.") var dryRun: Bool = false
    @Flag(help: "Erase even if an order is still to be shipped.") var force = false
    @OptionGroup var location: LocationOptions

    func validate() throws {
        if customer == nil, email == nil { throw ValidationError("erase requires --customer, --email or both") }
        if let email, !Contact.isEmail(email) { throw ValidationError("--email \(Contact.emailRule)") }
    }

    func run() async throws {
        let system: SystemLocation = try await location.locate()
        let erasure = Erasure(customerID: customer?.withoutOuterSpaces, email: email, personalData: system.personalData)
        var eraser = SystemEraser(erasure, at: system, isDryRun: dryRun, isForced: force)
        let report = try await eraser.run()
        if location.json { try Console.json(report) } else { Console.line(report.text) }
        guard report.failures.isEmpty else {
            let places: String = report.failures.map { $0.prefix { $0 != ":" } }.joined(separator: "; ")
            throw CommandError.unavailable(
                "The erasure is incomplete. Fix the failed steps, and run it again: \(places)."
            )
        }
        guard dryRun || report.waitingEvents == 0 else {
            let advice: [String] = report.neverStarted.map {
                "\($0) has never run. Start \($0)-worker, "
                    + "or run `\(Installation.current.orderctl) services retire \($0) --force`, which "
                    + "deletes its queues with the waiting events of all customers, so that \($0) never handles them."
            }
            let remedy: String =
                advice.isEmpty
                ? " Run it again after they are handled." : "\n\(advice.joined(separator: "\n"))\nThen run it again."
            throw CommandError.unavailable(
                "The erasure is incomplete: events in queues cannot be changed, and can still cause a message or a "
                    + "dead letter.\(remedy)"
            )
        }
    }
}
