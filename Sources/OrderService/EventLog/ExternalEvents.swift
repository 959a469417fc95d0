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
        /// Only in a batch: the error that posting this event alone would have thrown.
        case failed(any Error)
        /// Only in a batch: the database became unavailable at an earlier event. Nothing was stored.
        case notTried
    }

    private typealias Post = (request: EventRequest, bytes: [UInt8])
    private typealias Writer = BatchedWrite<Part, [Result]>

    /// Events of one request that are written in the same transaction.
    private struct Part {
        let posts: [Post]
        /// The reserved places in the outbox. The first new events take them, because a repeat needs none.
        let places: Int

        var bytes: Int { posts.reduce(0) { $0 + $1.bytes.count } }
    }

    /// An order can wait for one transaction of batches, which ends after this many events; see `Config/bench batch`.
    private static let partSize: Int = 256
    /// Enough for an event that contains the largest order.
    private static let maxBodySize: Int = 2 << 20

    private let outbox: Outbox
    private let posts: Writer
    private let batches: Writer
    private let deliveries: BatchedWrite<StoredEvent, HandlerResult>

    init(_ database: Database, outbox: Outbox, journeys: JourneyStore, types: EventTypes) {
        self.outbox = outbox
        let store: @Sendable ([Part], Transaction) throws -> [[Result]] = {
            try Self.post($0, types, outbox, journeys, in: $1)
        }
        posts = BatchedWrite(database, size: { $0.bytes }, store)
        // 4 KiB of data count as one more event.
        batches = BatchedWrite(
            inBackgroundOf: database,
            size: { $0.posts.count + $0.bytes / 4_096 },
            sizeLimit: { Self.partSize },
            store
        )
        deliveries = BatchedWrite(database, size: { $0.body.count }) { try Self.keep($0, journeys, in: $1) }
    }

    /// Stores an event, and publishes it now or when it is due, unless its key was used before.
    ///
    /// - Throws: `DatabaseError`. Nothing was stored, unless the error is `outcomeUnknown`. Repeating the call is safe.
    func post(_ request: EventRequest) async throws -> Result {
        try await write([request], places: request.due == nil && outbox.reserve() ? 1 : 0, with: posts)[0]
    }

    /// Posts the events in their order, and returns one result for each.
    ///
    /// Once the outbox or the database has refused an event, no later one is published, so that a repeat keeps the order.
    func post(batch requests: [EventRequest]) async -> [Result] {
        var results: [Result] = []
        var partSize: Int = Self.partSize
        var hasRoom: Bool = true
        while results.count < requests.count {
            let part: [EventRequest] = Array(requests[results.count...].prefix(partSize))
            let places: Int = hasRoom ? outbox.reserveInLowerHalf(part.count { $0.due == nil }) : 0
            do {
                let written: [Result] = try await write(part, places: places, with: batches)
                if written.contains(where: { if case .outboxFull = $0 { true } else { false } }) { hasRoom = false }
                results += written
                partSize = min(partSize * 2, Self.partSize)
            } catch let error as DatabaseError where error.isOutage || error.kind == .closed {
                results += part.map { _ in .failed(error) }
                results += requests[results.count...].map { _ in .notTried }
            } catch {
                // One event may have caused the error.
                if part.count == 1 { results.append(.failed(error)) } else { partSize = part.count / 2 }
            }
        }
        return results
    }

    /// Also ends the reservations of the places.
    private func write(_ requests: [EventRequest], places: Int, with writer: Writer) async throws -> [Result] {
        var stored: Int = 0
        defer { outbox.endReservations(places, stored: stored) }
        let part = Part(posts: requests.map { ($0, $0.data.bytes) }, places: places)
        let results: [Result] = try await writer.write(part, timeout: .seconds(10))
        stored = results.count { if case .accepted(let entry) = $0 { entry.state == .pending } else { false } }
        return results
    }

    private static func post(
        _ parts: [Part],
        _ types: EventTypes,
        _ outbox: Outbox,
        _ journeys: JourneyStore,
        in tx: Transaction
    ) throws -> [[Result]] {
        let posts: [Post] = parts.flatMap(\.posts)
        var keyed = try earlierEvents(withKeys: posts.map(\.request.key), in: tx)
        let needsRecords = posts.contains { types.needsRecords(for: $0.request.type) }
        let records: [String: ServiceRecord] = try needsRecords ? ServiceRecords.current(in: tx) : [:]
        let mayDelay = try posts.contains { $0.request.due != nil } && DelayedEvents.isPermitted(in: tx)
        var published: [StoredEvent] = []
        func result(of request: EventRequest, bytes: [UInt8], places: inout Int) throws -> Result {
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
                guard places > 0 else { return .outboxFull }
                places -= 1
                let event = event(of: request, id: .next(), subject: subject, at: .now, body: bytes)
                try outbox.append(event, in: tx)
                published.append(event)
                entry = EventLog.Entry(event: event, state: .pending)
            }
            try tx.enqueueInsert(sql: "INSERT INTO event_keys (key, event_id) \(rows: [[request.key, entry.event.id]])")
            keyed[request.key] = (entry, false)
            return .accepted(entry)
        }
        let results: [[Result]] = try parts.map { part in
            var places: Int = part.places
            return try part.posts.map { try result(of: $0.request, bytes: $0.bytes, places: &places) }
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
