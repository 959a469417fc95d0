import Glibc
import OrderEvents
import RabbitMQ
import ServiceKit
package import SystemPackage

/// Checks everything first, then replaces the databases, repeats the erasures, and fills the queues.
package enum Restore {
    package struct Report: Encodable {
        package var startedAt: String
        package var databases: [String]
        /// The number of messages by queue.
        package var messages: [String: Int]
        // What was newer than the backup; nil if the replaced database was unreadable.
        var deletedOrders: Int?
        var deletedPayments: Int?
        var deletedShipments: Int?
        var deletedCancellations: Int?
        var deletedJobs: Int?
        /// The number of orders that were erased after the backup, and now again. Only the replaced database records them.
        package var erasedOrders: Int
        /// What completes these erasures when the services run.
        package var eraseCommands: [String]
        /// The timers that fire when the services start.
        package var overdueTimers: Int
        package var notes: [String]
    }

    package static func run(
        from path: FilePath,
        directory named: String?,
        force: Bool
    ) async throws -> (Report, NewerData, SystemData) {
        umask(0o077)
        let folder = BackupFolder(path: path)
        let manifest = try folder.verify()
        let system = try SystemData(directory: named)
        let databases = try Self.databases(in: manifest, of: system)
        let directory = system.followsUp || system.directory.exists ? RestoredDirectory(system.directory) : nil
        let lock: UpLock? = try directory?.lock()
        let queues = RestoredQueues(of: manifest.services, environment: system.environment)
        let newer = await newerData(in: databases, than: folder, manifest)
        try await check(databases, queues, of: system, from: folder, newer: newer, force: force)
        let erasedOrders = databases.first { $0.service == OrderEvents.orderService }.map(ErasedOrders.init)
        let erasedIDs = try await erasedOrders?.save()
        let erasure = RepeatedErasure(of: erasedIDs ?? [], personalData: system.location.personalData)

        let repeatIt = "The restore is incomplete. Repeat it with --force before you start any program."
        let summary = try await untilInterrupted(repeatIt) {
            do {
                try directory?.begin()
                for database in databases { try await database.restore(from: folder) }
                let catchUp = CatchUp(folder: folder, manifest: manifest, snapshots: databases, erasure: erasure)
                let summary =
                    if let directory, !system.hasBrokerSetting {
                        try await directory.store(catchUp, for: manifest.services)
                    } else {
                        try await queues.replace(with: catchUp, at: system.location)
                    }
                try await erasedOrders?.removeSaved()
                try directory?.finish()
                return summary
            } catch let error as CommandError {
                throw error.adding(repeatIt)
            } catch {
                throw CommandError.failure("\(error)\n\(repeatIt)")
            }
        }
        _ = consume lock
        let earlier = summary.earlierEvents.sorted { $0.key < $1.key }
            .map { service, count in
                "\(service) does not get \(counted(count, "event")) from before it had a handler for the type. "
                    + "If it needs them, run: orderctl events replay --to \(service) --type <type>"
            }
        let erase = "\(Installation.current.orderctl) erase" + (named.map { " --directory \($0.shellQuoted)" } ?? "")
        let report = Report(
            startedAt: manifest.startedAt,
            databases: databases.map(\.service),
            messages: summary.messages,
            deletedOrders: newer.orders,
            deletedPayments: newer.payments,
            deletedShipments: newer.shipments,
            deletedCancellations: newer.cancellations,
            deletedJobs: newer.jobs,
            erasedOrders: summary.erased.orders,
            eraseCommands: summary.erased.options.map { "\(erase) \($0)" },
            overdueTimers: summary.overdueTimers,
            notes: manifest.notes + earlier
        )
        return (report, newer, system)
    }

    /// Does not throw, because a damaged database must not prevent its restore.
    private static func newerData(
        in databases: [DatabaseSnapshot],
        than folder: BackupFolder,
        _ manifest: BackupFolder.Manifest
    ) async -> NewerData {
        guard let database = databases.first(where: { $0.service == OrderEvents.orderService }),
            let start = Timestamp(manifest.startedAt)
        else { return NewerData(orders: nil, events: nil) }
        return NewerData(
            orders: try? await database.countOrders(newerThan: folder),
            events: try? await database.countEvents(newerThan: folder, startedAt: start)
        )
    }

    private static func databases(
        in manifest: BackupFolder.Manifest,
        of system: SystemData
    ) throws -> [DatabaseSnapshot] {
        try manifest.services.compactMap { service in
            guard let file = service.file else { return nil }
            let database = try system.snapshot(of: service.name)
            guard database.file == file else {
                let remedy =
                    file.hasSuffix(".db")
                    ? "restore it to SQLite, then use `\(Installation.current.orderctlWithDatabases) database copy`"
                    : "set DATABASE_URL or \(SystemData.variable(of: service.name)) to a PostgreSQL database"
                throw CommandError.settings("\(file) is from another engine than \(database.location); \(remedy).")
            }
            return database
        }
    }

    private static func check(
        _ databases: [DatabaseSnapshot],
        _ queues: RestoredQueues,
        of system: SystemData,
        from folder: BackupFolder,
        newer: NewerData,
        force: Bool
    ) async throws {
        var existing = try databases.filter { try $0.hasData() }.map { "\($0.location)" }
        if system.hasBrokerSetting {
            existing += try await queues.withMessages(at: system.location).map { "queue \($0)" }
        } else if case let broker = RestoredDirectory(system.directory).broker, broker.exists {
            existing.append("the broker in \(broker)")
        }
        guard existing.isEmpty || force else {
            let list = existing.map { "\n  \($0)" }.joined()
            let loss = newer.text.map { "\nThat deletes \($0)." } ?? ""
            throw CommandError.negativeResult(
                "Nothing was restored, because data exists. --force replaces:\(list)\(loss)"
            )
        }
        for database in databases {
            if let advice = try system.adviceOnContainer(toOpen: database.service, for: "restore /backups/<name>") {
                throw CommandError.settings(advice)
            }
            try await database.checkBeforeRestore(from: folder)
        }
        if let orders = databases.first(where: { $0.service == OrderEvents.orderService }) {
            try await Self.checkHeartbeat(of: orders)
        }
    }

    /// Finds an order service that uses the same PostgreSQL database with another broker or directory.
    private static func checkHeartbeat(of orders: DatabaseSnapshot) async throws {
        guard case .postgres = orders.location, try orders.hasData() else { return }
        let database = try Database.open(orders.location, migrations: [])
        defer { database.close() }
        // The table is missing if the data is damaged.
        let read = {
            try? await database.read { try $0.query(sql: "SELECT MAX(seen_ms) FROM instances").first?.values }
        }
        guard let before = await read(), before != [.null] else { return }
        // Each instance updates its row every second.
        try await Task.sleep(for: .seconds(3))
        guard await read() == before else {
            throw CommandError.negativeResult(
                "A running order service uses \(orders.location); stop all programs first."
            )
        }
    }
}
