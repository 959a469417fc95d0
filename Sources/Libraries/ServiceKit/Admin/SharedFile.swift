import Logging
import OrderEvents
import ServiceLifecycle

/// Finds services that lose effects because they share a SQLite file.
///
/// Receipts and timers are stored without the name of their service. So if two services handle one type, the slower one
/// finds a receipt and skips its handler; and each service sends all due timers to its own queue.
package struct SharedFile: Service {
    package static let remedy: String = "give each service a file of its own in DATABASE_URL, or use PostgreSQL"

    private static let interval: Duration = .seconds(2)
    /// A worker renews its leases every 10 s, and that write can wait behind a batch of events.
    private static let maxRenewalDelay: Duration = .seconds(25)

    let subscriptions: Subscriptions
    let hasFilter: Bool
    let database: Database
    let logger: Logger

    /// What these services cannot share; nil if they can use one file.
    ///
    /// - Parameters:
    ///   - types: The types that each service handles.
    ///   - hasFilter: Whether a filter may give the services different events of a common type.
    ///   - hasTimers: Whether the file has timers.
    package static func conflict(
        between first: String,
        and second: String,
        types: [String: [String]],
        hasFilter: Bool,
        hasTimers: Bool
    ) -> String? {
        if !hasFilter, let events = commonEvents(of: first, and: second, types: types) {
            return "\(first) and \(second) both handle \(events) and share their receipts, so effects are lost"
        }
        return hasTimers ? "\(first) and \(second) share their timers, which can reach the wrong service" : nil
    }

    /// A type that both services handle, or `all events`; nil if there is none.
    package static func commonEvents(of first: String, and second: String, types: [String: [String]]) -> String? {
        let own: Set<String> = Set(types[first] ?? [])
        let other: Set<String> = Set(types[second] ?? [])
        let common: Set<String> =
            (other.contains(EventEnvelope.anyType) ? own : own.intersection(other))
            .union(own.contains(EventEnvelope.anyType) ? other : [])
        return common.min().map { $0 == EventEnvelope.anyType ? "all events" : $0 }
    }

    /// Throws if a service is about to join a file in which it would conflict with a running one. It changes nothing.
    ///
    /// A service that has tables in the file still starts, because it may have been renamed.
    ///
    /// - Parameters:
    ///   - migrations: The names of the service's own migrations.
    ///   - handledTypes: Is called only if another service uses the file. Returns nil if the types are unknown.
    static func checkBeforeJoining(
        _ location: DatabaseLocation,
        as service: String,
        migrations: Set<String>,
        hasFilter: Bool,
        handledTypes: () async -> [String]?
    ) async throws(StartError) {
        guard case .sqlite(let path) = location, !migrations.isEmpty else { return }
        let file = SQLiteFile(path)
        // A file that is new, or from an earlier release, has no leases. Opening it reports any other problem.
        guard let applied = try? file.rows(selectedBy: "SELECT name FROM schema_migrations"),
            migrations.isDisjoint(with: applied.joined()),
            let leases = try? file.rows(selectedBy: "SELECT service, type FROM service_leases")
        else { return }
        var types: [String: [String]] = Dictionary(grouping: leases) { $0[0] }.mapValues { $0.map { $0[1] } }
        let others: [String] = types.keys.filter { $0 != service }.sorted()
        guard !others.isEmpty, file.isInUse, let handled = await handledTypes() else { return }
        types[service] = handled
        let hasTimers: Bool = (try? file.rows(selectedBy: "SELECT id FROM event_timers LIMIT 1"))?.isEmpty == false
        for other in others {
            let conflict: String? = Self.conflict(
                between: service,
                and: other,
                types: types,
                hasFilter: hasFilter,
                hasTimers: hasTimers
            )
            guard let conflict, await isRunning(other, in: file) else { continue }
            throw StartError(
                .settings,
                "database.url: \(location) is the database of \(other), which is running. In one file, \(conflict); "
                    + "\(remedy). Nothing was created"
            )
        }
    }

    /// A lease outlives its worker, so this waits for its next renewal, unless that is overdue. If the file cannot be
    /// read, opening it reports that.
    private static func isRunning(_ service: String, in file: SQLiteFile) async -> Bool {
        func renewal() -> Int64? {
            let select = "SELECT service, CAST(MAX(renewed_ms) AS TEXT) FROM service_leases GROUP BY service"
            return (try? file.rows(selectedBy: select))?.first { $0[0] == service }.flatMap { Int64($0[1]) }
        }
        guard let first = renewal() else { return false }
        while abs(Timestamp.now.milliseconds - first) < maxRenewalDelay.milliseconds,
            (try? await Task.sleep(for: .milliseconds(200))) != nil
        {
            if let latest = renewal(), latest != first { return true }
        }
        return false
    }

    /// Logs an error for each running service that conflicts with this one.
    package func run() async {
        guard case .sqlite = database.location else {
            try? await gracefulShutdown()
            return
        }
        let service: String = subscriptions.service
        // A lease outlives its worker, so only a later renewal shows that a service is running.
        let select: SQLStatement = "SELECT service, type FROM service_leases WHERE renewed_ms > \(Timestamp.now)"
        await cancelWhenGracefulShutdown {
            var reported: Set<String> = [service]
            while (try? await Task.sleep(for: Self.interval)) != nil {
                // The health checks report a database that cannot be read.
                let leases: [(String, String)]? = try? await database.read(timeout: .seconds(10)) {
                    try $0.query(sql: select, as: (String, String).self)
                }
                var types: [String: [String]] = Dictionary(grouping: leases ?? [], by: \.0).mapValues { $0.map(\.1) }
                types[service] = subscriptions.handled
                for other in types.keys where !reported.contains(other) {
                    let conflict: String? = Self.conflict(
                        between: service,
                        and: other,
                        types: types,
                        hasFilter: hasFilter,
                        hasTimers: await Timers.exist(in: database)
                    )
                    guard let conflict else { continue }
                    reported.insert(other)
                    logger.error(
                        "Another service uses the same SQLite file",
                        metadata: [
                            "database": "\(database.location)", "error": "\(conflict)", "remedy": "\(Self.remedy)",
                        ]
                    )
                }
            }
        }
    }
}
