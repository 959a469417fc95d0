BEGIN TRANSACTION;
CREATE TABLE counted_orders (
    order_id TEXT NOT NULL PRIMARY KEY,
    category TEXT NOT NULL,
    created_ms BIGINT,
    currency TEXT,
    revenue BIGINT,
    products TEXT
);
INSERT INTO "counted_orders" VALUES('01a2c91e-ab4f-7000-a58a-f5eac1fa7647','first',1798670560079,'USD',199998,'[["1",2,199998]]');
INSERT INTO "counted_orders" VALUES('01a2c91e-ac3e-7000-b4e8-8404c06f8f61','repeat',1798670560318,'USD',5970,'[["2",3,5970]]');
INSERT INTO "counted_orders" VALUES('01a2c91e-ad39-7000-b544-7bbb8ffc3830','rejected',1798670560569,'USD',492000,'[["11",41,492000]]');
INSERT INTO "counted_orders" VALUES('01a2c91e-ae49-7000-b34d-0da8759b21ee','first',1798670560841,'USD',24950,'[["4242",1,24950]]');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2c91e-ab4f-7001-911f-d48c1cd0b5a4','done','Counted: the user''s first order',1798670560164);
INSERT INTO "event_receipts" VALUES('01a2c91e-ac3e-7001-b3b7-6186308b5d82','done','Counted: a repeat order',1798670560346);
INSERT INTO "event_receipts" VALUES('01a2c91e-ad39-7001-a9bb-921c5547fe28','done','Counted: the user''s first order',1798670560593);
INSERT INTO "event_receipts" VALUES('01a2c91e-ad39-7ba8-bcb5-9d09b19e7364','done','Left out of the revenue: rejected',1798670560688);
INSERT INTO "event_receipts" VALUES('01a2c91e-ae49-7001-89a7-11fc181084dc','done','Counted: the user''s first order',1798670560864);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798670558710);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798670558710);
INSERT INTO "event_subscriptions" VALUES('order.created',1798670558710);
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
INSERT INTO "first_orders" VALUES('1001','01a2c91e-ab4f-7000-a58a-f5eac1fa7647',1798670560079);
INSERT INTO "first_orders" VALUES('1002','01a2c91e-ad39-7000-b544-7bbb8ffc3830',1798670560569);
INSERT INTO "first_orders" VALUES('7','01a2c91e-ae49-7000-b34d-0da8759b21ee',1798670560841);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798670558754);
INSERT INTO "handler_leases" VALUES('order.canceled',1798670558754);
INSERT INTO "handler_leases" VALUES('order.created',1798670558754);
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
INSERT INTO "order_minutes" VALUES(29977842,'first','USD',2,3,224948);
INSERT INTO "order_minutes" VALUES(29977842,'rejected','USD',1,41,492000);
INSERT INTO "order_minutes" VALUES(29977842,'repeat','USD',1,3,5970);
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
INSERT INTO "product_minutes" VALUES(29977842,'1','USD',1,2,199998);
INSERT INTO "product_minutes" VALUES(29977842,'11','USD',0,0,0);
INSERT INTO "product_minutes" VALUES(29977842,'2','USD',1,3,5970);
INSERT INTO "product_minutes" VALUES(29977842,'4242','USD',1,1,24950);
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
INSERT INTO "schema_migrations" VALUES('analytics-1','2026-12-30T22:42:38.606Z');
INSERT INTO "schema_migrations" VALUES('analytics-2','2026-12-30T22:42:38.615Z');
INSERT INTO "schema_migrations" VALUES('analytics-3','2026-12-30T22:42:38.615Z');
INSERT INTO "schema_migrations" VALUES('analytics-4','2026-12-30T22:42:38.642Z');
INSERT INTO "schema_migrations" VALUES('analytics-retention-1','2026-12-30T22:42:38.643Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-30T22:42:38.579Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-30T22:42:38.582Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-30T22:42:38.593Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2026-12-30T22:42:38.598Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-30T22:42:38.595Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-30T22:42:38.595Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-30T22:42:38.594Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-30T22:42:38.597Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-30T22:42:38.593Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-30T22:42:38.597Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-30T22:42:38.597Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-30T22:42:38.596Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-30T22:42:38.596Z');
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
