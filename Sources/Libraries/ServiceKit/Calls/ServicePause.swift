package import OrderEvents

/// An operator's request that a service starts no jobs. It is a row in the service's database, so it applies to all workers, also
/// to those that start later.
package struct ServicePause: Codable, Hashable, Sendable, JSONWritable {
    /// Sets or removes the pause. Repeating it is safe.
    package enum Change: Codable, Sendable {
        case pause(milliseconds: Int64?, reason: String?)
        case resume
    }

    package static let migration: Migration = Migration(
        "service-pauses-1",
        sql: "CREATE TABLE service_pauses (service TEXT PRIMARY KEY, reason TEXT, until_ms BIGINT) WITHOUT ROWID"
    )
    /// The route of a worker that takes a ``Change``.
    package static let path: String = "/service-pause"
    package static let durations: ClosedRange<Duration> = .seconds(1) ... .seconds(365 * 86_400)
    package static let maxReasonSize: Int = 200
    /// The timeout of a write, which can wait for a handler's transaction.
    package static let timeout: Duration = .seconds(30)

    package let reason: String?
    /// Nil if it lasts until `orderctl resume`.
    package let until: Timestamp?

    /// Nil unless the service is paused now. The database's clock decides, so that all workers resume together.
    package static func read(of service: String, in database: Database) async throws -> ServicePause? {
        try await database.read(timeout: .seconds(5)) { tx in
            let select: SQLStatement = """
                SELECT reason, until_ms FROM service_pauses
                WHERE service = \(service) AND (until_ms IS NULL OR until_ms > \(unescaped: tx.currentTime))
                """
            return try tx.queryOne(sql: select, as: (String?, Timestamp?).self).map(ServicePause.init(reason:until:))
        }
    }

    /// Returns the pause that applies afterward.
    package static func apply(_ change: Change, to service: String, in database: Database) async throws -> ServicePause?
    {
        try await database.write(lock: .keys(["pause \(service)"]), timeout: timeout) { tx in
            try tx.enqueue(sql: "DELETE FROM service_pauses WHERE service = \(service)")
            guard case .pause(let milliseconds, let reason) = change else { return nil }
            let now: Timestamp = try tx.queryOne(sql: "SELECT \(unescaped: tx.currentTime)", as: Timestamp.self) ?? .now
            let pause = ServicePause(
                reason: reason?.shortenedLine(limit: maxReasonSize),
                until: milliseconds.map { now + min(max(.milliseconds($0), .zero), durations.upperBound) }
            )
            try tx.enqueue(sql: "INSERT INTO service_pauses VALUES (\(service), \(pause.reason), \(pause.until))")
            return pause
        }
    }

    package func writeJSON(to writer: inout JSONWriter) {
        writer.object { json in
            json.member("reason", reason)
            json.member("until", until)
        }
    }

    /// Also encodes nil, because scripts would take an empty object for no pause.
    package func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(reason, forKey: .reason)
        try container.encode(until, forKey: .until)
    }

    /// The value of the gauge `service_pause_end_timestamp_seconds`.
    package static func gaugeValue(_ pause: ServicePause?) -> Double {
        guard let pause else { return 0 }
        return pause.until.map { Double($0.milliseconds) / 1_000 } ?? .infinity
    }

    package static let gauge: (name: String, help: String) = (
        "service_pause_end_timestamp_seconds",
        "End of the service's pause since 1970; +Inf if it has no end, and 0 without a pause."
    )
}

extension ServicePause {
    init?(_ json: JSONValue?) {
        guard let fields = json?.object else { return nil }
        self.init(
            reason: fields["reason"]?.string?.shortenedLine(limit: Self.maxReasonSize),
            until: fields["until"]?.string.flatMap { Timestamp($0) }
        )
    }
}
