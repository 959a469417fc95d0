BEGIN TRANSACTION;
CREATE TABLE added_stock (idempotency_key TEXT PRIMARY KEY, request TEXT NOT NULL) WITHOUT ROWID;
INSERT INTO "added_stock" VALUES('delivery','77 5 Shelf');
CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO "database_id" VALUES(1,'01a2c91e-a685-7000-a905-54dbaa00e272');
CREATE TABLE deliveries (
    sku TEXT NOT NULL,
    quantity BIGINT NOT NULL,
    delivered_at TEXT NOT NULL
);
INSERT INTO "deliveries" VALUES('1',50,'2026-12-30T22:42:38.924Z');
INSERT INTO "deliveries" VALUES('2',500,'2026-12-30T22:42:38.924Z');
INSERT INTO "deliveries" VALUES('3',300,'2026-12-30T22:42:38.924Z');
INSERT INTO "deliveries" VALUES('4',120,'2026-12-30T22:42:38.924Z');
INSERT INTO "deliveries" VALUES('5',250,'2026-12-30T22:42:38.924Z');
INSERT INTO "deliveries" VALUES('6',180,'2026-12-30T22:42:38.924Z');
INSERT INTO "deliveries" VALUES('7',75,'2026-12-30T22:42:38.924Z');
INSERT INTO "deliveries" VALUES('8',1000,'2026-12-30T22:42:38.924Z');
INSERT INTO "deliveries" VALUES('9',150,'2026-12-30T22:42:38.924Z');
INSERT INTO "deliveries" VALUES('10',90,'2026-12-30T22:42:38.924Z');
INSERT INTO "deliveries" VALUES('11',40,'2026-12-30T22:42:38.924Z');
INSERT INTO "deliveries" VALUES('12',400,'2026-12-30T22:42:38.924Z');
INSERT INTO "deliveries" VALUES('77',5,'2026-12-30T22:42:40.060Z');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2c91e-ab4f-7001-911f-d48c1cd0b5a4','done','Remaining stock: 48',1798670560143);
INSERT INTO "event_receipts" VALUES('01a2c91e-ac3e-7001-b3b7-6186308b5d82','done','Remaining stock: 497',1798670560333);
INSERT INTO "event_receipts" VALUES('01a2c91e-ad39-7001-a9bb-921c5547fe28','rejected','Out of stock: 41 ordered, 40 left',1798670560591);
INSERT INTO "event_receipts" VALUES('01a2c91e-b7b9-7001-aa81-c810ab179f35','done','Remaining stock: 296',1798670563856);
INSERT INTO "event_receipts" VALUES('01a2c91e-b7d1-7001-8235-4d0c95118aa2','rejected','Out of stock: 76 ordered, 75 left',1798670563856);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798670558980);
INSERT INTO "event_subscriptions" VALUES('order.created',1798670558980);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798670558980);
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
INSERT INTO "handler_leases" VALUES('order.canceled',1798670563803);
INSERT INTO "handler_leases" VALUES('order.created',1798670563803);
INSERT INTO "handler_leases" VALUES('order.shipped',1798670563803);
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
INSERT INTO "reservations" VALUES('01a2c91e-ab4f-7000-a58a-f5eac1fa7647','reserved','Remaining stock: 48','[["1",2,199998]]','[]');
INSERT INTO "reservations" VALUES('01a2c91e-ac3e-7000-b4e8-8404c06f8f61','reserved','Remaining stock: 497','[["2",3,5970]]','[]');
INSERT INTO "reservations" VALUES('01a2c91e-ad39-7000-b544-7bbb8ffc3830','rejected','Out of stock: 41 ordered, 40 left','[]','[]');
INSERT INTO "reservations" VALUES('01a2c91e-b7b9-7000-ade3-b46dc0d8cad0','reserved','Remaining stock: 296','[["3",4,18000]]','[]');
INSERT INTO "reservations" VALUES('01a2c91e-b7d1-7000-ad5e-7c85d6895a83','rejected','Out of stock: 76 ordered, 75 left','[]','[]');
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('database-id-1','2026-12-30T22:42:38.754Z');
INSERT INTO "schema_migrations" VALUES('durable-outcomes-1','2026-12-30T22:42:38.711Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-30T22:42:38.676Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-30T22:42:38.682Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-30T22:42:38.682Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2026-12-30T22:42:38.698Z');
INSERT INTO "schema_migrations" VALUES('inventory-1','2026-12-30T22:42:38.699Z');
INSERT INTO "schema_migrations" VALUES('inventory-2','2026-12-30T22:42:38.699Z');
INSERT INTO "schema_migrations" VALUES('inventory-3','2026-12-30T22:42:38.700Z');
INSERT INTO "schema_migrations" VALUES('inventory-4','2026-12-30T22:42:38.702Z');
INSERT INTO "schema_migrations" VALUES('inventory-5','2026-12-30T22:42:38.737Z');
INSERT INTO "schema_migrations" VALUES('inventory-6','2026-12-30T22:42:38.746Z');
INSERT INTO "schema_migrations" VALUES('inventory-retention-1','2026-12-30T22:42:38.737Z');
INSERT INTO "schema_migrations" VALUES('inventory-retention-2','2026-12-30T22:42:38.746Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-30T22:42:38.685Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-30T22:42:38.685Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-30T22:42:38.683Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-30T22:42:38.692Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-30T22:42:38.683Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-30T22:42:38.693Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-30T22:42:38.692Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-30T22:42:38.691Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-30T22:42:38.691Z');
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
