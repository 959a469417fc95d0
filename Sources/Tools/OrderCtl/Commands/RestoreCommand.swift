import ArgumentParser
import BrokerNode
import Glibc
import RabbitMQ
import ServiceKit
import SystemPackage

/// Checks everything first, then replaces the databases, then fills the queues.
struct RestoreCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "restore",
        abstract: "Restores a backup of the whole system; all programs must be stopped.",
        discussion: """
            The queues get the dead letters, and the events that each service had not handled yet. If RABBITMQ_URL is \
            set, that broker must be running. Otherwise, the next `orderctl up` fills the queues of its own broker. The \
            settings for the databases are those of `orderctl backup`.
            """
    )

    @Argument(help: "The folder of the backup.", completion: .directory, transform: textArgument) var folder: String
    @Flag(help: "Replace existing databases, and delete the messages in the queues.") var force: Bool = false
    @OptionGroup var options: SystemData.Options

    private struct Report: Encodable {
        var startedAt: String
        var databases: [String]
        /// The number of messages by queue.
        var messages: [String: Int]
        var notes: [String]
    }

    func run() async throws {
        umask(0o077)
        let folder = BackupFolder(path: FilePath(folder))
        let manifest = try folder.verify()
        let system = try await SystemData(options)
        let databases = try Self.databases(in: manifest, of: system)
        let directory = system.followsUp || system.directory.exists ? RestoredDirectory(system.directory) : nil
        let lock: UpLock? = try directory?.lock()
        let queues = RestoredQueues(of: manifest.services, environment: system.environment)
        try await check(databases, queues, of: system, from: folder)

        let repeatIt = "The restore is incomplete. Repeat it with --force before you start any program."
        let messages = try await untilInterrupted(repeatIt) {
            do {
                try directory?.begin()
                for database in databases { try await database.restore(from: folder) }
                let catchUp = CatchUp(folder, manifest, databases: databases)
                let messages =
                    if let directory, !system.hasBrokerSetting {
                        try await directory.store(catchUp, for: manifest.services)
                    } else {
                        try await queues.replace(with: catchUp, at: system.location.broker)
                    }
                try directory?.finish()
                return messages
            } catch let error as CommandError {
                throw CommandError(code: error.code, message: "\(error.message)\n\(repeatIt)")
            } catch {
                throw CommandError.failure("\(error)\n\(repeatIt)")
            }
        }
        _ = consume lock
        let names = databases.map(\.service)
        try show(
            Report(startedAt: manifest.startedAt, databases: names, messages: messages, notes: manifest.notes),
            system
        )
    }

    private static func databases(
        in manifest: BackupFolder.Manifest,
        of system: SystemData
    ) throws -> [DatabaseSnapshot] {
        try manifest.services.compactMap { service in
            guard let file = service.file else { return nil }
            let database = try DatabaseSnapshot(of: service.name, in: system)
            guard database.file == file else {
                let remedy =
                    file.hasSuffix(".db")
                    ? "restore it to SQLite, then use `orderctl database copy`"
                    : "set DATABASE_URL or \(SystemData.variable(of: service.name)) to a PostgreSQL database"
                throw CommandError.settings("\(file) is from another engine than \(database.location); \(remedy).")
            }
            return database
        }
    }

    private func check(
        _ databases: [DatabaseSnapshot],
        _ queues: RestoredQueues,
        of system: SystemData,
        from folder: BackupFolder
    ) async throws {
        var existing = try databases.filter { try $0.hasData() }.map { "\($0.location)" }
        if system.hasBrokerSetting {
            existing += try await queues.withMessages(at: system.location.broker).map { "queue \($0)" }
        } else if case let broker = RestoredDirectory(system.directory).broker, broker.exists {
            existing.append("the broker in \(broker)")
        }
        guard existing.isEmpty || force else {
            let list = existing.map { "\n  \($0)" }.joined()
            throw CommandError.negativeResult("Nothing was restored, because data exists. --force replaces:\(list)")
        }
        for database in databases { try await database.checkBeforeRestore(from: folder) }
        if let orders = databases.first(where: { $0.service == Topology.orderServiceName }) {
            try await Self.checkHeartbeat(of: orders)
        }
    }

    /// Finds an order service that uses the same PostgreSQL database with another broker or directory.
    private static func checkHeartbeat(of orders: DatabaseSnapshot) async throws {
        guard case .postgres = orders.location, try orders.hasData() else { return }
        let database = try Database.open(orders.location, migrations: [])
        defer { database.close() }
        // The table is missing if the data is damaged.
        let read = { try? await database.read { try $0.query("SELECT MAX(seen_ms) FROM instances").first?.values } }
        guard let before = await read(), before != [.null] else { return }
        // Each instance updates its row every second.
        try await Task.sleep(for: .seconds(3))
        guard await read() == before else {
            throw CommandError.negativeResult(
                "A running order service uses \(orders.location); stop all programs first."
            )
        }
    }

    private func show(_ report: Report, _ system: SystemData) throws {
        guard !options.json else { return try Console.json(report) }
        var lines = ["Restored from \(report.startedAt): \(report.databases.joined(separator: ", "))."]
        var table = Table("QUEUE", "MESSAGES")
        for (queue, count) in report.messages.sorted(by: { $0.key < $1.key }) { table.add(queue, "\(count)") }
        if !table.rows.isEmpty { lines.append(table.text) }
        let start =
            system.hasBrokerSetting ? "Start the services" : "Run `orderctl up --directory \(system.directory)`"
        lines += report.notes + ["\(start), and enter the deliveries after the backup again."]
        Console.line(lines.joined(separator: "\n"))
    }
}
