import OrderEvents
import ServiceKit

extension Stock {
    static let migrations = [
        Migration(
            "inventory-1",
            sql: """
                CREATE TABLE stock (
                    product_id INTEGER PRIMARY KEY,
                    name TEXT NOT NULL,
                    stock INTEGER NOT NULL CHECK (stock >= 0)
                );
                CREATE TABLE handled_events (
                    event_id TEXT PRIMARY KEY,
                    order_id TEXT NOT NULL,
                    product_id INTEGER NOT NULL,
                    quantity INTEGER NOT NULL,
                    outcome TEXT NOT NULL CHECK (outcome IN ('sold', 'rejected')),
                    remaining INTEGER NOT NULL,
                    handled_at TEXT NOT NULL
                );
                """
        ),
        Migration(
            "inventory-2",
            sql: """
                CREATE TABLE due_rejections (
                    event_id TEXT PRIMARY KEY,
                    rejection_id TEXT NOT NULL,
                    product_name TEXT NOT NULL,
                    remaining INTEGER NOT NULL,
                    rejected_ms INTEGER NOT NULL
                );
                """
        ),
        Migration(
            "inventory-3",
            sql: """
                CREATE TABLE deliveries (
                    product_id INTEGER NOT NULL,
                    quantity INTEGER NOT NULL,
                    delivered_at TEXT NOT NULL
                );
                INSERT INTO deliveries (product_id, quantity, delivered_at)
                SELECT product_id, stock + COALESCE((
                    SELECT SUM(quantity) FROM handled_events
                    WHERE outcome = 'sold' AND handled_events.product_id = stock.product_id
                ), 0), '\(Timestamp.now.text)' FROM stock;
                """
        ),
        // Receipts moved to the table that all services use. A rejection that was not published yet gets no receipt, so
        // it is published when the broker delivers its event again.
        Migration(
            "inventory-4",
            sql: """
                INSERT INTO event_receipts (event_id, state, detail, handled_at)
                SELECT event_id, CASE outcome WHEN 'sold' THEN 'done' ELSE 'rejected' END,
                    CASE outcome WHEN 'sold' THEN 'Remaining stock: ' || remaining
                    ELSE 'Out of stock: ' || quantity || ' ordered, ' || remaining || ' left' END,
                    \(Timestamp.now.milliseconds)
                FROM handled_events WHERE event_id NOT IN (SELECT event_id FROM due_rejections);
                DROP TABLE handled_events;
                DROP TABLE due_rejections;
                CREATE TABLE added_stock (idempotency_key TEXT PRIMARY KEY, request TEXT NOT NULL) WITHOUT ROWID;
                """
        ),
        .durableOutcomes,
        // SKUs instead of numbers, and what each order has taken.
        Migration(
            "inventory-5",
            sql: """
                ALTER TABLE stock RENAME TO stock_1;
                ALTER TABLE deliveries RENAME TO deliveries_1;
                CREATE TABLE stock (
                    sku TEXT PRIMARY KEY,
                    name TEXT NOT NULL,
                    stock BIGINT NOT NULL CHECK (stock >= 0)
                ) WITHOUT ROWID;
                CREATE TABLE deliveries (
                    sku TEXT NOT NULL,
                    quantity BIGINT NOT NULL,
                    delivered_at TEXT NOT NULL
                );
                INSERT INTO stock SELECT CAST(product_id AS TEXT), name, stock FROM stock_1;
                INSERT INTO deliveries SELECT CAST(product_id AS TEXT), quantity, delivered_at FROM deliveries_1;
                DROP TABLE stock_1;
                DROP TABLE deliveries_1;
                CREATE INDEX deliveries_sku ON deliveries (sku);
                CREATE TABLE reservations (
                    order_id TEXT NOT NULL PRIMARY KEY,
                    status TEXT NOT NULL CHECK (status IN ('reserved', 'rejected', 'canceled')),
                    detail TEXT NOT NULL,
                    products TEXT NOT NULL
                );
                """
        ),
        .comparingBytes("inventory-retention-1", in: ["reservations"]),
        // Shipments have a table of their own, because one can arrive before its order.
        Migration(
            "inventory-6",
            sql: """
                CREATE TABLE shipments (order_id TEXT NOT NULL PRIMARY KEY) WITHOUT ROWID;
                ALTER TABLE reservations ADD COLUMN uncounted TEXT NOT NULL DEFAULT '[]';
                """
        ),
        .comparingBytes("inventory-retention-2", in: ["shipments"]),
    ]
}
