BEGIN TRANSACTION;
CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO "database_id" VALUES(1,'01a2f23b-7fe7-7000-a17f-8664c61a6832');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2f23b-8211-7001-a261-b2dbb6228e31','done','Email written to the maildir',1799360315957);
INSERT INTO "event_receipts" VALUES('01a2f23b-82ed-7001-ae34-9e3a44b7eca1','done','Email written to the maildir',1799360316164);
INSERT INTO "event_receipts" VALUES('01a2f23b-83d2-7001-b6a6-f82f4ddab076','done','Email written to the maildir',1799360316399);
INSERT INTO "event_receipts" VALUES('01a2f23b-83d2-74f8-b2e5-f50eb0d634d3','done','Email written to the maildir',1799360316423);
INSERT INTO "event_receipts" VALUES('01a2f23b-84b0-7001-9172-cba2bd992c9a','done','Email written to the maildir',1799360316607);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1799360315562);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799360315562);
INSERT INTO "event_subscriptions" VALUES('order.created',1799360315562);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1799360315562);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1799360315562);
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
INSERT INTO "handler_leases" VALUES('inventory.rejected',1799360315569);
INSERT INTO "handler_leases" VALUES('order.canceled',1799360315569);
INSERT INTO "handler_leases" VALUES('order.created',1799360315569);
INSERT INTO "handler_leases" VALUES('order.reserved',1799360315569);
INSERT INTO "handler_leases" VALUES('order.shipped',1799360315569);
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
INSERT INTO "notification_closings" VALUES('01a2f23b-83d2-7000-b842-9ae120c330f5','01a2f23b-83d2-74f8-b2e5-f50eb0d634d3');
CREATE TABLE notification_orders (
    order_id TEXT NOT NULL,
    kind TEXT NOT NULL,
    PRIMARY KEY (order_id, kind)
) WITHOUT ROWID;
INSERT INTO "notification_orders" VALUES('01a2f23b-8211-7000-9b20-c4f9837de34c','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23b-82ed-7000-9c12-f104034537d1','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23b-83d2-7000-b842-9ae120c330f5','inventory-rejected');
INSERT INTO "notification_orders" VALUES('01a2f23b-83d2-7000-b842-9ae120c330f5','order-created');
INSERT INTO "notification_orders" VALUES('01a2f23b-84b0-7000-bfbb-860dd8875d7f','order-created');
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
INSERT INTO "schema_migrations" VALUES('database-id-1','2027-01-07T22:18:35.329Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-07T22:18:35.306Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-07T22:18:35.307Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-07T22:18:35.307Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-07T22:18:35.320Z');
INSERT INTO "schema_migrations" VALUES('notification-1','2027-01-07T22:18:35.321Z');
INSERT INTO "schema_migrations" VALUES('notification-2','2027-01-07T22:18:35.322Z');
INSERT INTO "schema_migrations" VALUES('notification-3','2027-01-07T22:18:35.323Z');
INSERT INTO "schema_migrations" VALUES('notification-4','2027-01-07T22:18:35.323Z');
INSERT INTO "schema_migrations" VALUES('notification-5','2027-01-07T22:18:35.328Z');
INSERT INTO "schema_migrations" VALUES('notification-6','2027-01-07T22:18:35.329Z');
INSERT INTO "schema_migrations" VALUES('notification-7','2027-01-07T22:18:35.329Z');
INSERT INTO "schema_migrations" VALUES('notification-8','2027-01-07T22:18:35.329Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-1','2027-01-07T22:18:35.323Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-2','2027-01-07T22:18:35.329Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-3','2027-01-07T22:18:35.329Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-07T22:18:35.308Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:18:35.308Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:18:35.307Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-07T22:18:35.320Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:18:35.307Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-07T22:18:35.321Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-07T22:18:35.320Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-07T22:18:35.320Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-07T22:18:35.316Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-07T22:18:35.320Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('notification','inventory.rejected',1799360315569);
INSERT INTO "service_leases" VALUES('notification','order.canceled',1799360315569);
INSERT INTO "service_leases" VALUES('notification','order.created',1799360315569);
INSERT INTO "service_leases" VALUES('notification','order.reserved',1799360315569);
INSERT INTO "service_leases" VALUES('notification','order.shipped',1799360315569);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('file',1799360315930,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
