import ArgumentParser
import Operations
import OrderEvents
import ServiceKit

struct AuditCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "audit",
        abstract: "Reports lost and duplicated orders; exit code 1 if there are any.",
        discussion: """
            Compares the events of the log with the receipts of each service. Receipts do not show whether an \
            effect was applied twice, so the stock, the statistics and the statuses are compared, too. Orders in a \
            queue and dead letters do not count as lost. Events from before a service was added give only a \
            hint. Receipts without an order are reported, unless retention has deleted it. \
            The last line begins with CLEAN or NOT CLEAN, and names what was not checked.
            """
    )

    @Option(
        help: """
            Only compare the events at or after this time with the receipts: 2026-01-02T03:04:05Z, a date, or a duration \
            such as 7d. Leaves out sums, statuses, payments and receipts without an event.
            """
    )
    var since: String?
    @Option(help: "File with the accepted orders: their ids or their JSON.")
    var accepted: String?
    @Flag(help: "The file contains all orders; report others as duplicates. Place no orders during the audit.")
    var complete = false
    @Flag(help: .hidden) var noBroker: Bool = false
    @Option(help: .hidden) var mails: String?
    @Flag(help: .hidden) var allowRepeats: Bool = false
    @OptionGroup var location: LocationOptions

    func validate() throws {
        if complete, accepted == nil { throw ValidationError("--complete requires --accepted") }
        _ = try Period(since: since, until: nil)
    }

    func run() async throws {
        let orders = try accepted.map(AcceptedOrders.read)
        let location = try await location.locate()
        guard !location.servicesWithWorkers.isEmpty else {
            throw CommandError.unavailable(
                "No worker address is configured; is `orderctl up` running? Without it, set INVENTORY_URL."
            )
        }
        let start: Timestamp? = try Period(since: since, until: nil).start
        var audit = Audit(
            location,
            accepted: orders,
            isComplete: complete,
            readsQueues: !noBroker,
            since: start,
            // Scripts read the plain commands from the JSON.
            installation: self.location.json ? .other : location.installation
        )
        var report = try await audit.run()
        if let mails {
            try await MailAudit(client: ServiceClient(location), path: mails, allowsRepeats: allowRepeats).run(&report)
        }
        if self.location.json {
            try Console.json(report)
        } else {
            Console.line(report.text)
        }
        guard audit.unresponsive.isEmpty else {
            let names: String = audit.unresponsive.joined(separator: ", ")
            throw CommandError.unavailable("The audit is incomplete: no response from \(names).")
        }
        if !report.clean { throw CommandError.negativeResult }
    }
}
