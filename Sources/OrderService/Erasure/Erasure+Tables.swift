import OrderEvents
import ServiceKit

extension Erasure {
    /// Changes an order, its events, its journey and its idempotency key together, and returns the number of events
    /// that it changed. Events can exist without their order.
    ///
    /// - Parameters:
    ///   - subject: Can also be the event id of a job without an order.
    ///   - retrying: Receives those jobs that wait for a retry, because their messages still have the data.
    func apply(toSubject subject: String, retrying: inout [RetryingJob], in tx: Transaction) throws -> Int {
        retrying += try apply(toJob: subject, isLinked: false, in: tx)
        // An event whose subject has the address is the person's own.
        let erasedSubject = redacted(subject)
        let isOwn =
            try StoredOrder.find(subject, in: tx).map { try apply(to: $0, in: tx) } ?? (erasedSubject != subject)
        try applyToJourney(of: subject, isOwn: isOwn, in: tx)
        let tables: [ErasureSearch.Table] =
            try DelayedEvents.isPermitted(in: tx) ? [.delayedEvents, .events] : [.events]
        var count = 0
        for table in tables {
            count += try apply(toEventsOf: subject, in: table, isOwn: isOwn, retrying: &retrying, tx)
        }
        return count
    }

    private func apply(
        toEventsOf subject: String,
        in table: ErasureSearch.Table,
        isOwn: Bool,
        retrying: inout [RetryingJob],
        _ tx: Transaction
    ) throws -> Int {
        let erasedSubject = redacted(subject)
        // Any number of events can share a subject that is not an order, such as the empty one.
        let rows =
            try UUIDv7(subject) == nil
            ? ErasureSearch.events(withSubject: subject, of: table, self, in: tx)
            : tx.query(sql: "SELECT id, body FROM \(unescaped: table.rawValue) WHERE subject = \(subject)")
        var count = 0
        for row in rows {
            guard let body = try row.json("body"),
                case let erased = applied(to: body, isOwn: try isOwn || ownsOrder(namedIn: body, in: tx)),
                erased != body || erasedSubject != subject
            else { continue }
            let text: String = String(decoding: erased.bytes, as: UTF8.self)
            let (id, subject): (String, String) = (try row.text("id"), erasedSubject.singleLine(limit: 255))
            try tx.enqueue(
                sql: "UPDATE \(unescaped: table.rawValue) SET body = \(text), subject = \(subject) WHERE id = \(id)"
            )
            try tx.enqueue(sql: "UPDATE event_keys SET is_erased = 1 WHERE event_id = \(id)")
            retrying += try apply(toJob: id, isLinked: true, in: tx)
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

    func applied(to parcel: Parcel, isOwn: Bool) -> Parcel {
        let erased = applied(to: .object(parcel.json), isOwn: isOwn).object
        return Parcel(
            carrier: erased?["carrier"]?.string,
            trackingNumber: erased?["tracking_number"]?.string,
            trackingURL: erased?["tracking_url"]?.string
        )
    }

    /// Returns whether the order is erased, now or since an earlier erasure.
    private func apply(to stored: StoredOrder, in tx: Transaction) throws -> Bool {
        let order = try applied(to: stored.order, isOwn: stored.order.isErased)
        // The reason for a cancellation is free text.
        let reason = order.isErased && stored.status == .canceled ? nil : stored.statusReason.map { redacted($0) }
        try StoredOrder.update(
            order,
            statusReason: reason,
            parcel: applied(to: stored.parcel, isOwn: order.isErased),
            in: tx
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

    private func applyToJourney(of order: String, isOwn: Bool, in tx: Transaction) throws {
        for entry in try JourneyStore.entries(of: order, after: 0, limit: .max, in: tx) {
            guard let erased = redactedDetail(of: entry, isOwn: isOwn), erased != entry.detail else { continue }
            try tx.enqueue(
                sql: "UPDATE journey SET detail = \(erased) WHERE order_id = \(order) AND number = \(entry.number)"
            )
        }
    }
}
