import OrderEvents
import ServiceKit

extension Erasure {
    /// Changes an order, its events, its journey and its idempotency key together, and returns the number of events
    /// that it changed. Events can exist without their order.
    ///
    /// - Parameters:
    ///   - subject: Can also be the event id of a job without an order.
    ///   - keepsWaitingJob: Leaves the results of that job unchanged while it waits for a retry, so that the next run
    ///     finds it again.
    ///   - retrying: Receives those jobs that wait for a retry, because their messages still have the data.
    func apply(
        toSubject subject: String,
        keepsWaitingJob: Bool,
        retrying: inout [RetryingJob],
        in tx: Transaction
    ) throws -> Int {
        retrying += try applyToJob(subject, isLinked: false, keepsWaiting: keepsWaitingJob, in: tx)
        // An event whose subject has the address is the person's own.
        let erasedSubject = redacted(subject)
        let isOwn =
            try StoredOrder.find(subject, in: tx).map { try apply(to: $0, in: tx) } ?? (erasedSubject != subject)
        try applyToJourney(of: subject, isOwn: isOwn, in: tx)
        // Any number of events can share a subject that is not an order, such as the empty one.
        let rows =
            try UUIDv7(subject) == nil
            ? ErasureSearch.events(withSubject: subject, self, in: tx)
            : tx.query(sql: "SELECT id, body FROM events WHERE subject = \(subject)")
        var count = 0
        for row in rows {
            guard let body = try row.json("body"),
                case let erased = applied(to: body, isOwn: try isOwn || ownsOrder(namedIn: body, in: tx)),
                erased != body || erasedSubject != subject
            else { continue }
            let text: String = String(decoding: erased.bytes, as: UTF8.self)
            let (id, subject): (String, String) = (try row.text("id"), erasedSubject.singleLine(limit: 255))
            try tx.enqueue(sql: "UPDATE events SET body = \(text), subject = \(subject) WHERE id = \(id)")
            try tx.enqueue(sql: "UPDATE event_keys SET is_erased = 1 WHERE event_id = \(id)")
            retrying += try applyToJob(id, isLinked: true, keepsWaiting: false, in: tx)
            count += 1
        }
        return count
    }

    func owns(customerID: String?, email: String?) -> Bool {
        let members: [(String, String?)] = [("customer_id", customerID), ("email", email)]
        return owns(.object(JSONObject(members: members.map { ($0, $1.map(JSONValue.string) ?? .null) })))
    }

    func ownsOrder(namedIn body: JSONValue, in tx: Transaction) throws -> Bool {
        guard let id = Self.orderID(in: body), UUIDv7(id) != nil, let order = try StoredOrder.find(id, in: tx)?.order
        else { return false }
        return owns(customerID: order.customerID, email: order.email)
    }

    /// Whether each order with this customer id is the person's, or is erased already.
    func ownsAllOrders(of id: String, in tx: Transaction) throws -> Bool {
        let select: SQLStatement = """
            SELECT DISTINCT COALESCE(email, '') FROM orders WHERE customer_id = \(id) AND COALESCE(is_erased, 0) = 0 LIMIT 100
            """
        return try owns(customerID: id, email: nil)
            || tx.query(sql: select, as: String.self).allSatisfy { owns(customerID: nil, email: $0) }
    }

    /// Returns whether the order is erased, now or since an earlier erasure.
    private func apply(to stored: StoredOrder, in tx: Transaction) throws -> Bool {
        let order = try applied(to: stored.order, isOwn: stored.order.isErased)
        // The reason for a cancellation is free text.
        let reason = order.isErased && stored.status == .canceled ? nil : stored.statusReason.map { redacted($0) }
        try tx.enqueue(
            sql: """
                UPDATE orders SET customer_id = \(order.customerID), reference = \(order.reference), name = \(order.name),
                    email = \(order.email), phone = \(order.phone), language = \(order.language),
                    metadata = \(order.storedMetadata),
                    items = \(order.storedItems), status_reason = \(reason), is_erased = \(order.isErased)
                WHERE id = \(order.id)
                """
        )
        // Other keys stay, so that a repeated request does not place the order again.
        if order.isErased, let address = stored.order.email?.lowercased() ?? email {
            let select: SQLStatement = "SELECT key FROM idempotency_keys WHERE order_id = \(order.id)"
            for key in try tx.query(sql: select, as: String.self) where key.lowercased().contains(address) {
                try tx.enqueue(sql: "DELETE FROM idempotency_keys WHERE key = \(key)")
            }
        }
        return order.isErased
    }

    /// Returns the services that are retrying the event.
    ///
    /// - Parameter isLinked: Whether the event is known to have data of the person.
    private func applyToJob(
        _ event: String,
        isLinked: Bool,
        keepsWaiting: Bool,
        in tx: Transaction
    ) throws -> [RetryingJob] {
        let entries: [JourneyEntry] = try JobOutcomes.entries(of: event, orders: "''", in: tx)
        let retrying: [JourneyEntry] = Dictionary(entries.map { ($0.service, $0) }) { $1 }.values
            .filter { $0.state == .retrying && $0.nextAt ?? $0.at > .now }
        for entry in entries where retrying.isEmpty || !keepsWaiting {
            let detail: String? = entry.detail.map {
                entry.state.isFinal ? redacted($0, isOwn: true) : redacted(error: $0, of: entry.service, isOwn: true)
            }
            try tx.enqueue(
                sql: """
                    UPDATE job_outcomes SET detail = \(detail), subject = \(redacted(entry.subject ?? ""))
                    WHERE event_id = \(event) AND number = \(entry.number)
                    """
            )
        }
        guard !retrying.isEmpty else { return [] }
        let hasAddress: Bool = entries.flatMap { [$0.subject ?? "", $0.detail ?? ""] }.contains { redacted($0) != $0 }
        let isLinked: Bool = try isLinked || hasAddress || ownsLoggedEvent(event, in: tx)
        return retrying.map { RetryingJob(service: $0.service, eventID: event, isLinked: isLinked) }
    }

    /// Also true for an event that an earlier run has erased.
    private func ownsLoggedEvent(_ id: String, in tx: Transaction) throws -> Bool {
        guard let body = try tx.queryOne(sql: "SELECT body FROM events WHERE id = \(id)")?.json("body") else {
            return false
        }
        return try owns(body) || ownsOrder(namedIn: body, in: tx) || body.object?["erased"] == .bool(true)
    }

    private func applyToJourney(of order: String, isOwn: Bool, in tx: Transaction) throws {
        for entry in try JourneyStore.entries(of: order, after: 0, limit: .max, in: tx) {
            guard let detail = entry.detail else { continue }
            let erased =
                entry.state.isFinal
                ? redacted(detail, isOwn: isOwn) : redacted(error: detail, of: entry.service, isOwn: isOwn)
            guard erased != detail else { continue }
            try tx.enqueue(
                sql: "UPDATE journey SET detail = \(erased) WHERE order_id = \(order) AND number = \(entry.number)"
            )
        }
    }
}
