BEGIN TRANSACTION;
CREATE TABLE counted_orders (
    order_id TEXT NOT NULL PRIMARY KEY,
    category TEXT NOT NULL,
    created_ms BIGINT,
    currency TEXT,
    revenue BIGINT,
    products TEXT
);
INSERT INTO "counted_orders" VALUES('01a2f23b-8211-7000-9b20-c4f9837de34c','first',1799360315921,'USD',199998,'[["1",2,199998]]');
INSERT INTO "counted_orders" VALUES('01a2f23b-82ed-7000-9c12-f104034537d1','repeat',1799360316141,'USD',5970,'[["2",3,5970]]');
INSERT INTO "counted_orders" VALUES('01a2f23b-83d2-7000-b842-9ae120c330f5','rejected',1799360316370,'USD',492000,'[["11",41,492000]]');
INSERT INTO "counted_orders" VALUES('01a2f23b-84b0-7000-bfbb-860dd8875d7f','first',1799360316592,'USD',24950,'[["4242",1,24950]]');
CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO "database_id" VALUES(1,'01a2f23b-7ff5-7000-a07e-9b1e9898b05d');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2f23b-8211-7001-a261-b2dbb6228e31','done','Counted: the user''s first order',1799360315951);
INSERT INTO "event_receipts" VALUES('01a2f23b-82ed-7001-ae34-9e3a44b7eca1','done','Counted: a repeat order',1799360316150);
INSERT INTO "event_receipts" VALUES('01a2f23b-83d2-7001-b6a6-f82f4ddab076','done','Counted: the user''s first order',1799360316389);
INSERT INTO "event_receipts" VALUES('01a2f23b-83d2-74f8-b2e5-f50eb0d634d3','done','Left out of the revenue: rejected',1799360316428);
INSERT INTO "event_receipts" VALUES('01a2f23b-84b0-7001-9172-cba2bd992c9a','done','Counted: the user''s first order',1799360316600);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1799360315400);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799360315400);
INSERT INTO "event_subscriptions" VALUES('order.created',1799360315400);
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
INSERT INTO "first_orders" VALUES('1001','01a2f23b-8211-7000-9b20-c4f9837de34c',1799360315921);
INSERT INTO "first_orders" VALUES('1002','01a2f23b-83d2-7000-b842-9ae120c330f5',1799360316370);
INSERT INTO "first_orders" VALUES('7','01a2f23b-84b0-7000-bfbb-860dd8875d7f',1799360316592);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('inventory.rejected',1799360315423);
INSERT INTO "handler_leases" VALUES('order.canceled',1799360315423);
INSERT INTO "handler_leases" VALUES('order.created',1799360315423);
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
INSERT INTO "order_minutes" VALUES(29989338,'first','USD',2,3,224948);
INSERT INTO "order_minutes" VALUES(29989338,'rejected','USD',1,41,492000);
INSERT INTO "order_minutes" VALUES(29989338,'repeat','USD',1,3,5970);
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
INSERT INTO "product_minutes" VALUES(29989338,'1','USD',1,2,199998);
INSERT INTO "product_minutes" VALUES(29989338,'11','USD',0,0,0);
INSERT INTO "product_minutes" VALUES(29989338,'2','USD',1,3,5970);
INSERT INTO "product_minutes" VALUES(29989338,'4242','USD',1,1,24950);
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
INSERT INTO "schema_migrations" VALUES('analytics-1','2027-01-07T22:18:35.326Z');
INSERT INTO "schema_migrations" VALUES('analytics-2','2027-01-07T22:18:35.327Z');
INSERT INTO "schema_migrations" VALUES('analytics-3','2027-01-07T22:18:35.327Z');
INSERT INTO "schema_migrations" VALUES('analytics-4','2027-01-07T22:18:35.338Z');
INSERT INTO "schema_migrations" VALUES('analytics-retention-1','2027-01-07T22:18:35.338Z');
INSERT INTO "schema_migrations" VALUES('database-id-1','2027-01-07T22:18:35.338Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-07T22:18:35.310Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-07T22:18:35.311Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-07T22:18:35.311Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-07T22:18:35.326Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-07T22:18:35.312Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:18:35.324Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:18:35.311Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-07T22:18:35.325Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:18:35.311Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-07T22:18:35.326Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-07T22:18:35.326Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-07T22:18:35.325Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-07T22:18:35.325Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-07T22:18:35.325Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('analytics','inventory.rejected',1799360315423);
INSERT INTO "service_leases" VALUES('analytics','order.canceled',1799360315423);
INSERT INTO "service_leases" VALUES('analytics','order.created',1799360315423);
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
