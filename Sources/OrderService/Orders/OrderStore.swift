import OrderEvents
import ServiceKit

/// Stores orders. An order, its event and the client's idempotency key are one transaction.
///
/// Orders are written in batches by one writer at a time, across all instances, so that their ids are in the order of
/// the commits. Paging relies on that.
struct OrderStore: Sendable {
    indirect enum Placement: Equatable, Sendable {
        /// A new order; it is on disk together with its event.
        case accepted(StoredOrder)
        /// The order that was created earlier with the same key and the same content.
        case replayed(StoredOrder)
        /// The key belongs to an order with other content. Nothing was stored.
        case keyTaken
        /// The outbox is full. Nothing was stored.
        case outboxFull
    }

    /// The result of a request to cancel or to ship an order.
    enum Change: Sendable {
        /// The status and the event are on disk.
        case changed(StoredOrder)
        /// The order has the requested status already, or one that does not allow the change.
        case unchanged(StoredOrder)
        /// The order was not canceled, because it has an event of the type that the request names in `unless`.
        case prevented(StoredOrder)
        case notFound
        /// The outbox is full. Nothing was stored.
        case outboxFull
    }

    private typealias Request = (draft: OrderDraft, key: IdempotencyKey?, traceParent: String?)
    private typealias ChangeRequest = (id: String, action: Action, traceParent: String?, hasPlace: Bool)

    private enum Action {
        case cancel(reason: String?, unless: String?, notify: Bool)
        case ship(Shipment)
    }

    /// The longest wait of a request for the database, for example if the disk stalls.
    private static let timeout = Duration.seconds(10)

    private let database: Database
    private let outbox: Outbox
    private let health: DatabaseHealth
    private let placements: BatchedWrite<Request, Placement>
    private let changes: BatchedWrite<ChangeRequest, Change>

    init(_ database: Database, outbox: Outbox, health: DatabaseHealth) {
        self.database = database
        self.outbox = outbox
        self.health = health
        placements = BatchedWrite(database, size: { $0.draft.order.items.count * 100 }) {
            try Self.place($0, outbox, in: $1)
        }
        // Each change counts as 32 KiB, which limits a batch to 32, because an order's size is unknown until the order is read.
        changes = BatchedWrite(database, size: { _ in 32 << 10 }) { try Self.change($0, outbox, in: $1) }
    }

    /// Stores a new order and its event, unless the same idempotency key was used before.
    ///
    /// - Throws: `DatabaseError`. Nothing was stored, unless the error is `outcomeUnknown`: then the order may have
    ///   been stored.
    func place(_ draft: OrderDraft, key: IdempotencyKey?, traceParent: String?) async throws -> Placement {
        guard outbox.reserve() else {
            // The outbox is full, but a repeated request still gets its earlier order, because it adds no event.
            return try await earlierPlacement(of: draft, key: key) ?? .outboxFull
        }
        var isStored = false
        defer { outbox.endReservation(isStored: isStored) }
        do {
            let placement = try await placements.write((draft, key, traceParent), timeout: Self.timeout)
            if case .accepted = placement { isStored = true }
            if isStored { health.succeeded() }
            return placement
        } catch {
            health.failed(error, isOrder: true)
            throw error
        }
    }

    /// Nil if no order has the key.
    func earlierPlacement(of draft: OrderDraft, key: IdempotencyKey?) async throws -> Placement? {
        guard let key else { return nil }
        return try await database.read(timeout: Self.timeout) { tx in
            try KeyedOrder.find([key.text], in: tx).orders[key.text]?.placement(of: draft)
        }
    }

    private static func place(_ requests: [Request], _ outbox: Outbox, in tx: Transaction) throws -> [Placement] {
        var (keyed, newest) = try KeyedOrder.find(requests.compactMap(\.key?.text), in: tx)
        var new: [StoredOrder.NewOrder] = []
        let placements: [Placement] = try requests.map { draft, key, traceParent in
            if let key, let earlier = keyed[key.text] { return earlier.placement(of: draft) }
            var order = draft.order
            // The batch's first id follows the newest stored id, because the clock of another instance may be ahead.
            // The remaining ids need no such bound, because the ids of one process always increase.
            order.id = UUIDv7.next(after: newest.take()).description
            let now = Timestamp.now
            order.createdAt = now.text
            let event = try StoredEvent(Order.Created(order), id: .next(), at: now, traceParent: traceParent)
            let stored = StoredOrder(order: order, eventID: event.id, payment: OrderPayment(total: order.total))
            new.append((order, event))
            try outbox.append(event, in: tx)
            if let key { keyed[key.text] = try KeyedOrder.insert(stored, key: key, of: draft, in: tx) }
            return .accepted(stored)
        }
        try StoredOrder.insert(new, in: tx)
        return placements
    }

    /// Stores the status `canceled` and the event `order.canceled` in one transaction.
    ///
    /// - Parameter unless: The type of an event that prevents the cancellation.
    /// - Throws: `DatabaseError`, as for ``place(_:key:traceParent:)``. Repeating the call is safe.
    func cancel(
        _ id: UUIDv7,
        reason: String?,
        unless: String? = nil,
        notify: Bool = true,
        traceParent: String?
    ) async throws -> Change {
        try await change(id, .cancel(reason: reason, unless: unless, notify: notify), traceParent)
    }

    /// Stores the status `shipped` and the event `order.shipped` in one transaction. Throws as a cancellation does.
    func ship(_ id: UUIDv7, _ shipment: Shipment, traceParent: String?) async throws -> Change {
        try await change(id, .ship(shipment), traceParent)
    }

    private func change(_ id: UUIDv7, _ action: Action, _ traceParent: String?) async throws -> Change {
        let hasPlace = outbox.reserve()
        var isStored = false
        defer { if hasPlace { outbox.endReservation(isStored: isStored) } }
        let change = try await changes.write((id.description, action, traceParent, hasPlace), timeout: Self.timeout)
        if case .changed = change { isStored = true }
        return change
    }

    private static func change(_ requests: [ChangeRequest], _ outbox: Outbox, in tx: Transaction) throws -> [Change] {
        var orders = try StoredOrder.find(requests.map(\.id), in: tx)
        let conditional = requests.filter { if case .cancel(_, _?, _) = $0.action { true } else { false } }
        let types = try EventLog.types(ofOrders: conditional.map(\.id), in: tx)
        return try requests.map { id, action, traceParent, hasPlace in
            guard var stored = orders[id] else { return .notFound }
            let now = Timestamp.now
            let payload: any EventPayload
            switch action {
            case .cancel(let reason, let unless, let notify):
                guard ![.canceled, .rejected, .shipped].contains(stored.status) else { return .unchanged(stored) }
                // An unpaid order can have payments of 0.
                let isUnpaid = unless == PaymentEvent.completed && stored.payment.status == .unpaid
                if let unless, types[id]?.contains(unless) == true, !isUnpaid { return .prevented(stored) }
                stored.status = .canceled
                stored.statusReason = reason
                var event = Order.Canceled(
                    stored.order,
                    createdEventID: stored.eventID,
                    reason: reason,
                    canceledAt: now
                )
                event.notify = notify
                payload = event
            case .ship(let shipment):
                guard stored.status == .reserved else { return .unchanged(stored) }
                stored.status = .shipped
                let event = shipment.event(for: stored, at: now)
                stored.parcel = Parcel(event)
                payload = event
            }
            guard hasPlace else { return .outboxFull }
            try tx.enqueue(
                sql: """
                    UPDATE orders SET status = \(stored.status.rawValue), status_reason = \(stored.statusReason),
                        \(sql: stored.parcel.assignments)
                    WHERE id = \(id)
                    """
            )
            let eventID = UUIDv7.next(after: UUIDv7(stored.eventID))
            try outbox.append(StoredEvent(payload, id: eventID, at: now, traceParent: traceParent), in: tx)
            // Reads a canceled order with payments again, because the database derives whether a refund is due.
            if stored.status == .canceled, stored.payment.status != .unpaid {
                stored = try StoredOrder.find(id, in: tx) ?? stored
            }
            orders[id] = stored
            return .changed(stored)
        }
    }

    func order(_ id: UUIDv7) async throws -> StoredOrder? {
        try await database.read(timeout: Self.timeout) { try StoredOrder.find(id.description, in: $0) }
    }

    /// The body of an order's `order.shipped`. After that event has expired, it has only the members of the parcel.
    func shipment(of id: String) async throws -> JSONObject? {
        try await database.read(timeout: Self.timeout) { tx in
            let select: SQLStatement =
                "SELECT body FROM events WHERE subject = \(id) AND type = \(Order.Shipped.eventType)"
            return try tx.queryOne(sql: select)?.json("body")?.object ?? StoredOrder.find(id, in: tx)?.parcel.json
        }
    }

    /// Orders, newest first; with `after`, only older ones.
    func page(limit: Int, after: UUIDv7?, filter: OrderFilter = OrderFilter()) async throws -> Page<StoredOrder> {
        try await database.read(timeout: Self.timeout) { tx in
            try Page(limit: limit, after: after?.description, element: StoredOrder.init(row:)) { after, count in
                try tx.query(sql: filter.query(after: after, count: count, in: tx))
            }
        }
    }
}
