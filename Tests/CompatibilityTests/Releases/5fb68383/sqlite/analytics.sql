BEGIN TRANSACTION;
CREATE TABLE counted_orders (
    order_id TEXT NOT NULL PRIMARY KEY,
    category TEXT NOT NULL,
    created_ms BIGINT,
    currency TEXT,
    revenue BIGINT,
    products TEXT
);
INSERT INTO "counted_orders" VALUES('01a2e2b3-74be-7000-9cc0-64085f7a686e','first',1799099741374,'USD',199998,'[["1",2,199998]]');
INSERT INTO "counted_orders" VALUES('01a2e2b3-7592-7000-9be9-37da75ed7d89','repeat',1799099741586,'USD',5970,'[["2",3,5970]]');
INSERT INTO "counted_orders" VALUES('01a2e2b3-7663-7000-9505-6b7e610955c5','rejected',1799099741795,'USD',492000,'[["11",41,492000]]');
INSERT INTO "counted_orders" VALUES('01a2e2b3-7738-7000-b660-6886061dbd87','first',1799099742008,'USD',24950,'[["4242",1,24950]]');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2e2b3-74bf-7000-aea0-d3bc1f68c165','done','Counted: the user''s first order',1799099741385);
INSERT INTO "event_receipts" VALUES('01a2e2b3-7592-7001-bfbd-f538876e51cc','done','Counted: a repeat order',1799099741589);
INSERT INTO "event_receipts" VALUES('01a2e2b3-7663-7001-9bb5-497bfe5f70e8','done','Counted: the user''s first order',1799099741799);
INSERT INTO "event_receipts" VALUES('01a2e2b3-7663-76ba-b65b-f6e5476fb382','done','Left out of the revenue: rejected',1799099741810);
INSERT INTO "event_receipts" VALUES('01a2e2b3-7738-7001-a2e4-ef23d3b9c539','done','Counted: the user''s first order',1799099742014);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1799099741044);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799099741044);
INSERT INTO "event_subscriptions" VALUES('order.created',1799099741044);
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
INSERT INTO "first_orders" VALUES('1001','01a2e2b3-74be-7000-9cc0-64085f7a686e',1799099741374);
INSERT INTO "first_orders" VALUES('1002','01a2e2b3-7663-7000-9505-6b7e610955c5',1799099741795);
INSERT INTO "first_orders" VALUES('7','01a2e2b3-7738-7000-b660-6886061dbd87',1799099742008);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('inventory.rejected',1799099741054);
INSERT INTO "handler_leases" VALUES('order.canceled',1799099741054);
INSERT INTO "handler_leases" VALUES('order.created',1799099741054);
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
INSERT INTO "order_minutes" VALUES(29984995,'first','USD',2,3,224948);
INSERT INTO "order_minutes" VALUES(29984995,'rejected','USD',1,41,492000);
INSERT INTO "order_minutes" VALUES(29984995,'repeat','USD',1,3,5970);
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
INSERT INTO "product_minutes" VALUES(29984995,'1','USD',1,2,199998);
INSERT INTO "product_minutes" VALUES(29984995,'11','USD',0,0,0);
INSERT INTO "product_minutes" VALUES(29984995,'2','USD',1,3,5970);
INSERT INTO "product_minutes" VALUES(29984995,'4242','USD',1,1,24950);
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
INSERT INTO "schema_migrations" VALUES('analytics-1','2027-01-04T21:55:41.025Z');
INSERT INTO "schema_migrations" VALUES('analytics-2','2027-01-04T21:55:41.027Z');
INSERT INTO "schema_migrations" VALUES('analytics-3','2027-01-04T21:55:41.027Z');
INSERT INTO "schema_migrations" VALUES('analytics-4','2027-01-04T21:55:41.029Z');
INSERT INTO "schema_migrations" VALUES('analytics-retention-1','2027-01-04T21:55:41.029Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-04T21:55:41.024Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-04T21:55:41.024Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-04T21:55:41.024Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-04T21:55:41.025Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-04T21:55:41.025Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-04T21:55:41.025Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-04T21:55:41.024Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-04T21:55:41.025Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-04T21:55:41.024Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-04T21:55:41.025Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-04T21:55:41.025Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-04T21:55:41.025Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-04T21:55:41.025Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-04T21:55:41.025Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('analytics','inventory.rejected',1799099741054);
INSERT INTO "service_leases" VALUES('analytics','order.canceled',1799099741054);
INSERT INTO "service_leases" VALUES('analytics','order.created',1799099741054);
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
