import Hummingbird
import OrderEvents
import ServiceKit

/// What the stored outcomes show about the jobs of a service, for `orderctl jobs` and the dashboard.
struct JobRoutes: Sendable {
    private static let timeout: Duration = .seconds(10)

    let database: Database

    func add(to router: Router<ServiceRequestContext>) {
        router.get("/jobs/{service}/retrying") { try await retrying($0, of: $1.pathParameter("service")) }
        router.get("/jobs/{service}/done") { try await done($0, of: $1.pathParameter("service")) }
        router.get("/jobs/{service}/last") { try await last($0, of: $1.pathParameter("service")) }
        router.post("/jobs/{service}/last") { request, context in
            try await request.withJSONBody { try await lastOfEach($0, of: context.pathParameter("service")) }
        }
    }

    /// Lists the jobs whose last outcome is `retrying` and whose retry is not due yet. A job leaves the list when its retry is
    /// due, because it has then left its retry queue. So a job does not stay listed if its next outcome is lost.
    private func retrying(_ request: Request, of service: String) async throws -> Response {
        var query = QueryReader(request)
        let limit: Int = query.integer("limit", in: 1...100_000, default: 50)
        let wanted: String? = query.text("subject")
        let ofType: SQLStatement = query.text("type").map { "AND event_type = \($0)" } ?? ""
        try query.finishList()
        let now: Timestamp = .now
        func waiting(in table: SQLStatement, key: SQLStatement, subject: SQLStatement) -> SQLStatement {
            let selection: SQLStatement = wanted.map { "AND \(sql: subject) = \($0)" } ?? ""
            return """
                FROM \(sql: table) AS failure WHERE service = \(service) AND state = 'retrying' AND next_ms > \(now) \(sql: selection)
                    \(sql: ofType) AND NOT EXISTS (SELECT 1 FROM \(sql: table) AS later
                        WHERE later.\(sql: key) = failure.\(sql: key) AND later.service = failure.service
                            AND later.event_id = failure.event_id AND later.at_ms >= failure.at_ms
                            AND (later.at_ms > failure.at_ms OR later.number > failure.number))
                """
        }
        let sources: [(subject: SQLStatement, rows: SQLStatement)] = [
            ("order_id", waiting(in: "journey", key: "order_id", subject: "order_id")),
            ("subject", waiting(in: "job_outcomes", key: "event_id", subject: "subject")),
        ]
        let (count, entries): (Int, [JourneyEntry]) = try await database.read(timeout: Self.timeout) { tx in
            var count = 0
            var entries: [JourneyEntry] = []
            for (subject, rows) in sources {
                count += try tx.queryOne(sql: "SELECT COUNT(*) \(sql: rows)", as: Int.self) ?? 0
                let columns: SQLStatement = "\(sql: subject) AS subject, \(sql: JourneyEntry.columns)"
                entries +=
                    try tx.query(sql: "SELECT \(sql: columns) \(sql: rows) ORDER BY next_ms, event_id LIMIT \(limit)")
                    .compactMap { try JourneyEntry(withSubject: $0) }
            }
            return (count, Array(entries.sorted { $0.nextAt ?? now < $1.nextAt ?? now }.prefix(limit)))
        }
        return Response.json { json in
            json.member("count", count)
            json.member("subject", wanted)
            json.member("outcomes", array: { json in for entry in entries { json.value(json: entry.json) } })
        }
    }

    /// Lists the jobs without an order that are done, newest first.
    private func done(_ request: Request, of service: String) async throws -> Response {
        var query = QueryReader(request)
        let limit: Int = query.integer("limit", in: 1...100_001, default: 50)
        let ofSubject: SQLStatement = query.text("subject").map { "AND subject = \($0)" } ?? ""
        let type: String? = query.text("type")
        try query.finishList()
        let entries: [JourneyEntry] = try await database.read(timeout: Self.timeout) { tx in
            var entries: [JourneyEntry] = []
            // The index has the entries of each type in the order of their times.
            for type in try type.map({ [$0] }) ?? JobOutcomes.types(of: service, in: tx) {
                let select: SQLStatement = """
                    SELECT subject, \(sql: JourneyEntry.columns) FROM job_outcomes
                    WHERE service = \(service) AND event_type = \(type) AND state = 'done' \(sql: ofSubject)
                    ORDER BY at_ms DESC LIMIT \(limit)
                    """
                entries += try tx.query(sql: select).compactMap { try JourneyEntry(withSubject: $0) }
                entries = Array(entries.sorted { $0.at > $1.at }.prefix(limit))
            }
            return entries
        }
        return Response.json { json in
            json.member("outcomes", array: { json in for entry in entries { json.value(json: entry.json) } })
        }
    }

    private func lastOfEach(_ body: [UInt8], of service: String) async throws -> Response {
        var reader = try FieldReader(requestBody: body)
        let ids: [String] = reader.identifiers("event_ids", limit: 1_000)
        try reader.finish()
        let entries: [JourneyEntry] = try await database.read(timeout: Self.timeout) {
            try JobOutcomes.lastEntries(of: ids, at: service, in: $0)
        }
        return Response.json { json in
            json.member("outcomes", array: { json in for entry in entries { json.value(json: entry.json) } })
        }
    }

    /// Returns the last outcome of one event. With `event_type`, returns the last outcome among that type's events
    /// without an order.
    private func last(_ request: Request, of service: String) async throws -> Response {
        var query = QueryReader(request)
        let id: String? = query.text("event_id")
        let type: String? = query.text("event_type")
        try query.finish()
        let entry: JourneyEntry? = try await database.read(timeout: Self.timeout) { tx in
            guard let id else {
                let select: SQLStatement = """
                    SELECT subject, \(sql: JourneyEntry.columns) FROM job_outcomes
                    WHERE service = \(service) AND event_type = \(type ?? "") ORDER BY at_ms DESC LIMIT 1
                    """
                return try tx.queryOne(sql: select).flatMap { try JourneyEntry(withSubject: $0) }
            }
            // Finds the event's order. The query also searches the journeys, because an order's timer is not in the event log.
            let orders: SQLStatement = """
                SELECT subject FROM events WHERE id = \(id)
                UNION SELECT order_id FROM journey WHERE state IN ('retrying', 'dead-lettered') AND event_id = \(id)
                """
            return try JobOutcomes.entries(of: id, orders: orders, in: tx).last { $0.service == service }
        }
        return Response.json { json in if let entry { json.member("outcome", json: entry.json) } }
    }
}
