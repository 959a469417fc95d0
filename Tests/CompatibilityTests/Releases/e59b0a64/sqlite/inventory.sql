BEGIN TRANSACTION;
CREATE TABLE added_stock (idempotency_key TEXT PRIMARY KEY, request TEXT NOT NULL) WITHOUT ROWID;
INSERT INTO "added_stock" VALUES('delivery','77 5 Shelf');
CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO "database_id" VALUES(1,'01a2cbef-7430-7000-9672-a08ab1a4a8fd');
CREATE TABLE deliveries (
    sku TEXT NOT NULL,
    quantity BIGINT NOT NULL,
    delivered_at TEXT NOT NULL
);
INSERT INTO "deliveries" VALUES('1',50,'2026-12-31T11:49:57.462Z');
INSERT INTO "deliveries" VALUES('2',500,'2026-12-31T11:49:57.462Z');
INSERT INTO "deliveries" VALUES('3',300,'2026-12-31T11:49:57.462Z');
INSERT INTO "deliveries" VALUES('4',120,'2026-12-31T11:49:57.462Z');
INSERT INTO "deliveries" VALUES('5',250,'2026-12-31T11:49:57.462Z');
INSERT INTO "deliveries" VALUES('6',180,'2026-12-31T11:49:57.462Z');
INSERT INTO "deliveries" VALUES('7',75,'2026-12-31T11:49:57.462Z');
INSERT INTO "deliveries" VALUES('8',1000,'2026-12-31T11:49:57.462Z');
INSERT INTO "deliveries" VALUES('9',150,'2026-12-31T11:49:57.462Z');
INSERT INTO "deliveries" VALUES('10',90,'2026-12-31T11:49:57.462Z');
INSERT INTO "deliveries" VALUES('11',40,'2026-12-31T11:49:57.462Z');
INSERT INTO "deliveries" VALUES('12',400,'2026-12-31T11:49:57.462Z');
INSERT INTO "deliveries" VALUES('77',5,'2026-12-31T11:49:58.523Z');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2cbef-7887-7001-9698-475435f6f528','done','Remaining stock: 48',1798717798579);
INSERT INTO "event_receipts" VALUES('01a2cbef-7978-7001-bf1a-a0a19967ebd9','done','Remaining stock: 497',1798717798795);
INSERT INTO "event_receipts" VALUES('01a2cbef-7a74-7001-92db-79044c68de95','rejected','Out of stock: 41 ordered, 40 left',1798717799044);
INSERT INTO "event_receipts" VALUES('01a2cbef-8129-7001-bd73-ed2fa40dfbc7','done','Remaining stock: 296',1798717801185);
INSERT INTO "event_receipts" VALUES('01a2cbef-8136-7001-b4b8-038f540ddaac','rejected','Out of stock: 76 ordered, 75 left',1798717801185);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798717797495);
INSERT INTO "event_subscriptions" VALUES('order.created',1798717797495);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798717797495);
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
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('order.canceled',1798717801117);
INSERT INTO "handler_leases" VALUES('order.created',1798717801117);
INSERT INTO "handler_leases" VALUES('order.shipped',1798717801118);
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE reservations (
    order_id TEXT NOT NULL PRIMARY KEY,
    status TEXT NOT NULL CHECK (status IN ('reserved', 'rejected', 'canceled')),
    detail TEXT NOT NULL,
    products TEXT NOT NULL
, uncounted TEXT NOT NULL DEFAULT '[]');
INSERT INTO "reservations" VALUES('01a2cbef-7887-7000-a3f4-6cffd02c7801','reserved','Remaining stock: 48','[["1",2,199998]]','[]');
INSERT INTO "reservations" VALUES('01a2cbef-7978-7000-abe5-ae8ae89efd58','reserved','Remaining stock: 497','[["2",3,5970]]','[]');
INSERT INTO "reservations" VALUES('01a2cbef-7a74-7000-9505-1e53a4a6038e','rejected','Out of stock: 41 ordered, 40 left','[]','[]');
INSERT INTO "reservations" VALUES('01a2cbef-8136-7000-9d6c-4417676a7cbe','rejected','Out of stock: 76 ordered, 75 left','[]','[]');
INSERT INTO "reservations" VALUES('01a2cbef-8129-7000-8d43-ac16a6de26ae','reserved','Remaining stock: 296','[["3",4,18000]]','[]');
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('database-id-1','2026-12-31T11:49:57.368Z');
INSERT INTO "schema_migrations" VALUES('durable-outcomes-1','2026-12-31T11:49:57.348Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-31T11:49:57.301Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-31T11:49:57.312Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-31T11:49:57.312Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2026-12-31T11:49:57.335Z');
INSERT INTO "schema_migrations" VALUES('inventory-1','2026-12-31T11:49:57.336Z');
INSERT INTO "schema_migrations" VALUES('inventory-2','2026-12-31T11:49:57.337Z');
INSERT INTO "schema_migrations" VALUES('inventory-3','2026-12-31T11:49:57.346Z');
INSERT INTO "schema_migrations" VALUES('inventory-4','2026-12-31T11:49:57.348Z');
INSERT INTO "schema_migrations" VALUES('inventory-5','2026-12-31T11:49:57.366Z');
INSERT INTO "schema_migrations" VALUES('inventory-6','2026-12-31T11:49:57.368Z');
INSERT INTO "schema_migrations" VALUES('inventory-retention-1','2026-12-31T11:49:57.367Z');
INSERT INTO "schema_migrations" VALUES('inventory-retention-2','2026-12-31T11:49:57.368Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-31T11:49:57.322Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-31T11:49:57.323Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-31T11:49:57.313Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-31T11:49:57.325Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-31T11:49:57.312Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2026-12-31T11:49:57.335Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-31T11:49:57.335Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-31T11:49:57.334Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-31T11:49:57.324Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-31T11:49:57.324Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('inventory','order.canceled',1798717801117);
INSERT INTO "service_leases" VALUES('inventory','order.created',1798717801117);
INSERT INTO "service_leases" VALUES('inventory','order.shipped',1798717801118);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
CREATE TABLE shipments (order_id TEXT NOT NULL PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE stock (
    sku TEXT PRIMARY KEY,
    name TEXT NOT NULL,
    stock BIGINT NOT NULL CHECK (stock >= 0)
) WITHOUT ROWID;
INSERT INTO "stock" VALUES('1','Laptop',48);
INSERT INTO "stock" VALUES('10','Desk Lamp',90);
INSERT INTO "stock" VALUES('11','Office Chair',40);
INSERT INTO "stock" VALUES('12','Café-au-Lait Mug',400);
INSERT INTO "stock" VALUES('2','Mouse',497);
INSERT INTO "stock" VALUES('3','Keyboard',296);
INSERT INTO "stock" VALUES('4','Monitor',120);
INSERT INTO "stock" VALUES('5','Headphones',250);
INSERT INTO "stock" VALUES('6','Webcam',180);
INSERT INTO "stock" VALUES('7','Docking Station',75);
INSERT INTO "stock" VALUES('77','Shelf',5);
INSERT INTO "stock" VALUES('8','Cable, USB-C, 2 m',1000);
INSERT INTO "stock" VALUES('9','External SSD 1 TB',150);
CREATE TABLE unconfirmed_outcomes (
    event_id TEXT PRIMARY KEY,
    subject TEXT,
    state TEXT NOT NULL,
    attempt BIGINT NOT NULL,
    at_ms BIGINT NOT NULL,
    detail TEXT
) WITHOUT ROWID;
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
CREATE INDEX deliveries_sku ON deliveries (sku);
COMMIT;
