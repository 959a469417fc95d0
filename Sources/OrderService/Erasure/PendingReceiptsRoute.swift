import Hummingbird
import OrderEvents
import ServiceKit

/// `POST /erasures/pending`: the ids of erased events whose results may still be in the receipts of a service.
///
/// Each is a row of `pending_erasures` with the id `receipt <service> <event id>`. A row names no person, so it can stay
/// for a service that never runs again, and the erasure of any person can complete it.
struct PendingReceiptsRoute: Sendable {
    private static let timeout: Duration = .seconds(60)
    private static let limit: Int = 1_000

    let database: Database

    func add(to router: Router<ServiceRequestContext>) {
        router.post("/erasures/pending") { request, _ in try await request.withJSONBody { try await update($0) } }
    }

    private func update(_ body: [UInt8]) async throws -> Response {
        var reader = try FieldReader(requestBody: body)
        let rule = "must be a string of at most 255 characters without NUL"
        let service: String? = reader.value("service", isRequired: true, rule) { $0.string.flatMap(Self.identifier) }
        let after: String? = reader.value("after", rule) { $0.string.flatMap(Self.identifier) }
        let added = reader.identifiers("add", limit: Self.limit).compactMap(Self.identifier)
        let removed = reader.identifiers("remove", limit: Self.limit)
        try reader.finish()

        let prefix = "receipt \(service ?? "") "
        let length: Int = prefix.unicodeScalars.count
        let events: [String] = try await database.write(timeout: Self.timeout) { tx in
            for event in added {
                try tx.enqueue(
                    sql: "INSERT INTO pending_erasures (order_id) VALUES (\(prefix + event)) ON CONFLICT DO NOTHING"
                )
            }
            for event in removed {
                try tx.enqueue(sql: "DELETE FROM pending_erasures WHERE order_id = \(prefix + event)")
            }
            let select: SQLStatement = """
                SELECT substr(order_id, \(unescaped: String(length + 1))) FROM pending_erasures
                WHERE order_id > \(prefix + (after ?? "")) AND substr(order_id, 1, \(unescaped: String(length))) = \(prefix)
                ORDER BY order_id LIMIT \(unescaped: String(Self.limit))
                """
            return try tx.query(sql: select, as: String.self)
        }
        return Response.json { $0.member("events", JSONValue.array(events.map { .string($0) })) }
    }

    /// Nil for a text that is too long to be an event's id.
    private static func identifier(_ text: String) -> String? {
        text.unicodeScalars.count <= 255 && !text.utf8.contains(0) ? text : nil
    }
}
