BEGIN TRANSACTION;
CREATE TABLE added_stock (idempotency_key TEXT PRIMARY KEY, request TEXT NOT NULL) WITHOUT ROWID;
INSERT INTO "added_stock" VALUES('delivery','77 5 Shelf');
CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO "database_id" VALUES(1,'01a2f23b-7fd8-7000-899c-b860530251c5');
CREATE TABLE deliveries (
    sku TEXT NOT NULL,
    quantity BIGINT NOT NULL,
    delivered_at TEXT NOT NULL
);
INSERT INTO "deliveries" VALUES('1',50,'2027-01-07T22:18:35.374Z');
INSERT INTO "deliveries" VALUES('2',500,'2027-01-07T22:18:35.374Z');
INSERT INTO "deliveries" VALUES('3',300,'2027-01-07T22:18:35.374Z');
INSERT INTO "deliveries" VALUES('4',120,'2027-01-07T22:18:35.374Z');
INSERT INTO "deliveries" VALUES('5',250,'2027-01-07T22:18:35.374Z');
INSERT INTO "deliveries" VALUES('6',180,'2027-01-07T22:18:35.374Z');
INSERT INTO "deliveries" VALUES('7',75,'2027-01-07T22:18:35.374Z');
INSERT INTO "deliveries" VALUES('8',1000,'2027-01-07T22:18:35.374Z');
INSERT INTO "deliveries" VALUES('9',150,'2027-01-07T22:18:35.374Z');
INSERT INTO "deliveries" VALUES('10',90,'2027-01-07T22:18:35.374Z');
INSERT INTO "deliveries" VALUES('11',40,'2027-01-07T22:18:35.374Z');
INSERT INTO "deliveries" VALUES('12',400,'2027-01-07T22:18:35.374Z');
INSERT INTO "deliveries" VALUES('77',5,'2027-01-07T22:18:35.915Z');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2f23b-8211-7001-a261-b2dbb6228e31','done','Remaining stock: 48',1799360315945);
INSERT INTO "event_receipts" VALUES('01a2f23b-82ed-7001-ae34-9e3a44b7eca1','done','Remaining stock: 497',1799360316146);
INSERT INTO "event_receipts" VALUES('01a2f23b-83d2-7001-b6a6-f82f4ddab076','rejected','Out of stock: 41 ordered, 40 left',1799360316392);
INSERT INTO "event_receipts" VALUES('01a2f23b-8a08-7001-8ebb-14f017870673','done','Remaining stock: 296',1799360318369);
INSERT INTO "event_receipts" VALUES('01a2f23b-8a14-7001-b6cf-1bd86e32cbc1','rejected','Out of stock: 76 ordered, 75 left',1799360318369);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799360315409);
INSERT INTO "event_subscriptions" VALUES('order.created',1799360315409);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1799360315409);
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
INSERT INTO "handler_leases" VALUES('order.canceled',1799360318329);
INSERT INTO "handler_leases" VALUES('order.created',1799360318329);
INSERT INTO "handler_leases" VALUES('order.shipped',1799360318329);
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
INSERT INTO "reservations" VALUES('01a2f23b-8211-7000-9b20-c4f9837de34c','reserved','Remaining stock: 48','[["1",2,199998]]','[]');
INSERT INTO "reservations" VALUES('01a2f23b-82ed-7000-9c12-f104034537d1','reserved','Remaining stock: 497','[["2",3,5970]]','[]');
INSERT INTO "reservations" VALUES('01a2f23b-83d2-7000-b842-9ae120c330f5','rejected','Out of stock: 41 ordered, 40 left','[]','[]');
INSERT INTO "reservations" VALUES('01a2f23b-8a08-7000-a38f-013028ec4295','reserved','Remaining stock: 296','[["3",4,18000]]','[]');
INSERT INTO "reservations" VALUES('01a2f23b-8a14-7000-9390-0b87f8306689','rejected','Out of stock: 76 ordered, 75 left','[]','[]');
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('database-id-1','2027-01-07T22:18:35.327Z');
INSERT INTO "schema_migrations" VALUES('durable-outcomes-1','2027-01-07T22:18:35.319Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-07T22:18:35.299Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-07T22:18:35.310Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-07T22:18:35.310Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-07T22:18:35.313Z');
INSERT INTO "schema_migrations" VALUES('inventory-1','2027-01-07T22:18:35.313Z');
INSERT INTO "schema_migrations" VALUES('inventory-2','2027-01-07T22:18:35.317Z');
INSERT INTO "schema_migrations" VALUES('inventory-3','2027-01-07T22:18:35.317Z');
INSERT INTO "schema_migrations" VALUES('inventory-4','2027-01-07T22:18:35.319Z');
INSERT INTO "schema_migrations" VALUES('inventory-5','2027-01-07T22:18:35.326Z');
INSERT INTO "schema_migrations" VALUES('inventory-6','2027-01-07T22:18:35.327Z');
INSERT INTO "schema_migrations" VALUES('inventory-retention-1','2027-01-07T22:18:35.326Z');
INSERT INTO "schema_migrations" VALUES('inventory-retention-2','2027-01-07T22:18:35.327Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-07T22:18:35.311Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:18:35.311Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:18:35.310Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-07T22:18:35.312Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:18:35.310Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-07T22:18:35.313Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-07T22:18:35.312Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-07T22:18:35.312Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-07T22:18:35.311Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-07T22:18:35.311Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('inventory','order.canceled',1799360318329);
INSERT INTO "service_leases" VALUES('inventory','order.created',1799360318329);
INSERT INTO "service_leases" VALUES('inventory','order.shipped',1799360318329);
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
