import ArgumentParser
import Operations
import ServiceKit
import SystemPackage

struct RestoreCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "restore",
        abstract: "Restores a backup of the whole system; all programs must be stopped.",
        discussion: """
            The queues get the dead letters, and the events that each service had not handled yet. If RABBITMQ_URL is \
            set, that broker must be running. Otherwise, the next `orderctl up` fills the queues of its own broker. \
            Orders that are erased in the replaced database stay erased. The settings for the databases are those of \
            `orderctl backup`.
            """
    )

    @Argument(help: "The folder of the backup.", completion: .directory, transform: textArgument) var folder: String
    @Flag(help: "Replace existing databases, and delete the messages in the queues.") var force: Bool = false
    @OptionGroup var options: BackupOptions

    func run() async throws {
        let (report, deleted, system) = try await Restore.run(
            from: FilePath(folder),
            directory: options.directory,
            force: force
        )
        guard !options.json else { return try Console.json(report) }
        var lines = ["Restored from \(report.startedAt): \(report.databases.joined(separator: ", "))."]
        if report.overdueTimers > 0 {
            lines.insert("\(counted(report.overdueTimers, "overdue timer")) will fire when the services start.", at: 0)
        }
        if let text = deleted.text { lines.append("Deleted \(text).") }
        var table = Table("QUEUE", "MESSAGES")
        for (queue, count) in report.messages.sorted(by: { $0.key < $1.key }) { table.add(queue, "\(count)") }
        if !table.rows.isEmpty { lines.append(table.text) }
        lines += report.notes.map(Installation.current.adapted)
        lines.append(Self.nextSteps(for: system, after: report))
        if report.erasedOrders > 0 {
            lines.append(
                "Erased \(counted(report.erasedOrders, "order")) again. When all services run, remove these customers' remaining data:"
            )
            lines += report.eraseCommands.map { "  \(LogText.escaped($0))" }
        }
        Console.line(lines.joined(separator: "\n"))
    }

    private static func nextSteps(for system: SystemData, after report: Restore.Report) -> String {
        let hasFulfillment = report.databases.contains("fulfillment")
        // The replaced database may be a new one, which has no record of the erasures.
        let erasures = report.erasedOrders == 0 ? ", erasures" : ""
        let up: String =
            "orderctl up --directory \(system.directory)" + (hasFulfillment ? " --workers fulfillment=0" : "")
        let services: String = hasFulfillment ? "all services except fulfillment" : "the services"
        let first: String =
            (system.hasBrokerSetting ? "Start \(services)" : "Run `\(up)`")
            + ", and enter the payments, shipments, cancellations\(erasures) and deliveries after the backup again."
        return first
            + (hasFulfillment ? " Only then start fulfillment, because it cancels orders without a payment." : "")
    }
}
