import ArgumentParser
import Operations
import SystemPackage

struct BackupCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "backup",
        abstract: "Saves the databases and dead letters of all services while the system runs.",
        discussion: """
            The backup contains personal data, but no settings or passwords. Without a running `orderctl up`, set \
            RABBITMQ_URL, and DATABASE_URL for PostgreSQL. Variables such as INVENTORY_DATABASE and \
            ORDER_SERVICE_DATABASE name the database of one service. The exit code is 69 if a delivery limit prevents \
            reading dead letters; all else is saved.
            """
    )

    @Argument(help: "A new or empty folder.", completion: .directory, transform: textArgument) var folder: String
    @OptionGroup var options: BackupOptions

    func run() async throws {
        let folder = FilePath(folder)
        let manifest = try await Backup.run(to: folder, directory: options.directory)
        var table = Table("SERVICE", "FILE", "DEAD LETTERS")
        for service in manifest.services {
            let count: String = service.deadLettersUnread == true ? "not read" : "\(service.deadLetters ?? 0)"
            table.add(service.name, service.file ?? "-", count)
        }
        let end: [String] = manifest.unread.isEmpty ? ["The backup in \(folder) is complete."] : []
        if options.json {
            try Console.json(manifest)
        } else {
            Console.line(([table.text] + manifest.notes + end).joined(separator: "\n"))
        }
        guard manifest.unread.isEmpty else {
            let queues: String = manifest.unread.map { "\($0).dead" }.joined(separator: ", ")
            throw CommandError.unavailable(
                "The backup in \(folder) can be restored, but lacks the messages of \(queues)."
            )
        }
    }
}
