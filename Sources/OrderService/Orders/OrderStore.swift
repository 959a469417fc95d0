import OrderEvents
import ServiceKit

/// Stores orders. An order, its event and the client's idempotency key are one transaction.
///
/// Orders are written in batches by one writer at a time, across all instances, so that their ids are in the order of
/// the commits. Paging relies on that.
struct OrderStore: Sendable {
    enum Placement: Equatable, Sendable {
        /// A new order; it is on disk together with its event.
        case accepted(StoredOrder)
        /// The order that was created earlier with the same key and the same content.
        case replayed(StoredOrder)
        /// The key belongs to an order with other content. Nothing was stored.
        case keyTaken
        /// The outbox is full. Nothing was stored.
        case outboxFull
    }

    enum Cancellation: Sendable {
        /// The status and the event are on disk.
        case canceled(StoredOrder)
        /// The order was canceled or rejected before.
        case unchanged(StoredOrder)
        case notFound
        /// The outbox is full. Nothing was stored.
        case outboxFull
    }

    /// Selects the orders that meet all conditions.
    struct Filter: Sendable {
        var status: OrderStatus?
        /// Only orders with an event that failed and has not been handled since.
        var isFailing: Bool = false
        var customerID: String?
        var reference: String?
    }

    private typealias Request = (draft: OrderDraft, key: IdempotencyKey?, traceParent: String?)
    private typealias CancelRequest = (id: UUIDv7, reason: String?, traceParent: String?, hasPlace: Bool)

    /// A stalled disk must not hold requests for longer.
    private static let timeout = Duration.seconds(10)

    private let database: Database
    private let outbox: Outbox
    private let health: DatabaseHealth
    private let placements: BatchedWrite<Request, Placement>
    private let cancellations: BatchedWrite<CancelRequest, Cancellation>

    init(_ database: Database, outbox: Outbox, health: DatabaseHealth) {
        self.database = database
        self.outbox = outbox
        self.health = health
        placements = BatchedWrite(database, size: { $0.draft.order.items.count * 100 }) {
            try Self.place($0, outbox, in: $1)
        }
        // The size of an order is not known before it is read, so a batch has at most 32 of them.
        cancellations = BatchedWrite(database, size: { _ in 32 << 10 }) { try Self.cancel($0, outbox, in: $1) }
    }

    /// Stores a new order and its event, unless the same idempotency key was used before.
    ///
    /// - Throws: `DatabaseError`. Nothing was stored, unless the error is `outcomeUnknown`: then the order may have
    ///   been stored.
    func place(_ draft: OrderDraft, key: IdempotencyKey?, traceParent: String?) async throws -> Placement {
        guard outbox.reserve() else {
            // A repeated request needs no place in the outbox.
            guard let key else { return .outboxFull }
            let earlier = try await database.read(timeout: Self.timeout) { tx in
                try KeyedOrder.find([key.text], in: tx).orders[key.text]?.placement(of: draft)
            }
            return earlier ?? .outboxFull
        }
        do {
            let placement = try await placements.write((draft, key, traceParent), timeout: Self.timeout)
            if case .accepted = placement { health.succeeded() } else { outbox.release() }
            return placement
        } catch {
            outbox.release()
            health.failed(error, isOrder: true)
            throw error
        }
    }

    private static func place(_ requests: [Request], _ outbox: Outbox, in tx: Transaction) throws -> [Placement] {
        var (keyed, newest) = try KeyedOrder.find(requests.compactMap(\.key?.text), in: tx)
        return try requests.map { draft, key, traceParent in
            if let key, let earlier = keyed[key.text] { return earlier.placement(of: draft) }
            var order = draft.order
            // Another instance may have a later clock. Ids of one process always increase.
            order.id = UUIDv7.next(after: newest.take()).description
            let now = Timestamp.now
            order.createdAt = now.text
            let event = try StoredEvent(Order.Created(order), id: .next(), at: now, traceParent: traceParent)
            let stored = try StoredOrder.insert(order, createdBy: event, in: tx)
            try outbox.append(event, in: tx)
            if let key { keyed[key.text] = try KeyedOrder.insert(stored, key: key, of: draft, in: tx) }
            return .accepted(stored)
        }
    }

    /// Stores the status `canceled` and the event `order.canceled` in one transaction.
    ///
    /// - Throws: `DatabaseError`, as for ``place(_:key:traceParent:)``. Repeating the call is safe.
    func cancel(_ id: UUIDv7, reason: String?, traceParent: String?) async throws -> Cancellation {
        let hasPlace = outbox.reserve()
        var isStored = false
        defer { if hasPlace, !isStored { outbox.release() } }
        let cancellation = try await cancellations.write((id, reason, traceParent, hasPlace), timeout: Self.timeout)
        if case .canceled = cancellation { isStored = true }
        return cancellation
    }

    private static func cancel(
        _ requests: [CancelRequest],
        _ outbox: Outbox,
        in tx: Transaction
    ) throws -> [Cancellation] {
        var orders = try StoredOrder.find(requests.map(\.id.description), in: tx)
        return try requests.map { id, reason, traceParent, hasPlace in
            guard var stored = orders[id.description] else { return .notFound }
            guard stored.status != .canceled, stored.status != .rejected else { return .unchanged(stored) }
            guard hasPlace else { return .outboxFull }
            try tx.enqueue(
                "UPDATE orders SET status = 'canceled', status_reason = $2 WHERE id = $1",
                [.text(stored.id), .text(ifPresent: reason)]
            )
            let now = Timestamp.now
            let canceled = Order.Canceled(stored.order, createdEventID: stored.eventID, reason: reason, canceledAt: now)
            let eventID = UUIDv7.next(after: UUIDv7(stored.eventID))
            try outbox.append(StoredEvent(canceled, id: eventID, at: now, traceParent: traceParent), in: tx)
            (stored.status, stored.statusReason) = (.canceled, reason)
            orders[stored.id] = stored
            return .canceled(stored)
        }
    }

    func order(_ id: UUIDv7) async throws -> StoredOrder? {
        try await database.read(timeout: Self.timeout) { try StoredOrder.find(id.description, in: $0) }
    }

    /// Orders, newest first; with `after`, only older ones.
    func page(limit: Int, after: UUIDv7?, filter: Filter = Filter()) async throws -> Page<StoredOrder> {
        var sql = "\(StoredOrder.select) WHERE orders.id < $1"
        var arguments: [SQLValue] = []
        let conditions = [
            ("reference", filter.reference), ("customer_id", filter.customerID), ("status", filter.status?.rawValue),
        ]
        for case (let column, let value?) in conditions {
            // SQLite has no statistics. `|| ''` hides all indexes but the most selective one, which comes first.
            sql += " AND \(column)\(arguments.isEmpty ? "" : " || ''") = $\(arguments.count + 3)"
            arguments.append(.text(value))
        }
        if filter.isFailing { sql += " AND orders.id IN (\(JourneyStore.failingOrders))" }
        sql += " ORDER BY orders.id DESC LIMIT $2"
        return try await database.read(timeout: Self.timeout) { [sql, arguments] tx in
            try Page(limit: limit, after: after?.description, element: StoredOrder.init(row:)) { after, count in
                // "z" sorts after every id.
                try tx.query(sql, [.text(after ?? "z"), .integer(Int64(count))] + arguments)
            }
        }
    }
}

extension StoredEvent {
    fileprivate init<Event: EventPayload>(_ event: Event, id: UUIDv7, at: Timestamp, traceParent: String?) throws {
        self.init(
            id: id.description,
            type: Event.eventType,
            version: event.encodedEventVersion,
            source: OrderEvents.source,
            subject: event.subject,
            at: at,
            traceparent: traceParent,
            body: try event.json()
        )
    }
}
