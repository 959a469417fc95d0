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
            ORDER_SERVICE_DATABASE name the database of one service.
            """
    )

    @Argument(help: "A new or empty folder.", completion: .directory, transform: textArgument) var folder: String
    @OptionGroup var options: BackupOptions

    func run() async throws {
        let folder = FilePath(folder)
        let manifest = try await Backup.run(to: folder, directory: options.directory)
        guard !options.json else { return try Console.json(manifest) }
        var table = Table("SERVICE", "FILE", "DEAD LETTERS")
        for service in manifest.services {
            table.add(service.name, service.file ?? "-", "\(service.deadLetters ?? 0)")
        }
        Console.line(
            ([table.text] + manifest.notes + ["The backup in \(folder) is complete."]).joined(separator: "\n")
        )
    }
}
