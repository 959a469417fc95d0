BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2c086-78f6-7001-9cc7-1068fc2ecb1b','done','Email written to the maildir',1798526368042);
INSERT INTO "event_receipts" VALUES('01a2c086-79dd-7001-84ee-ec36bbeb0400','done','Email written to the maildir',1798526368249);
INSERT INTO "event_receipts" VALUES('01a2c086-7ac6-7001-bf86-1e66673f876e','done','Email written to the maildir',1798526368488);
INSERT INTO "event_receipts" VALUES('01a2c086-7ac6-7034-9f9d-2d29b7db8cc2','done','Email written to the maildir',1798526368517);
INSERT INTO "event_receipts" VALUES('01a2c086-7bbb-7001-8ecf-4e260a470e9f','done','Email written to the maildir',1798526368729);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798526367458);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798526367458);
INSERT INTO "event_subscriptions" VALUES('order.created',1798526367458);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798526367458);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798526367458);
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
INSERT INTO "notification_closings" VALUES('01a2c086-7ac6-7000-9a5d-14a26416d442','01a2c086-7ac6-7034-9f9d-2d29b7db8cc2');
CREATE TABLE notification_orders (
    order_id TEXT NOT NULL,
    kind TEXT NOT NULL,
    PRIMARY KEY (order_id, kind)
) WITHOUT ROWID;
INSERT INTO "notification_orders" VALUES('01a2c086-78f6-7000-abd0-4eda115fb82c','order-created');
INSERT INTO "notification_orders" VALUES('01a2c086-79dd-7000-bd83-95ad6b3501fe','order-created');
INSERT INTO "notification_orders" VALUES('01a2c086-7ac6-7000-9a5d-14a26416d442','inventory-rejected');
INSERT INTO "notification_orders" VALUES('01a2c086-7ac6-7000-9a5d-14a26416d442','order-created');
INSERT INTO "notification_orders" VALUES('01a2c086-7bbb-7000-869c-6a16a8252754','order-created');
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-29T06:39:27.197Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-29T06:39:27.198Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-29T06:39:27.198Z');
INSERT INTO "schema_migrations" VALUES('notification-1','2026-12-29T06:39:27.211Z');
INSERT INTO "schema_migrations" VALUES('notification-2','2026-12-29T06:39:27.221Z');
INSERT INTO "schema_migrations" VALUES('notification-3','2026-12-29T06:39:27.222Z');
INSERT INTO "schema_migrations" VALUES('notification-4','2026-12-29T06:39:27.223Z');
INSERT INTO "schema_migrations" VALUES('notification-5','2026-12-29T06:39:27.224Z');
INSERT INTO "schema_migrations" VALUES('notification-6','2026-12-29T06:39:27.228Z');
INSERT INTO "schema_migrations" VALUES('notification-7','2026-12-29T06:39:27.229Z');
INSERT INTO "schema_migrations" VALUES('notification-8','2026-12-29T06:39:27.229Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-1','2026-12-29T06:39:27.223Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-2','2026-12-29T06:39:27.229Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-3','2026-12-29T06:39:27.229Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-29T06:39:27.200Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-29T06:39:27.208Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-29T06:39:27.199Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-29T06:39:27.210Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-29T06:39:27.199Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-29T06:39:27.210Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-29T06:39:27.210Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-29T06:39:27.209Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-29T06:39:27.210Z');
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('file',1798526368006,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
