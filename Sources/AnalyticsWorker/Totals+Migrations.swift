import ServiceKit

extension Totals {
    static let migrations = [
        Migration(
            "analytics-1",
            sql: """
                CREATE TABLE counted_events (
                    event_id TEXT PRIMARY KEY,
                    counted_at TEXT NOT NULL
                );
                CREATE TABLE product_totals (
                    product_id INTEGER NOT NULL,
                    currency TEXT NOT NULL,
                    orders INTEGER NOT NULL,
                    units INTEGER NOT NULL,
                    revenue INTEGER NOT NULL,
                    PRIMARY KEY (product_id, currency)
                );
                """
        ),
        // Starts again from zero, because older totals cannot be split by minute and user.
        Migration(
            "analytics-2",
            sql: """
                DROP TABLE product_totals;
                DROP TABLE counted_events;
                CREATE TABLE counted_events (
                    event_id TEXT PRIMARY KEY
                ) WITHOUT ROWID;
                CREATE TABLE minute_totals (
                    minute BIGINT NOT NULL,
                    product_id BIGINT NOT NULL,
                    currency TEXT NOT NULL,
                    cohort TEXT NOT NULL,
                    orders BIGINT NOT NULL,
                    units BIGINT NOT NULL,
                    revenue BIGINT NOT NULL,
                    PRIMARY KEY (minute, product_id, currency, cohort)
                ) WITHOUT ROWID;
                CREATE TABLE product_totals (
                    product_id BIGINT NOT NULL,
                    currency TEXT NOT NULL,
                    cohort TEXT NOT NULL,
                    orders BIGINT NOT NULL,
                    units BIGINT NOT NULL,
                    revenue BIGINT NOT NULL,
                    PRIMARY KEY (product_id, currency, cohort)
                ) WITHOUT ROWID;
                CREATE TABLE first_orders (
                    user_id BIGINT PRIMARY KEY,
                    order_id TEXT NOT NULL,
                    created_ms BIGINT NOT NULL,
                    product_id BIGINT NOT NULL,
                    currency TEXT NOT NULL,
                    units BIGINT NOT NULL,
                    revenue BIGINT NOT NULL
                );
                """
        ),
        // Receipts moved to the table that all services use.
        Migration(
            "analytics-3",
            sql: """
                INSERT INTO event_receipts (event_id, state, detail, handled_at)
                SELECT event_id, 'done', NULL, 0 FROM counted_events;
                DROP TABLE counted_events;
                """
        ),
        // An order can have several products, so orders and products are counted separately. The limit on the revenue
        // keeps the sum of three cohorts within 64 bits; beyond them, SQLite would continue with a rounded number.
        Migration(
            "analytics-4",
            sql: """
                ALTER TABLE product_totals RENAME TO product_totals_1;
                ALTER TABLE first_orders RENAME TO first_orders_1;
                CREATE TABLE order_minutes (
                    minute BIGINT NOT NULL,
                    category TEXT NOT NULL,
                    currency TEXT NOT NULL,
                    orders BIGINT NOT NULL,
                    units BIGINT NOT NULL,
                    revenue BIGINT NOT NULL,
                    PRIMARY KEY (minute, category, currency)
                ) WITHOUT ROWID;
                CREATE TABLE order_totals (
                    category TEXT NOT NULL,
                    currency TEXT NOT NULL,
                    orders BIGINT NOT NULL,
                    units BIGINT NOT NULL,
                    revenue BIGINT NOT NULL CHECK (revenue <= 3000000000000000000),
                    PRIMARY KEY (category, currency)
                ) WITHOUT ROWID;
                CREATE TABLE product_minutes (
                    minute BIGINT NOT NULL,
                    sku TEXT NOT NULL,
                    currency TEXT NOT NULL,
                    orders BIGINT NOT NULL,
                    units BIGINT NOT NULL,
                    revenue BIGINT NOT NULL,
                    PRIMARY KEY (minute, sku, currency)
                ) WITHOUT ROWID;
                CREATE TABLE product_totals (
                    sku TEXT NOT NULL,
                    currency TEXT NOT NULL,
                    orders BIGINT NOT NULL,
                    units BIGINT NOT NULL,
                    revenue BIGINT NOT NULL CHECK (revenue <= 3000000000000000000),
                    PRIMARY KEY (sku, currency)
                ) WITHOUT ROWID;
                CREATE TABLE first_orders (
                    customer_id TEXT PRIMARY KEY,
                    order_id TEXT NOT NULL,
                    created_ms BIGINT NOT NULL
                ) WITHOUT ROWID;
                CREATE TABLE counted_orders (
                    order_id TEXT NOT NULL PRIMARY KEY,
                    category TEXT NOT NULL,
                    created_ms BIGINT,
                    currency TEXT,
                    revenue BIGINT,
                    products TEXT
                );
                INSERT INTO order_minutes SELECT minute, cohort, currency, SUM(orders), SUM(units), SUM(revenue)
                FROM minute_totals GROUP BY minute, cohort, currency;
                INSERT INTO order_totals SELECT cohort, currency, SUM(orders), SUM(units), SUM(revenue)
                FROM product_totals_1 GROUP BY cohort, currency;
                INSERT INTO product_minutes
                SELECT minute, CAST(product_id AS TEXT), currency, SUM(orders), SUM(units), SUM(revenue)
                FROM minute_totals GROUP BY minute, product_id, currency;
                INSERT INTO product_totals
                SELECT CAST(product_id AS TEXT), currency, SUM(orders), SUM(units), SUM(revenue)
                FROM product_totals_1 GROUP BY product_id, currency;
                INSERT INTO first_orders SELECT CAST(user_id AS TEXT), order_id, created_ms FROM first_orders_1;
                INSERT INTO counted_orders SELECT order_id, 'first', created_ms, currency, revenue,
                    '[["' || product_id || '",' || units || ',' || revenue || ']]'
                FROM first_orders_1 WHERE true ON CONFLICT DO NOTHING;
                DROP TABLE minute_totals;
                DROP TABLE product_totals_1;
                DROP TABLE first_orders_1;
                """
        ),
        .comparingBytes("analytics-retention-1", in: ["counted_orders"]),
    ]
}
