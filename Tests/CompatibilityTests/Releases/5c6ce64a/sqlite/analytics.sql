BEGIN TRANSACTION;
CREATE TABLE counted_orders (
    order_id TEXT NOT NULL PRIMARY KEY,
    category TEXT NOT NULL,
    created_ms BIGINT,
    currency TEXT,
    revenue BIGINT,
    products TEXT
);
INSERT INTO "counted_orders" VALUES('01a2d0ae-5ba4-7000-adbc-f1f4d31b57b8','first',1798797417380,'USD',199998,'[["1",2,199998]]');
INSERT INTO "counted_orders" VALUES('01a2d0ae-5c9f-7000-8b26-334bd040b816','repeat',1798797417631,'USD',5970,'[["2",3,5970]]');
INSERT INTO "counted_orders" VALUES('01a2d0ae-5da7-7000-a5af-89b8c65cf6de','rejected',1798797417895,'USD',492000,'[["11",41,492000]]');
INSERT INTO "counted_orders" VALUES('01a2d0ae-5ebe-7000-a975-d14fa110d1cb','first',1798797418174,'USD',24950,'[["4242",1,24950]]');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2d0ae-5ba4-7001-8290-6d3e4f480ca2','done','Counted: the user''s first order',1798797417453);
INSERT INTO "event_receipts" VALUES('01a2d0ae-5c9f-7001-b266-800b2df56c44','done','Counted: a repeat order',1798797417663);
INSERT INTO "event_receipts" VALUES('01a2d0ae-5da7-7001-b30e-64116a6d882f','done','Counted: the user''s first order',1798797417913);
INSERT INTO "event_receipts" VALUES('01a2d0ae-5da7-7922-983a-2d236ac5a32b','done','Left out of the revenue: rejected',1798797418012);
INSERT INTO "event_receipts" VALUES('01a2d0ae-5ebe-7001-9bb3-8b3e58b089b4','done','Counted: the user''s first order',1798797418208);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798797415915);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798797415915);
INSERT INTO "event_subscriptions" VALUES('order.created',1798797415915);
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
INSERT INTO "first_orders" VALUES('1001','01a2d0ae-5ba4-7000-adbc-f1f4d31b57b8',1798797417380);
INSERT INTO "first_orders" VALUES('1002','01a2d0ae-5da7-7000-a5af-89b8c65cf6de',1798797417895);
INSERT INTO "first_orders" VALUES('7','01a2d0ae-5ebe-7000-a975-d14fa110d1cb',1798797418174);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798797415973);
INSERT INTO "handler_leases" VALUES('order.canceled',1798797415973);
INSERT INTO "handler_leases" VALUES('order.created',1798797415974);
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
INSERT INTO "order_minutes" VALUES(29979956,'first','USD',2,3,224948);
INSERT INTO "order_minutes" VALUES(29979956,'rejected','USD',1,41,492000);
INSERT INTO "order_minutes" VALUES(29979956,'repeat','USD',1,3,5970);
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
INSERT INTO "product_minutes" VALUES(29979956,'1','USD',1,2,199998);
INSERT INTO "product_minutes" VALUES(29979956,'11','USD',0,0,0);
INSERT INTO "product_minutes" VALUES(29979956,'2','USD',1,3,5970);
INSERT INTO "product_minutes" VALUES(29979956,'4242','USD',1,1,24950);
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
INSERT INTO "schema_migrations" VALUES('analytics-1','2027-01-01T09:56:55.816Z');
INSERT INTO "schema_migrations" VALUES('analytics-2','2027-01-01T09:56:55.819Z');
INSERT INTO "schema_migrations" VALUES('analytics-3','2027-01-01T09:56:55.820Z');
INSERT INTO "schema_migrations" VALUES('analytics-4','2027-01-01T09:56:55.838Z');
INSERT INTO "schema_migrations" VALUES('analytics-retention-1','2027-01-01T09:56:55.838Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-01T09:56:55.801Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-01T09:56:55.803Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-01T09:56:55.803Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-01T09:56:55.813Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-01T09:56:55.805Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-01T09:56:55.806Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-01T09:56:55.804Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-01T09:56:55.812Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-01T09:56:55.804Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-01T09:56:55.814Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-01T09:56:55.813Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-01T09:56:55.812Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-01T09:56:55.811Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-01T09:56:55.812Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('analytics','inventory.rejected',1798797415973);
INSERT INTO "service_leases" VALUES('analytics','order.canceled',1798797415974);
INSERT INTO "service_leases" VALUES('analytics','order.created',1798797415974);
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
