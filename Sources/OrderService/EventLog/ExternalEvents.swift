import OrderEvents
import ServiceKit

/// Stores the events that clients post, and those of the types in `event.types` that workers publish.
///
/// Both kinds are written under the service's exclusive lock, as cancellations are, which makes `unless` exact.
struct ExternalEvents: Sendable {
    enum Result: Sendable {
        /// A new event; it is on disk together with its key.
        case accepted(EventLog.Entry)
        /// The event that was created earlier with the same key and the same content.
        case replayed(EventLog.Entry)
        /// The key belongs to an event with other content. Nothing was stored.
        case keyTaken
        /// The key belongs to an event that waits for this time, and the request names another. Nothing was changed.
        case otherTime(Timestamp)
        /// The reference does not identify one order, for this reason. Nothing was stored.
        case unresolved(String)
        /// The type is not accepted, for this reason. Nothing was stored.
        case refusedType(String)
        /// The outbox is full. Nothing was stored.
        case outboxFull
        /// The database login lacks the privileges for delayed events. Nothing was stored.
        case cannotDelay
    }

    private typealias Post = (request: EventRequest, bytes: [UInt8], hasPlace: Bool)

    /// Enough for an event that contains the largest order.
    private static let maxBodySize: Int = 2 << 20

    private let outbox: Outbox
    private let posts: BatchedWrite<Post, Result>
    private let deliveries: BatchedWrite<StoredEvent, HandlerResult>

    init(_ database: Database, outbox: Outbox, journeys: JourneyStore, types: EventTypes) {
        self.outbox = outbox
        posts = BatchedWrite(database, size: { $0.bytes.count }) { try Self.post($0, types, outbox, journeys, in: $1) }
        deliveries = BatchedWrite(database, size: { $0.body.count }) { try Self.keep($0, journeys, in: $1) }
    }

    /// Stores an event, and publishes it now or when it is due, unless its key was used before.
    ///
    /// - Throws: `DatabaseError`. Nothing was stored, unless the error is `outcomeUnknown`. Repeating the call is safe.
    func post(_ request: EventRequest) async throws -> Result {
        let hasPlace = request.due == nil && outbox.reserve()
        var isStored = false
        defer { if hasPlace { outbox.endReservation(isStored: isStored) } }
        let result = try await posts.write((request, request.data.bytes, hasPlace), timeout: .seconds(10))
        if case .accepted = result { isStored = true }
        return result
    }

    private static func post(
        _ posts: [Post],
        _ types: EventTypes,
        _ outbox: Outbox,
        _ journeys: JourneyStore,
        in tx: Transaction
    ) throws -> [Result] {
        var keyed = try earlierEvents(withKeys: posts.map(\.request.key), in: tx)
        let needsRecords = posts.contains { types.needsRecords(for: $0.request.type) }
        let records: [String: ServiceRecord] = try needsRecords ? ServiceRecords.current(in: tx) : [:]
        let mayDelay = try posts.contains { $0.request.due != nil } && DelayedEvents.isPermitted(in: tx)
        var published: [StoredEvent] = []
        let results: [Result] = try posts.map { request, bytes, hasPlace in
            if let (earlier, isErased) = keyed[request.key] {
                guard try request.isRepeat(of: earlier.event, isErased: isErased, in: tx) else { return .keyTaken }
                return request.changesTime(of: earlier) ? .otherTime(earlier.event.at) : .replayed(earlier)
            }
            if let reason = types.refusal(of: request.type, records) { return .refusedType(reason) }
            var subject: String = request.subject
            if let reference = request.reference {
                let ids: [String] = try orders(with: reference, in: tx)
                if ids.count == 1 {
                    subject = ids[0]
                } else if request.requiresOrder {
                    guard let id = ids.min() else { return .unresolved("matches no order") }
                    if PaymentEvent.types.contains(request.type) {
                        try UnclearPayments.recordAmbiguous(order: id, in: tx)
                    }
                    return .unresolved("matches several orders; send the order's id as the subject")
                }
            }
            let entry: EventLog.Entry
            if let due = request.due {
                guard mayDelay else { return .cannotDelay }
                // The id contains the due time, because retention counts from the time in an event's id.
                let event = event(of: request, id: UUIDv7(at: due), subject: subject, at: due, body: bytes)
                try DelayedEvents.add(event, in: tx)
                entry = EventLog.Entry(event: event, state: .scheduled)
            } else {
                guard hasPlace else { return .outboxFull }
                let event = event(of: request, id: .next(), subject: subject, at: .now, body: bytes)
                try outbox.append(event, in: tx)
                published.append(event)
                entry = EventLog.Entry(event: event, state: .pending)
            }
            try tx.enqueueInsert(sql: "INSERT INTO event_keys (key, event_id) \(rows: [[request.key, entry.event.id]])")
            keyed[request.key] = (entry, false)
            return .accepted(entry)
        }
        try journeys.recordArrival(of: published, uncounted: Payments.count(published, in: tx), in: tx)
        return results
    }

    private static func event(
        of request: EventRequest,
        id: UUIDv7,
        subject: String,
        at time: Timestamp,
        body: [UInt8]
    ) -> StoredEvent {
        StoredEvent(
            id: id.description,
            type: request.type,
            version: request.version,
            source: OrderEvents.source,
            subject: subject,
            at: time,
            traceparent: request.traceParent,
            body: body
        )
    }

    /// By key. A canceled event counts as erased, because it has neither its subject nor its data.
    private static func earlierEvents(
        withKeys keys: [String],
        in tx: Transaction
    ) throws -> [ExactText: (EventLog.Entry, isErased: Bool)] {
        let select: SQLStatement = """
            SELECT key, is_erased, event_id, events.* FROM event_keys LEFT JOIN events ON events.id = event_id
            WHERE key \(in: keys)
            """
        var keyed: [ExactText: (EventLog.Entry, isErased: Bool)] = [:]
        for row in try tx.query(sql: select) {
            let entry: EventLog.Entry? =
                try row.textIfPresent("id") == nil
                ? DelayedEvents.find(row.text("event_id"), in: tx)
                : EventLog.Entry(event: StoredEvent(row: row), state: .published)
            guard let entry else { continue }
            keyed[try row.text("key")] = (entry, try row.integer("is_erased") != 0 || entry.state == .canceled)
        }
        return keyed
    }

    /// Up to two ids. Canceled and rejected orders count only if there is no other.
    private static func orders(with reference: String, in tx: Transaction) throws -> [String] {
        let select: SQLStatement = "SELECT id FROM orders WHERE reference = \(reference)"
        let open: [String] = try tx.query(
            sql: "\(sql: select) AND status NOT IN ('canceled', 'rejected') LIMIT 2",
            as: String.self
        )
        return try open.isEmpty ? tx.query(sql: "\(sql: select) LIMIT 2", as: String.self) : open
    }

    /// Adds an event from the broker to the log. One that is there already, such as a posted one, changes nothing.
    /// A payment or refund without an order or a clear amount also becomes a dead letter.
    func keep(_ envelope: EventEnvelope) async throws -> HandlerResult {
        guard envelope.body.count <= Self.maxBodySize, let data = try? JSONValue(envelope.body),
            EventRequest.isValidData(data)
        else { return .deadLetter("the body of an event in event.types \(EventRequest.dataRule), of at most 2 MiB") }
        // With a time in the future, the event would outlive `event.retention`.
        var event = StoredEvent(envelope, at: min(envelope.time.flatMap { Timestamp($0) } ?? .now, .now))
        event.subject = StoredEvent.normalized(subject: event.subject)
        // The search for personal data relies on this spacing and escaping.
        event.body = data.bytes
        return try await deliveries.write(event)
    }

    private static func keep(
        _ events: [StoredEvent],
        _ journeys: JourneyStore,
        in tx: Transaction
    ) throws -> [HandlerResult] {
        let stored = try tx.query(sql: "SELECT id FROM events WHERE id \(in: events.map(\.id))", as: String.self)
        var seen = Set(stored.map { ExactText($0) })
        let new = events.filter { seen.insert(ExactText($0.id)).inserted }
        for event in new { try Outbox.store(event, in: tx) }
        try journeys.recordArrival(of: new, uncounted: Payments.count(new, in: tx), in: tx)
        let paid: [String] = events.filter { PaymentEvent.types.contains($0.type) }.map(\.subject)
        let orders: [String] =
            try paid.isEmpty ? [] : tx.query(sql: "SELECT id FROM orders WHERE id \(in: paid)", as: String.self)
        let unclear: [String: String] = try orders.isEmpty ? [:] : UnclearPayments.errors(of: orders, in: tx)
        return events.map { event in
            if let error = unclear[event.id] { return .deadLetter(error) }
            guard PaymentEvent.types.contains(event.type), !orders.contains(event.subject) else { return .done }
            return .deadLetter(
                "unknown order: no order has the id in the subject of this \(event.type), so it is not counted"
            )
        }
    }
}
