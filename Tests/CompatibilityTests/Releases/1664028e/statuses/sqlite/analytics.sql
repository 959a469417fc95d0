BEGIN TRANSACTION;
CREATE TABLE counted_orders (
    order_id TEXT NOT NULL PRIMARY KEY,
    category TEXT NOT NULL,
    created_ms BIGINT,
    currency TEXT,
    revenue BIGINT,
    products TEXT
);
INSERT INTO "counted_orders" VALUES('01a2f23c-fd95-7000-a617-31083dfaff22','guest',1799360413077,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23c-fe8f-7000-8465-8a1ed2e33d7f','guest',1799360413327,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23c-ffad-7000-86a5-0de285e65ff5','guest',1799360413613,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-00d4-7000-9b8a-eda8bb486f33','guest',1799360413908,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-01ea-7000-b4da-dfd9d620b7ee','guest',1799360414186,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-02ec-7000-a58e-c4a231a15e5c','guest',1799360414444,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-0408-7000-b330-01d27851fd4d','guest',1799360414728,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-0529-7000-9223-e09f72581ec9','guest',1799360415017,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-065a-7000-ad57-4be60844b44b','guest',1799360415322,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-076c-7000-8016-008d47fdde7c','guest',1799360415596,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-0892-7000-9b43-a022c63206f2','guest',1799360415891,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-0994-7000-9f68-e9827493a4b5','guest',1799360416148,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-0aa4-7000-822b-d7b3f57953d5','guest',1799360416420,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-0bc6-7000-9b2d-9bad2b48332e','guest',1799360416710,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df','guest',1799360416987,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04','guest',1799360417251,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-0ef6-7000-abff-68b1e9a7f30a','guest',1799360417526,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235','guest',1799360417827,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05','guest',1799360418115,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','canceled',1799360419044,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','canceled',1799360419329,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-1747-7000-b905-abe97029c1af','rejected',1799360419655,'USD',4900,'[["2",4900,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-185c-7000-9917-9242b2207527','guest',1799360419932,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','guest',1799360420273,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','guest',1799360420558,'USD',4900,'[["2",1,4900]]');
CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO "database_id" VALUES(1,'01a2f23c-f7c2-7000-a339-33e93848f55f');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2f23c-fd95-7001-bdf4-3c4aa6577999','done','Counted: a guest''s order',1799360413144);
INSERT INTO "event_receipts" VALUES('01a2f23c-fe8f-7001-bc4a-82b47a00bc2a','done','Counted: a guest''s order',1799360413354);
INSERT INTO "event_receipts" VALUES('01a2f23c-ffad-7001-b77d-ef368d06ce79','done','Counted: a guest''s order',1799360413662);
INSERT INTO "event_receipts" VALUES('01a2f23d-00d4-7001-9eea-f620b349a6fc','done','Counted: a guest''s order',1799360413934);
INSERT INTO "event_receipts" VALUES('01a2f23d-01ea-7001-967d-9747fa5e0203','done','Counted: a guest''s order',1799360414221);
INSERT INTO "event_receipts" VALUES('01a2f23d-02ec-7001-9c4f-343859835bf4','done','Counted: a guest''s order',1799360414477);
INSERT INTO "event_receipts" VALUES('01a2f23d-0408-7001-b13a-4c61f9dc3e4c','done','Counted: a guest''s order',1799360414770);
INSERT INTO "event_receipts" VALUES('01a2f23d-0529-7001-ab9e-befafd2443ef','done','Counted: a guest''s order',1799360415051);
INSERT INTO "event_receipts" VALUES('01a2f23d-065a-7001-91fe-306167489441','done','Counted: a guest''s order',1799360415344);
INSERT INTO "event_receipts" VALUES('01a2f23d-076c-7001-bfab-ba6022054117','done','Counted: a guest''s order',1799360415618);
INSERT INTO "event_receipts" VALUES('01a2f23d-0893-7000-b75c-118b18a7102c','done','Counted: a guest''s order',1799360415924);
INSERT INTO "event_receipts" VALUES('01a2f23d-0994-7001-bb0a-c9bb5bc4cc26','done','Counted: a guest''s order',1799360416176);
INSERT INTO "event_receipts" VALUES('01a2f23d-0aa4-7001-b539-b7078c1c61ee','done','Counted: a guest''s order',1799360416455);
INSERT INTO "event_receipts" VALUES('01a2f23d-0bc6-7001-8794-54a687e45914','done','Counted: a guest''s order',1799360416735);
INSERT INTO "event_receipts" VALUES('01a2f23d-0cdb-7001-8d19-8c3dc5322813','done','Counted: a guest''s order',1799360417003);
INSERT INTO "event_receipts" VALUES('01a2f23d-0de3-7001-9ce8-84e53d2e4926','done','Counted: a guest''s order',1799360417272);
INSERT INTO "event_receipts" VALUES('01a2f23d-0ef6-7001-beb0-7df08431f32c','done','Counted: a guest''s order',1799360417539);
INSERT INTO "event_receipts" VALUES('01a2f23d-1023-7001-9e3e-469de23a4a38','done','Counted: a guest''s order',1799360417870);
INSERT INTO "event_receipts" VALUES('01a2f23d-1143-7000-a26f-6ae0b86499aa','done','Counted: a guest''s order',1799360418130);
INSERT INTO "event_receipts" VALUES('01a2f23d-14e4-7001-b10c-ea9efbdc112c','done','Counted: a guest''s order',1799360419087);
INSERT INTO "event_receipts" VALUES('01a2f23d-15e4-7000-b9ad-291199e362bf','done','Left out of the revenue: canceled',1799360419338);
INSERT INTO "event_receipts" VALUES('01a2f23d-1601-7001-a191-b198add5062a','done','Counted: a guest''s order',1799360419386);
INSERT INTO "event_receipts" VALUES('01a2f23d-1721-7000-93aa-274875a822f4','done','Left out of the revenue: canceled',1799360419662);
INSERT INTO "event_receipts" VALUES('01a2f23d-1747-7001-a9b7-1e050810f11d','done','Counted: a guest''s order',1799360419688);
INSERT INTO "event_receipts" VALUES('01a2f23d-1747-7d48-b0ed-94ddbcfe8b5b','done','Left out of the revenue: rejected',1799360419775);
INSERT INTO "event_receipts" VALUES('01a2f23d-185c-7001-bee1-10b7e0005376','done','Counted: a guest''s order',1799360419980);
INSERT INTO "event_receipts" VALUES('01a2f23d-19b1-7001-bd4f-8b80a329c4a2','done','Counted: a guest''s order',1799360420290);
INSERT INTO "event_receipts" VALUES('01a2f23d-1ace-7001-99e1-9a7bcd74266a','done','Counted: a guest''s order',1799360420595);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1799360411599);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799360411599);
INSERT INTO "event_subscriptions" VALUES('order.created',1799360411599);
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
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('inventory.rejected',1799360421638);
INSERT INTO "handler_leases" VALUES('order.canceled',1799360421638);
INSERT INTO "handler_leases" VALUES('order.created',1799360421638);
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
INSERT INTO "order_minutes" VALUES(29989340,'canceled','USD',2,2,9800);
INSERT INTO "order_minutes" VALUES(29989340,'guest','USD',22,22,107800);
INSERT INTO "order_minutes" VALUES(29989340,'rejected','USD',1,4900,4900);
CREATE TABLE order_totals (
    category TEXT NOT NULL,
    currency TEXT NOT NULL,
    orders BIGINT NOT NULL,
    units BIGINT NOT NULL,
    revenue BIGINT NOT NULL CHECK (revenue <= 3000000000000000000),
    PRIMARY KEY (category, currency)
) WITHOUT ROWID;
INSERT INTO "order_totals" VALUES('canceled','USD',2,2,9800);
INSERT INTO "order_totals" VALUES('guest','USD',22,22,107800);
INSERT INTO "order_totals" VALUES('rejected','USD',1,4900,4900);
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
INSERT INTO "product_minutes" VALUES(29989340,'2','USD',22,22,107800);
CREATE TABLE product_totals (
    sku TEXT NOT NULL,
    currency TEXT NOT NULL,
    orders BIGINT NOT NULL,
    units BIGINT NOT NULL,
    revenue BIGINT NOT NULL CHECK (revenue <= 3000000000000000000),
    PRIMARY KEY (sku, currency)
) WITHOUT ROWID;
INSERT INTO "product_totals" VALUES('2','USD',22,22,107800);
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('analytics-1','2027-01-07T22:20:11.546Z');
INSERT INTO "schema_migrations" VALUES('analytics-2','2027-01-07T22:20:11.547Z');
INSERT INTO "schema_migrations" VALUES('analytics-3','2027-01-07T22:20:11.547Z');
INSERT INTO "schema_migrations" VALUES('analytics-4','2027-01-07T22:20:11.554Z');
INSERT INTO "schema_migrations" VALUES('analytics-retention-1','2027-01-07T22:20:11.554Z');
INSERT INTO "schema_migrations" VALUES('database-id-1','2027-01-07T22:20:11.554Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-07T22:20:11.537Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-07T22:20:11.538Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-07T22:20:11.538Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-07T22:20:11.545Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-07T22:20:11.539Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:20:11.540Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:20:11.539Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-07T22:20:11.545Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:20:11.539Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-07T22:20:11.546Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-07T22:20:11.545Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-07T22:20:11.545Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-07T22:20:11.540Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-07T22:20:11.544Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('analytics','inventory.rejected',1799360421638);
INSERT INTO "service_leases" VALUES('analytics','order.canceled',1799360421638);
INSERT INTO "service_leases" VALUES('analytics','order.created',1799360421638);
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
