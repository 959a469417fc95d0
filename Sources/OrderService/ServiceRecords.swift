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

    /// Removed types have no time limit, because their delayed events can be due years later.
    private static let maxTypes: Int = 2_000

    /// Keeps the newest announcement, with the types of the earlier ones. Call it under the exclusive lock.
    static func store(_ announcement: ServiceRecord, of service: String, in tx: Transaction) throws {
        guard isValidName(service) else { return }
        let select: SQLStatement = "SELECT record, at_ms FROM services WHERE name = \(service)"
        let row = try tx.queryOne(sql: select, as: (String?, Timestamp).self)
        let stored: ServiceRecord? = row?.0.flatMap(record(in:))
        let now = Timestamp.now
        let time = min(announcement.announcedAt, now)
        // A time in the future was stored by a wrong clock, and must not block the announcements after its correction.
        let storedTime: Timestamp? = row.flatMap { $0.1 <= now ? $0.1 : nil }
        let isNewest: Bool = storedTime.map { time > $0 } ?? true
        guard var record = isNewest ? announcement : stored else { return }
        let newest = max(time, storedTime ?? time)
        var types: [String: Timestamp] = (stored?.announcedTypes ?? [:]).mapValues { min($0, newest) }
        for type in announcement.awaited where announcement.isJobsMode { types[type] = max(time, types[type] ?? time) }
        let kept = types.sorted { $0.value > $1.value }.prefix(maxTypes)
        record.announcedTypes = Dictionary(uniqueKeysWithValues: kept.map { ($0.key, $0.value) })
        record.announcedAt = newest
        var writer = JSONWriter()
        record.writeJSON(to: &writer)
        try save(String(decoding: writer.bytes, as: UTF8.self), of: service, at: newest, in: tx)
    }

    static func retire(_ service: String, in tx: Transaction) throws {
        if isValidName(service) { try save(nil, of: service, at: .now, in: tx) }
    }

    private static func isValidName(_ service: String) -> Bool {
        (1...255).contains(service.utf8.count) && service.singleLine() == service
    }

    private static func save(_ json: String?, of service: String, at time: Timestamp, in tx: Transaction) throws {
        try tx.enqueue(
            sql: """
                INSERT INTO services (name, record, at_ms) VALUES (\(service), \(json), \(time))
                ON CONFLICT (name) DO UPDATE SET record = excluded.record, at_ms = excluded.at_ms
                """
        )
    }

    static func record(in json: String) -> ServiceRecord? { ServiceRecord(try? JSONValue(Array(json.utf8))) }

    /// The records of the services that are not retired, by name.
    static func current(in tx: Transaction) throws -> [String: ServiceRecord] {
        try all(in: tx).reduce(into: [:]) { $0[$1.0] = $1.1.flatMap(record(in:)) }
    }

    /// Selects the types that are expected to reach no queue, because no service handles them, and an HTTP service receives
    /// only its own. Without an HTTP service, an event that reaches no queue shows that the queues are missing.
    static func unwanted(_ types: Set<String>, in database: Database) async throws -> Set<String> {
        let records = try await database.read(timeout: .seconds(10)) { try current(in: $0) }
        guard records.values.contains(where: \.isJobsMode) else { return [] }
        // During a deploy, the newest record can lack a type that clients may post.
        let others: Set<String> = types.subtracting(EventTypes.announcedTypes(in: records))
        return others.filter { type in !records.values.contains { $0.handles(type) } }
    }

    /// The name of each service, and its record in JSON unless it is retired.
    static func all(in tx: Transaction) throws -> [(String, String?)] {
        try tx.query(
            sql: "SELECT name, record FROM services ORDER BY at_ms DESC LIMIT 1000",
            as: (String, String?).self
        )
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
            try await database.write(timeout: .seconds(10)) { try retire(service, in: $0) }
            return Response(status: .noContent)
        }
    }
}
