import Logging
import OrderEvents
import ServiceKit
import Synchronization

/// An accepted order and its event.
struct Order: Hashable, Sendable {
    /// The body of the event `order.created`.
    let payload: OrderCreated
    /// The event's own id, the same however often it is published.
    let eventID: String
    let acceptedAt: Timestamp
    /// The W3C trace context of the request.
    let traceParent: String?

    var id: String { payload.id }

    /// What the client sent.
    var draft: OrderDraft {
        OrderDraft(
            userID: payload.userID,
            productID: payload.productID,
            quantity: payload.quantity,
            price: payload.price,
            email: payload.email,
            phone: payload.phone
        )
    }
}

/// Stores orders. An order, its event and the client's idempotency key are one transaction.
struct OrderStore: Sendable {
    enum Placement: Hashable, Sendable {
        /// A new order; it is on disk together with its event.
        case accepted(Order)
        /// The order that was created earlier with the same key and the same content.
        case replayed(Order)
        /// The key belongs to an order with other content. Nothing was stored.
        case keyTaken
        /// The outbox is full. Nothing was stored.
        case outboxFull
    }

    enum EventState: String, Sendable {
        /// In the outbox.
        case pending
        /// The broker has confirmed it.
        case published
    }

    struct Listed: Hashable, Sendable {
        let order: Order
        let eventState: EventState
    }

    struct Page: Hashable, Sendable {
        /// Newest first.
        let orders: [Listed]
        /// The `after` of the next page; nil on the last one.
        let next: String?
    }

    /// A stalled disk must not hold requests for longer.
    private static let timeout = Duration.seconds(10)

    private let database: Database
    private let outbox: Outbox
    private let health: DatabaseHealth
    private let ids = OrderIDs()

    init(_ database: Database, outbox: Outbox, health: DatabaseHealth) {
        self.database = database
        self.outbox = outbox
        self.health = health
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
                try Self.earlierPlacement(draft, key, in: tx)
            }
            return earlier ?? .outboxFull
        }
        do {
            let placement = try await database.write(timeout: Self.timeout) { [outbox, ids] tx in
                if let key, let earlier = try Self.earlierPlacement(draft, key, in: tx) { return earlier }
                return .accepted(try Self.insert(draft, key, traceParent, outbox, ids, in: tx))
            }
            if case .accepted = placement { health.succeeded() } else { outbox.release() }
            return placement
        } catch {
            outbox.release()
            health.failed(error, isOrder: true)
            throw error
        }
    }

    private static func insert(
        _ draft: OrderDraft,
        _ key: IdempotencyKey?,
        _ traceParent: String?,
        _ outbox: Outbox,
        _ ids: OrderIDs,
        in tx: Transaction
    ) throws -> Order {
        let id = try ids.next(in: tx).description
        let now = Timestamp.now
        let order = Order(
            payload: OrderCreated(
                id: id,
                userID: draft.userID,
                productID: draft.productID,
                quantity: draft.quantity,
                price: draft.price,
                total: draft.total,
                createdAt: now.text,
                email: draft.email,
                phone: draft.phone
            ),
            eventID: UUIDv7.next().description,
            acceptedAt: now,
            traceParent: traceParent
        )
        try tx.enqueueInsert(OrderSchema.insertOrder, order.values)
        try outbox.append(
            StoredEvent(
                id: order.eventID,
                type: OrderCreated.eventType,
                version: OrderCreated.eventVersion,
                source: OrderEvents.source,
                subject: id,
                at: now,
                traceparent: order.traceParent,
                body: order.payload.json()
            ),
            in: tx
        )
        if let key {
            try tx.enqueueInsert(
                "INSERT INTO idempotency_keys (key, order_id) VALUES ($1, $2)",
                [.text(key.text), .text(id)]
            )
        }
        return order
    }

    private static func earlierPlacement(
        _ draft: OrderDraft,
        _ key: IdempotencyKey,
        in tx: Transaction
    ) throws -> Placement? {
        guard let row = try tx.queryOne(OrderSchema.orderOfKey, [.text(key.text)]) else { return nil }
        let order = try Order(row: row)
        return order.draft == draft ? .replayed(order) : .keyTaken
    }

    func order(_ id: UUIDv7) async throws -> Listed? {
        try await database.read(timeout: Self.timeout) { tx in
            try tx.queryOne(OrderSchema.orderOfID, [.text(id.description)]).map { try Listed(row: $0) }
        }
    }

    /// Orders, newest first; with `after`, only older ones.
    ///
    /// - Parameters:
    ///   - userID: Only orders of this user.
    ///   - isFailing: Only orders with an event that failed and has not been handled since.
    func page(limit: Int, after: UUIDv7?, userID: Int64? = nil, isFailing: Bool = false) async throws -> Page {
        // One more than requested shows whether there is another page. "z" sorts after every id.
        var arguments: [SQLValue] = [.text(after?.description ?? "z"), .integer(Int64(limit) + 1)]
        if let userID { arguments.append(.integer(userID)) }
        let sql = OrderSchema.newest(ofUser: userID != nil, isFailing: isFailing)
        let listed = try await database.read(timeout: Self.timeout) { [arguments] tx in
            try tx.query(sql, arguments).map { try Listed(row: $0) }
        }
        let orders = Array(listed.prefix(limit))
        return Page(orders: orders, next: listed.count > limit ? orders.last?.order.id : nil)
    }
}

/// Assigns ids to orders, each greater than those of all earlier orders.
///
/// This happens while the transaction holds the write lock, so the order of the ids is that of the commits, even with
/// several processes.
private final class OrderIDs: Sendable {
    private let lastGroup = Atomic(0)

    func next(in tx: Transaction) throws -> UUIDv7 {
        // Another process may have added orders before the first write of a commit, but not between two of its writes.
        // One query for each order would need a round trip to PostgreSQL.
        guard lastGroup.exchange(tx.group, ordering: .relaxed) != tx.group else { return .next() }
        let newest = try tx.queryOne("SELECT event_id FROM orders ORDER BY id DESC LIMIT 1")?.text("event_id")
        return .next(after: newest.flatMap { UUIDv7($0) })
    }
}

/// Whether the database accepts orders, for `/health/ready` and for the log.
///
/// A full disk may still accept small writes, so the failure of an order counts for 5 s, or until an order is stored.
final class DatabaseHealth: Sendable {
    private static let failureLifetime = Duration.seconds(5)

    private struct State {
        var order: (error: DatabaseError, at: ContinuousClock.Instant)?
        var other: DatabaseError?
    }

    private let state = Mutex(State())
    private let log: OutageLog
    private let logger: Logger

    init(logger: Logger) {
        self.logger = logger
        log = OutageLog(
            began: "Database unavailable: requests fail with 503",
            ended: "Database available again",
            logger: logger
        )
    }

    /// The current problem, or nil.
    var problem: DatabaseError? {
        state.withLock { state in
            if let order = state.order, order.at.duration(to: .now) < Self.failureLifetime { return order.error }
            return state.other
        }
    }

    func succeeded() {
        log.succeeded()
        state.withLock { $0 = State() }
    }

    /// The result of a small write, such as that of the outbox every second.
    func checked(_ error: DatabaseError?) {
        if let error { return failed(error, isOrder: false) }
        log.succeeded()
        state.withLock { $0.other = nil }
    }

    func failed(_ error: any Error, isOrder: Bool) {
        // The database is closed when the program stops.
        guard let error = error as? DatabaseError, error.kind != .closed else { return }
        guard error.isOutage else { return logger.error("Database statement failed", metadata: ["error": "\(error)"]) }
        log.failed(["error": "\(error)"])
        state.withLock { state in
            if isOrder { state.order = (error, .now) } else { state.other = error }
        }
    }
}

/// The order service's tables besides those of the outbox and of the journeys.
enum OrderSchema {
    static let migrations =
        JourneyStore.migrations + [
            Migration(
                "orders-1",
                sql: """
                    CREATE TABLE orders (
                        id TEXT PRIMARY KEY,
                        user_id BIGINT NOT NULL,
                        product_id BIGINT NOT NULL,
                        quantity BIGINT NOT NULL,
                        price_minor BIGINT NOT NULL,
                        total_minor BIGINT NOT NULL,
                        currency TEXT NOT NULL,
                        accepted_ms BIGINT NOT NULL,
                        email TEXT,
                        phone TEXT,
                        event_id TEXT NOT NULL,
                        traceparent TEXT
                    ) WITHOUT ROWID;
                    CREATE TABLE outbox (
                        order_id TEXT PRIMARY KEY
                    ) WITHOUT ROWID;
                    CREATE TABLE idempotency_keys (
                        key TEXT PRIMARY KEY,
                        order_id TEXT NOT NULL
                    ) WITHOUT ROWID;
                    """
            ),
            Migration(
                "event-log-1",
                sql: """
                    CREATE TABLE events (
                        at_ms BIGINT NOT NULL,
                        id TEXT NOT NULL,
                        type TEXT NOT NULL,
                        version BIGINT NOT NULL,
                        source TEXT NOT NULL,
                        subject TEXT NOT NULL,
                        traceparent TEXT,
                        body TEXT NOT NULL,
                        PRIMARY KEY (at_ms, id)
                    ) WITHOUT ROWID;
                    CREATE INDEX events_subject ON events (subject);
                    """
            ),
            // One outbox for any number of instances, with the events themselves.
            Migration(
                "outbox-2",
                sql: """
                    DROP INDEX events_subject;
                    ALTER TABLE events RENAME TO events_1;
                    ALTER TABLE outbox RENAME TO outbox_1;
                    \(Outbox.schema)
                    INSERT INTO events (id, at_ms, type, version, source, subject, traceparent, body)
                    SELECT id, at_ms, type, version, source, subject, traceparent, body FROM events_1
                    WHERE true ON CONFLICT DO NOTHING;
                    INSERT INTO outbox (event_id, at_ms, owner)
                    SELECT event_id, accepted_ms, '' FROM orders JOIN outbox_1 ON outbox_1.order_id = orders.id;
                    DROP TABLE events_1;
                    DROP TABLE outbox_1;
                    DROP TABLE IF EXISTS outbox_lease;
                    DROP TABLE IF EXISTS event_replays;
                    CREATE INDEX events_subject ON events (subject);
                    CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
                    """
            ),
            PoisonMessages.migration,
        ]

    static let insertOrder = """
        INSERT INTO orders (id, user_id, product_id, quantity, price_minor, total_minor, currency, accepted_ms,
            email, phone, event_id, traceparent)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)
        """
    private static let columns = """
        orders.id AS id, user_id, product_id, quantity, price_minor, total_minor, currency, accepted_ms, email, phone,
        orders.event_id AS event_id, traceparent
        """
    static let orderOfKey = """
        SELECT \(columns) FROM idempotency_keys JOIN orders ON orders.id = idempotency_keys.order_id WHERE key = $1
        """
    static let orderOfID = """
        SELECT \(columns), outbox.event_id AS unpublished
        FROM orders LEFT JOIN outbox ON outbox.event_id = orders.event_id WHERE orders.id = $1
        """

    /// The orders of a user are searched among this many. An index on the user would change a different page for each
    /// order, which makes `POST /orders` 15% slower.
    static let searchedOrders = 500_000

    static func newest(ofUser: Bool, isFailing: Bool) -> String {
        let searched = "(SELECT * FROM orders WHERE id < $1 ORDER BY id DESC LIMIT \(searchedOrders)) AS orders"
        return """
            SELECT \(columns), outbox.event_id AS unpublished
            FROM \(ofUser ? searched : "orders") LEFT JOIN outbox ON outbox.event_id = orders.event_id
            WHERE orders.id < $1 \(ofUser ? "AND user_id = $3" : "")
                \(isFailing ? "AND orders.id IN (\(JourneyStore.failingOrders))" : "")
            ORDER BY orders.id DESC LIMIT $2
            """
    }
}

extension Order {
    fileprivate init(row: Row) throws(DatabaseError) {
        let acceptedAt = Timestamp(milliseconds: try row.integer("accepted_ms"))
        self.init(
            payload: OrderCreated(
                id: try row.text("id"),
                userID: try row.integer("user_id"),
                productID: try row.integer("product_id"),
                quantity: Int(try row.integer("quantity")),
                price: Money(minorUnits: try row.integer("price_minor")),
                total: Money(minorUnits: try row.integer("total_minor")),
                currency: try row.text("currency"),
                createdAt: acceptedAt.text,
                email: try row.textIfPresent("email"),
                phone: try row.textIfPresent("phone")
            ),
            eventID: try row.text("event_id"),
            acceptedAt: acceptedAt,
            traceParent: try row.textIfPresent("traceparent")
        )
    }

    /// The values of `OrderSchema.insertOrder`.
    fileprivate var values: [SQLValue] {
        [
            .text(id), .integer(payload.userID), .integer(payload.productID), .integer(Int64(payload.quantity)),
            .integer(payload.price.minorUnits), .integer(payload.total.minorUnits), .text(payload.currency),
            .integer(acceptedAt.milliseconds), .text(ifPresent: payload.email), .text(ifPresent: payload.phone),
            .text(eventID), .text(ifPresent: traceParent),
        ]
    }
}

extension OrderStore.Listed {
    fileprivate init(row: Row) throws(DatabaseError) {
        order = try Order(row: row)
        eventState = try row.textIfPresent("unpublished") == nil ? .published : .pending
    }
}
