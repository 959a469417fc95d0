import OrderEvents
import ServiceKit

extension Erasure {
    /// Changes an order, its events, its journey and its idempotency key together, and returns the number of events
    /// that it changed. Events can exist without their order.
    func apply(toSubject subject: String, in tx: Transaction) throws -> Int {
        // An event whose subject has the address is the person's own.
        let erasedSubject = redacted(subject)
        let isOwn =
            try StoredOrder.find(subject, in: tx).map { try apply(to: $0, in: tx) } ?? (erasedSubject != subject)
        try applyToJourney(of: subject, isOwn: isOwn, in: tx)
        // Any number of events can share a subject that is not an order, such as the empty one.
        let rows =
            try UUIDv7(subject) == nil
            ? ErasureSearch.events(withSubject: subject, self, in: tx)
            : tx.query("SELECT id, body FROM events WHERE subject = $1", [.text(subject)])
        var count = 0
        for row in rows {
            guard let body = try row.json("body"), case let erased = applied(to: body, isOwn: isOwn),
                erased != body || erasedSubject != subject
            else { continue }
            try tx.enqueue(
                "UPDATE events SET body = $2, subject = $3 WHERE id = $1",
                [row.value("id"), .json(erased.bytes), .text(erasedSubject.singleLine(limit: 255))]
            )
            try tx.enqueue("UPDATE event_keys SET is_erased = 1 WHERE event_id = $1", [row.value("id")])
            count += 1
        }
        return count
    }

    /// Returns whether the order is erased, now or since an earlier erasure.
    private func apply(to stored: StoredOrder, in tx: Transaction) throws -> Bool {
        let order = try applied(to: stored.order, isOwn: stored.order.isErased)
        // The reason for a cancellation is free text.
        let reason = order.isErased && stored.status == .canceled ? nil : stored.statusReason.map { redacted($0) }
        try tx.enqueue(
            """
            UPDATE orders SET customer_id = $2, reference = $3, name = $4, email = $5, phone = $6, language = $7,
                metadata = $8, items = $9, status_reason = $10, is_erased = $11
            WHERE id = $1
            """,
            [order.id, order.customerID, order.reference, order.name, order.email, order.phone, order.language]
                .map { SQLValue.text(ifPresent: $0) } + [
                    order.metadata.map { SQLValue.json(JSONValue.object($0).bytes) } ?? .null,
                    .json(Order.Item.json(order.items)), .text(ifPresent: reason), .integer(order.isErased ? 1 : 0),
                ]
        )
        // Other keys stay, so that a repeated request does not place the order again.
        if order.isErased, let address = stored.order.email?.lowercased() ?? email {
            for row in try tx.query("SELECT key FROM idempotency_keys WHERE order_id = $1", [.text(order.id)])
            where try row.text("key").lowercased().contains(address) {
                try tx.enqueue("DELETE FROM idempotency_keys WHERE key = $1", row.values)
            }
        }
        return order.isErased
    }

    private func applyToJourney(of order: String, isOwn: Bool, in tx: Transaction) throws {
        for entry in try JourneyStore.entries(of: order, after: 0, limit: .max, in: tx) {
            guard let detail = entry.detail else { continue }
            let erased =
                entry.state.isFinal
                ? redacted(detail, isOwn: isOwn) : redacted(error: detail, of: entry.service, isOwn: isOwn)
            guard erased != detail else { continue }
            try tx.enqueue(
                "UPDATE journey SET detail = $3 WHERE order_id = $1 AND number = $2",
                [.text(order), .integer(entry.number), .text(erased)]
            )
        }
    }
}
