BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2e2b4-2d31-7001-86d4-79f9fec9af61','done','Email written to the maildir',1799099788608);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2d31-7fff-aec8-6232ed57aeb2','done','No message: the confirmation follows order.created',1799099788632);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2e03-7001-beed-7e67cf1f6a79','done','Email written to the maildir',1799099788810);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2e03-7fff-9ff7-ad69182ac749','done','No message: the confirmation follows order.created',1799099788835);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2ed9-7001-94aa-4056a21189fc','done','Email written to the maildir',1799099789028);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2ed9-7fff-bccc-35eb6de006ac','done','No message: the confirmation follows order.created',1799099789052);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2fad-7001-b460-91abf00058b4','done','Email written to the maildir',1799099789240);
INSERT INTO "event_receipts" VALUES('01a2e2b4-2fad-7fff-b4fb-11d60f0c2559','done','No message: the confirmation follows order.created',1799099789262);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3085-7001-83e0-85088a6a2a58','done','Email written to the maildir',1799099789454);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3085-7fff-bc4c-5313f25334b8','done','No message: the confirmation follows order.created',1799099789476);
INSERT INTO "event_receipts" VALUES('01a2e2b4-315b-7001-bd88-a1205e4f744a','done','Email written to the maildir',1799099789668);
INSERT INTO "event_receipts" VALUES('01a2e2b4-315b-7fff-ac53-9f3fdfa5b67c','done','No message: the confirmation follows order.created',1799099789690);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3235-7001-9f14-5a68f0360f2f','done','Email written to the maildir',1799099789886);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3235-7fff-ab2b-63294e0ce93c','done','No message: the confirmation follows order.created',1799099789906);
INSERT INTO "event_receipts" VALUES('01a2e2b4-330f-7001-861c-724475c0a8f8','done','Email written to the maildir',1799099790104);
INSERT INTO "event_receipts" VALUES('01a2e2b4-330f-7fff-835c-a623705a171e','done','No message: the confirmation follows order.created',1799099790126);
INSERT INTO "event_receipts" VALUES('01a2e2b4-33e6-7001-821a-8c3b6feeb1ab','done','Email written to the maildir',1799099790320);
INSERT INTO "event_receipts" VALUES('01a2e2b4-33e6-7fff-b0bb-28ac68ff0706','done','No message: the confirmation follows order.created',1799099790343);
INSERT INTO "event_receipts" VALUES('01a2e2b4-34bb-7001-a753-26349c8bbe6f','done','Email written to the maildir',1799099790533);
INSERT INTO "event_receipts" VALUES('01a2e2b4-34bb-7fff-8ed7-5b8739278732','done','No message: the confirmation follows order.created',1799099790555);
INSERT INTO "event_receipts" VALUES('01a2e2b4-358e-7001-8c66-00fdf2161741','done','Email written to the maildir',1799099790743);
INSERT INTO "event_receipts" VALUES('01a2e2b4-358e-7fff-a09f-c93def12e756','done','No message: the confirmation follows order.created',1799099790764);
INSERT INTO "event_receipts" VALUES('01a2e2b4-365f-7001-8d8a-842d2df8d999','done','Email written to the maildir',1799099790952);
INSERT INTO "event_receipts" VALUES('01a2e2b4-365f-7fff-9c7b-b1ba1bc165ec','done','No message: the confirmation follows order.created',1799099790974);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3737-7001-8a2a-511e28a43d20','done','Email written to the maildir',1799099791168);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3737-7fff-88f0-8ccc2f927ac7','done','No message: the confirmation follows order.created',1799099791189);
INSERT INTO "event_receipts" VALUES('01a2e2b4-380e-7001-8465-2ea494c6f5c1','done','Email written to the maildir',1799099791384);
INSERT INTO "event_receipts" VALUES('01a2e2b4-380e-7fff-a17e-1e75d635c7ff','done','No message: the confirmation follows order.created',1799099791407);
INSERT INTO "event_receipts" VALUES('01a2e2b4-38e1-7001-bb8c-67d3b2658ed8','done','Email written to the maildir',1799099791597);
INSERT INTO "event_receipts" VALUES('01a2e2b4-38e1-7fff-82a8-37231a544d6e','done','No message: the confirmation follows order.created',1799099791618);
INSERT INTO "event_receipts" VALUES('01a2e2b4-39b9-7001-9dd8-566bbeb4a424','done','Email written to the maildir',1799099791812);
INSERT INTO "event_receipts" VALUES('01a2e2b4-39b9-7fff-af2d-f15296dd3034','done','No message: the confirmation follows order.created',1799099791834);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3a91-7001-8ce7-39976b58c168','done','Email written to the maildir',1799099792028);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3a91-7fff-994e-b5ee7ba4b345','done','No message: the confirmation follows order.created',1799099792050);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3b6d-7001-8d5e-d41ea2f750b8','done','Email written to the maildir',1799099792246);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3b6d-7fff-8059-da85c391b6e0','done','No message: the confirmation follows order.created',1799099792270);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3c44-7001-a9d9-7c193aabdeb9','done','Email written to the maildir',1799099792464);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3c44-7fff-936d-e5b16a6038ce','done','No message: the confirmation follows order.created',1799099792486);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3d1d-7001-bd37-0f7d522a1827','done','Email written to the maildir',1799099792685);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3d1d-7fff-88e7-5ecf2416373d','done','No message: the confirmation follows order.created',1799099792707);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3def-7000-9b2e-3476567133c1','done','Email written to the maildir',1799099792892);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3df3-7001-92a8-036bd8c97324','done','Email written to the maildir',1799099792896);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3df3-7fff-9ebf-d525f944e9b5','done','No message: the confirmation follows order.created',1799099792911);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3ecd-7000-a2d3-a849b16f3fa4','done','Email written to the maildir',1799099793114);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3ed4-7001-9aaf-a2f91af6e466','done','Email written to the maildir',1799099793122);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3ed4-7279-8b91-2831c66bad6f','done','Email written to the maildir',1799099793142);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3faa-7001-91af-56b6af02a3c8','done','Email written to the maildir',1799099793334);
INSERT INTO "event_receipts" VALUES('01a2e2b4-3faa-7fff-afda-7f613f1f9f83','done','No message: the confirmation follows order.created',1799099793354);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4084-7000-b210-f8a5d412f3c0','done','Email written to the maildir',1799099793554);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4089-7001-9bef-3efe81b799fa','done','Email written to the maildir',1799099793555);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4089-7fff-9f0f-9ff94f7bbf2d','done','No message: the confirmation follows order.created',1799099793571);
INSERT INTO "event_receipts" VALUES('01a2e2b4-415c-7000-857f-eb1b0e60dd9a','done','Email written to the maildir',1799099793771);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4163-7001-a159-807f8564130b','done','Email written to the maildir',1799099793772);
INSERT INTO "event_receipts" VALUES('01a2e2b4-4163-7fff-9c0c-a7e348a55d70','done','No message: the confirmation follows order.created',1799099793788);
INSERT INTO "event_receipts" VALUES('01a2e2b4-423b-7000-9b1c-1526896e1b7f','done','Email written to the maildir',1799099793992);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1799099788259);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799099788259);
INSERT INTO "event_subscriptions" VALUES('order.created',1799099788259);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1799099788259);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1799099788259);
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
INSERT INTO "handler_leases" VALUES('inventory.rejected',1799099788263);
INSERT INTO "handler_leases" VALUES('order.canceled',1799099788263);
INSERT INTO "handler_leases" VALUES('order.created',1799099788263);
INSERT INTO "handler_leases" VALUES('order.reserved',1799099788263);
INSERT INTO "handler_leases" VALUES('order.shipped',1799099788263);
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
INSERT INTO "notification_closings" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','01a2e2b4-3def-7000-9b2e-3476567133c1');
INSERT INTO "notification_closings" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','01a2e2b4-3ecd-7000-a2d3-a849b16f3fa4');
INSERT INTO "notification_closings" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4','01a2e2b4-3ed4-7279-8b91-2831c66bad6f');
CREATE TABLE notification_orders (
    order_id TEXT NOT NULL,
    kind TEXT NOT NULL,
    PRIMARY KEY (order_id, kind)
) WITHOUT ROWID;
INSERT INTO "notification_orders" VALUES('01a2e2b4-2d31-7000-8b40-df1ce99925b1','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-2e03-7000-8053-843ad15de415','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-2ed9-7000-9daa-6363193e26c2','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-2fad-7000-8241-418278b31503','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-3085-7000-a262-d32a3926a222','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-315b-7000-84e0-14596b528c58','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-3235-7000-985a-e3c50ee47da8','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-330f-7000-825b-3a9c9adb7bf5','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-33e6-7000-94a3-e59c2055faeb','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-34bb-7000-9e60-d866fb89928d','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-358e-7000-ac2d-ae60c2a4114e','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-365f-7000-a307-b605ceaba862','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-3737-7000-ba01-ad8a5465a37b','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-380e-7000-84c8-0368901c9f6d','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-38e1-7000-9a88-c867e89c8ca1','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-39b9-7000-8164-e5b126e4d4a2','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-3a91-7000-a54e-7d71b61b558e','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-3b6d-7000-80e5-1d16fb320806','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-3c44-7000-840d-8f12cb7f5685','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','order-canceled');
INSERT INTO "notification_orders" VALUES('01a2e2b4-3d1d-7000-a9b3-e2426f4b55b6','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','order-canceled');
INSERT INTO "notification_orders" VALUES('01a2e2b4-3df3-7000-8226-ad3db49e03bf','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4','inventory-rejected');
INSERT INTO "notification_orders" VALUES('01a2e2b4-3ed4-7000-885c-83f7da7eb0d4','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-3faa-7000-8f78-e961900ad983','order-shipped');
INSERT INTO "notification_orders" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-4089-7000-adc9-404d575d12f4','order-shipped');
INSERT INTO "notification_orders" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','order-created');
INSERT INTO "notification_orders" VALUES('01a2e2b4-4163-7000-95a9-c1f05a6f0518','order-shipped');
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-04T21:56:28.175Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-04T21:56:28.176Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-04T21:56:28.176Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-04T21:56:28.178Z');
INSERT INTO "schema_migrations" VALUES('notification-1','2027-01-04T21:56:28.179Z');
INSERT INTO "schema_migrations" VALUES('notification-2','2027-01-04T21:56:28.179Z');
INSERT INTO "schema_migrations" VALUES('notification-3','2027-01-04T21:56:28.179Z');
INSERT INTO "schema_migrations" VALUES('notification-4','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('notification-5','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('notification-6','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('notification-7','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('notification-8','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-1','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-2','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-3','2027-01-04T21:56:28.180Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-04T21:56:28.176Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-04T21:56:28.176Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-04T21:56:28.176Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-04T21:56:28.177Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-04T21:56:28.176Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-04T21:56:28.179Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-04T21:56:28.177Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-04T21:56:28.177Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-04T21:56:28.177Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-04T21:56:28.177Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('notification','inventory.rejected',1799099788263);
INSERT INTO "service_leases" VALUES('notification','order.canceled',1799099788263);
INSERT INTO "service_leases" VALUES('notification','order.created',1799099788263);
INSERT INTO "service_leases" VALUES('notification','order.reserved',1799099788263);
INSERT INTO "service_leases" VALUES('notification','order.shipped',1799099788263);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('file',1799099793986,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
