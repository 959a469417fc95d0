BEGIN TRANSACTION;
CREATE TABLE counted_orders (
    order_id TEXT NOT NULL PRIMARY KEY,
    category TEXT NOT NULL,
    created_ms BIGINT,
    currency TEXT,
    revenue BIGINT,
    products TEXT
);
INSERT INTO "counted_orders" VALUES('01a2c0b0-11a6-7000-b303-c9b4c2c3ada1','first',1798529094054,'GBP',7640,'[["10",2,4900],["12",4,2400]]');
INSERT INTO "counted_orders" VALUES('01a2c0b0-11c9-7000-8549-29522eae02ed','repeat',1798529094089,'GBP',7640,'[["10",2,4900],["12",4,2400]]');
INSERT INTO "counted_orders" VALUES('01a2c0b0-11bd-7000-9ed1-68e9cce2d4db','repeat',1798529094077,'GBP',7640,'[["10",2,4900],["12",4,2400]]');
INSERT INTO "counted_orders" VALUES('01a2c0b0-11e9-7000-afdd-808c61b0308a','repeat',1798529094121,'GBP',7640,'[["10",2,4900],["12",4,2400]]');
INSERT INTO "counted_orders" VALUES('01a2c0b0-1208-7000-9be3-8d84f00ec6a0','repeat',1798529094152,'GBP',7640,'[["10",2,4900],["12",4,2400]]');
INSERT INTO "counted_orders" VALUES('01a2c0b0-1248-7000-b466-02ee11ce5fa1','repeat',1798529094216,'GBP',7640,'[["10",2,4900],["12",4,2400]]');
INSERT INTO "counted_orders" VALUES('01a2c0b0-1289-7000-aa57-7bd8d67a0484','repeat',1798529094281,'GBP',7640,'[["10",2,4900],["12",4,2400]]');
INSERT INTO "counted_orders" VALUES('01a2c0b0-12b2-7000-8abe-557bda0d5599','repeat',1798529094322,'GBP',7640,'[["10",2,4900],["12",4,2400]]');
INSERT INTO "counted_orders" VALUES('01a2c0b0-12c6-7000-88ae-254877b6ac07','repeat',1798529094344,'GBP',7640,'[["10",2,4900],["12",4,2400]]');
INSERT INTO "counted_orders" VALUES('01a2c0b0-12e1-7000-815e-dbe105329f8b','repeat',1798529094369,'GBP',7640,'[["10",2,4900],["12",4,2400]]');
INSERT INTO "counted_orders" VALUES('01a2c0b0-12f4-7000-b550-07d3f7e62a0b','repeat',1798529094388,'GBP',7640,'[["10",2,4900],["12",4,2400]]');
INSERT INTO "counted_orders" VALUES('01a2c0b0-1307-7000-8dfd-92b08a7706ec','repeat',1798529094407,'GBP',7640,'[["10",2,4900],["12",4,2400]]');
INSERT INTO "counted_orders" VALUES('01a2c0b0-131e-7000-9ba3-c4a7e87ab6de','repeat',1798529094430,'GBP',7640,'[["10",2,4900],["12",4,2400]]');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2c0b0-11a6-7001-a52f-3ebe1057b4f8','done','Counted: the user''s first order',1798529094115);
INSERT INTO "event_receipts" VALUES('01a2c0b0-11bd-7001-9c19-3c0198e7ad11','done','Counted: a repeat order',1798529094140);
INSERT INTO "event_receipts" VALUES('01a2c0b0-11c9-7001-85ad-b344acde0510','done','Counted: a repeat order',1798529094140);
INSERT INTO "event_receipts" VALUES('01a2c0b0-11e9-7001-b661-4e021d3bf45a','done','Counted: a repeat order',1798529094181);
INSERT INTO "event_receipts" VALUES('01a2c0b0-1208-7001-9b2a-11fa5d2f54ac','done','Counted: a repeat order',1798529094215);
INSERT INTO "event_receipts" VALUES('01a2c0b0-1248-7001-87dd-f6d31648718e','done','Counted: a repeat order',1798529094256);
INSERT INTO "event_receipts" VALUES('01a2c0b0-1289-7001-ac81-bf11f8ef5ef5','done','Counted: a repeat order',1798529094316);
INSERT INTO "event_receipts" VALUES('01a2c0b0-12b2-7001-970f-fa95abae7a91','done','Counted: a repeat order',1798529094351);
INSERT INTO "event_receipts" VALUES('01a2c0b0-12c8-7000-93cd-c6cce289ebb7','done','Counted: a repeat order',1798529094367);
INSERT INTO "event_receipts" VALUES('01a2c0b0-12e1-7001-8a62-25af457ddbd2','done','Counted: a repeat order',1798529094388);
INSERT INTO "event_receipts" VALUES('01a2c0b0-12f4-7001-97a4-7246d6d747e6','done','Counted: a repeat order',1798529094409);
INSERT INTO "event_receipts" VALUES('01a2c0b0-1307-7001-b233-0846fdf98e80','done','Counted: a repeat order',1798529094443);
INSERT INTO "event_receipts" VALUES('01a2c0b0-131e-7001-b10b-282efd1d6cab','done','Counted: a repeat order',1798529094474);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798529093338);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798529093338);
INSERT INTO "event_subscriptions" VALUES('order.created',1798529093338);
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
INSERT INTO "first_orders" VALUES('K-9','01a2c0b0-11a6-7000-b303-c9b4c2c3ada1',1798529094054);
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
INSERT INTO "order_minutes" VALUES(29975484,'first','GBP',1,6,7640);
INSERT INTO "order_minutes" VALUES(29975484,'repeat','GBP',12,72,91680);
CREATE TABLE order_totals (
    category TEXT NOT NULL,
    currency TEXT NOT NULL,
    orders BIGINT NOT NULL,
    units BIGINT NOT NULL,
    revenue BIGINT NOT NULL CHECK (revenue <= 3000000000000000000),
    PRIMARY KEY (category, currency)
) WITHOUT ROWID;
INSERT INTO "order_totals" VALUES('first','GBP',1,6,7640);
INSERT INTO "order_totals" VALUES('repeat','GBP',12,72,91680);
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
INSERT INTO "product_minutes" VALUES(29975484,'10','GBP',13,26,63700);
INSERT INTO "product_minutes" VALUES(29975484,'12','GBP',13,52,31200);
CREATE TABLE product_totals (
    sku TEXT NOT NULL,
    currency TEXT NOT NULL,
    orders BIGINT NOT NULL,
    units BIGINT NOT NULL,
    revenue BIGINT NOT NULL CHECK (revenue <= 3000000000000000000),
    PRIMARY KEY (sku, currency)
) WITHOUT ROWID;
INSERT INTO "product_totals" VALUES('10','GBP',13,26,63700);
INSERT INTO "product_totals" VALUES('12','GBP',13,52,31200);
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('analytics-1','2026-12-29T07:24:53.282Z');
INSERT INTO "schema_migrations" VALUES('analytics-2','2026-12-29T07:24:53.283Z');
INSERT INTO "schema_migrations" VALUES('analytics-3','2026-12-29T07:24:53.284Z');
INSERT INTO "schema_migrations" VALUES('analytics-4','2026-12-29T07:24:53.304Z');
INSERT INTO "schema_migrations" VALUES('analytics-retention-1','2026-12-29T07:24:53.309Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-29T07:24:53.268Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-29T07:24:53.270Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-29T07:24:53.270Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-29T07:24:53.280Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-29T07:24:53.280Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-29T07:24:53.270Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-29T07:24:53.281Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-29T07:24:53.270Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-29T07:24:53.282Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-29T07:24:53.281Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-29T07:24:53.281Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-29T07:24:53.281Z');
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
