BEGIN TRANSACTION;
CREATE TABLE added_stock (idempotency_key TEXT PRIMARY KEY, request TEXT NOT NULL) WITHOUT ROWID;
INSERT INTO "added_stock" VALUES('01a2f23c-fd75-7000-ae8f-7116c59e19b1','2 =100 ');
CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO "database_id" VALUES(1,'01a2f23c-f8bd-7000-a262-0f67d47966a2');
CREATE TABLE deliveries (
    sku TEXT NOT NULL,
    quantity BIGINT NOT NULL,
    delivered_at TEXT NOT NULL
);
INSERT INTO "deliveries" VALUES('1',50,'2027-01-07T22:20:11.869Z');
INSERT INTO "deliveries" VALUES('2',500,'2027-01-07T22:20:11.869Z');
INSERT INTO "deliveries" VALUES('3',300,'2027-01-07T22:20:11.869Z');
INSERT INTO "deliveries" VALUES('4',120,'2027-01-07T22:20:11.869Z');
INSERT INTO "deliveries" VALUES('5',250,'2027-01-07T22:20:11.869Z');
INSERT INTO "deliveries" VALUES('6',180,'2027-01-07T22:20:11.869Z');
INSERT INTO "deliveries" VALUES('7',75,'2027-01-07T22:20:11.869Z');
INSERT INTO "deliveries" VALUES('8',1000,'2027-01-07T22:20:11.869Z');
INSERT INTO "deliveries" VALUES('9',150,'2027-01-07T22:20:11.869Z');
INSERT INTO "deliveries" VALUES('10',90,'2027-01-07T22:20:11.869Z');
INSERT INTO "deliveries" VALUES('11',40,'2027-01-07T22:20:11.869Z');
INSERT INTO "deliveries" VALUES('12',400,'2027-01-07T22:20:11.869Z');
INSERT INTO "deliveries" VALUES('2',-400,'2027-01-07T22:20:13.053Z');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2f23c-fd95-7001-bdf4-3c4aa6577999','done','Remaining stock: 99',1799360413119);
INSERT INTO "event_receipts" VALUES('01a2f23c-fe8f-7001-bc4a-82b47a00bc2a','done','Remaining stock: 98',1799360413346);
INSERT INTO "event_receipts" VALUES('01a2f23c-ffad-7001-b77d-ef368d06ce79','done','Remaining stock: 97',1799360413654);
INSERT INTO "event_receipts" VALUES('01a2f23d-00d4-7001-9eea-f620b349a6fc','done','Remaining stock: 96',1799360413938);
INSERT INTO "event_receipts" VALUES('01a2f23d-01ea-7001-967d-9747fa5e0203','done','Remaining stock: 95',1799360414217);
INSERT INTO "event_receipts" VALUES('01a2f23d-02ec-7001-9c4f-343859835bf4','done','Remaining stock: 94',1799360414480);
INSERT INTO "event_receipts" VALUES('01a2f23d-0408-7001-b13a-4c61f9dc3e4c','done','Remaining stock: 93',1799360414773);
INSERT INTO "event_receipts" VALUES('01a2f23d-0529-7001-ab9e-befafd2443ef','done','Remaining stock: 92',1799360415046);
INSERT INTO "event_receipts" VALUES('01a2f23d-065a-7001-91fe-306167489441','done','Remaining stock: 91',1799360415354);
INSERT INTO "event_receipts" VALUES('01a2f23d-076c-7001-bfab-ba6022054117','done','Remaining stock: 90',1799360415614);
INSERT INTO "event_receipts" VALUES('01a2f23d-0893-7000-b75c-118b18a7102c','done','Remaining stock: 89',1799360415925);
INSERT INTO "event_receipts" VALUES('01a2f23d-0994-7001-bb0a-c9bb5bc4cc26','done','Remaining stock: 88',1799360416176);
INSERT INTO "event_receipts" VALUES('01a2f23d-0aa4-7001-b539-b7078c1c61ee','done','Remaining stock: 87',1799360416455);
INSERT INTO "event_receipts" VALUES('01a2f23d-0bc6-7001-8794-54a687e45914','done','Remaining stock: 86',1799360416734);
INSERT INTO "event_receipts" VALUES('01a2f23d-0cdb-7001-8d19-8c3dc5322813','done','Remaining stock: 85',1799360417003);
INSERT INTO "event_receipts" VALUES('01a2f23d-0de3-7001-9ce8-84e53d2e4926','done','Remaining stock: 84',1799360417268);
INSERT INTO "event_receipts" VALUES('01a2f23d-0ef6-7001-beb0-7df08431f32c','done','Remaining stock: 83',1799360417539);
INSERT INTO "event_receipts" VALUES('01a2f23d-1023-7001-9e3e-469de23a4a38','done','Remaining stock: 82',1799360417865);
INSERT INTO "event_receipts" VALUES('01a2f23d-1143-7000-a26f-6ae0b86499aa','done','Remaining stock: 81',1799360418140);
INSERT INTO "event_receipts" VALUES('01a2f23d-14e4-7001-b10c-ea9efbdc112c','done','Remaining stock: 80',1799360419083);
INSERT INTO "event_receipts" VALUES('01a2f23d-15e4-7000-b9ad-291199e362bf','done','Units returned to the stock: 1',1799360419336);
INSERT INTO "event_receipts" VALUES('01a2f23d-1601-7001-a191-b198add5062a','done','Remaining stock: 80',1799360419375);
INSERT INTO "event_receipts" VALUES('01a2f23d-1721-7000-93aa-274875a822f4','done','Units returned to the stock: 1',1799360419660);
INSERT INTO "event_receipts" VALUES('01a2f23d-1747-7001-a9b7-1e050810f11d','rejected','Out of stock: 2',1799360419690);
INSERT INTO "event_receipts" VALUES('01a2f23d-185c-7001-bee1-10b7e0005376','done','Remaining stock: 80',1799360419974);
INSERT INTO "event_receipts" VALUES('01a2f23d-1997-7000-bc45-8db081f9585a','done','No longer on hand',1799360420264);
INSERT INTO "event_receipts" VALUES('01a2f23d-19b1-7001-bd4f-8b80a329c4a2','done','Remaining stock: 79',1799360420303);
INSERT INTO "event_receipts" VALUES('01a2f23d-1ab7-7000-b496-c9a65413e2ea','done','No longer on hand',1799360420564);
INSERT INTO "event_receipts" VALUES('01a2f23d-1ace-7001-99e1-9a7bcd74266a','done','Remaining stock: 78',1799360420598);
INSERT INTO "event_receipts" VALUES('01a2f23d-1be6-7000-a7bc-dd8b88667359','done','No longer on hand',1799360420889);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799360411900);
INSERT INTO "event_subscriptions" VALUES('order.created',1799360411900);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1799360411900);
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
INSERT INTO "handler_leases" VALUES('order.canceled',1799360421963);
INSERT INTO "handler_leases" VALUES('order.created',1799360421964);
INSERT INTO "handler_leases" VALUES('order.shipped',1799360421964);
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
INSERT INTO "reservations" VALUES('01a2f23c-fd95-7000-a617-31083dfaff22','reserved','Remaining stock: 99','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23c-fe8f-7000-8465-8a1ed2e33d7f','reserved','Remaining stock: 98','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23c-ffad-7000-86a5-0de285e65ff5','reserved','Remaining stock: 97','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-00d4-7000-9b8a-eda8bb486f33','reserved','Remaining stock: 96','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-01ea-7000-b4da-dfd9d620b7ee','reserved','Remaining stock: 95','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-02ec-7000-a58e-c4a231a15e5c','reserved','Remaining stock: 94','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-0408-7000-b330-01d27851fd4d','reserved','Remaining stock: 93','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-0529-7000-9223-e09f72581ec9','reserved','Remaining stock: 92','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-065a-7000-ad57-4be60844b44b','reserved','Remaining stock: 91','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-076c-7000-8016-008d47fdde7c','reserved','Remaining stock: 90','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-0892-7000-9b43-a022c63206f2','reserved','Remaining stock: 89','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-0994-7000-9f68-e9827493a4b5','reserved','Remaining stock: 88','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-0aa4-7000-822b-d7b3f57953d5','reserved','Remaining stock: 87','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-0bc6-7000-9b2d-9bad2b48332e','reserved','Remaining stock: 86','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df','reserved','Remaining stock: 85','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04','reserved','Remaining stock: 84','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-0ef6-7000-abff-68b1e9a7f30a','reserved','Remaining stock: 83','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235','reserved','Remaining stock: 82','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05','reserved','Remaining stock: 81','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','canceled','Canceled: no stock taken','[]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','canceled','Canceled: no stock taken','[]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-1747-7000-b905-abe97029c1af','rejected','Out of stock: 2','[]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-185c-7000-9917-9242b2207527','reserved','Remaining stock: 80','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','reserved','Remaining stock: 79','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','reserved','Remaining stock: 78','[["2",1,4900]]','[]');
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('database-id-1','2027-01-07T22:20:11.778Z');
INSERT INTO "schema_migrations" VALUES('durable-outcomes-1','2027-01-07T22:20:11.749Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-07T22:20:11.679Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-07T22:20:11.690Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-07T22:20:11.691Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-07T22:20:11.726Z');
INSERT INTO "schema_migrations" VALUES('inventory-1','2027-01-07T22:20:11.727Z');
INSERT INTO "schema_migrations" VALUES('inventory-2','2027-01-07T22:20:11.728Z');
INSERT INTO "schema_migrations" VALUES('inventory-3','2027-01-07T22:20:11.728Z');
INSERT INTO "schema_migrations" VALUES('inventory-4','2027-01-07T22:20:11.746Z');
INSERT INTO "schema_migrations" VALUES('inventory-5','2027-01-07T22:20:11.772Z');
INSERT INTO "schema_migrations" VALUES('inventory-6','2027-01-07T22:20:11.778Z');
INSERT INTO "schema_migrations" VALUES('inventory-retention-1','2027-01-07T22:20:11.772Z');
INSERT INTO "schema_migrations" VALUES('inventory-retention-2','2027-01-07T22:20:11.778Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-07T22:20:11.692Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:20:11.713Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:20:11.691Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-07T22:20:11.726Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:20:11.691Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-07T22:20:11.727Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-07T22:20:11.726Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-07T22:20:11.726Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-07T22:20:11.713Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-07T22:20:11.714Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('inventory','order.canceled',1799360421964);
INSERT INTO "service_leases" VALUES('inventory','order.created',1799360421964);
INSERT INTO "service_leases" VALUES('inventory','order.shipped',1799360421964);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
CREATE TABLE shipments (order_id TEXT NOT NULL PRIMARY KEY) WITHOUT ROWID;
INSERT INTO "shipments" VALUES('01a2f23d-185c-7000-9917-9242b2207527');
INSERT INTO "shipments" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2');
INSERT INTO "shipments" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085');
CREATE TABLE stock (
    sku TEXT PRIMARY KEY,
    name TEXT NOT NULL,
    stock BIGINT NOT NULL CHECK (stock >= 0)
) WITHOUT ROWID;
INSERT INTO "stock" VALUES('1','Laptop',50);
INSERT INTO "stock" VALUES('10','Desk Lamp',90);
INSERT INTO "stock" VALUES('11','Office Chair',40);
INSERT INTO "stock" VALUES('12','Café-au-Lait Mug',400);
INSERT INTO "stock" VALUES('2','Mouse',78);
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
