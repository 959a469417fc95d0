BEGIN TRANSACTION;
CREATE TABLE added_stock (idempotency_key TEXT PRIMARY KEY, request TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE deliveries (
    sku TEXT NOT NULL,
    quantity BIGINT NOT NULL,
    delivered_at TEXT NOT NULL
);
INSERT INTO "deliveries" VALUES('1',50,'2026-12-29T07:24:53.312Z');
INSERT INTO "deliveries" VALUES('2',500,'2026-12-29T07:24:53.312Z');
INSERT INTO "deliveries" VALUES('3',300,'2026-12-29T07:24:53.312Z');
INSERT INTO "deliveries" VALUES('4',120,'2026-12-29T07:24:53.312Z');
INSERT INTO "deliveries" VALUES('5',250,'2026-12-29T07:24:53.312Z');
INSERT INTO "deliveries" VALUES('6',180,'2026-12-29T07:24:53.312Z');
INSERT INTO "deliveries" VALUES('7',75,'2026-12-29T07:24:53.312Z');
INSERT INTO "deliveries" VALUES('8',1000,'2026-12-29T07:24:53.312Z');
INSERT INTO "deliveries" VALUES('9',150,'2026-12-29T07:24:53.312Z');
INSERT INTO "deliveries" VALUES('10',90,'2026-12-29T07:24:53.312Z');
INSERT INTO "deliveries" VALUES('11',40,'2026-12-29T07:24:53.312Z');
INSERT INTO "deliveries" VALUES('12',400,'2026-12-29T07:24:53.312Z');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2c0b0-11a6-7001-a52f-3ebe1057b4f8','done','Reserved 6 units of 2 products',1798529094101);
INSERT INTO "event_receipts" VALUES('01a2c0b0-11bd-7001-9c19-3c0198e7ad11','done','Reserved 6 units of 2 products',1798529094143);
INSERT INTO "event_receipts" VALUES('01a2c0b0-11c9-7001-85ad-b344acde0510','done','Reserved 6 units of 2 products',1798529094143);
INSERT INTO "event_receipts" VALUES('01a2c0b0-11e9-7001-b661-4e021d3bf45a','done','Reserved 6 units of 2 products',1798529094184);
INSERT INTO "event_receipts" VALUES('01a2c0b0-1208-7001-9b2a-11fa5d2f54ac','done','Reserved 6 units of 2 products',1798529094213);
INSERT INTO "event_receipts" VALUES('01a2c0b0-1248-7001-87dd-f6d31648718e','done','Reserved 6 units of 2 products',1798529094265);
INSERT INTO "event_receipts" VALUES('01a2c0b0-1289-7001-ac81-bf11f8ef5ef5','done','Reserved 6 units of 2 products',1798529094319);
INSERT INTO "event_receipts" VALUES('01a2c0b0-12b2-7001-970f-fa95abae7a91','done','Reserved 6 units of 2 products',1798529094347);
INSERT INTO "event_receipts" VALUES('01a2c0b0-12c8-7000-93cd-c6cce289ebb7','done','Reserved 6 units of 2 products',1798529094368);
INSERT INTO "event_receipts" VALUES('01a2c0b0-12e1-7001-8a62-25af457ddbd2','done','Reserved 6 units of 2 products',1798529094383);
INSERT INTO "event_receipts" VALUES('01a2c0b0-12f4-7001-97a4-7246d6d747e6','done','Reserved 6 units of 2 products',1798529094413);
INSERT INTO "event_receipts" VALUES('01a2c0b0-1307-7001-b233-0846fdf98e80','done','Reserved 6 units of 2 products',1798529094441);
INSERT INTO "event_receipts" VALUES('01a2c0b0-131e-7001-b10b-282efd1d6cab','done','Reserved 6 units of 2 products',1798529094476);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798529093323);
INSERT INTO "event_subscriptions" VALUES('order.created',1798529093323);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798529093323);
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
INSERT INTO "reservations" VALUES('01a2c0b0-11a6-7000-b303-c9b4c2c3ada1','reserved','Reserved 6 units of 2 products','[["10",2,4900],["12",4,2400]]','[]');
INSERT INTO "reservations" VALUES('01a2c0b0-11bd-7000-9ed1-68e9cce2d4db','reserved','Reserved 6 units of 2 products','[["10",2,4900],["12",4,2400]]','[]');
INSERT INTO "reservations" VALUES('01a2c0b0-11c9-7000-8549-29522eae02ed','reserved','Reserved 6 units of 2 products','[["10",2,4900],["12",4,2400]]','[]');
INSERT INTO "reservations" VALUES('01a2c0b0-11e9-7000-afdd-808c61b0308a','reserved','Reserved 6 units of 2 products','[["10",2,4900],["12",4,2400]]','[]');
INSERT INTO "reservations" VALUES('01a2c0b0-1208-7000-9be3-8d84f00ec6a0','reserved','Reserved 6 units of 2 products','[["10",2,4900],["12",4,2400]]','[]');
INSERT INTO "reservations" VALUES('01a2c0b0-1248-7000-b466-02ee11ce5fa1','reserved','Reserved 6 units of 2 products','[["10",2,4900],["12",4,2400]]','[]');
INSERT INTO "reservations" VALUES('01a2c0b0-1289-7000-aa57-7bd8d67a0484','reserved','Reserved 6 units of 2 products','[["10",2,4900],["12",4,2400]]','[]');
INSERT INTO "reservations" VALUES('01a2c0b0-12b2-7000-8abe-557bda0d5599','reserved','Reserved 6 units of 2 products','[["10",2,4900],["12",4,2400]]','[]');
INSERT INTO "reservations" VALUES('01a2c0b0-12c6-7000-88ae-254877b6ac07','reserved','Reserved 6 units of 2 products','[["10",2,4900],["12",4,2400]]','[]');
INSERT INTO "reservations" VALUES('01a2c0b0-12e1-7000-815e-dbe105329f8b','reserved','Reserved 6 units of 2 products','[["10",2,4900],["12",4,2400]]','[]');
INSERT INTO "reservations" VALUES('01a2c0b0-12f4-7000-b550-07d3f7e62a0b','reserved','Reserved 6 units of 2 products','[["10",2,4900],["12",4,2400]]','[]');
INSERT INTO "reservations" VALUES('01a2c0b0-1307-7000-8dfd-92b08a7706ec','reserved','Reserved 6 units of 2 products','[["10",2,4900],["12",4,2400]]','[]');
INSERT INTO "reservations" VALUES('01a2c0b0-131e-7000-9ba3-c4a7e87ab6de','reserved','Reserved 6 units of 2 products','[["10",2,4900],["12",4,2400]]','[]');
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('durable-outcomes-1','2026-12-29T07:24:53.254Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-29T07:24:53.248Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-29T07:24:53.250Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-29T07:24:53.250Z');
INSERT INTO "schema_migrations" VALUES('inventory-1','2026-12-29T07:24:53.253Z');
INSERT INTO "schema_migrations" VALUES('inventory-2','2026-12-29T07:24:53.253Z');
INSERT INTO "schema_migrations" VALUES('inventory-3','2026-12-29T07:24:53.254Z');
INSERT INTO "schema_migrations" VALUES('inventory-4','2026-12-29T07:24:53.254Z');
INSERT INTO "schema_migrations" VALUES('inventory-5','2026-12-29T07:24:53.258Z');
INSERT INTO "schema_migrations" VALUES('inventory-6','2026-12-29T07:24:53.258Z');
INSERT INTO "schema_migrations" VALUES('inventory-retention-1','2026-12-29T07:24:53.258Z');
INSERT INTO "schema_migrations" VALUES('inventory-retention-2','2026-12-29T07:24:53.258Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-29T07:24:53.251Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-29T07:24:53.252Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-29T07:24:53.251Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-29T07:24:53.253Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-29T07:24:53.251Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-29T07:24:53.253Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-29T07:24:53.253Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-29T07:24:53.252Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-29T07:24:53.252Z');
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
INSERT INTO "stock" VALUES('1','Laptop',50);
INSERT INTO "stock" VALUES('10','Desk Lamp',64);
INSERT INTO "stock" VALUES('11','Office Chair',40);
INSERT INTO "stock" VALUES('12','Café-au-Lait Mug',348);
INSERT INTO "stock" VALUES('2','Mouse',500);
INSERT INTO "stock" VALUES('3','Keyboard',300);
INSERT INTO "stock" VALUES('4','Monitor',120);
INSERT INTO "stock" VALUES('5','Headphones',250);
INSERT INTO "stock" VALUES('6','Webcam',180);
INSERT INTO "stock" VALUES('7','Docking Station',75);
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
