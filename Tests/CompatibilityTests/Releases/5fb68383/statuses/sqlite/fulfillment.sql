BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2e2b4-2d31-7001-86d4-79f9fec9af61','done','Waiting for the payment until 2028-01-05T21:56:28.593Z',1799099788603);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2d31-7fff-aec8-6232ed57aeb2','done','Reserved',1799099788633);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2e03-7001-beed-7e67cf1f6a79','done','Waiting for the payment until 2028-01-05T21:56:28.803Z',1799099788808);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2e03-7fff-9ff7-ad69182ac749','done','Reserved',1799099788834);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2ed7-7000-831b-1efa146f997e','done','Payment received',1799099789020);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2ed9-7001-94aa-4056a21189fc','done','Waiting for the payment until 2028-01-05T21:56:29.017Z',1799099789025);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2ed9-7fff-bccc-35eb6de006ac','done','Reserved',1799099789052);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2fab-7000-8c29-7356c0ca0bac','done','Payment received',1799099789231);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2fad-7001-b460-91abf00058b4','done','Waiting for the payment until 2028-01-05T21:56:29.229Z',1799099789235);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2fad-7fff-b4fb-11d60f0c2559','done','Reserved',1799099789262);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3081-7000-a48c-6d58afb20146','done','Payment received',1799099789446);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3085-7001-83e0-85088a6a2a58','done','Waiting for the payment until 2028-01-05T21:56:29.445Z',1799099789450);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3085-7fff-bc4c-5313f25334b8','done','Reserved',1799099789475);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3157-7000-9a0a-fda6f46e2eda','done','Payment received',1799099789659);
INSERT INTO "event_receipts" VALUES('01a2e2b4-315b-7001-bd88-a1205e4f744a','done','Waiting for the payment until 2028-01-05T21:56:29.659Z',1799099789664);
INSERT INTO "event_receipts" VALUES('01a2e2b4-315b-7fff-ac53-9f3fdfa5b67c','done','Reserved',1799099789689);
INSERT INTO "event_receipts" VALUES('01a2e2b4-322d-7000-900d-c5edaebd1a19','done','Payment received',1799099789873);
INSERT INTO "event_receipts" VALUES('01a2e2b4-322f-7000-9c11-50917d63d3f8','done','Refund received',1799099789877);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3235-7001-9f14-5a68f0360f2f','done','Waiting for the payment until 2028-01-05T21:56:29.877Z',1799099789883);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3235-7fff-ab2b-63294e0ce93c','done','Reserved',1799099789906);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3307-7000-b287-6ed4811f1cca','done','Payment received',1799099790092);
INSERT INTO "event_receipts" VALUES('01a2e2b4-330a-7000-ace7-90680b3d440e','done','Refund received',1799099790096);
INSERT INTO "event_receipts" VALUES('01a2e2b4-330f-7001-861c-724475c0a8f8','done','Waiting for the payment until 2028-01-05T21:56:30.095Z',1799099790101);
INSERT INTO "event_receipts" VALUES('01a2e2b4-330f-7fff-835c-a623705a171e','done','Reserved',1799099790126);
INSERT INTO "event_receipts" VALUES('01a2e2b4-33e4-7000-b337-c7b3abc4aaf9','done','Payment received',1799099790311);
INSERT INTO "event_receipts" VALUES('01a2e2b4-33e6-7001-821a-8c3b6feeb1ab','done','Waiting for the payment until 2028-01-05T21:56:30.310Z',1799099790316);
INSERT INTO "event_receipts" VALUES('01a2e2b4-33e6-7fff-b0bb-28ac68ff0706','done','Reserved',1799099790343);
INSERT INTO "event_receipts" VALUES('01a2e2b4-34b9-7000-98e4-f3190be087ec','done','Payment received',1799099790524);
INSERT INTO "event_receipts" VALUES('01a2e2b4-34bb-7001-a753-26349c8bbe6f','done','Waiting for the payment until 2028-01-05T21:56:30.523Z',1799099790529);
INSERT INTO "event_receipts" VALUES('01a2e2b4-34bb-7fff-8ed7-5b8739278732','done','Reserved',1799099790556);
INSERT INTO "event_receipts" VALUES('01a2e2b4-358c-7000-9d85-1065714dee05','done','Payment received',1799099790736);
INSERT INTO "event_receipts" VALUES('01a2e2b4-358e-7001-8c66-00fdf2161741','done','Waiting for the payment until 2028-01-05T21:56:30.734Z',1799099790739);
INSERT INTO "event_receipts" VALUES('01a2e2b4-358e-7fff-a09f-c93def12e756','done','Reserved',1799099790764);
INSERT INTO "event_receipts" VALUES('01a2e2b4-365d-7000-ab06-d4ba2e8fb747','done','Payment received',1799099790945);
INSERT INTO "event_receipts" VALUES('01a2e2b4-365f-7001-8d8a-842d2df8d999','done','Waiting for the payment until 2028-01-05T21:56:30.943Z',1799099790948);
INSERT INTO "event_receipts" VALUES('01a2e2b4-365f-7fff-9c7b-b1ba1bc165ec','done','Reserved',1799099790974);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3734-7000-81d7-bc2fe7ce4376','done','Payment received',1799099791161);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3737-7001-8a2a-511e28a43d20','done','Waiting for the payment until 2028-01-05T21:56:31.159Z',1799099791163);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3737-7fff-88f0-8ccc2f927ac7','done','Reserved',1799099791189);
INSERT INTO "event_receipts" VALUES('01a2e2b4-380a-7000-8a41-c2973ca4f624','done','Payment received',1799099791375);
INSERT INTO "event_receipts" VALUES('01a2e2b4-380e-7001-8465-2ea494c6f5c1','done','Waiting for the payment until 2028-01-05T21:56:31.374Z',1799099791381);
INSERT INTO "event_receipts" VALUES('01a2e2b4-380e-7fff-a17e-1e75d635c7ff','done','Reserved',1799099791408);
INSERT INTO "event_receipts" VALUES('01a2e2b4-38df-7000-bdce-ea31fbd6f34b','done','Payment received',1799099791587);
INSERT INTO "event_receipts" VALUES('01a2e2b4-38e1-7001-bb8c-67d3b2658ed8','done','Waiting for the payment until 2028-01-05T21:56:31.585Z',1799099791592);
INSERT INTO "event_receipts" VALUES('01a2e2b4-38e1-7fff-82a8-37231a544d6e','done','Reserved',1799099791617);
INSERT INTO "event_receipts" VALUES('01a2e2b4-39b6-7000-807e-9e5bf2228ffc','done','Payment received',1799099791803);
INSERT INTO "event_receipts" VALUES('01a2e2b4-39b9-7001-9dd8-566bbeb4a424','done','Waiting for the payment until 2028-01-05T21:56:31.801Z',1799099791806);
INSERT INTO "event_receipts" VALUES('01a2e2b4-39b9-7fff-af2d-f15296dd3034','done','Reserved',1799099791833);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3a8d-7000-b448-0a4510abd026','done','Payment received',1799099792017);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3a91-7001-8ce7-39976b58c168','done','Waiting for the payment until 2028-01-05T21:56:32.017Z',1799099792024);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3a91-7fff-994e-b5ee7ba4b345','done','Reserved',1799099792051);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3b66-7000-9e03-e777d18783b4','done','Payment received',1799099792235);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3b69-7000-891e-e44a3db54ce9','done','Refund received',1799099792239);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3b6d-7001-8d5e-d41ea2f750b8','done','Waiting for the payment until 2028-01-05T21:56:32.237Z',1799099792242);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3b6d-7fff-8059-da85c391b6e0','done','Reserved',1799099792270);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3c3f-7000-8c1f-8f05f294e61c','done','Payment received',1799099792453);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3c41-7000-8af4-d8b19759a6ee','done','Refund received',1799099792456);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3c44-7001-a9d9-7c193aabdeb9','done','Waiting for the payment until 2028-01-05T21:56:32.452Z',1799099792460);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3c44-7fff-936d-e5b16a6038ce','done','Reserved',1799099792485);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3d16-7000-b476-4c91333750c1','done','Payment received',1799099792668);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3d19-7000-bd7b-cd250a7287b1','done','Refund received',1799099792677);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3d1d-7001-bd37-0f7d522a1827','done','Waiting for the payment until 2028-01-05T21:56:32.669Z',1799099792680);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3d1d-7fff-88e7-5ecf2416373d','done','Reserved',1799099792710);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3def-7000-9b2e-3476567133c1','done',NULL,1799099792885);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3df3-7001-92a8-036bd8c97324','done','Waiting for the payment until 2028-01-05T21:56:32.883Z',1799099792890);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3df3-7fff-9ebf-d525f944e9b5','done','Reserved',1799099792911);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3eca-7000-92eb-a6ee355390b9','done','Payment received',1799099793103);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3ed4-7001-9aaf-a2f91af6e466','done','Waiting for the payment until 2028-01-05T21:56:33.108Z',1799099793118);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3ed4-7279-8b91-2831c66bad6f','done',NULL,1799099793136);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3faa-7001-91af-56b6af02a3c8','done','Waiting for the payment until 2028-01-05T21:56:33.322Z',1799099793329);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3faa-7fff-afda-7f613f1f9f83','done','Reserved',1799099793355);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4080-7000-a091-15c14f2b6758','done','Payment received',1799099793540);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4084-7000-b210-f8a5d412f3c0','done',NULL,1799099793545);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4089-7001-9bef-3efe81b799fa','done','Waiting for the payment until 2028-01-05T21:56:33.545Z',1799099793550);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4089-7fff-9f0f-9ff94f7bbf2d','done','Reserved',1799099793571);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4159-7000-93d8-4c13cd413646','done','Payment received',1799099793757);
INSERT INTO "event_receipts" VALUES('01a2e2b4-415c-7000-857f-eb1b0e60dd9a','done',NULL,1799099793762);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4163-7001-a159-807f8564130b','done','Waiting for the payment until 2028-01-05T21:56:33.763Z',1799099793768);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4163-7fff-9c0c-a7e348a55d70','done','Reserved',1799099793788);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4237-7000-9629-89c95bb9e756','done','Payment received',1799099793980);
INSERT INTO "event_receipts" VALUES('01a2e2b4-423b-7000-9b1c-1526896e1b7f','done',NULL,1799099793987);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('fulfillment.booking',1799099788177);
INSERT INTO "event_subscriptions" VALUES('fulfillment.check',1799099788177);
INSERT INTO "event_subscriptions" VALUES('fulfillment.deadline',1799099788177);
INSERT INTO "event_subscriptions" VALUES('fulfillment.shipment',1799099788177);
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1799099788177);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799099788177);
INSERT INTO "event_subscriptions" VALUES('order.created',1799099788177);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1799099788177);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1799099788177);
INSERT INTO "event_subscriptions" VALUES('payment.completed',1799099788177);
INSERT INTO "event_subscriptions" VALUES('payment.refunded',1799099788177);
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
INSERT INTO "event_timers" VALUES('01aa3f8b-b531-7cab-b6bc-187023b8afab','fulfillment.deadline','01a2e2b4-2d31-7000-8b40-df1ce99925b1',1,'01a2e2b4-2d31-7000-8b40-df1ce99925b1',NULL,'{"dueAt":"2028-01-05T21:56:28.593Z","orderID":"01a2e2b4-2d31-7000-8b40-df1ce99925b1"}',1830722188593,1830722188593);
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
CREATE TABLE fulfillments (order_id TEXT PRIMARY KEY, is_reserved BIGINT NOT NULL DEFAULT 0,
    is_paid BIGINT NOT NULL DEFAULT 0, is_shipped BIGINT NOT NULL DEFAULT 0, ended_by TEXT, has_booking BIGINT NOT NULL DEFAULT 0, last_refund TEXT);
INSERT INTO "fulfillments" VALUES('01a2e2b4-2d31-7000-8b40-df1ce99925b1',1,0,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-2e03-7000-8053-843ad15de415',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-2ed9-7000-9daa-6363193e26c2',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-2fad-7000-8241-418278b31503',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-3085-7000-a262-d32a3926a222',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-315b-7000-84e0-14596b528c58',1,1,0,NULL,0,'01a2e2b4-322f-7000-9c11-50917d63d3f8');
INSERT INTO "fulfillments" VALUES('01a2e2b4-3235-7000-985a-e3c50ee47da8',1,1,0,NULL,0,'01a2e2b4-330a-7000-ace7-90680b3d440e');
INSERT INTO "fulfillments" VALUES('01a2e2b4-330f-7000-825b-3a9c9adb7bf5',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-33e6-7000-94a3-e59c2055faeb',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-34bb-7000-9e60-d866fb89928d',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-358e-7000-ac2d-ae60c2a4114e',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-365f-7000-a307-b605ceaba862',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-3737-7000-ba01-ad8a5465a37b',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-380e-7000-84c8-0368901c9f6d',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-38e1-7000-9a88-c867e89c8ca1',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-39b9-7000-8164-e5b126e4d4a2',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-3a91-7000-a54e-7d71b61b558e',1,1,0,NULL,0,'01a2e2b4-3b69-7000-891e-e44a3db54ce9');
INSERT INTO "fulfillments" VALUES('01a2e2b4-3b6d-7000-80e5-1d16fb320806',1,1,0,NULL,0,'01a2e2b4-3c41-7000-8af4-d8b19759a6ee');
INSERT INTO "fulfillments" VALUES('01a2e2b4-3c44-7000-840d-8f12cb7f5685',1,1,0,NULL,0,'01a2e2b4-3d19-7000-bd7b-cd250a7287b1');
INSERT INTO "fulfillments" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6',1,0,0,'01a2e2b4-3def-7000-9b2e-3476567133c1',0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf',1,1,0,'01a2e2b4-3ecd-7000-a2d3-a849b16f3fa4',0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4',0,0,0,'01a2e2b4-3ed4-7279-8b91-2831c66bad6f',0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983',1,1,1,'01a2e2b4-4084-7000-b210-f8a5d412f3c0',0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4',1,1,1,'01a2e2b4-415c-7000-857f-eb1b0e60dd9a',0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518',1,1,1,'01a2e2b4-423b-7000-9b1c-1526896e1b7f',0,NULL);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('fulfillment.booking',1799099788186);
INSERT INTO "handler_leases" VALUES('fulfillment.check',1799099788186);
INSERT INTO "handler_leases" VALUES('fulfillment.deadline',1799099788186);
INSERT INTO "handler_leases" VALUES('fulfillment.shipment',1799099788186);
INSERT INTO "handler_leases" VALUES('inventory.rejected',1799099788186);
INSERT INTO "handler_leases" VALUES('order.canceled',1799099788186);
INSERT INTO "handler_leases" VALUES('order.created',1799099788186);
INSERT INTO "handler_leases" VALUES('order.reserved',1799099788186);
INSERT INTO "handler_leases" VALUES('order.shipped',1799099788186);
INSERT INTO "handler_leases" VALUES('payment.completed',1799099788186);
INSERT INTO "handler_leases" VALUES('payment.refunded',1799099788186);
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
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-04T21:56:28.167Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-04T21:56:28.167Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-04T21:56:28.167Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-1','2027-01-04T21:56:28.168Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-2','2027-01-04T21:56:28.168Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-3','2027-01-04T21:56:28.169Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-04T21:56:28.168Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-04T21:56:28.168Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-04T21:56:28.168Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-04T21:56:28.167Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-04T21:56:28.168Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-04T21:56:28.167Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-04T21:56:28.168Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-04T21:56:28.168Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-04T21:56:28.168Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-04T21:56:28.168Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-04T21:56:28.168Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.booking',1799099788186);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.check',1799099788186);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.deadline',1799099788186);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.shipment',1799099788186);
INSERT INTO "service_leases" VALUES('fulfillment','inventory.rejected',1799099788186);
INSERT INTO "service_leases" VALUES('fulfillment','order.canceled',1799099788186);
INSERT INTO "service_leases" VALUES('fulfillment','order.created',1799099788186);
INSERT INTO "service_leases" VALUES('fulfillment','order.reserved',1799099788186);
INSERT INTO "service_leases" VALUES('fulfillment','order.shipped',1799099788186);
INSERT INTO "service_leases" VALUES('fulfillment','payment.completed',1799099788186);
INSERT INTO "service_leases" VALUES('fulfillment','payment.refunded',1799099788186);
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
