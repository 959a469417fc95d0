BEGIN TRANSACTION;
CREATE TABLE added_stock (idempotency_key TEXT PRIMARY KEY, request TEXT NOT NULL) WITHOUT ROWID;
INSERT INTO "added_stock" VALUES('01a2e2b4-2d2a-7000-af5a-fb3bebfa1975','2 =100 ');
CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO "database_id" VALUES(1,'01a2e2b4-2ba4-7000-a694-6c8090b5ad9b');
CREATE TABLE deliveries (
    sku TEXT NOT NULL,
    quantity BIGINT NOT NULL,
    delivered_at TEXT NOT NULL
);
INSERT INTO "deliveries" VALUES('1',50,'2027-01-04T21:56:28.204Z');
INSERT INTO "deliveries" VALUES('2',500,'2027-01-04T21:56:28.204Z');
INSERT INTO "deliveries" VALUES('3',300,'2027-01-04T21:56:28.204Z');
INSERT INTO "deliveries" VALUES('4',120,'2027-01-04T21:56:28.204Z');
INSERT INTO "deliveries" VALUES('5',250,'2027-01-04T21:56:28.204Z');
INSERT INTO "deliveries" VALUES('6',180,'2027-01-04T21:56:28.204Z');
INSERT INTO "deliveries" VALUES('7',75,'2027-01-04T21:56:28.204Z');
INSERT INTO "deliveries" VALUES('8',1000,'2027-01-04T21:56:28.204Z');
INSERT INTO "deliveries" VALUES('9',150,'2027-01-04T21:56:28.204Z');
INSERT INTO "deliveries" VALUES('10',90,'2027-01-04T21:56:28.204Z');
INSERT INTO "deliveries" VALUES('11',40,'2027-01-04T21:56:28.204Z');
INSERT INTO "deliveries" VALUES('12',400,'2027-01-04T21:56:28.204Z');
INSERT INTO "deliveries" VALUES('2',-400,'2027-01-04T21:56:28.588Z');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2e2b4-2d31-7001-86d4-79f9fec9af61','done','Remaining stock: 99',1799099788605);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2e03-7001-beed-7e67cf1f6a79','done','Remaining stock: 98',1799099788807);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2ed9-7001-94aa-4056a21189fc','done','Remaining stock: 97',1799099789025);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2fad-7001-b460-91abf00058b4','done','Remaining stock: 96',1799099789236);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3085-7001-83e0-85088a6a2a58','done','Remaining stock: 95',1799099789450);
INSERT INTO "event_receipts" VALUES('01a2e2b4-315b-7001-bd88-a1205e4f744a','done','Remaining stock: 94',1799099789664);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3235-7001-9f14-5a68f0360f2f','done','Remaining stock: 93',1799099789882);
INSERT INTO "event_receipts" VALUES('01a2e2b4-330f-7001-861c-724475c0a8f8','done','Remaining stock: 92',1799099790100);
INSERT INTO "event_receipts" VALUES('01a2e2b4-33e6-7001-821a-8c3b6feeb1ab','done','Remaining stock: 91',1799099790317);
INSERT INTO "event_receipts" VALUES('01a2e2b4-34bb-7001-a753-26349c8bbe6f','done','Remaining stock: 90',1799099790530);
INSERT INTO "event_receipts" VALUES('01a2e2b4-358e-7001-8c66-00fdf2161741','done','Remaining stock: 89',1799099790739);
INSERT INTO "event_receipts" VALUES('01a2e2b4-365f-7001-8d8a-842d2df8d999','done','Remaining stock: 88',1799099790949);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3737-7001-8a2a-511e28a43d20','done','Remaining stock: 87',1799099791164);
INSERT INTO "event_receipts" VALUES('01a2e2b4-380e-7001-8465-2ea494c6f5c1','done','Remaining stock: 86',1799099791381);
INSERT INTO "event_receipts" VALUES('01a2e2b4-38e1-7001-bb8c-67d3b2658ed8','done','Remaining stock: 85',1799099791592);
INSERT INTO "event_receipts" VALUES('01a2e2b4-39b9-7001-9dd8-566bbeb4a424','done','Remaining stock: 84',1799099791807);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3a91-7001-8ce7-39976b58c168','done','Remaining stock: 83',1799099792024);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3b6d-7001-8d5e-d41ea2f750b8','done','Remaining stock: 82',1799099792243);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3c44-7001-a9d9-7c193aabdeb9','done','Remaining stock: 81',1799099792460);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3d1d-7001-bd37-0f7d522a1827','done','Remaining stock: 80',1799099792679);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3def-7000-9b2e-3476567133c1','done','Units returned to the stock: 1',1799099792884);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3df3-7001-92a8-036bd8c97324','done','Remaining stock: 80',1799099792891);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3ecd-7000-a2d3-a849b16f3fa4','done','Units returned to the stock: 1',1799099793108);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3ed4-7001-9aaf-a2f91af6e466','rejected','Out of stock: 2',1799099793117);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3faa-7001-91af-56b6af02a3c8','done','Remaining stock: 80',1799099793330);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4084-7000-b210-f8a5d412f3c0','done','No longer on hand',1799099793544);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4089-7001-9bef-3efe81b799fa','done','Remaining stock: 79',1799099793551);
INSERT INTO "event_receipts" VALUES('01a2e2b4-415c-7000-857f-eb1b0e60dd9a','done','No longer on hand',1799099793762);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4163-7001-a159-807f8564130b','done','Remaining stock: 78',1799099793767);
INSERT INTO "event_receipts" VALUES('01a2e2b4-423b-7000-9b1c-1526896e1b7f','done','No longer on hand',1799099793989);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799099788208);
INSERT INTO "event_subscriptions" VALUES('order.created',1799099788208);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1799099788208);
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
INSERT INTO "handler_leases" VALUES('order.canceled',1799099788216);
INSERT INTO "handler_leases" VALUES('order.created',1799099788216);
INSERT INTO "handler_leases" VALUES('order.shipped',1799099788216);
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
INSERT INTO "reservations" VALUES('01a2e2b4-2d31-7000-8b40-df1ce99925b1','reserved','Remaining stock: 99','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-2e03-7000-8053-843ad15de415','reserved','Remaining stock: 98','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-2ed9-7000-9daa-6363193e26c2','reserved','Remaining stock: 97','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-2fad-7000-8241-418278b31503','reserved','Remaining stock: 96','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-3085-7000-a262-d32a3926a222','reserved','Remaining stock: 95','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-315b-7000-84e0-14596b528c58','reserved','Remaining stock: 94','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-3235-7000-985a-e3c50ee47da8','reserved','Remaining stock: 93','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-330f-7000-825b-3a9c9adb7bf5','reserved','Remaining stock: 92','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-33e6-7000-94a3-e59c2055faeb','reserved','Remaining stock: 91','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-34bb-7000-9e60-d866fb89928d','reserved','Remaining stock: 90','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-358e-7000-ac2d-ae60c2a4114e','reserved','Remaining stock: 89','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-365f-7000-a307-b605ceaba862','reserved','Remaining stock: 88','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-3737-7000-ba01-ad8a5465a37b','reserved','Remaining stock: 87','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-380e-7000-84c8-0368901c9f6d','reserved','Remaining stock: 86','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-38e1-7000-9a88-c867e89c8ca1','reserved','Remaining stock: 85','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-39b9-7000-8164-e5b126e4d4a2','reserved','Remaining stock: 84','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-3a91-7000-a54e-7d71b61b558e','reserved','Remaining stock: 83','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-3b6d-7000-80e5-1d16fb320806','reserved','Remaining stock: 82','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-3c44-7000-840d-8f12cb7f5685','reserved','Remaining stock: 81','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','canceled','Canceled: no stock taken','[]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','canceled','Canceled: no stock taken','[]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4','rejected','Out of stock: 2','[]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','reserved','Remaining stock: 80','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','reserved','Remaining stock: 79','[["2",1,4900]]','[]');
INSERT INTO "reservations" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','reserved','Remaining stock: 78','[["2",1,4900]]','[]');
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('database-id-1','2027-01-04T21:56:28.182Z');
INSERT INTO "schema_migrations" VALUES('durable-outcomes-1','2027-01-04T21:56:28.181Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-04T21:56:28.179Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('inventory-1','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('inventory-2','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('inventory-3','2027-01-04T21:56:28.181Z');
INSERT INTO "schema_migrations" VALUES('inventory-4','2027-01-04T21:56:28.181Z');
INSERT INTO "schema_migrations" VALUES('inventory-5','2027-01-04T21:56:28.182Z');
INSERT INTO "schema_migrations" VALUES('inventory-6','2027-01-04T21:56:28.182Z');
INSERT INTO "schema_migrations" VALUES('inventory-retention-1','2027-01-04T21:56:28.182Z');
INSERT INTO "schema_migrations" VALUES('inventory-retention-2','2027-01-04T21:56:28.182Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-04T21:56:28.180Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('inventory','order.canceled',1799099788216);
INSERT INTO "service_leases" VALUES('inventory','order.created',1799099788216);
INSERT INTO "service_leases" VALUES('inventory','order.shipped',1799099788216);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
CREATE TABLE shipments (order_id TEXT NOT NULL PRIMARY KEY) WITHOUT ROWID;
INSERT INTO "shipments" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983');
INSERT INTO "shipments" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4');
INSERT INTO "shipments" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518');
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
