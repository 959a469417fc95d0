BEGIN TRANSACTION;
CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO "database_id" VALUES(1,'01a2f23c-f7fa-7000-902d-8d8f252474c3');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2f23c-fd95-7001-bdf4-3c4aa6577999','done','Email written to the maildir',1799360413188);
INSERT INTO "event_receipts" VALUES('01a2f23c-fd95-7fff-bc98-2dd8eb661be8','done','No message: the confirmation follows order.created',1799360413211);
INSERT INTO "event_receipts" VALUES('01a2f23c-fe8f-7001-bc4a-82b47a00bc2a','done','Email written to the maildir',1799360413359);
INSERT INTO "event_receipts" VALUES('01a2f23c-fe8f-7fff-8308-aa70a25e43ea','done','No message: the confirmation follows order.created',1799360413406);
INSERT INTO "event_receipts" VALUES('01a2f23c-ffad-7001-b77d-ef368d06ce79','done','Email written to the maildir',1799360413693);
INSERT INTO "event_receipts" VALUES('01a2f23c-ffad-7fff-aee1-e0da82ee72b5','done','No message: the confirmation follows order.created',1799360413744);
INSERT INTO "event_receipts" VALUES('01a2f23d-00d4-7001-9eea-f620b349a6fc','done','Email written to the maildir',1799360413963);
INSERT INTO "event_receipts" VALUES('01a2f23d-00d4-7fff-895d-b8a3f3eaa743','done','No message: the confirmation follows order.created',1799360414009);
INSERT INTO "event_receipts" VALUES('01a2f23d-01ea-7001-967d-9747fa5e0203','done','Email written to the maildir',1799360414239);
INSERT INTO "event_receipts" VALUES('01a2f23d-01ea-7fff-93b5-2f1454008824','done','No message: the confirmation follows order.created',1799360414281);
INSERT INTO "event_receipts" VALUES('01a2f23d-02ec-7001-9c4f-343859835bf4','done','Email written to the maildir',1799360414517);
INSERT INTO "event_receipts" VALUES('01a2f23d-02ec-7fff-ba1b-132d5d8d5231','done','No message: the confirmation follows order.created',1799360414533);
INSERT INTO "event_receipts" VALUES('01a2f23d-0408-7001-b13a-4c61f9dc3e4c','done','Email written to the maildir',1799360414796);
INSERT INTO "event_receipts" VALUES('01a2f23d-0408-7fff-8850-1e7b646dc3f7','done','No message: the confirmation follows order.created',1799360414825);
INSERT INTO "event_receipts" VALUES('01a2f23d-0529-7001-ab9e-befafd2443ef','done','Email written to the maildir',1799360415080);
INSERT INTO "event_receipts" VALUES('01a2f23d-0529-7fff-bf00-6b4206bfbd61','done','No message: the confirmation follows order.created',1799360415118);
INSERT INTO "event_receipts" VALUES('01a2f23d-065a-7001-91fe-306167489441','done','Email written to the maildir',1799360415377);
INSERT INTO "event_receipts" VALUES('01a2f23d-065a-7fff-b762-ea8a594ae2b5','done','No message: the confirmation follows order.created',1799360415411);
INSERT INTO "event_receipts" VALUES('01a2f23d-076c-7001-bfab-ba6022054117','done','Email written to the maildir',1799360415642);
INSERT INTO "event_receipts" VALUES('01a2f23d-076c-7fff-be7a-af8498fe8635','done','No message: the confirmation follows order.created',1799360415673);
INSERT INTO "event_receipts" VALUES('01a2f23d-0893-7000-b75c-118b18a7102c','done','Email written to the maildir',1799360415953);
INSERT INTO "event_receipts" VALUES('01a2f23d-0893-7fff-97e9-474f1ac982a6','done','No message: the confirmation follows order.created',1799360415983);
INSERT INTO "event_receipts" VALUES('01a2f23d-0994-7001-bb0a-c9bb5bc4cc26','done','Email written to the maildir',1799360416189);
INSERT INTO "event_receipts" VALUES('01a2f23d-0994-7fff-aee2-c6725962534f','done','No message: the confirmation follows order.created',1799360416222);
INSERT INTO "event_receipts" VALUES('01a2f23d-0aa4-7001-b539-b7078c1c61ee','done','Email written to the maildir',1799360416479);
INSERT INTO "event_receipts" VALUES('01a2f23d-0aa4-7fff-be3b-998a2c0eff3e','done','No message: the confirmation follows order.created',1799360416519);
INSERT INTO "event_receipts" VALUES('01a2f23d-0bc6-7001-8794-54a687e45914','done','Email written to the maildir',1799360416751);
INSERT INTO "event_receipts" VALUES('01a2f23d-0bc6-7fff-8441-5e6db50d50c7','done','No message: the confirmation follows order.created',1799360416790);
INSERT INTO "event_receipts" VALUES('01a2f23d-0cdb-7001-8d19-8c3dc5322813','done','Email written to the maildir',1799360417030);
INSERT INTO "event_receipts" VALUES('01a2f23d-0cdb-7fff-b5f4-eefe72eff9a9','done','No message: the confirmation follows order.created',1799360417068);
INSERT INTO "event_receipts" VALUES('01a2f23d-0de3-7001-9ce8-84e53d2e4926','done','Email written to the maildir',1799360417284);
INSERT INTO "event_receipts" VALUES('01a2f23d-0de3-7fff-ac69-7d56d5979904','done','No message: the confirmation follows order.created',1799360417354);
INSERT INTO "event_receipts" VALUES('01a2f23d-0ef6-7001-beb0-7df08431f32c','done','Email written to the maildir',1799360417563);
INSERT INTO "event_receipts" VALUES('01a2f23d-0ef6-7fff-9db7-4e731a966bf5','done','No message: the confirmation follows order.created',1799360417621);
INSERT INTO "event_receipts" VALUES('01a2f23d-1023-7001-9e3e-469de23a4a38','done','Email written to the maildir',1799360417892);
INSERT INTO "event_receipts" VALUES('01a2f23d-1023-7fff-83f9-82cd8a42d3c0','done','No message: the confirmation follows order.created',1799360417927);
INSERT INTO "event_receipts" VALUES('01a2f23d-1143-7000-a26f-6ae0b86499aa','done','Email written to the maildir',1799360418157);
INSERT INTO "event_receipts" VALUES('01a2f23d-1143-7fff-bd1b-bd19c62e5606','done','No message: the confirmation follows order.created',1799360418199);
INSERT INTO "event_receipts" VALUES('01a2f23d-14e4-7001-b10c-ea9efbdc112c','done','Email written to the maildir',1799360419126);
INSERT INTO "event_receipts" VALUES('01a2f23d-14e4-7fff-83b5-3b4ee4701f66','done','No message: the confirmation follows order.created',1799360419144);
INSERT INTO "event_receipts" VALUES('01a2f23d-15e4-7000-b9ad-291199e362bf','done','Email written to the maildir',1799360419384);
INSERT INTO "event_receipts" VALUES('01a2f23d-1601-7001-a191-b198add5062a','done','Email written to the maildir',1799360419412);
INSERT INTO "event_receipts" VALUES('01a2f23d-1601-7fff-83a4-8ebb0551de12','done','No message: the confirmation follows order.created',1799360419459);
INSERT INTO "event_receipts" VALUES('01a2f23d-1721-7000-93aa-274875a822f4','done','Email written to the maildir',1799360419685);
INSERT INTO "event_receipts" VALUES('01a2f23d-1747-7001-a9b7-1e050810f11d','done','Email written to the maildir',1799360419746);
INSERT INTO "event_receipts" VALUES('01a2f23d-1747-7d48-b0ed-94ddbcfe8b5b','done','Email written to the maildir',1799360419793);
INSERT INTO "event_receipts" VALUES('01a2f23d-185c-7001-bee1-10b7e0005376','done','Email written to the maildir',1799360420021);
INSERT INTO "event_receipts" VALUES('01a2f23d-185c-7fff-b4f0-4e5bc0ac3e54','done','No message: the confirmation follows order.created',1799360420093);
INSERT INTO "event_receipts" VALUES('01a2f23d-1997-7000-bc45-8db081f9585a','done','Email written to the maildir',1799360420312);
INSERT INTO "event_receipts" VALUES('01a2f23d-19b1-7001-bd4f-8b80a329c4a2','done','Email written to the maildir',1799360420330);
INSERT INTO "event_receipts" VALUES('01a2f23d-19b1-7fff-89c5-b52f6c81019d','done','No message: the confirmation follows order.created',1799360420367);
INSERT INTO "event_receipts" VALUES('01a2f23d-1ab7-7000-b496-c9a65413e2ea','done','Email written to the maildir',1799360420583);
INSERT INTO "event_receipts" VALUES('01a2f23d-1ace-7001-99e1-9a7bcd74266a','done','Email written to the maildir',1799360420618);
INSERT INTO "event_receipts" VALUES('01a2f23d-1ace-7fff-a949-d0abbed2e156','done','No message: the confirmation follows order.created',1799360420642);
INSERT INTO "event_receipts" VALUES('01a2f23d-1be6-7000-a7bc-dd8b88667359','done','Email written to the maildir',1799360420924);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1799360412044);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799360412044);
INSERT INTO "event_subscriptions" VALUES('order.created',1799360412044);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1799360412044);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1799360412044);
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
INSERT INTO "handler_leases" VALUES('inventory.rejected',1799360422099);
INSERT INTO "handler_leases" VALUES('order.canceled',1799360422099);
INSERT INTO "handler_leases" VALUES('order.created',1799360422099);
INSERT INTO "handler_leases" VALUES('order.reserved',1799360422099);
INSERT INTO "handler_leases" VALUES('order.shipped',1799360422099);
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
CREATE TABLE notification_acceptances (transport TEXT PRIMARY KEY, accepted_at BIGINT NOT NULL);
CREATE TABLE notification_claims (
    event_id TEXT PRIMARY KEY,
    expires_at BIGINT NOT NULL,
    attempts BIGINT NOT NULL
, order_id TEXT, unknown_outcomes BIGINT NOT NULL DEFAULT 0);
CREATE TABLE notification_closings (
    order_id TEXT PRIMARY KEY,
    event_id TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "notification_closings" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','01a2f23d-15e4-7000-b9ad-291199e362bf');
INSERT INTO "notification_closings" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','01a2f23d-1721-7000-93aa-274875a822f4');
INSERT INTO "notification_closings" VALUES('01a2f23d-1747-7000-b905-abe97029c1af','01a2f23d-1747-7d48-b0ed-94ddbcfe8b5b');
CREATE TABLE notification_orders (
    order_id TEXT NOT NULL,
    kind TEXT NOT NULL,
    PRIMARY KEY (order_id, kind)
) WITHOUT ROWID;
INSERT INTO "notification_orders" VALUES('01a2f23c-fd95-7000-a617-31083dfaff22','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23c-fe8f-7000-8465-8a1ed2e33d7f','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23c-ffad-7000-86a5-0de285e65ff5','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-00d4-7000-9b8a-eda8bb486f33','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-01ea-7000-b4da-dfd9d620b7ee','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-02ec-7000-a58e-c4a231a15e5c','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-0408-7000-b330-01d27851fd4d','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-0529-7000-9223-e09f72581ec9','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-065a-7000-ad57-4be60844b44b','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-076c-7000-8016-008d47fdde7c','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-0892-7000-9b43-a022c63206f2','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-0994-7000-9f68-e9827493a4b5','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-0aa4-7000-822b-d7b3f57953d5','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-0bc6-7000-9b2d-9bad2b48332e','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-0cdb-7000-ad6c-0dcd96a6e8df','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-0de3-7000-ab3e-0f7cb7d0eb04','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-0ef6-7000-abff-68b1e9a7f30a','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-1023-7000-95d8-730b56cc3235','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-1142-7000-aa0e-9c9d61f6fe05','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','order-canceled');
INSERT INTO "notification_orders" VALUES('01a2f23d-14e4-7000-ab47-ca0b6c090b3d','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','order-canceled');
INSERT INTO "notification_orders" VALUES('01a2f23d-1601-7000-a99f-0c4a3be04d4a','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-1747-7000-b905-abe97029c1af','inventory-rejected');
INSERT INTO "notification_orders" VALUES('01a2f23d-1747-7000-b905-abe97029c1af','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-185c-7000-9917-9242b2207527','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-185c-7000-9917-9242b2207527','order-shipped');
INSERT INTO "notification_orders" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-19b1-7000-bbcc-d2dbe19dc8b2','order-shipped');
INSERT INTO "notification_orders" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23d-1ace-7000-9f69-3a4819db4085','order-shipped');
CREATE TABLE notification_refusals (
    transport TEXT NOT NULL,
    recipient_hash BIGINT NOT NULL,
    refused_at BIGINT NOT NULL,
    PRIMARY KEY (transport, recipient_hash)
);
CREATE TABLE notification_resends (id TEXT PRIMARY KEY, is_sent BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE notification_skips (event_id TEXT PRIMARY KEY, skipped TEXT NOT NULL) WITHOUT ROWID;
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
INSERT INTO "schema_migrations" VALUES('database-id-1','2027-01-07T22:20:11.590Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-07T22:20:11.567Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-07T22:20:11.576Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-07T22:20:11.576Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-07T22:20:11.585Z');
INSERT INTO "schema_migrations" VALUES('notification-1','2027-01-07T22:20:11.585Z');
INSERT INTO "schema_migrations" VALUES('notification-2','2027-01-07T22:20:11.588Z');
INSERT INTO "schema_migrations" VALUES('notification-3','2027-01-07T22:20:11.588Z');
INSERT INTO "schema_migrations" VALUES('notification-4','2027-01-07T22:20:11.589Z');
INSERT INTO "schema_migrations" VALUES('notification-5','2027-01-07T22:20:11.589Z');
INSERT INTO "schema_migrations" VALUES('notification-6','2027-01-07T22:20:11.590Z');
INSERT INTO "schema_migrations" VALUES('notification-7','2027-01-07T22:20:11.590Z');
INSERT INTO "schema_migrations" VALUES('notification-8','2027-01-07T22:20:11.590Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-1','2027-01-07T22:20:11.589Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-2','2027-01-07T22:20:11.590Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-3','2027-01-07T22:20:11.590Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-07T22:20:11.577Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:20:11.578Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:20:11.577Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-07T22:20:11.580Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:20:11.577Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-07T22:20:11.585Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-07T22:20:11.584Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-07T22:20:11.584Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-07T22:20:11.578Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-07T22:20:11.578Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('notification','inventory.rejected',1799360422099);
INSERT INTO "service_leases" VALUES('notification','order.canceled',1799360422099);
INSERT INTO "service_leases" VALUES('notification','order.created',1799360422099);
INSERT INTO "service_leases" VALUES('notification','order.reserved',1799360422099);
INSERT INTO "service_leases" VALUES('notification','order.shipped',1799360422099);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('file',1799360420265,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
