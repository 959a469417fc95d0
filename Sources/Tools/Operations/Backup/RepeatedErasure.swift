import OrderEvents
import RabbitMQ
import ServiceKit

/// Erases orders again that a backup has brought back, with the events and dead letters that the services would get.
///
/// The databases may be from an earlier release, and no service runs. So the rest is left to `orderctl erase`, which
/// finds these orders in `pending_erasures`.
struct RepeatedErasure: Sendable {
    struct Result: Sendable {
        var orders = 0
        /// The options of one `orderctl erase` per person, quoted for a shell.
        var options: [String] = []
    }

    private struct Owner: Hashable, Sendable {
        let customerID: String?
        let email: String?
    }

    private static let timeout: Duration = .seconds(600)
    private static let notErased: SQLStatement = "COALESCE(is_erased, 0) = 0"

    private let ids: [String]
    /// Selects no person, because the ids select the data.
    private let erasure: Erasure
    private let messages: MessageEraser

    init(of ids: Set<String>, personalData: PersonalData) {
        self.ids = ids.sorted()
        erasure = Erasure(customerID: nil, email: nil, personalData: personalData)
        messages = MessageEraser(erasure, orders: self.ids, emails: [])
    }

    func applied(toDeadLetter letter: OutgoingMessage) -> OutgoingMessage {
        guard !ids.isEmpty else { return letter }
        let service = String(letter.routingKey.dropLast(".dead".count))
        return messages.erased(DeadLetter(MessageDetails(letter)), of: service) ?? letter
    }

    /// - Parameter inventory: Its outbox can have a rejection, which contains the order.
    func apply(to orders: Database, inventory: Database?) async throws -> Result {
        var owners: [Owner] = []
        for batch in ids.batches(of: 100) {
            try Task.checkCancellation()
            owners += try await orders.write(timeout: Self.timeout) { try erase(batch, in: $0) }
            _ = try await inventory?.write(timeout: Self.timeout) { try eraseEvents(of: batch, in: "events", $0) }
        }
        guard !owners.isEmpty else { return Result() }
        for database in [orders, inventory] { _ = try await database?.purge() }
        let options = try await orders.read(timeout: Self.timeout) { [owners] in
            try Self.options(for: Set(owners), in: $0)
        }
        return Result(orders: owners.count, options: options)
    }

    /// Returns the owner of each order that was not erased in the backup.
    private func erase(_ ids: [String], in tx: Transaction) throws -> [Owner] {
        let rows = try tx.query(sql: "SELECT * FROM orders WHERE id \(in: ids) AND \(sql: Self.notErased)")
        let restored = try rows.map { try $0.text("id") }
        if try tx.timeOfMigration("pending-erasures-1") != nil { try recordPending(ids, in: tx) }
        guard !rows.isEmpty else { return [] }
        for row in rows { try erase(order: row, in: tx) }
        if try tx.timeOfMigration("order-parcels-1") != nil {
            try tx.enqueue(
                sql: "UPDATE orders SET tracking_number = NULL, tracking_url = NULL WHERE id \(in: restored)"
            )
        }
        var events = try eraseEvents(of: restored, in: "events", tx)
        if try tx.timeOfMigration("delayed-events-1") != nil {
            events += try eraseEvents(of: restored, in: "event_timers", tx)
        }
        if try tx.timeOfMigration("event-types-1") != nil {
            for id in events { try tx.enqueue(sql: "UPDATE event_keys SET is_erased = 1 WHERE event_id = \(id)") }
        }
        return try rows.map {
            Owner(customerID: try $0.textIfPresent("customer_id"), email: try $0.textIfPresent("email")?.lowercased())
        }
    }

    /// Must precede the erasure of the orders.
    private func recordPending(_ ids: [String], in tx: Transaction) throws {
        try tx.execute(
            sql: """
                INSERT INTO pending_erasures SELECT id, customer_id, email FROM orders
                WHERE id \(in: ids) AND \(sql: Self.notErased) ON CONFLICT DO NOTHING
                """
        )
        let stored = try tx.query(sql: "SELECT id FROM orders WHERE id \(in: ids)", as: String.self)
        for id in Set(ids).subtracting(stored) {
            let key = ErasedOrders.deletedPrefix + id
            try tx.enqueue(sql: "INSERT INTO pending_erasures (order_id) VALUES (\(key)) ON CONFLICT DO NOTHING")
        }
    }

    private func erase(order row: Row, in tx: Transaction) throws {
        var members: [(String, JSONValue)] = [("items", try row.json("items") ?? .array([]))]
        for name in ["customer_id", "reference"] {
            if let text = try row.textIfPresent(name) { members.append((name, .string(text))) }
        }
        let kept = erasure.applied(to: .object(JSONObject(members: members)), isOwn: true).object
        let items = String(decoding: (kept?["items"] ?? .array([])).bytes, as: UTF8.self)
        let id = try row.text("id")
        // The reason for a cancellation is free text.
        try tx.enqueue(
            sql: """
                UPDATE orders SET is_erased = 1, name = NULL, email = NULL, phone = NULL, language = NULL, metadata = NULL,
                    customer_id = \(kept?["customer_id"]?.string), reference = \(kept?["reference"]?.string), items = \(items),
                    status_reason = CASE WHEN status <> 'canceled' THEN status_reason END
                WHERE id = \(id)
                """
        )
    }

    /// Returns the ids of the events.
    private func eraseEvents(of orders: [String], in table: String, _ tx: Transaction) throws -> [String] {
        try tx.query(sql: "SELECT id, body FROM \(unescaped: table) WHERE subject \(in: orders)")
            .map { row in
                let id = try row.text("id")
                let body = erasure.applied(to: (try? row.json("body")) ?? .object(JSONObject()), isOwn: true)
                let text = String(decoding: body.bytes, as: UTF8.self)
                try tx.enqueue(sql: "UPDATE \(unescaped: table) SET body = \(text) WHERE id = \(id)")
                return id
            }
    }

    /// Leaves out an id or an address that also selects orders that are not erased, such as the id of all guests.
    private static func options(for owners: Set<Owner>, in tx: Transaction) throws -> [String] {
        func shared(_ values: [String], in column: String) throws -> Set<String> {
            let found = try values.batches(of: 1_000)
                .flatMap { batch in
                    let select: SQLStatement = """
                        SELECT DISTINCT \(unescaped: column) FROM orders
                        WHERE \(unescaped: column) \(in: batch) AND \(sql: notErased)
                        """
                    return try tx.query(sql: select, as: String.self)
                }
            return Set(found)
        }
        let sharedIDs = try shared(owners.compactMap(\.customerID), in: "customer_id")
        let sharedEmails = try shared(owners.compactMap(\.email), in: "LOWER(email)")
        let lines = owners.map { owner in
            var options: [String] = []
            if let id = owner.customerID, owner.email == nil || !sharedIDs.contains(id) {
                options.append("--customer=\(id.shellQuoted)")
            }
            if let email = owner.email, options.isEmpty || !sharedEmails.contains(email) {
                options.append("--email=\(email.shellQuoted)")
            }
            return options.joined(separator: " ")
        }
        return Set(lines).sorted()
    }
}
