BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2d0ae-5ba4-7001-8290-6d3e4f480ca2','done','Email written to the maildir',1798797417482);
INSERT INTO "event_receipts" VALUES('01a2d0ae-5c9f-7001-b266-800b2df56c44','done','Email written to the maildir',1798797417684);
INSERT INTO "event_receipts" VALUES('01a2d0ae-5da7-7001-b30e-64116a6d882f','done','Email written to the maildir',1798797417959);
INSERT INTO "event_receipts" VALUES('01a2d0ae-5da7-7922-983a-2d236ac5a32b','done','Email written to the maildir',1798797418027);
INSERT INTO "event_receipts" VALUES('01a2d0ae-5ebe-7001-9bb3-8b3e58b089b4','done','Email written to the maildir',1798797418231);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798797416463);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798797416463);
INSERT INTO "event_subscriptions" VALUES('order.created',1798797416463);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798797416463);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798797416463);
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
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798797416502);
INSERT INTO "handler_leases" VALUES('order.canceled',1798797416502);
INSERT INTO "handler_leases" VALUES('order.created',1798797416503);
INSERT INTO "handler_leases" VALUES('order.reserved',1798797416503);
INSERT INTO "handler_leases" VALUES('order.shipped',1798797416503);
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
INSERT INTO "notification_closings" VALUES('01a2d0ae-5da7-7000-a5af-89b8c65cf6de','01a2d0ae-5da7-7922-983a-2d236ac5a32b');
CREATE TABLE notification_orders (
    order_id TEXT NOT NULL,
    kind TEXT NOT NULL,
    PRIMARY KEY (order_id, kind)
) WITHOUT ROWID;
INSERT INTO "notification_orders" VALUES('01a2d0ae-5ba4-7000-adbc-f1f4d31b57b8','order-created');
INSERT INTO "notification_orders" VALUES('01a2d0ae-5c9f-7000-8b26-334bd040b816','order-created');
INSERT INTO "notification_orders" VALUES('01a2d0ae-5da7-7000-a5af-89b8c65cf6de','inventory-rejected');
INSERT INTO "notification_orders" VALUES('01a2d0ae-5da7-7000-a5af-89b8c65cf6de','order-created');
INSERT INTO "notification_orders" VALUES('01a2d0ae-5ebe-7000-a975-d14fa110d1cb','order-created');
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-01T09:56:55.921Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-01T09:56:55.924Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-01T09:56:55.924Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-01T09:56:55.939Z');
INSERT INTO "schema_migrations" VALUES('notification-1','2027-01-01T09:56:55.940Z');
INSERT INTO "schema_migrations" VALUES('notification-2','2027-01-01T09:56:55.949Z');
INSERT INTO "schema_migrations" VALUES('notification-3','2027-01-01T09:56:55.951Z');
INSERT INTO "schema_migrations" VALUES('notification-4','2027-01-01T09:56:55.954Z');
INSERT INTO "schema_migrations" VALUES('notification-5','2027-01-01T09:56:55.964Z');
INSERT INTO "schema_migrations" VALUES('notification-6','2027-01-01T09:56:55.965Z');
INSERT INTO "schema_migrations" VALUES('notification-7','2027-01-01T09:56:55.965Z');
INSERT INTO "schema_migrations" VALUES('notification-8','2027-01-01T09:56:55.966Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-1','2027-01-01T09:56:55.962Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-2','2027-01-01T09:56:55.965Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-3','2027-01-01T09:56:55.966Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-01T09:56:55.930Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-01T09:56:55.931Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-01T09:56:55.925Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-01T09:56:55.933Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-01T09:56:55.925Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-01T09:56:55.939Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-01T09:56:55.938Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-01T09:56:55.934Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-01T09:56:55.932Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-01T09:56:55.933Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('notification','inventory.rejected',1798797416502);
INSERT INTO "service_leases" VALUES('notification','order.canceled',1798797416503);
INSERT INTO "service_leases" VALUES('notification','order.created',1798797416503);
INSERT INTO "service_leases" VALUES('notification','order.reserved',1798797416503);
INSERT INTO "service_leases" VALUES('notification','order.shipped',1798797416503);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('file',1798797417413,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
