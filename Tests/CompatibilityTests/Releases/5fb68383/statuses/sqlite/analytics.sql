BEGIN TRANSACTION;
CREATE TABLE counted_orders (
    order_id TEXT NOT NULL PRIMARY KEY,
    category TEXT NOT NULL,
    created_ms BIGINT,
    currency TEXT,
    revenue BIGINT,
    products TEXT
);
INSERT INTO "counted_orders" VALUES('01a2e2b4-2d31-7000-8b40-df1ce99925b1','guest',1799099788593,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-2e03-7000-8053-843ad15de415','guest',1799099788803,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-2ed9-7000-9daa-6363193e26c2','guest',1799099789017,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-2fad-7000-8241-418278b31503','guest',1799099789229,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-3085-7000-a262-d32a3926a222','guest',1799099789445,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-315b-7000-84e0-14596b528c58','guest',1799099789659,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-3235-7000-985a-e3c50ee47da8','guest',1799099789877,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-330f-7000-825b-3a9c9adb7bf5','guest',1799099790095,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-33e6-7000-94a3-e59c2055faeb','guest',1799099790310,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-34bb-7000-9e60-d866fb89928d','guest',1799099790523,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-358e-7000-ac2d-ae60c2a4114e','guest',1799099790734,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-365f-7000-a307-b605ceaba862','guest',1799099790943,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-3737-7000-ba01-ad8a5465a37b','guest',1799099791159,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-380e-7000-84c8-0368901c9f6d','guest',1799099791374,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-38e1-7000-9a88-c867e89c8ca1','guest',1799099791585,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-39b9-7000-8164-e5b126e4d4a2','guest',1799099791801,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-3a91-7000-a54e-7d71b61b558e','guest',1799099792017,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-3b6d-7000-80e5-1d16fb320806','guest',1799099792237,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-3c44-7000-840d-8f12cb7f5685','guest',1799099792452,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','canceled',1799099792669,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','canceled',1799099792883,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4','rejected',1799099793108,'USD',4900,'[["2",4900,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','guest',1799099793322,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','guest',1799099793545,'USD',4900,'[["2",1,4900]]');
INSERT INTO "counted_orders" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','guest',1799099793763,'USD',4900,'[["2",1,4900]]');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2e2b4-2d31-7001-86d4-79f9fec9af61','done','Counted: a guest''s order',1799099788605);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2e03-7001-beed-7e67cf1f6a79','done','Counted: a guest''s order',1799099788809);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2ed9-7001-94aa-4056a21189fc','done','Counted: a guest''s order',1799099789025);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2fad-7001-b460-91abf00058b4','done','Counted: a guest''s order',1799099789234);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3085-7001-83e0-85088a6a2a58','done','Counted: a guest''s order',1799099789450);
INSERT INTO "event_receipts" VALUES('01a2e2b4-315b-7001-bd88-a1205e4f744a','done','Counted: a guest''s order',1799099789663);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3235-7001-9f14-5a68f0360f2f','done','Counted: a guest''s order',1799099789881);
INSERT INTO "event_receipts" VALUES('01a2e2b4-330f-7001-861c-724475c0a8f8','done','Counted: a guest''s order',1799099790100);
INSERT INTO "event_receipts" VALUES('01a2e2b4-33e6-7001-821a-8c3b6feeb1ab','done','Counted: a guest''s order',1799099790317);
INSERT INTO "event_receipts" VALUES('01a2e2b4-34bb-7001-a753-26349c8bbe6f','done','Counted: a guest''s order',1799099790529);
INSERT INTO "event_receipts" VALUES('01a2e2b4-358e-7001-8c66-00fdf2161741','done','Counted: a guest''s order',1799099790739);
INSERT INTO "event_receipts" VALUES('01a2e2b4-365f-7001-8d8a-842d2df8d999','done','Counted: a guest''s order',1799099790948);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3737-7001-8a2a-511e28a43d20','done','Counted: a guest''s order',1799099791166);
INSERT INTO "event_receipts" VALUES('01a2e2b4-380e-7001-8465-2ea494c6f5c1','done','Counted: a guest''s order',1799099791380);
INSERT INTO "event_receipts" VALUES('01a2e2b4-38e1-7001-bb8c-67d3b2658ed8','done','Counted: a guest''s order',1799099791593);
INSERT INTO "event_receipts" VALUES('01a2e2b4-39b9-7001-9dd8-566bbeb4a424','done','Counted: a guest''s order',1799099791808);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3a91-7001-8ce7-39976b58c168','done','Counted: a guest''s order',1799099792024);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3b6d-7001-8d5e-d41ea2f750b8','done','Counted: a guest''s order',1799099792244);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3c44-7001-a9d9-7c193aabdeb9','done','Counted: a guest''s order',1799099792460);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3d1d-7001-bd37-0f7d522a1827','done','Counted: a guest''s order',1799099792680);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3def-7000-9b2e-3476567133c1','done','Left out of the revenue: canceled',1799099792884);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3df3-7001-92a8-036bd8c97324','done','Counted: a guest''s order',1799099792892);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3ecd-7000-a2d3-a849b16f3fa4','done','Left out of the revenue: canceled',1799099793108);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3ed4-7001-9aaf-a2f91af6e466','done','Counted: a guest''s order',1799099793118);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3ed4-7279-8b91-2831c66bad6f','done','Left out of the revenue: rejected',1799099793137);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3faa-7001-91af-56b6af02a3c8','done','Counted: a guest''s order',1799099793329);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4089-7001-9bef-3efe81b799fa','done','Counted: a guest''s order',1799099793551);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4163-7001-a159-807f8564130b','done','Counted: a guest''s order',1799099793768);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1799099788199);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799099788199);
INSERT INTO "event_subscriptions" VALUES('order.created',1799099788199);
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
INSERT INTO "handler_leases" VALUES('inventory.rejected',1799099788208);
INSERT INTO "handler_leases" VALUES('order.canceled',1799099788208);
INSERT INTO "handler_leases" VALUES('order.created',1799099788208);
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
INSERT INTO "order_minutes" VALUES(29984996,'canceled','USD',2,2,9800);
INSERT INTO "order_minutes" VALUES(29984996,'guest','USD',22,22,107800);
INSERT INTO "order_minutes" VALUES(29984996,'rejected','USD',1,4900,4900);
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
INSERT INTO "product_minutes" VALUES(29984996,'2','USD',22,22,107800);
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
INSERT INTO "schema_migrations" VALUES('analytics-1','2027-01-04T21:56:28.173Z');
INSERT INTO "schema_migrations" VALUES('analytics-2','2027-01-04T21:56:28.174Z');
INSERT INTO "schema_migrations" VALUES('analytics-3','2027-01-04T21:56:28.174Z');
INSERT INTO "schema_migrations" VALUES('analytics-4','2027-01-04T21:56:28.178Z');
INSERT INTO "schema_migrations" VALUES('analytics-retention-1','2027-01-04T21:56:28.178Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-04T21:56:28.172Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-04T21:56:28.173Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-04T21:56:28.173Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-04T21:56:28.173Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-04T21:56:28.173Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-04T21:56:28.173Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-04T21:56:28.173Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-04T21:56:28.173Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-04T21:56:28.173Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-04T21:56:28.173Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-04T21:56:28.173Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-04T21:56:28.173Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-04T21:56:28.173Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-04T21:56:28.173Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('analytics','inventory.rejected',1799099788208);
INSERT INTO "service_leases" VALUES('analytics','order.canceled',1799099788208);
INSERT INTO "service_leases" VALUES('analytics','order.created',1799099788208);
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
