BEGIN TRANSACTION;
CREATE TABLE counted_orders (
    order_id TEXT NOT NULL PRIMARY KEY,
    category TEXT NOT NULL,
    created_ms BIGINT,
    currency TEXT,
    revenue BIGINT,
    products TEXT
);
INSERT INTO "counted_orders" VALUES('01a2dfce-34d8-7000-bb68-47e7840c5c30','first',1799051162840,'USD',199998,'[["1",2,199998]]');
INSERT INTO "counted_orders" VALUES('01a2dfce-35ad-7000-9244-e857b3564ba9','repeat',1799051163053,'USD',5970,'[["2",3,5970]]');
INSERT INTO "counted_orders" VALUES('01a2dfce-3683-7000-a807-b5daecbaacdc','rejected',1799051163267,'USD',492000,'[["11",41,492000]]');
INSERT INTO "counted_orders" VALUES('01a2dfce-3759-7000-a75a-16a376cbaa87','first',1799051163481,'USD',24950,'[["4242",1,24950]]');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2dfce-34d8-7001-aad5-17d052ebdc91','done','Counted: the user''s first order',1799051162856);
INSERT INTO "event_receipts" VALUES('01a2dfce-35ad-7001-9c8a-31c8ead084d2','done','Counted: a repeat order',1799051163064);
INSERT INTO "event_receipts" VALUES('01a2dfce-3683-7001-8d1d-cb2180078dac','done','Counted: the user''s first order',1799051163271);
INSERT INTO "event_receipts" VALUES('01a2dfce-3683-7f5f-bb33-c3656e41cea3','done','Left out of the revenue: rejected',1799051163290);
INSERT INTO "event_receipts" VALUES('01a2dfce-3759-7001-9fc5-553673308e22','done','Counted: the user''s first order',1799051163487);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1799051162442);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799051162442);
INSERT INTO "event_subscriptions" VALUES('order.created',1799051162442);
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
INSERT INTO "first_orders" VALUES('1001','01a2dfce-34d8-7000-bb68-47e7840c5c30',1799051162840);
INSERT INTO "first_orders" VALUES('1002','01a2dfce-3683-7000-a807-b5daecbaacdc',1799051163267);
INSERT INTO "first_orders" VALUES('7','01a2dfce-3759-7000-a75a-16a376cbaa87',1799051163481);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('inventory.rejected',1799051162474);
INSERT INTO "handler_leases" VALUES('order.canceled',1799051162474);
INSERT INTO "handler_leases" VALUES('order.created',1799051162474);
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
INSERT INTO "order_minutes" VALUES(29984186,'first','USD',2,3,224948);
INSERT INTO "order_minutes" VALUES(29984186,'rejected','USD',1,41,492000);
INSERT INTO "order_minutes" VALUES(29984186,'repeat','USD',1,3,5970);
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
INSERT INTO "product_minutes" VALUES(29984186,'1','USD',1,2,199998);
INSERT INTO "product_minutes" VALUES(29984186,'11','USD',0,0,0);
INSERT INTO "product_minutes" VALUES(29984186,'2','USD',1,3,5970);
INSERT INTO "product_minutes" VALUES(29984186,'4242','USD',1,1,24950);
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
INSERT INTO "schema_migrations" VALUES('analytics-1','2027-01-04T08:26:02.421Z');
INSERT INTO "schema_migrations" VALUES('analytics-2','2027-01-04T08:26:02.422Z');
INSERT INTO "schema_migrations" VALUES('analytics-3','2027-01-04T08:26:02.422Z');
INSERT INTO "schema_migrations" VALUES('analytics-4','2027-01-04T08:26:02.426Z');
INSERT INTO "schema_migrations" VALUES('analytics-retention-1','2027-01-04T08:26:02.426Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-04T08:26:02.417Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-04T08:26:02.418Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-04T08:26:02.418Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-04T08:26:02.420Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-04T08:26:02.419Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-04T08:26:02.419Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-04T08:26:02.418Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-04T08:26:02.420Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-04T08:26:02.418Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-04T08:26:02.420Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-04T08:26:02.420Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-04T08:26:02.420Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-04T08:26:02.419Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-04T08:26:02.420Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('analytics','inventory.rejected',1799051162474);
INSERT INTO "service_leases" VALUES('analytics','order.canceled',1799051162474);
INSERT INTO "service_leases" VALUES('analytics','order.created',1799051162474);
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
