BEGIN TRANSACTION;
CREATE TABLE added_stock (idempotency_key TEXT PRIMARY KEY, request TEXT NOT NULL) WITHOUT ROWID;
INSERT INTO "added_stock" VALUES('delivery','77 5 Shelf');
CREATE TABLE deliveries (
    sku TEXT NOT NULL,
    quantity BIGINT NOT NULL,
    delivered_at TEXT NOT NULL
);
INSERT INTO "deliveries" VALUES('1',50,'2026-12-26T21:06:51.350Z');
INSERT INTO "deliveries" VALUES('2',500,'2026-12-26T21:06:51.350Z');
INSERT INTO "deliveries" VALUES('3',300,'2026-12-26T21:06:51.350Z');
INSERT INTO "deliveries" VALUES('4',120,'2026-12-26T21:06:51.350Z');
INSERT INTO "deliveries" VALUES('5',250,'2026-12-26T21:06:51.350Z');
INSERT INTO "deliveries" VALUES('6',180,'2026-12-26T21:06:51.350Z');
INSERT INTO "deliveries" VALUES('7',75,'2026-12-26T21:06:51.350Z');
INSERT INTO "deliveries" VALUES('8',1000,'2026-12-26T21:06:51.350Z');
INSERT INTO "deliveries" VALUES('9',150,'2026-12-26T21:06:51.350Z');
INSERT INTO "deliveries" VALUES('10',90,'2026-12-26T21:06:51.350Z');
INSERT INTO "deliveries" VALUES('11',40,'2026-12-26T21:06:51.350Z');
INSERT INTO "deliveries" VALUES('12',400,'2026-12-26T21:06:51.350Z');
INSERT INTO "deliveries" VALUES('77',5,'2026-12-26T21:06:51.777Z');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2b42d-8515-7001-a0e9-a1640cc6f386','done','Remaining stock: 48',1798319211842);
INSERT INTO "event_receipts" VALUES('01a2b42d-8604-7001-b62c-f3fb145798e7','done','Remaining stock: 497',1798319212050);
INSERT INTO "event_receipts" VALUES('01a2b42d-86e8-7001-b4a9-bfa6348fa50e','rejected','Out of stock: 41 ordered, 40 left',1798319212290);
INSERT INTO "event_receipts" VALUES('01a2b42d-8cb1-7001-8911-77ae81f949a8','done','Remaining stock: 296',1798319214217);
INSERT INTO "event_receipts" VALUES('01a2b42d-8cc0-7001-aed1-7383a0e81faf','rejected','Out of stock: 76 ordered, 75 left',1798319214217);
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
);
INSERT INTO "reservations" VALUES('01a2b42d-8515-7000-ac2e-3c9437525caa','reserved','Remaining stock: 48','[["1",2,199998]]');
INSERT INTO "reservations" VALUES('01a2b42d-8604-7000-a6bb-eb503d9cbdc6','reserved','Remaining stock: 497','[["2",3,5970]]');
INSERT INTO "reservations" VALUES('01a2b42d-86e8-7000-97fb-eef6e49b5bac','rejected','Out of stock: 41 ordered, 40 left','[]');
INSERT INTO "reservations" VALUES('01a2b42d-8cb1-7000-b127-76cbdda06498','reserved','Remaining stock: 296','[["3",4,18000]]');
INSERT INTO "reservations" VALUES('01a2b42d-8cc0-7000-8735-8c993e7fa032','rejected','Out of stock: 76 ordered, 75 left','[]');
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('durable-outcomes-1','2026-12-26T21:06:51.281Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-26T21:06:51.221Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-26T21:06:51.222Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-26T21:06:51.222Z');
INSERT INTO "schema_migrations" VALUES('inventory-1','2026-12-26T21:06:51.275Z');
INSERT INTO "schema_migrations" VALUES('inventory-2','2026-12-26T21:06:51.276Z');
INSERT INTO "schema_migrations" VALUES('inventory-3','2026-12-26T21:06:51.276Z');
INSERT INTO "schema_migrations" VALUES('inventory-4','2026-12-26T21:06:51.281Z');
INSERT INTO "schema_migrations" VALUES('inventory-5','2026-12-26T21:06:51.302Z');
INSERT INTO "schema_migrations" VALUES('inventory-retention-1','2026-12-26T21:06:51.302Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-26T21:06:51.224Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-26T21:06:51.224Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-26T21:06:51.223Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-26T21:06:51.223Z');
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
CREATE INDEX deliveries_sku ON deliveries (sku);
COMMIT;
