import Hummingbird
import OrderEvents
import ServiceKit

/// The newest announcement of each service. A retired service keeps a row without a record, so that an announcement that
/// was still in the queue does not bring it back.
enum ServiceRecords {
    static let migration: Migration = Migration(
        "services-1",
        sql: "CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID"
    )

    static func store(_ record: ServiceRecord?, of service: String, in tx: Transaction) throws {
        guard (1...255).contains(service.utf8.count), service.singleLine() == service else { return }
        var writer: JSONWriter = JSONWriter()
        record?.writeJSON(to: &writer)
        let json: String? = record.map { _ in String(decoding: writer.bytes, as: UTF8.self) }
        try tx.enqueue(
            sql: """
                INSERT INTO services (name, record, at_ms) VALUES (\(service), \(json), \(min(record?.announcedAt ?? .now, .now)))
                ON CONFLICT (name) DO UPDATE SET record = excluded.record, at_ms = excluded.at_ms
                WHERE excluded.at_ms > services.at_ms OR excluded.record IS NULL
                """
        )
    }

    /// The name of each service, and its record in JSON unless it is retired.
    static func all(in tx: Transaction) throws -> [(String, String?)] {
        try tx.query(
            sql: "SELECT name, record FROM services ORDER BY at_ms DESC LIMIT 1000",
            as: (String, String?).self
        )
    }

    /// Whether this is the type of the timers of a service whose `endpoint.mode` is `jobs`.
    static func isTimerType(_ type: String, in tx: Transaction) throws -> Bool {
        guard type.hasSuffix(EndpointMode.timerSuffix),
            let json = try all(in: tx).first(where: { EndpointMode.timerType(of: $0.0) == type })?.1
        else { return false }
        return try ServiceRecord(JSONValue(Array(json.utf8)))?.isJobsMode == true
    }

    static func addRoutes(to router: Router<ServiceRequestContext>, database: Database) {
        router.get("/services") { _, _ in
            let rows: [(String, String?)] = try await database.read(timeout: .seconds(10)) { try all(in: $0) }
            return Response.json { json in
                json.member("services", objects: rows) { json, row in
                    json.member("name", row.0)
                    if let record = row.1 { json.member("record", json: Array(record.utf8)) }
                }
            }
        }
        router.delete("/services/{service}") { _, context in
            let service: String = try context.pathParameter("service")
            try await database.write(timeout: .seconds(10)) { try store(nil, of: service, in: $0) }
            return Response(status: .noContent)
        }
    }
}
