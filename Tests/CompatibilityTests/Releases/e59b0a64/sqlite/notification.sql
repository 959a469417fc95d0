BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2cbef-7887-7001-9698-475435f6f528','done','Email written to the maildir',1798717798612);
INSERT INTO "event_receipts" VALUES('01a2cbef-7978-7001-bf1a-a0a19967ebd9','done','Email written to the maildir',1798717798815);
INSERT INTO "event_receipts" VALUES('01a2cbef-7a74-7001-92db-79044c68de95','done','Email written to the maildir',1798717799091);
INSERT INTO "event_receipts" VALUES('01a2cbef-7a74-7816-8dc0-f79efd5b1305','done','Email written to the maildir',1798717799128);
INSERT INTO "event_receipts" VALUES('01a2cbef-7b86-7001-b7c7-ca43f229ff53','done','Email written to the maildir',1798717799359);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798717797880);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798717797880);
INSERT INTO "event_subscriptions" VALUES('order.created',1798717797880);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798717797880);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798717797880);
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
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798717797892);
INSERT INTO "handler_leases" VALUES('order.canceled',1798717797892);
INSERT INTO "handler_leases" VALUES('order.created',1798717797892);
INSERT INTO "handler_leases" VALUES('order.reserved',1798717797892);
INSERT INTO "handler_leases" VALUES('order.shipped',1798717797892);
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
INSERT INTO "notification_closings" VALUES('01a2cbef-7a74-7000-9505-1e53a4a6038e','01a2cbef-7a74-7816-8dc0-f79efd5b1305');
CREATE TABLE notification_orders (
    order_id TEXT NOT NULL,
    kind TEXT NOT NULL,
    PRIMARY KEY (order_id, kind)
) WITHOUT ROWID;
INSERT INTO "notification_orders" VALUES('01a2cbef-7887-7000-a3f4-6cffd02c7801','order-created');
INSERT INTO "notification_orders" VALUES('01a2cbef-7978-7000-abe5-ae8ae89efd58','order-created');
INSERT INTO "notification_orders" VALUES('01a2cbef-7a74-7000-9505-1e53a4a6038e','inventory-rejected');
INSERT INTO "notification_orders" VALUES('01a2cbef-7a74-7000-9505-1e53a4a6038e','order-created');
INSERT INTO "notification_orders" VALUES('01a2cbef-7b86-7000-98e2-82c6d7f7e4e9','order-created');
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-31T11:49:57.379Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-31T11:49:57.381Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-31T11:49:57.382Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2026-12-31T11:49:57.388Z');
INSERT INTO "schema_migrations" VALUES('notification-1','2026-12-31T11:49:57.388Z');
INSERT INTO "schema_migrations" VALUES('notification-2','2026-12-31T11:49:57.404Z');
INSERT INTO "schema_migrations" VALUES('notification-3','2026-12-31T11:49:57.413Z');
INSERT INTO "schema_migrations" VALUES('notification-4','2026-12-31T11:49:57.420Z');
INSERT INTO "schema_migrations" VALUES('notification-5','2026-12-31T11:49:57.427Z');
INSERT INTO "schema_migrations" VALUES('notification-6','2026-12-31T11:49:57.427Z');
INSERT INTO "schema_migrations" VALUES('notification-7','2026-12-31T11:49:57.428Z');
INSERT INTO "schema_migrations" VALUES('notification-8','2026-12-31T11:49:57.428Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-1','2026-12-31T11:49:57.420Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-2','2026-12-31T11:49:57.427Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-3','2026-12-31T11:49:57.429Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-31T11:49:57.383Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-31T11:49:57.384Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-31T11:49:57.382Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-31T11:49:57.386Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-31T11:49:57.382Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2026-12-31T11:49:57.388Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-31T11:49:57.387Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-31T11:49:57.387Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-31T11:49:57.385Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-31T11:49:57.386Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('notification','inventory.rejected',1798717797892);
INSERT INTO "service_leases" VALUES('notification','order.canceled',1798717797892);
INSERT INTO "service_leases" VALUES('notification','order.created',1798717797892);
INSERT INTO "service_leases" VALUES('notification','order.reserved',1798717797892);
INSERT INTO "service_leases" VALUES('notification','order.shipped',1798717797892);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('file',1798717798551,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
