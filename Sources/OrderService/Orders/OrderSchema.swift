import ServiceKit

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
                    CREATE TABLE events (
                        id TEXT PRIMARY KEY,
                        at_ms BIGINT NOT NULL,
                        type TEXT NOT NULL,
                        version BIGINT NOT NULL,
                        source TEXT NOT NULL,
                        subject TEXT NOT NULL,
                        traceparent TEXT,
                        body TEXT NOT NULL
                    ) WITHOUT ROWID;
                    CREATE TABLE outbox (
                        event_id TEXT PRIMARY KEY,
                        at_ms BIGINT NOT NULL,
                        owner TEXT NOT NULL
                    ) WITHOUT ROWID;
                    CREATE TABLE instances (
                        id TEXT PRIMARY KEY,
                        seen_ms BIGINT NOT NULL
                    ) WITHOUT ROWID;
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
            Outbox.sizeMigration,
            // Lines and a status. The table has row ids, because SQLite searches large rows slowly without them.
            // `999e-2` is the JSON number 9.99.
            Migration(
                "orders-2",
                sql: """
                    ALTER TABLE orders RENAME TO orders_1;
                    CREATE TABLE orders (
                        id TEXT NOT NULL PRIMARY KEY,
                        status TEXT NOT NULL,
                        event_id TEXT NOT NULL,
                        event_version BIGINT NOT NULL,
                        accepted_ms BIGINT NOT NULL,
                        customer_id TEXT,
                        reference TEXT,
                        currency TEXT NOT NULL,
                        shipping_minor BIGINT NOT NULL DEFAULT 0,
                        tax_minor BIGINT NOT NULL DEFAULT 0,
                        discount_minor BIGINT NOT NULL DEFAULT 0,
                        total_minor BIGINT NOT NULL,
                        name TEXT,
                        email TEXT,
                        phone TEXT,
                        language TEXT,
                        traceparent TEXT,
                        status_reason TEXT,
                        metadata TEXT,
                        items TEXT NOT NULL
                    );
                    INSERT INTO orders (id, status, status_reason, event_id, event_version, accepted_ms, customer_id,
                        currency, total_minor, email, phone, traceparent, items)
                    SELECT id, status, CASE status WHEN 'rejected' THEN 'Out of stock: ' || product_id END, event_id, 1,
                        accepted_ms, CAST(user_id AS TEXT), currency, total_minor, email, phone, traceparent,
                        '[{"sku":"' || product_id || '","quantity":' || quantity || ',"price":' || price_minor || 'e-2}]'
                    FROM (
                        SELECT orders_1.*, CASE
                            WHEN EXISTS (
                                SELECT 1 FROM journey
                                WHERE order_id = orders_1.id AND service = 'inventory' AND state = 'rejected'
                            ) THEN 'rejected'
                            WHEN EXISTS (
                                SELECT 1 FROM events WHERE subject = orders_1.id AND type = 'inventory.rejected'
                            ) THEN 'rejected'
                            WHEN EXISTS (
                                SELECT 1 FROM journey
                                WHERE order_id = orders_1.id AND service = 'inventory' AND state = 'done'
                            ) THEN 'reserved'
                            WHEN EXISTS (SELECT 1 FROM journey WHERE order_id = orders_1.id) THEN 'accepted'
                            WHEN EXISTS (SELECT 1 FROM outbox WHERE event_id = orders_1.event_id) THEN 'accepted'
                            ELSE 'unknown'
                        END AS status FROM orders_1
                    ) AS earlier;
                    DROP TABLE orders_1;
                    CREATE INDEX orders_status ON orders (status, id);
                    CREATE INDEX orders_customer ON orders (customer_id, id) WHERE customer_id IS NOT NULL;
                    CREATE INDEX orders_reference ON orders (reference, id) WHERE reference IS NOT NULL;
                    ALTER TABLE idempotency_keys ADD COLUMN requested_currency TEXT;
                    """
            ),
            .comparingBytes("orders-3", in: ["orders", "events", "outbox", "journey"]),
            RetentionHorizon.migration,
            Migration(
                "orders-life-cycle-1",
                sql: """
                    ALTER TABLE orders ADD COLUMN is_erased BIGINT;
                    CREATE INDEX idempotency_keys_order ON idempotency_keys (order_id);
                    """
            ),
            // Retention finds events by the time in their ids, and needs the index for ids that have none.
            Migration(
                "event-types-1",
                sql: """
                    CREATE TABLE event_keys (
                        key TEXT PRIMARY KEY,
                        event_id TEXT NOT NULL,
                        is_erased BIGINT NOT NULL DEFAULT 0
                    ) WITHOUT ROWID;
                    CREATE INDEX event_keys_event ON event_keys (event_id);
                    CREATE TABLE expired_events (
                        order_id TEXT NOT NULL,
                        type TEXT NOT NULL,
                        PRIMARY KEY (order_id, type)
                    ) WITHOUT ROWID;
                    CREATE INDEX events_other_ids ON events (at_ms)
                    WHERE id NOT LIKE '________-____-7___-____-____________';
                    """
            ),
            // The time in an id cannot replace the index: ids never decrease, so they stay ahead after a wrong clock.
            Migration(
                "orders-reports-1",
                sql: """
                    ALTER TABLE orders ADD COLUMN is_tax_included BIGINT;
                    CREATE INDEX orders_accepted ON orders (accepted_ms, id);
                    """
            ),
            Payments.migration,
            ServiceRecords.migration,
            JourneyStore.longJourneys,
            PendingErasure.migration,
            UnclearPayments.migration,
            JobOutcomes.migration,
            DelayedEvents.migration,
            .comparingBytes("delayed-events-2", in: ["event_timers"]),
            Parcel.migration,
            .databaseID,
        ]

    /// What `data.retention` deletes. An order stays until its event is published.
    static let expiringOrders: DataRetention.Table = DataRetention.Table(
        "orders",
        id: "id",
        condition: "NOT EXISTS (SELECT 1 FROM outbox WHERE outbox.event_id = orders.event_id)",
        dependents: [
            "idempotency_keys", "journey", "expired_events", "expired_payments", "unclear_amounts",
            "ambiguous_payments",
        ]
    )
}
