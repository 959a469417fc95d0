import Hummingbird
import OrderEvents

/// The types of events that a worker handles. `orderctl` reads them from its route, its record or its database.
package struct Subscriptions: Sendable {
    static let migration: Migration = Migration(
        "subscriptions-1",
        sql: "CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID"
    )

    let service: String
    let handled: [String]
    let isJobsMode: Bool
    /// Those that the order service must accept. Unless the mode is `jobs`, its setting `event.types` must list them.
    package let awaited: [String]

    /// The types that begin with the service's name are its own, such as those of its timers. In the mode `jobs`,
    /// only one type is.
    package init(service: String, handled: [String], optional: Set<String>, isJobsMode: Bool = false) {
        self.service = service
        self.handled = handled.sorted()
        self.isJobsMode = isJobsMode
        awaited = self.handled.filter { type in
            let isOwn = isJobsMode ? type == EndpointMode.timerType(of: service) : type.hasPrefix("\(service).")
            return !OrderEvents.builtInTypes.contains(type) && type != EventEnvelope.anyType && !optional.contains(type)
                && (!isOwn || type == Order.Reserved.eventType)
        }
    }

    func addRoute(
        to routes: Router<ServiceRequestContext>,
        database: Database,
        permitsRepeats: Bool,
        hasFilter: Bool,
        withoutReceipts: [String]
    ) {
        routes.get("/event-types") { _, _ in
            let rows = try await database.read(timeout: .seconds(10)) {
                let isHandled: SQLStatement =
                    "type \(in: handled) OR \(sql: HandlerLeases.isRenewed(by: service, in: $0))"
                return try $0.query(
                    sql: "SELECT type, since_ms FROM event_subscriptions WHERE \(sql: isHandled)",
                    as: (String, Timestamp).self
                )
            }
            return Response.json { json in
                json.member("handled", JSONValue.array(handled.map { .string($0) }))
                json.member("awaited", JSONValue.array(awaited.map { .string($0) }))
                json.member("since", JSONValue.object(JSONObject(members: rows.map { ($0, .string($1.text)) })))
                if isJobsMode { json.member("is_jobs_mode", true) }
                json.member("permits_repeats", permitsRepeats)
                json.member("has_filter", hasFilter)
                json.member("without_receipts", JSONValue.array(withoutReceipts.map { .string($0) }))
            }
        }
    }

    /// Lets the audit and a restore expect only the events that arrived while the service had a handler for them. It
    /// writes only if the types have changed.
    ///
    /// - Parameter others: The types that other workers handle.
    func store(in database: Database, keeping others: [String] = []) async throws {
        let stored = try await database.read(timeout: .seconds(10)) {
            try $0.query(sql: "SELECT type FROM event_subscriptions", as: String.self)
        }
        let removed: [String] = stored.filter { !handled.contains($0) && !others.contains($0) }
        guard !removed.isEmpty || !handled.allSatisfy(stored.contains) else { return }
        try await database.write(timeout: .seconds(30)) { transaction in
            try transaction.enqueue(sql: "DELETE FROM event_subscriptions WHERE type \(in: removed)")
            let now = Timestamp.now
            for type in handled {
                try transaction.enqueue(
                    sql: "INSERT INTO event_subscriptions VALUES (\(type), \(now)) ON CONFLICT DO NOTHING"
                )
            }
        }
    }
}
