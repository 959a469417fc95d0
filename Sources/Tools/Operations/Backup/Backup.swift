import Glibc
import OrderEvents
import RabbitMQ
import ServiceKit
package import SystemPackage
import UnixSignals

/// Takes one snapshot after another while the system runs. ``CatchUp`` relies on their order:
///
/// 1. The workers. Inventory is the last, so it has every rejection that another worker has handled.
/// 2. The dead letters, then the dashboard's record of discarded and edited ones.
/// 3. The order service, whose event log then has every order that an earlier snapshot contains.
package enum Backup {
    /// The dead letters of one service are in memory together.
    private static let maxDeadLetters: Int = 200_000

    package static func run(to path: FilePath, directory: String?) async throws -> BackupFolder.Manifest {
        // Also for the files of SQLite and pg_dump.
        umask(0o077)
        let system = try SystemData(directory: directory)
        if !system.location.isUp {
            try UpDirectory.checkSettingsFallback(in: system.directory, isNamed: false)
            guard system.hasBrokerSetting else {
                throw CommandError.unavailable(
                    "No system is running in \(system.directory), and a backup needs the broker for the dead letters. "
                        + "Start `orderctl up`, or set RABBITMQ_URL."
                )
            }
        }
        let parts = try await Self.parts(of: system)
        for database in parts.compactMap(\.database) {
            if let advice = try system.adviceOnContainer(toOpen: database.service, for: "backup /backups/<name>") {
                // Docker would create the folder for root.
                throw CommandError.settings(advice).adding("Before the first backup, run: mkdir -p backups")
            }
            try await database.checkBeforeBackup()
        }
        try await checkRelease(of: system)
        let folder = BackupFolder(path: path)
        return try await untilInterrupted("Interrupted; no backup was made.") {
            try await folder.write { try await save(parts, of: system, in: folder) }
        }
    }

    private struct Part {
        let name: String
        let database: DatabaseSnapshot?
        let hasQueues: Bool
        /// Nil if its queue is unavailable.
        let queued: Int?
    }

    /// Everything that has a database or queues, in the order of the snapshots.
    private static func parts(of system: SystemData) async throws -> [Part] {
        let known: KnownServices = await KnownServices(ServiceClient(system.location))
        let workers = try system.possibleServices(known).subtracting([StandardService.inventory.name]).sorted()
        let built = ProgramFolder.own.builtServices() + HTTPServices.current.names
        return try await QueueReader.with(system.location) { reader in
            var parts: [Part] = []
            for name in workers + [StandardService.inventory.name, SystemData.dashboard, OrderEvents.orderService] {
                let database = try system.snapshot(of: name)
                let hasData = try database.hasData()
                var (hasQueues, consumers, queued): (Bool, Int, Int?) = (true, 0, nil)
                do {
                    let counts: QueueReader.Counts? = try await reader.counts(of: name)
                    (consumers, queued) = (counts?.workers ?? 0, counts?.ready ?? 0)
                    hasQueues = try await reader.counts(of: ServiceTopology(name).deadLetters) != nil
                } catch is QueueReader.Unavailable {
                    // The databases are still saved, and the manifest shows what is missing.
                }
                let isRequired =
                    name == OrderEvents.orderService || system.location.services.contains(name)
                    || (consumers > 0 && built.contains(name))
                guard hasData || !isRequired else {
                    throw CommandError.settings(
                        "\(name) has no database at \(database.location); set \(SystemData.variable(of: name))."
                    )
                }
                if hasData, consumers > 0, case .sqlite(let path) = database.location, !SQLiteFile(path).isInUse {
                    throw CommandError.settings(
                        "\(name) is running, but does not use \(path); set \(SystemData.variable(of: name))."
                    )
                }
                if known.names.contains(name), consumers == 0, queued != nil {
                    Progress.note(
                        "\(name) has no running worker; its database is \(hasData ? "included" : "left out")."
                    )
                }
                guard hasData || hasQueues else { continue }
                parts.append(Part(name: name, database: hasData ? database : nil, hasQueues: hasQueues, queued: queued))
            }
            guard parts.last?.hasQueues == true else {
                throw CommandError.settings(
                    "The broker has no queues of the order service; check RABBITMQ_URL, "
                        + "or run `\(Installation.current.orderctl) topology apply`."
                )
            }
            return parts
        }
    }

    /// A restore needs the statuses of the orders, which data of format 2 lacks until the order service has migrated it.
    private static func checkRelease(of system: SystemData) async throws {
        let orders = try Database.open(system.database(of: OrderEvents.orderService), migrations: [])
        defer { orders.close() }
        guard try await orders.read({ try $0.timeOfMigration("orders-2") }) != nil else {
            throw CommandError.negativeResult(
                "The order service is from an earlier release. Stop all programs, and copy the databases instead."
            )
        }
    }

    private static func save(
        _ parts: [Part],
        of system: SystemData,
        in folder: BackupFolder
    ) async throws -> BackupFolder.Manifest {
        var manifest = BackupFolder.Manifest(
            services: parts.map { .init(name: $0.name, file: $0.database?.file, queued: $0.queued) }
        )
        let databases = parts.compactMap(\.database)
        let workers = databases.prefix { ![SystemData.dashboard, OrderEvents.orderService].contains($0.service) }
        for database in workers { try await database.save(in: folder) }
        for (index, part) in parts.enumerated() where part.hasQueues {
            try Task.checkCancellation()
            do {
                let letters = try await deadLetters(of: part.name, at: system.location)
                try folder.deadLetters.append(letters)
                manifest.services[index].deadLetters = letters.count
            } catch let error as CommandError where error.cause == .deliveryLimit {
                Progress.note(error.message)
                (manifest.services[index].deadLetters, manifest.services[index].deadLettersUnread) = (0, true)
            } catch let error as QueueReader.Unavailable {
                Progress.note(error.explanation)
                (manifest.services[index].deadLetters, manifest.services[index].deadLettersUnread) = (0, true)
            }
        }
        for database in databases.dropFirst(workers.count) { try await database.save(in: folder) }
        return manifest
    }

    private static func deadLetters(of service: String, at location: SystemLocation) async throws -> [OutgoingMessage] {
        let letters = try await DeadLetterQueue.withLock(of: service, at: location) { queue, _ in
            try await queue.take(limit: maxDeadLetters + 1)
        }
        guard letters.count <= maxDeadLetters else {
            throw CommandError.negativeResult(
                "\(service) has more than \(maxDeadLetters) dead letters; replay or discard some first."
            )
        }
        return letters.map { letter in
            var copy = OutgoingMessage(
                exchange: "",
                routingKey: ServiceTopology(service).deadLetters,
                properties: letter.message.properties,
                body: letter.message.body
            )
            letter.recordBrokerReason(in: &copy.properties.headers, error: letter.error)
            return copy
        }
    }
}

/// Cancels the body on SIGINT or SIGTERM, so that it can end its child processes, and then fails with the message.
func untilInterrupted<Value: Sendable>(
    _ message: String,
    _ body: @escaping @Sendable () async throws -> Value
) async throws -> Value {
    let signals = await UnixSignalsSequence(trapping: .sigint, .sigterm)
    return try await withThrowingTaskGroup(of: Value?.self) { group in
        group.addTask { try await body() }
        group.addTask {
            for await _ in signals { break }
            return nil
        }
        defer { group.cancelAll() }
        if let value = try await group.next() ?? nil { return value }
        group.cancelAll()
        // The body may have been about to finish.
        guard let value = try? await group.next() ?? nil else { throw CommandError.negativeResult(message) }
        return value
    }
}
