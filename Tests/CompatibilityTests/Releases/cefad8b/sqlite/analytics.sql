BEGIN TRANSACTION;
CREATE TABLE counted_orders (
    order_id TEXT NOT NULL PRIMARY KEY,
    category TEXT NOT NULL,
    created_ms BIGINT,
    currency TEXT,
    revenue BIGINT,
    products TEXT
);
INSERT INTO "counted_orders" VALUES('01a2bbaf-545c-7000-b648-2960b7d6fcc0','first',1798445159516,'USD',199998,'[["1",2,199998]]');
INSERT INTO "counted_orders" VALUES('01a2bbaf-5533-7000-91c0-f130ae6571d9','repeat',1798445159731,'USD',5970,'[["2",3,5970]]');
INSERT INTO "counted_orders" VALUES('01a2bbaf-5613-7000-af87-fc9c9417a64f','rejected',1798445159955,'USD',492000,'[["11",41,492000]]');
INSERT INTO "counted_orders" VALUES('01a2bbaf-56f7-7000-bc59-609a48732033','first',1798445160183,'USD',24950,'[["4242",1,24950]]');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2bbaf-545c-7001-9e27-0e011033fe3b','done','Counted: the user''s first order',1798445159562);
INSERT INTO "event_receipts" VALUES('01a2bbaf-5533-7001-aa97-475fa88ee4e1','done','Counted: a repeat order',1798445159748);
INSERT INTO "event_receipts" VALUES('01a2bbaf-5613-7001-9ef6-bdbbd8d11197','done','Counted: the user''s first order',1798445159974);
INSERT INTO "event_receipts" VALUES('01a2bbaf-5613-7224-9954-d56ccd7ea924','done','Left out of the revenue: rejected',1798445160011);
INSERT INTO "event_receipts" VALUES('01a2bbaf-56f7-7001-a2d2-69d9c4607372','done','Counted: the user''s first order',1798445160205);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798445158871);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798445158871);
INSERT INTO "event_subscriptions" VALUES('order.created',1798445158871);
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
INSERT INTO "first_orders" VALUES('1001','01a2bbaf-545c-7000-b648-2960b7d6fcc0',1798445159516);
INSERT INTO "first_orders" VALUES('1002','01a2bbaf-5613-7000-af87-fc9c9417a64f',1798445159955);
INSERT INTO "first_orders" VALUES('7','01a2bbaf-56f7-7000-bc59-609a48732033',1798445160183);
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
INSERT INTO "order_minutes" VALUES(29974085,'first','USD',1,2,199998);
INSERT INTO "order_minutes" VALUES(29974085,'rejected','USD',1,41,492000);
INSERT INTO "order_minutes" VALUES(29974085,'repeat','USD',1,3,5970);
INSERT INTO "order_minutes" VALUES(29974086,'first','USD',1,1,24950);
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
INSERT INTO "product_minutes" VALUES(29974085,'1','USD',1,2,199998);
INSERT INTO "product_minutes" VALUES(29974085,'11','USD',0,0,0);
INSERT INTO "product_minutes" VALUES(29974085,'2','USD',1,3,5970);
INSERT INTO "product_minutes" VALUES(29974086,'4242','USD',1,1,24950);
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
INSERT INTO "schema_migrations" VALUES('analytics-1','2026-12-28T08:05:58.850Z');
INSERT INTO "schema_migrations" VALUES('analytics-2','2026-12-28T08:05:58.851Z');
INSERT INTO "schema_migrations" VALUES('analytics-3','2026-12-28T08:05:58.851Z');
INSERT INTO "schema_migrations" VALUES('analytics-4','2026-12-28T08:05:58.854Z');
INSERT INTO "schema_migrations" VALUES('analytics-retention-1','2026-12-28T08:05:58.854Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-28T08:05:58.846Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-28T08:05:58.847Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-28T08:05:58.848Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-28T08:05:58.849Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-28T08:05:58.849Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-28T08:05:58.848Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-28T08:05:58.849Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-28T08:05:58.848Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-28T08:05:58.850Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-28T08:05:58.849Z');
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE INDEX event_timers_by_time ON event_timers (send_ms);
CREATE INDEX event_timers_by_subject ON event_timers (subject);
COMMIT;
