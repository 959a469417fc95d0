internal import Hummingbird
internal import OrderEvents

/// The routes with which `orderctl` finds the timers that the broker has lost, and sends them again.
///
/// A worker cannot distinguish a lost timer from one that is in a queue, so the caller must check the queues.
package enum QueuedTimers {
    /// The maximum number of timers in a response or a request.
    package static let limit: Int = 10_000

    static func addRoutes(to routes: Router<ServiceRequestContext>, database: Database) {
        routes.get("/queued-timers") { _, _ in
            let rows: [(String, String, String, String)] = try await database.read(timeout: .seconds(10)) {
                try $0.query(
                    sql: """
                        SELECT id, type, subject, key FROM event_timers WHERE send_ms IS NULL ORDER BY id LIMIT \(limit)
                        """,
                    as: (String, String, String, String).self
                )
            }
            return Response.json { json in
                json.member("timers", objects: rows) { json, row in
                    json.member("id", row.0)
                    json.member("type", row.1)
                    // Another subject may be personal data.
                    json.member("order_id", UUIDv7(row.2)?.description)
                    if row.3.hasPrefix(RepeatingTimer.keyPrefix) { json.member("is_repeating", true) }
                }
            }
        }
        routes.post("/queued-timers/resend") { request, _ in
            try await request.withJSONBody { body in
                var reader: FieldReader = try FieldReader(requestBody: body)
                let ids: [String] = reader.identifiers("ids", limit: limit)
                try reader.finish()
                // `cancelScheduled` writes no receipt if both times are equal, so a copy in a queue would still run.
                let count: Int = try await database.write(timeout: .seconds(10)) {
                    try $0.execute(
                        sql: "UPDATE event_timers SET send_ms = due_ms + 1 WHERE send_ms IS NULL AND id \(in: ids)"
                    )
                }
                return Response.json { $0.member("resent", count) }
            }
        }
    }
}
