BEGIN TRANSACTION;
CREATE TABLE counted_orders (
    order_id TEXT NOT NULL PRIMARY KEY,
    category TEXT NOT NULL,
    created_ms BIGINT,
    currency TEXT,
    revenue BIGINT,
    products TEXT
);
INSERT INTO "counted_orders" VALUES('01a2c569-f8f2-7000-ae48-79208a140a20','first',1798608386290,'USD',199998,'[["1",2,199998]]');
INSERT INTO "counted_orders" VALUES('01a2c569-f9e5-7000-b0cc-857ceb7c0926','repeat',1798608386533,'USD',5970,'[["2",3,5970]]');
INSERT INTO "counted_orders" VALUES('01a2c569-fad2-7000-824a-8320f861027b','rejected',1798608386770,'USD',492000,'[["11",41,492000]]');
INSERT INTO "counted_orders" VALUES('01a2c569-fbc7-7000-8eed-410d5c191e14','first',1798608387015,'USD',24950,'[["4242",1,24950]]');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2c569-f8f2-7001-9a81-70cc5c047b0e','done','Counted: the user''s first order',1798608386343);
INSERT INTO "event_receipts" VALUES('01a2c569-f9e5-7001-b279-1f1c365243d0','done','Counted: a repeat order',1798608386548);
INSERT INTO "event_receipts" VALUES('01a2c569-fad2-7001-8478-2b7cd7f25a5a','done','Counted: the user''s first order',1798608386795);
INSERT INTO "event_receipts" VALUES('01a2c569-fad2-71d9-8c95-146aa208777d','done','Left out of the revenue: rejected',1798608386826);
INSERT INTO "event_receipts" VALUES('01a2c569-fbc7-7001-a8f3-d853347c5c5f','done','Counted: the user''s first order',1798608387034);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798608385391);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798608385391);
INSERT INTO "event_subscriptions" VALUES('order.created',1798608385391);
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
INSERT INTO "first_orders" VALUES('1001','01a2c569-f8f2-7000-ae48-79208a140a20',1798608386290);
INSERT INTO "first_orders" VALUES('1002','01a2c569-fad2-7000-824a-8320f861027b',1798608386770);
INSERT INTO "first_orders" VALUES('7','01a2c569-fbc7-7000-8eed-410d5c191e14',1798608387015);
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
INSERT INTO "order_minutes" VALUES(29976806,'first','USD',2,3,224948);
INSERT INTO "order_minutes" VALUES(29976806,'rejected','USD',1,41,492000);
INSERT INTO "order_minutes" VALUES(29976806,'repeat','USD',1,3,5970);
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
INSERT INTO "product_minutes" VALUES(29976806,'1','USD',1,2,199998);
INSERT INTO "product_minutes" VALUES(29976806,'11','USD',0,0,0);
INSERT INTO "product_minutes" VALUES(29976806,'2','USD',1,3,5970);
INSERT INTO "product_minutes" VALUES(29976806,'4242','USD',1,1,24950);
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
INSERT INTO "schema_migrations" VALUES('analytics-1','2026-12-30T05:26:25.351Z');
INSERT INTO "schema_migrations" VALUES('analytics-2','2026-12-30T05:26:25.352Z');
INSERT INTO "schema_migrations" VALUES('analytics-3','2026-12-30T05:26:25.358Z');
INSERT INTO "schema_migrations" VALUES('analytics-4','2026-12-30T05:26:25.365Z');
INSERT INTO "schema_migrations" VALUES('analytics-retention-1','2026-12-30T05:26:25.365Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-30T05:26:25.337Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-30T05:26:25.339Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-30T05:26:25.339Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-30T05:26:25.340Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-30T05:26:25.346Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-30T05:26:25.339Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-30T05:26:25.347Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-30T05:26:25.339Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-30T05:26:25.348Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-30T05:26:25.348Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-30T05:26:25.347Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-30T05:26:25.347Z');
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
