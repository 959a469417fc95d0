BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2c91e-ab4f-7001-911f-d48c1cd0b5a4','done','Email written to the maildir',1798670560145);
INSERT INTO "event_receipts" VALUES('01a2c91e-ac3e-7001-b3b7-6186308b5d82','done','Email written to the maildir',1798670560344);
INSERT INTO "event_receipts" VALUES('01a2c91e-ad39-7001-a9bb-921c5547fe28','done','Email written to the maildir',1798670560612);
INSERT INTO "event_receipts" VALUES('01a2c91e-ad39-7ba8-bcb5-9d09b19e7364','done','Email written to the maildir',1798670560690);
INSERT INTO "event_receipts" VALUES('01a2c91e-ae49-7001-89a7-11fc181084dc','done','Email written to the maildir',1798670560907);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798670559243);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798670559243);
INSERT INTO "event_subscriptions" VALUES('order.created',1798670559243);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798670559243);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798670559243);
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
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798670559255);
INSERT INTO "handler_leases" VALUES('order.canceled',1798670559255);
INSERT INTO "handler_leases" VALUES('order.created',1798670559255);
INSERT INTO "handler_leases" VALUES('order.reserved',1798670559255);
INSERT INTO "handler_leases" VALUES('order.shipped',1798670559255);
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
INSERT INTO "notification_closings" VALUES('01a2c91e-ad39-7000-b544-7bbb8ffc3830','01a2c91e-ad39-7ba8-bcb5-9d09b19e7364');
CREATE TABLE notification_orders (
    order_id TEXT NOT NULL,
    kind TEXT NOT NULL,
    PRIMARY KEY (order_id, kind)
) WITHOUT ROWID;
INSERT INTO "notification_orders" VALUES('01a2c91e-ab4f-7000-a58a-f5eac1fa7647','order-created');
INSERT INTO "notification_orders" VALUES('01a2c91e-ac3e-7000-b4e8-8404c06f8f61','order-created');
INSERT INTO "notification_orders" VALUES('01a2c91e-ad39-7000-b544-7bbb8ffc3830','inventory-rejected');
INSERT INTO "notification_orders" VALUES('01a2c91e-ad39-7000-b544-7bbb8ffc3830','order-created');
INSERT INTO "notification_orders" VALUES('01a2c91e-ae49-7000-b34d-0da8759b21ee','order-created');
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-30T22:42:38.717Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-30T22:42:38.732Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-30T22:42:38.732Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2026-12-30T22:42:38.756Z');
INSERT INTO "schema_migrations" VALUES('notification-1','2026-12-30T22:42:38.756Z');
INSERT INTO "schema_migrations" VALUES('notification-2','2026-12-30T22:42:38.768Z');
INSERT INTO "schema_migrations" VALUES('notification-3','2026-12-30T22:42:38.769Z');
INSERT INTO "schema_migrations" VALUES('notification-4','2026-12-30T22:42:38.777Z');
INSERT INTO "schema_migrations" VALUES('notification-5','2026-12-30T22:42:38.788Z');
INSERT INTO "schema_migrations" VALUES('notification-6','2026-12-30T22:42:38.788Z');
INSERT INTO "schema_migrations" VALUES('notification-7','2026-12-30T22:42:38.789Z');
INSERT INTO "schema_migrations" VALUES('notification-8','2026-12-30T22:42:38.791Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-1','2026-12-30T22:42:38.777Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-2','2026-12-30T22:42:38.789Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-3','2026-12-30T22:42:38.791Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-30T22:42:38.742Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-30T22:42:38.747Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-30T22:42:38.733Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-30T22:42:38.749Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-30T22:42:38.733Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-30T22:42:38.749Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-30T22:42:38.749Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-30T22:42:38.748Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-30T22:42:38.748Z');
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('file',1798670560108,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
