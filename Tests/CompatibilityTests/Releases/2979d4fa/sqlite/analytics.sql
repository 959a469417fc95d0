BEGIN TRANSACTION;
CREATE TABLE counted_orders (
    order_id TEXT NOT NULL PRIMARY KEY,
    category TEXT NOT NULL,
    created_ms BIGINT,
    currency TEXT,
    revenue BIGINT,
    products TEXT
);
INSERT INTO "counted_orders" VALUES('01a2d76d-683d-7000-92d0-bc7cd89fe5f1','first',1798910601277,'USD',199998,'[["1",2,199998]]');
INSERT INTO "counted_orders" VALUES('01a2d76d-6935-7000-bf15-262c2f741932','repeat',1798910601525,'USD',5970,'[["2",3,5970]]');
INSERT INTO "counted_orders" VALUES('01a2d76d-6a28-7000-bf15-1b4fc5f81cf2','rejected',1798910601768,'USD',492000,'[["11",41,492000]]');
INSERT INTO "counted_orders" VALUES('01a2d76d-6b2a-7000-a387-d39200f97130','first',1798910602026,'USD',24950,'[["4242",1,24950]]');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2d76d-683d-7001-b958-3a41fccbd339','done','Counted: the user''s first order',1798910601312);
INSERT INTO "event_receipts" VALUES('01a2d76d-6935-7001-af99-b9865e91f063','done','Counted: a repeat order',1798910601544);
INSERT INTO "event_receipts" VALUES('01a2d76d-6a28-7001-9b40-8fd36417b2d1','done','Counted: the user''s first order',1798910601787);
INSERT INTO "event_receipts" VALUES('01a2d76d-6a28-76a6-9896-2e0881dc22c2','done','Left out of the revenue: rejected',1798910601841);
INSERT INTO "event_receipts" VALUES('01a2d76d-6b2a-7001-9594-c0dd6d3a5d0d','done','Counted: the user''s first order',1798910602045);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798910600318);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798910600318);
INSERT INTO "event_subscriptions" VALUES('order.created',1798910600318);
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
INSERT INTO "first_orders" VALUES('1001','01a2d76d-683d-7000-92d0-bc7cd89fe5f1',1798910601277);
INSERT INTO "first_orders" VALUES('1002','01a2d76d-6a28-7000-bf15-1b4fc5f81cf2',1798910601768);
INSERT INTO "first_orders" VALUES('7','01a2d76d-6b2a-7000-a387-d39200f97130',1798910602026);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798910600362);
INSERT INTO "handler_leases" VALUES('order.canceled',1798910600362);
INSERT INTO "handler_leases" VALUES('order.created',1798910600362);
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
INSERT INTO "order_minutes" VALUES(29981843,'first','USD',2,3,224948);
INSERT INTO "order_minutes" VALUES(29981843,'rejected','USD',1,41,492000);
INSERT INTO "order_minutes" VALUES(29981843,'repeat','USD',1,3,5970);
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
INSERT INTO "product_minutes" VALUES(29981843,'1','USD',1,2,199998);
INSERT INTO "product_minutes" VALUES(29981843,'11','USD',0,0,0);
INSERT INTO "product_minutes" VALUES(29981843,'2','USD',1,3,5970);
INSERT INTO "product_minutes" VALUES(29981843,'4242','USD',1,1,24950);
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
INSERT INTO "schema_migrations" VALUES('analytics-1','2027-01-02T17:23:20.174Z');
INSERT INTO "schema_migrations" VALUES('analytics-2','2027-01-02T17:23:20.176Z');
INSERT INTO "schema_migrations" VALUES('analytics-3','2027-01-02T17:23:20.177Z');
INSERT INTO "schema_migrations" VALUES('analytics-4','2027-01-02T17:23:20.212Z');
INSERT INTO "schema_migrations" VALUES('analytics-retention-1','2027-01-02T17:23:20.212Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-02T17:23:20.141Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-02T17:23:20.151Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-02T17:23:20.151Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-02T17:23:20.167Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-02T17:23:20.157Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-02T17:23:20.158Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-02T17:23:20.152Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-02T17:23:20.164Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-02T17:23:20.152Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-02T17:23:20.167Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-02T17:23:20.166Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-02T17:23:20.165Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-02T17:23:20.159Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-02T17:23:20.160Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('analytics','inventory.rejected',1798910600362);
INSERT INTO "service_leases" VALUES('analytics','order.canceled',1798910600362);
INSERT INTO "service_leases" VALUES('analytics','order.created',1798910600362);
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
