BEGIN TRANSACTION;
CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO "database_id" VALUES(1,'01a2f23c-f838-7000-ada2-836063a4d808');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2f23c-fd95-7001-bdf4-3c4aa6577999','done','Waiting for the payment until 2028-01-08T22:20:13.077Z',1799360413129);
INSERT INTO "event_receipts" VALUES('01a2f23c-fd95-7fff-bc98-2dd8eb661be8','done','Reserved',1799360413214);
INSERT INTO "event_receipts" VALUES('01a2f23c-fe8f-7001-bc4a-82b47a00bc2a','done','Waiting for the payment until 2028-01-08T22:20:13.327Z',1799360413342);
INSERT INTO "event_receipts" VALUES('01a2f23c-fe8f-7fff-8308-aa70a25e43ea','done','Reserved',1799360413402);
INSERT INTO "event_receipts" VALUES('01a2f23c-ff99-7000-b128-8a3cd9054262','done','Payment received',1799360413629);
INSERT INTO "event_receipts" VALUES('01a2f23c-ffad-7001-b77d-ef368d06ce79','done','Waiting for the payment until 2028-01-08T22:20:13.613Z',1799360413655);
INSERT INTO "event_receipts" VALUES('01a2f23c-ffad-7fff-aee1-e0da82ee72b5','done','Reserved',1799360413743);
INSERT INTO "event_receipts" VALUES('01a2f23d-00bc-7000-a72c-17a37d9b7994','done','Payment received',1799360413903);
INSERT INTO "event_receipts" VALUES('01a2f23d-00d4-7001-9eea-f620b349a6fc','done','Waiting for the payment until 2028-01-08T22:20:13.908Z',1799360413935);
INSERT INTO "event_receipts" VALUES('01a2f23d-00d4-7fff-895d-b8a3f3eaa743','done','Reserved',1799360414006);
INSERT INTO "event_receipts" VALUES('01a2f23d-01cf-7000-8550-04be4d07c8ca','done','Payment received',1799360414182);
INSERT INTO "event_receipts" VALUES('01a2f23d-01ea-7001-967d-9747fa5e0203','done','Waiting for the payment until 2028-01-08T22:20:14.186Z',1799360414212);
INSERT INTO "event_receipts" VALUES('01a2f23d-01ea-7fff-93b5-2f1454008824','done','Reserved',1799360414280);
INSERT INTO "event_receipts" VALUES('01a2f23d-02df-7000-91ab-c57fccc7b5fa','done','Payment received',1799360414454);
INSERT INTO "event_receipts" VALUES('01a2f23d-02ec-7001-9c4f-343859835bf4','done','Waiting for the payment until 2028-01-08T22:20:14.444Z',1799360414482);
INSERT INTO "event_receipts" VALUES('01a2f23d-02ec-7fff-ba1b-132d5d8d5231','done','Reserved',1799360414529);
INSERT INTO "event_receipts" VALUES('01a2f23d-03e2-7000-b042-ea707d0e7a93','done','Payment received',1799360414710);
INSERT INTO "event_receipts" VALUES('01a2f23d-03f3-7000-94a2-c19fbf692309','done','Refund received',1799360414733);
INSERT INTO "event_receipts" VALUES('01a2f23d-0408-7001-b13a-4c61f9dc3e4c','done','Waiting for the payment until 2028-01-08T22:20:14.728Z',1799360414771);
INSERT INTO "event_receipts" VALUES('01a2f23d-0408-7fff-8850-1e7b646dc3f7','done','Reserved',1799360414823);
INSERT INTO "event_receipts" VALUES('01a2f23d-0507-7000-acb3-bc12d401413a','done','Payment received',1799360414998);
INSERT INTO "event_receipts" VALUES('01a2f23d-0514-7000-a508-cf69d3236450','done','Refund received',1799360415021);
INSERT INTO "event_receipts" VALUES('01a2f23d-0529-7001-ab9e-befafd2443ef','done','Waiting for the payment until 2028-01-08T22:20:15.017Z',1799360415043);
INSERT INTO "event_receipts" VALUES('01a2f23d-0529-7fff-bf00-6b4206bfbd61','done','Reserved',1799360415115);
INSERT INTO "event_receipts" VALUES('01a2f23d-063d-7000-85ca-3fb02f91d8d4','done','Payment received',1799360415308);
INSERT INTO "event_receipts" VALUES('01a2f23d-065a-7001-91fe-306167489441','done','Waiting for the payment until 2028-01-08T22:20:15.322Z',1799360415345);
INSERT INTO "event_receipts" VALUES('01a2f23d-065a-7fff-b762-ea8a594ae2b5','done','Reserved',1799360415414);
INSERT INTO "event_receipts" VALUES('01a2f23d-075b-7000-b4d4-fa557a661932','done','Payment received',1799360415599);
INSERT INTO "event_receipts" VALUES('01a2f23d-076c-7001-bfab-ba6022054117','done','Waiting for the payment until 2028-01-08T22:20:15.596Z',1799360415613);
INSERT INTO "event_receipts" VALUES('01a2f23d-076c-7fff-be7a-af8498fe8635','done','Reserved',1799360415674);
INSERT INTO "event_receipts" VALUES('01a2f23d-0871-7000-a215-30353e04a313','done','Payment received',1799360415872);
INSERT INTO "event_receipts" VALUES('01a2f23d-0893-7000-b75c-118b18a7102c','done','Waiting for the payment until 2028-01-08T22:20:15.891Z',1799360415922);
INSERT INTO "event_receipts" VALUES('01a2f23d-0893-7fff-97e9-474f1ac982a6','done','Reserved',1799360415981);
INSERT INTO "event_receipts" VALUES('01a2f23d-0984-7000-bb9e-52b44e5347c9','done','Payment received',1799360416153);
INSERT INTO "event_receipts" VALUES('01a2f23d-0994-7001-bb0a-c9bb5bc4cc26','done','Waiting for the payment until 2028-01-08T22:20:16.148Z',1799360416174);
INSERT INTO "event_receipts" VALUES('01a2f23d-0994-7fff-aee2-c6725962534f','done','Reserved',1799360416225);
INSERT INTO "event_receipts" VALUES('01a2f23d-0a8f-7000-a047-987adc7522d3','done','Payment received',1799360416434);
INSERT INTO "event_receipts" VALUES('01a2f23d-0aa4-7001-b539-b7078c1c61ee','done','Waiting for the payment until 2028-01-08T22:20:16.420Z',1799360416454);
INSERT INTO "event_receipts" VALUES('01a2f23d-0aa4-7fff-be3b-998a2c0eff3e','done','Reserved',1799360416518);
INSERT INTO "event_receipts" VALUES('01a2f23d-0bae-7000-a7d0-7b2fad4b0c8b','done','Payment received',1799360416718);
INSERT INTO "event_receipts" VALUES('01a2f23d-0bc6-7001-8794-54a687e45914','done','Waiting for the payment until 2028-01-08T22:20:16.710Z',1799360416738);
INSERT INTO "event_receipts" VALUES('01a2f23d-0bc6-7fff-8441-5e6db50d50c7','done','Reserved',1799360416793);
INSERT INTO "event_receipts" VALUES('01a2f23d-0cc3-7000-9dd2-8c01df0ae56a','done','Payment received',1799360416981);
INSERT INTO "event_receipts" VALUES('01a2f23d-0cdb-7001-8d19-8c3dc5322813','done','Waiting for the payment until 2028-01-08T22:20:16.987Z',1799360417008);
INSERT INTO "event_receipts" VALUES('01a2f23d-0cdb-7fff-b5f4-eefe72eff9a9','done','Reserved',1799360417066);
INSERT INTO "event_receipts" VALUES('01a2f23d-0dc2-7000-af4e-05e754a99c1b','done','Payment received',1799360417237);
INSERT INTO "event_receipts" VALUES('01a2f23d-0de3-7001-9ce8-84e53d2e4926','done','Waiting for the payment until 2028-01-08T22:20:17.251Z',1799360417275);
INSERT INTO "event_receipts" VALUES('01a2f23d-0de3-7fff-ac69-7d56d5979904','done','Reserved',1799360417353);
INSERT INTO "event_receipts" VALUES('01a2f23d-0ee1-7000-b642-4be2787812d0','done','Payment received',1799360417522);
INSERT INTO "event_receipts" VALUES('01a2f23d-0ef6-7001-beb0-7df08431f32c','done','Waiting for the payment until 2028-01-08T22:20:17.526Z',1799360417540);
INSERT INTO "event_receipts" VALUES('01a2f23d-0ef6-7fff-9db7-4e731a966bf5','done','Reserved',1799360417615);
INSERT INTO "event_receipts" VALUES('01a2f23d-0ffa-7000-8a9f-8dcc4af8a000','done','Payment received',1799360417812);
INSERT INTO "event_receipts" VALUES('01a2f23d-1011-7000-be47-9dca5da4526f','done','Refund received',1799360417833);
INSERT INTO "event_receipts" VALUES('01a2f23d-1023-7001-9e3e-469de23a4a38','done','Waiting for the payment until 2028-01-08T22:20:17.827Z',1799360417863);
INSERT INTO "event_receipts" VALUES('01a2f23d-1023-7fff-83f9-82cd8a42d3c0','done','Reserved',1799360417926);
INSERT INTO "event_receipts" VALUES('01a2f23d-1129-7000-b5ff-943d0e27f200','done','Payment received',1799360418112);
INSERT INTO "event_receipts" VALUES('01a2f23d-113a-7000-a9ba-a55242216189','done','Refund received',1799360418131);
INSERT INTO "event_receipts" VALUES('01a2f23d-1143-7000-a26f-6ae0b86499aa','done','Waiting for the payment until 2028-01-08T22:20:18.115Z',1799360418131);
INSERT INTO "event_receipts" VALUES('01a2f23d-1143-7fff-bd1b-bd19c62e5606','done','Reserved',1799360418199);
INSERT INTO "event_receipts" VALUES('01a2f23d-13b1-7000-add8-8e37a2d66f98','done','Payment received',1799360419013);
INSERT INTO "event_receipts" VALUES('01a2f23d-14b6-7000-b694-db509cbf2c6b','done','Refund received',1799360419040);
INSERT INTO "event_receipts" VALUES('01a2f23d-14e4-7001-b10c-ea9efbdc112c','done','Waiting for the payment until 2028-01-08T22:20:19.044Z',1799360419084);
INSERT INTO "event_receipts" VALUES('01a2f23d-14e4-7fff-83b5-3b4ee4701f66','done','Reserved',1799360419145);
INSERT INTO "event_receipts" VALUES('01a2f23d-15e4-7000-b9ad-291199e362bf','done',NULL,1799360419336);
INSERT INTO "event_receipts" VALUES('01a2f23d-1601-7001-a191-b198add5062a','done','Waiting for the payment until 2028-01-08T22:20:19.329Z',1799360419374);
INSERT INTO "event_receipts" VALUES('01a2f23d-1601-7fff-83a4-8ebb0551de12','done','Reserved',1799360419458);
INSERT INTO "event_receipts" VALUES('01a2f23d-170b-7000-9c9a-58b5de600cfe','done','Payment received',1799360419625);
INSERT INTO "event_receipts" VALUES('01a2f23d-1747-7001-a9b7-1e050810f11d','done','Waiting for the payment until 2028-01-08T22:20:19.655Z',1799360419693);
INSERT INTO "event_receipts" VALUES('01a2f23d-1747-7d48-b0ed-94ddbcfe8b5b','done',NULL,1799360419768);
INSERT INTO "event_receipts" VALUES('01a2f23d-185c-7001-bee1-10b7e0005376','done','Waiting for the payment until 2028-01-08T22:20:19.932Z',1799360419969);
INSERT INTO "event_receipts" VALUES('01a2f23d-185c-7fff-b4f0-4e5bc0ac3e54','done','Reserved',1799360420088);
INSERT INTO "event_receipts" VALUES('01a2f23d-1975-7000-a2a9-c46f5dd20942','done','Payment received',1799360420234);
INSERT INTO "event_receipts" VALUES('01a2f23d-1997-7000-bc45-8db081f9585a','done',NULL,1799360420262);
INSERT INTO "event_receipts" VALUES('01a2f23d-19b1-7001-bd4f-8b80a329c4a2','done','Waiting for the payment until 2028-01-08T22:20:20.273Z',1799360420292);
INSERT INTO "event_receipts" VALUES('01a2f23d-19b1-7fff-89c5-b52f6c81019d','done','Reserved',1799360420369);
INSERT INTO "event_receipts" VALUES('01a2f23d-1aa9-7000-91f6-fd3846c91ee2','done','Payment received',1799360420532);
INSERT INTO "event_receipts" VALUES('01a2f23d-1ab7-7000-b496-c9a65413e2ea','done',NULL,1799360420563);
INSERT INTO "event_receipts" VALUES('01a2f23d-1ace-7001-99e1-9a7bcd74266a','done','Waiting for the payment until 2028-01-08T22:20:20.558Z',1799360420593);
INSERT INTO "event_receipts" VALUES('01a2f23d-1ace-7fff-a949-d0abbed2e156','done','Reserved',1799360420638);
INSERT INTO "event_receipts" VALUES('01a2f23d-1bd0-7000-94c6-fbcf36f6b785','done','Payment received',1799360420853);
INSERT INTO "event_receipts" VALUES('01a2f23d-1be6-7000-a7bc-dd8b88667359','done',NULL,1799360420887);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('fulfillment.booking',1799360411719);
INSERT INTO "event_subscriptions" VALUES('fulfillment.check',1799360411719);
INSERT INTO "event_subscriptions" VALUES('fulfillment.deadline',1799360411719);
INSERT INTO "event_subscriptions" VALUES('fulfillment.shipment',1799360411719);
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1799360411719);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799360411719);
INSERT INTO "event_subscriptions" VALUES('order.created',1799360411719);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1799360411719);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1799360411719);
INSERT INTO "event_subscriptions" VALUES('payment.completed',1799360411719);
INSERT INTO "event_subscriptions" VALUES('payment.refunded',1799360411719);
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
INSERT INTO "event_timers" VALUES('01aa4f14-8595-7dbd-af89-4b4d7106edc9','fulfillment.deadline','01a2f23c-fd95-7000-a617-31083dfaff22',1,'01a2f23c-fd95-7000-a617-31083dfaff22',NULL,'{"dueAt":"2028-01-08T22:20:13.077Z","orderID":"01a2f23c-fd95-7000-a617-31083dfaff22"}',1830982813077,1830982813077);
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
INSERT INTO "fulfillments" VALUES('01a2f23c-fd95-7000-a617-31083dfaff22',1,0,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23c-fe8f-7000-8465-8a1ed2e33d7f',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23c-ffad-7000-86a5-0de285e65ff5',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-00d4-7000-9b8a-eda8bb486f33',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-01ea-7000-b4da-dfd9d620b7ee',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-02ec-7000-a58e-c4a231a15e5c',1,1,0,NULL,0,'01a2f23d-03f3-7000-94a2-c19fbf692309');
INSERT INTO "fulfillments" VALUES('01a2f23d-0408-7000-b330-01d27851fd4d',1,1,0,NULL,0,'01a2f23d-0514-7000-a508-cf69d3236450');
INSERT INTO "fulfillments" VALUES('01a2f23d-0529-7000-9223-e09f72581ec9',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-065a-7000-ad57-4be60844b44b',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-076c-7000-8016-008d47fdde7c',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-0892-7000-9b43-a022c63206f2',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-0994-7000-9f68-e9827493a4b5',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-0aa4-7000-822b-d7b3f57953d5',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-0bc6-7000-9b2d-9bad2b48332e',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04',1,1,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-0ef6-7000-abff-68b1e9a7f30a',1,1,0,NULL,0,'01a2f23d-1011-7000-be47-9dca5da4526f');
INSERT INTO "fulfillments" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235',1,1,0,NULL,0,'01a2f23d-113a-7000-a9ba-a55242216189');
INSERT INTO "fulfillments" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05',1,1,0,NULL,0,'01a2f23d-14b6-7000-b694-db509cbf2c6b');
INSERT INTO "fulfillments" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d',1,0,0,'01a2f23d-15e4-7000-b9ad-291199e362bf',0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a',1,1,0,'01a2f23d-1721-7000-93aa-274875a822f4',0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-1747-7000-b905-abe97029c1af',0,0,0,'01a2f23d-1747-7d48-b0ed-94ddbcfe8b5b',0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-185c-7000-9917-9242b2207527',1,1,1,'01a2f23d-1997-7000-bc45-8db081f9585a',0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2',1,1,1,'01a2f23d-1ab7-7000-b496-c9a65413e2ea',0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085',1,1,1,'01a2f23d-1be6-7000-a7bc-dd8b88667359',0,NULL);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('fulfillment.booking',1799360421795);
INSERT INTO "handler_leases" VALUES('fulfillment.check',1799360421795);
INSERT INTO "handler_leases" VALUES('fulfillment.deadline',1799360421795);
INSERT INTO "handler_leases" VALUES('fulfillment.shipment',1799360421795);
INSERT INTO "handler_leases" VALUES('inventory.rejected',1799360421795);
INSERT INTO "handler_leases" VALUES('order.canceled',1799360421795);
INSERT INTO "handler_leases" VALUES('order.created',1799360421795);
INSERT INTO "handler_leases" VALUES('order.reserved',1799360421795);
INSERT INTO "handler_leases" VALUES('order.shipped',1799360421795);
INSERT INTO "handler_leases" VALUES('payment.completed',1799360421795);
INSERT INTO "handler_leases" VALUES('payment.refunded',1799360421795);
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
INSERT INTO "schema_migrations" VALUES('database-id-1','2027-01-07T22:20:11.672Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-07T22:20:11.659Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-07T22:20:11.662Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-07T22:20:11.662Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-1','2027-01-07T22:20:11.671Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-2','2027-01-07T22:20:11.671Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-3','2027-01-07T22:20:11.672Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-07T22:20:11.670Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-07T22:20:11.663Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:20:11.664Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:20:11.663Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-07T22:20:11.669Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:20:11.663Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-07T22:20:11.670Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-07T22:20:11.670Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-07T22:20:11.670Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-07T22:20:11.669Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-07T22:20:11.669Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.booking',1799360421795);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.check',1799360421795);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.deadline',1799360421795);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.shipment',1799360421795);
INSERT INTO "service_leases" VALUES('fulfillment','inventory.rejected',1799360421795);
INSERT INTO "service_leases" VALUES('fulfillment','order.canceled',1799360421795);
INSERT INTO "service_leases" VALUES('fulfillment','order.created',1799360421795);
INSERT INTO "service_leases" VALUES('fulfillment','order.reserved',1799360421795);
INSERT INTO "service_leases" VALUES('fulfillment','order.shipped',1799360421795);
INSERT INTO "service_leases" VALUES('fulfillment','payment.completed',1799360421795);
INSERT INTO "service_leases" VALUES('fulfillment','payment.refunded',1799360421795);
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
