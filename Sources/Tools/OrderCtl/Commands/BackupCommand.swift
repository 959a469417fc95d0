import ArgumentParser
import Operations
import ServiceKit
import SystemPackage

struct BackupCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "backup",
        abstract: "Saves the databases and dead letters of all services while the system runs.",
        discussion: """
            The backup contains personal data, but no settings or passwords. Without a running `orderctl up`, set \
            RABBITMQ_URL, and DATABASE_URL for PostgreSQL. Variables such as INVENTORY_DATABASE and \
            ORDER_SERVICE_DATABASE name the database of one service. The exit code is 69 if a queue is unavailable, or a \
            delivery limit prevents reading dead letters; all else is saved.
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
        let gaps: [String] =
            manifest.unread.map { "the messages of \($0).dead" }
            + manifest.services.filter { $0.queued == nil }.map { "the length of the queue \($0.name)" }
        let end: [String] = gaps.isEmpty ? ["The backup in \(folder) is complete."] : []
        if options.json {
            try Console.json(manifest)
        } else {
            let notes: [String] = manifest.notes.map(Installation.current.adapted)
            Console.line(([table.text] + notes + end).joined(separator: "\n"))
        }
        guard gaps.isEmpty else {
            throw CommandError.unavailable(
                "The backup in \(folder) can be restored, but lacks \(gaps.joined(separator: ", "))."
            )
        }
    }
}
