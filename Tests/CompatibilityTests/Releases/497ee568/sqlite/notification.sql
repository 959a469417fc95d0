BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2dfce-34d8-7001-aad5-17d052ebdc91','done','Email written to the maildir',1799051162858);
INSERT INTO "event_receipts" VALUES('01a2dfce-35ad-7001-9c8a-31c8ead084d2','done','Email written to the maildir',1799051163066);
INSERT INTO "event_receipts" VALUES('01a2dfce-3683-7001-8d1d-cb2180078dac','done','Email written to the maildir',1799051163280);
INSERT INTO "event_receipts" VALUES('01a2dfce-3683-7f5f-bb33-c3656e41cea3','done','Email written to the maildir',1799051163292);
INSERT INTO "event_receipts" VALUES('01a2dfce-3759-7001-9fc5-553673308e22','done','Email written to the maildir',1799051163493);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1799051162592);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799051162592);
INSERT INTO "event_subscriptions" VALUES('order.created',1799051162592);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1799051162592);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1799051162592);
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
INSERT INTO "handler_leases" VALUES('inventory.rejected',1799051162598);
INSERT INTO "handler_leases" VALUES('order.canceled',1799051162598);
INSERT INTO "handler_leases" VALUES('order.created',1799051162598);
INSERT INTO "handler_leases" VALUES('order.reserved',1799051162598);
INSERT INTO "handler_leases" VALUES('order.shipped',1799051162598);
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
INSERT INTO "notification_closings" VALUES('01a2dfce-3683-7000-a807-b5daecbaacdc','01a2dfce-3683-7f5f-bb33-c3656e41cea3');
CREATE TABLE notification_orders (
    order_id TEXT NOT NULL,
    kind TEXT NOT NULL,
    PRIMARY KEY (order_id, kind)
) WITHOUT ROWID;
INSERT INTO "notification_orders" VALUES('01a2dfce-34d8-7000-bb68-47e7840c5c30','order-created');
INSERT INTO "notification_orders" VALUES('01a2dfce-35ad-7000-9244-e857b3564ba9','order-created');
INSERT INTO "notification_orders" VALUES('01a2dfce-3683-7000-a807-b5daecbaacdc','inventory-rejected');
INSERT INTO "notification_orders" VALUES('01a2dfce-3683-7000-a807-b5daecbaacdc','order-created');
INSERT INTO "notification_orders" VALUES('01a2dfce-3759-7000-a75a-16a376cbaa87','order-created');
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-04T08:26:02.452Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-04T08:26:02.460Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-04T08:26:02.460Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-04T08:26:02.467Z');
INSERT INTO "schema_migrations" VALUES('notification-1','2027-01-04T08:26:02.468Z');
INSERT INTO "schema_migrations" VALUES('notification-2','2027-01-04T08:26:02.469Z');
INSERT INTO "schema_migrations" VALUES('notification-3','2027-01-04T08:26:02.472Z');
INSERT INTO "schema_migrations" VALUES('notification-4','2027-01-04T08:26:02.473Z');
INSERT INTO "schema_migrations" VALUES('notification-5','2027-01-04T08:26:02.474Z');
INSERT INTO "schema_migrations" VALUES('notification-6','2027-01-04T08:26:02.474Z');
INSERT INTO "schema_migrations" VALUES('notification-7','2027-01-04T08:26:02.474Z');
INSERT INTO "schema_migrations" VALUES('notification-8','2027-01-04T08:26:02.474Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-1','2027-01-04T08:26:02.473Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-2','2027-01-04T08:26:02.474Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-3','2027-01-04T08:26:02.474Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-04T08:26:02.461Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-04T08:26:02.461Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-04T08:26:02.460Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-04T08:26:02.467Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-04T08:26:02.460Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-04T08:26:02.467Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-04T08:26:02.467Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-04T08:26:02.467Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-04T08:26:02.466Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-04T08:26:02.467Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('notification','inventory.rejected',1799051162598);
INSERT INTO "service_leases" VALUES('notification','order.canceled',1799051162598);
INSERT INTO "service_leases" VALUES('notification','order.created',1799051162598);
INSERT INTO "service_leases" VALUES('notification','order.reserved',1799051162598);
INSERT INTO "service_leases" VALUES('notification','order.shipped',1799051162598);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('file',1799051162844,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
