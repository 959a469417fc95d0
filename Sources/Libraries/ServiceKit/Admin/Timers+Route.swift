import Hummingbird
import OrderEvents

extension Timers {
    /// `GET /timers?subject=<order id>`, for the dashboard.
    static func addRoute(to routes: Router<ServiceRequestContext>, database: Database) {
        routes.get("/timers") { request, _ in
            var query = QueryReader(request)
            let subject = query.text("subject")
            try query.finish()
            guard let subject else { throw HTTPProblem(.badRequest, "The parameter subject is missing.") }
            let rows = try await database.read(timeout: .seconds(5)) {
                try $0.query(
                    sql: """
                        SELECT id, type, due_ms, send_ms FROM event_timers
                        WHERE subject = \(subject) ORDER BY due_ms LIMIT 100
                        """
                )
            }
            let page = try JSONWriter.object { json in
                try json.member("timers", array: { json in for row in rows { try json.timer(row) } })
            }
            return Response.json(page)
        }
    }
}

extension JSONWriter {
    fileprivate mutating func timer(_ row: Row) throws {
        try object { json in
            json.member("id", try row.text("id"))
            json.member("type", try row.text("type"))
            json.member("due_at", try row.value("due_ms", as: Timestamp.self))
            json.member("is_queued", try row.integerIfPresent("send_ms") == nil)
        }
    }
}
