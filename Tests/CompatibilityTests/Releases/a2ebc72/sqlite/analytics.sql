BEGIN TRANSACTION;
CREATE TABLE counted_orders (
    order_id TEXT NOT NULL PRIMARY KEY,
    category TEXT NOT NULL,
    created_ms BIGINT,
    currency TEXT,
    revenue BIGINT,
    products TEXT
);
INSERT INTO "counted_orders" VALUES('01a2c086-78f6-7000-abd0-4eda115fb82c','first',1798526367990,'USD',199998,'[["1",2,199998]]');
INSERT INTO "counted_orders" VALUES('01a2c086-79dd-7000-bd83-95ad6b3501fe','repeat',1798526368221,'USD',5970,'[["2",3,5970]]');
INSERT INTO "counted_orders" VALUES('01a2c086-7ac6-7000-9a5d-14a26416d442','rejected',1798526368454,'USD',492000,'[["11",41,492000]]');
INSERT INTO "counted_orders" VALUES('01a2c086-7bbb-7000-869c-6a16a8252754','first',1798526368699,'USD',24950,'[["4242",1,24950]]');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2c086-78f6-7001-9cc7-1068fc2ecb1b','done','Counted: the user''s first order',1798526368035);
INSERT INTO "event_receipts" VALUES('01a2c086-79dd-7001-84ee-ec36bbeb0400','done','Counted: a repeat order',1798526368237);
INSERT INTO "event_receipts" VALUES('01a2c086-7ac6-7001-bf86-1e66673f876e','done','Counted: the user''s first order',1798526368466);
INSERT INTO "event_receipts" VALUES('01a2c086-7ac6-7034-9f9d-2d29b7db8cc2','done','Left out of the revenue: rejected',1798526368520);
INSERT INTO "event_receipts" VALUES('01a2c086-7bbb-7001-8ecf-4e260a470e9f','done','Counted: the user''s first order',1798526368715);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798526367206);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798526367206);
INSERT INTO "event_subscriptions" VALUES('order.created',1798526367206);
CREATE TABLE event_timers (
    id TEXT PRIMARY KEY,
    type TEXT NOT NULL,
    key TEXT NOT NULL,
    version BIGINT NOT NULL,
    subject TEXT NOT NULL,
    traceparent TEXT,
    body TEXT NOT NULL,
    due_ms BIGINT NOT NULL,
    send_ms BIGINT,
    UNIQUE (type, key)
);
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
CREATE TABLE first_orders (
    customer_id TEXT PRIMARY KEY,
    order_id TEXT NOT NULL,
    created_ms BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "first_orders" VALUES('1001','01a2c086-78f6-7000-abd0-4eda115fb82c',1798526367990);
INSERT INTO "first_orders" VALUES('1002','01a2c086-7ac6-7000-9a5d-14a26416d442',1798526368454);
INSERT INTO "first_orders" VALUES('7','01a2c086-7bbb-7000-869c-6a16a8252754',1798526368699);
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
CREATE TABLE order_minutes (
    minute BIGINT NOT NULL,
    category TEXT NOT NULL,
    currency TEXT NOT NULL,
    orders BIGINT NOT NULL,
    units BIGINT NOT NULL,
    revenue BIGINT NOT NULL,
    PRIMARY KEY (minute, category, currency)
) WITHOUT ROWID;
INSERT INTO "order_minutes" VALUES(29975439,'first','USD',2,3,224948);
INSERT INTO "order_minutes" VALUES(29975439,'rejected','USD',1,41,492000);
INSERT INTO "order_minutes" VALUES(29975439,'repeat','USD',1,3,5970);
CREATE TABLE order_totals (
    category TEXT NOT NULL,
    currency TEXT NOT NULL,
    orders BIGINT NOT NULL,
    units BIGINT NOT NULL,
    revenue BIGINT NOT NULL CHECK (revenue <= 3000000000000000000),
    PRIMARY KEY (category, currency)
) WITHOUT ROWID;
INSERT INTO "order_totals" VALUES('first','USD',2,3,224948);
INSERT INTO "order_totals" VALUES('rejected','USD',1,41,492000);
INSERT INTO "order_totals" VALUES('repeat','USD',1,3,5970);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE product_minutes (
    minute BIGINT NOT NULL,
    sku TEXT NOT NULL,
    currency TEXT NOT NULL,
    orders BIGINT NOT NULL,
    units BIGINT NOT NULL,
    revenue BIGINT NOT NULL,
    PRIMARY KEY (minute, sku, currency)
) WITHOUT ROWID;
INSERT INTO "product_minutes" VALUES(29975439,'1','USD',1,2,199998);
INSERT INTO "product_minutes" VALUES(29975439,'11','USD',0,0,0);
INSERT INTO "product_minutes" VALUES(29975439,'2','USD',1,3,5970);
INSERT INTO "product_minutes" VALUES(29975439,'4242','USD',1,1,24950);
CREATE TABLE product_totals (
    sku TEXT NOT NULL,
    currency TEXT NOT NULL,
    orders BIGINT NOT NULL,
    units BIGINT NOT NULL,
    revenue BIGINT NOT NULL CHECK (revenue <= 3000000000000000000),
    PRIMARY KEY (sku, currency)
) WITHOUT ROWID;
INSERT INTO "product_totals" VALUES('1','USD',1,2,199998);
INSERT INTO "product_totals" VALUES('11','USD',0,0,0);
INSERT INTO "product_totals" VALUES('2','USD',1,3,5970);
INSERT INTO "product_totals" VALUES('4242','USD',1,1,24950);
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('analytics-1','2026-12-29T06:39:27.159Z');
INSERT INTO "schema_migrations" VALUES('analytics-2','2026-12-29T06:39:27.160Z');
INSERT INTO "schema_migrations" VALUES('analytics-3','2026-12-29T06:39:27.169Z');
INSERT INTO "schema_migrations" VALUES('analytics-4','2026-12-29T06:39:27.175Z');
INSERT INTO "schema_migrations" VALUES('analytics-retention-1','2026-12-29T06:39:27.175Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-29T06:39:27.155Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-29T06:39:27.156Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-29T06:39:27.156Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-29T06:39:27.157Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-29T06:39:27.158Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-29T06:39:27.157Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-29T06:39:27.159Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-29T06:39:27.157Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-29T06:39:27.159Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-29T06:39:27.159Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-29T06:39:27.158Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-29T06:39:27.158Z');
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
