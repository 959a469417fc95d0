import OrderEvents

/// Records when each type was removed from an HTTP service, so that its remaining jobs become dead letters instead of
/// being acked like the events that the service ignores.
///
/// `job_types` is a copy of the service's ``HandlerLeases`` that never expires. A row's `until_ms` advances while a
/// worker has the type, and then remains as the time of its removal.
struct RemovedTypes: Sendable {
    static let migration: Migration = Migration(
        "job-types-1",
        sql: """
            CREATE TABLE job_types (
                service TEXT NOT NULL,
                type TEXT NOT NULL,
                until_ms BIGINT NOT NULL,
                PRIMARY KEY (service, type)
            ) WITHOUT ROWID
            """
    )

    /// Which types must reach the service's queue.
    struct Routing {
        let bound: Set<String>
        let expired: Set<String>
    }

    /// How long a removed type stays bound, so that a job that was held up in the outbox still becomes a dead letter.
    private static let bindingTime: Duration = .seconds(86_400)

    private var until: [String: Timestamp]

    static func routing(of service: String, in tx: Transaction) throws -> Routing {
        let select: SQLStatement = "SELECT type FROM service_leases WHERE service = \(service)"
        let leased: [String] = try tx.query(sql: select, as: String.self)
        let until = try RemovedTypes(of: service, in: tx).until.filter { $0.key != EventEnvelope.anyType }
        // Unlike the clock, this time does not advance while no worker runs; see `skipDowntime`.
        let lastRun: Timestamp = until.values.max() ?? .now
        let bound = Set(until.filter { lastRun < $0.value + bindingTime }.keys + leased)
        return Routing(bound: bound, expired: Set(until.keys).subtracting(bound))
    }

    static func removals(of service: String) -> HandlerLeases.Removals {
        HandlerLeases.Removals(
            update: { try update(of: service, in: $0) },
            read: { tx in
                let types = try RemovedTypes(of: service, in: tx)
                return { types.includes($0) }
            }
        )
    }

    private init(of service: String, in tx: Transaction) throws {
        let select: SQLStatement = "SELECT type, until_ms FROM job_types WHERE service = \(service)"
        until = Dictionary(uniqueKeysWithValues: try tx.query(sql: select, as: (String, Timestamp).self))
    }

    /// Whether an event that no worker handles was meant for this service.
    private func includes(_ event: EventEnvelope) -> Bool {
        guard let removal = until[event.type] else { return false }
        return event.time.flatMap { Timestamp($0) } ?? .now <= removal + Self.gracePeriod(of: event.type)
    }

    private static func update(of service: String, in tx: Transaction) throws {
        let stored = try RemovedTypes(of: service, in: tx)
        let leases: [(String, Timestamp)] = try tx.query(
            sql: "SELECT type, renewed_ms FROM service_leases WHERE service = \(service)",
            as: (String, Timestamp).self
        )
        // The leases have the time of the database's clock.
        let now: Timestamp = try tx.queryOne(sql: "SELECT \(unescaped: tx.currentTime)", as: Timestamp.self) ?? .now
        var updated: RemovedTypes = stored
        for (type, renewal) in leases { updated.extend(type, to: renewal + HandlerLeases.renewalInterval, now: now) }
        updated.skipDowntime(endingAt: now)
        // Sorted, so that two workers lock the rows in the same order.
        for (type, time) in updated.until.sorted(by: <) where time != stored.until[type] {
            try tx.enqueue(
                sql: """
                    INSERT INTO job_types (service, type, until_ms) VALUES (\(service), \(type), \(time))
                    ON CONFLICT (service, type) DO UPDATE SET until_ms = excluded.until_ms
                    """
            )
        }
    }

    /// The order service accepts a removed type for up to six more minutes. Built-in types and payments are published
    /// whether or not a service needs them, so later ones are not jobs.
    private static func gracePeriod(of type: String) -> Duration {
        ServiceRecord.isAnnounceable(type) ? .seconds(600) : .zero
    }

    /// The limit corrects a time that was stored before the clock was set back.
    private mutating func extend(_ type: String, to time: Timestamp, now: Timestamp) {
        until[type] = min(max(time, until[type] ?? time), now + HandlerLeases.renewalInterval)
    }

    /// While no worker runs, the order service keeps accepting the types that it accepted last. So that time counts neither
    /// as the time after a removal, nor toward a grace period.
    private mutating func skipDowntime(endingAt now: Timestamp) {
        guard let lastRun = until.values.max(), lastRun < now else { return }
        let downtime: Duration = .milliseconds(now.milliseconds - lastRun.milliseconds)
        for (type, time) in until {
            let margin: Duration = max(Self.gracePeriod(of: type), HandlerLeases.renewalInterval)
            if time + margin > lastRun { until[type] = time + downtime }
        }
    }
}
