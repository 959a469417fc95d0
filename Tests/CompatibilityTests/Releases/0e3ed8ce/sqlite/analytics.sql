BEGIN TRANSACTION;
CREATE TABLE counted_orders (
    order_id TEXT NOT NULL PRIMARY KEY,
    category TEXT NOT NULL,
    created_ms BIGINT,
    currency TEXT,
    revenue BIGINT,
    products TEXT
);
INSERT INTO "counted_orders" VALUES('01a2db5e-bfa8-7000-989a-fddd1a2d78a5','first',1798976749480,'USD',199998,'[["1",2,199998]]');
INSERT INTO "counted_orders" VALUES('01a2db5e-c08f-7000-b74f-8182719e91e5','repeat',1798976749711,'USD',5970,'[["2",3,5970]]');
INSERT INTO "counted_orders" VALUES('01a2db5e-c16a-7000-b42d-213f98b2e07c','rejected',1798976749930,'USD',492000,'[["11",41,492000]]');
INSERT INTO "counted_orders" VALUES('01a2db5e-c250-7000-af9e-c5bae834366c','first',1798976750160,'USD',24950,'[["4242",1,24950]]');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2db5e-bfa8-7001-bdaf-a130eb04fe5f','done','Counted: the user''s first order',1798976749519);
INSERT INTO "event_receipts" VALUES('01a2db5e-c08f-7001-a150-3a85f22b17eb','done','Counted: a repeat order',1798976749724);
INSERT INTO "event_receipts" VALUES('01a2db5e-c16a-7001-b00e-c252a478203c','done','Counted: the user''s first order',1798976749948);
INSERT INTO "event_receipts" VALUES('01a2db5e-c16a-7484-9b3f-84e0bc845ab8','done','Left out of the revenue: rejected',1798976749981);
INSERT INTO "event_receipts" VALUES('01a2db5e-c250-7001-ba1e-04de01827cb5','done','Counted: the user''s first order',1798976750170);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798976748383);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798976748383);
INSERT INTO "event_subscriptions" VALUES('order.created',1798976748383);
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
INSERT INTO "first_orders" VALUES('1001','01a2db5e-bfa8-7000-989a-fddd1a2d78a5',1798976749480);
INSERT INTO "first_orders" VALUES('1002','01a2db5e-c16a-7000-b42d-213f98b2e07c',1798976749930);
INSERT INTO "first_orders" VALUES('7','01a2db5e-c250-7000-af9e-c5bae834366c',1798976750160);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798976748416);
INSERT INTO "handler_leases" VALUES('order.canceled',1798976748418);
INSERT INTO "handler_leases" VALUES('order.created',1798976748418);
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
INSERT INTO "order_minutes" VALUES(29982945,'first','USD',2,3,224948);
INSERT INTO "order_minutes" VALUES(29982945,'rejected','USD',1,41,492000);
INSERT INTO "order_minutes" VALUES(29982945,'repeat','USD',1,3,5970);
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
INSERT INTO "product_minutes" VALUES(29982945,'1','USD',1,2,199998);
INSERT INTO "product_minutes" VALUES(29982945,'11','USD',0,0,0);
INSERT INTO "product_minutes" VALUES(29982945,'2','USD',1,3,5970);
INSERT INTO "product_minutes" VALUES(29982945,'4242','USD',1,1,24950);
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
INSERT INTO "schema_migrations" VALUES('analytics-1','2027-01-03T11:45:48.317Z');
INSERT INTO "schema_migrations" VALUES('analytics-2','2027-01-03T11:45:48.319Z');
INSERT INTO "schema_migrations" VALUES('analytics-3','2027-01-03T11:45:48.320Z');
INSERT INTO "schema_migrations" VALUES('analytics-4','2027-01-03T11:45:48.329Z');
INSERT INTO "schema_migrations" VALUES('analytics-retention-1','2027-01-03T11:45:48.329Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-03T11:45:48.288Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-03T11:45:48.298Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-03T11:45:48.298Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-03T11:45:48.316Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-03T11:45:48.312Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-03T11:45:48.312Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-03T11:45:48.308Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-03T11:45:48.315Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-03T11:45:48.307Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-03T11:45:48.317Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-03T11:45:48.316Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-03T11:45:48.315Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-03T11:45:48.314Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-03T11:45:48.314Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('analytics','inventory.rejected',1798976748418);
INSERT INTO "service_leases" VALUES('analytics','order.canceled',1798976748418);
INSERT INTO "service_leases" VALUES('analytics','order.created',1798976748418);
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
