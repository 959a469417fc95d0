BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2c569-f8f2-7001-9a81-70cc5c047b0e','done','Email written to the maildir',1798608386341);
INSERT INTO "event_receipts" VALUES('01a2c569-f9e5-7001-b279-1f1c365243d0','done','Email written to the maildir',1798608386564);
INSERT INTO "event_receipts" VALUES('01a2c569-fad2-7001-8478-2b7cd7f25a5a','done','Email written to the maildir',1798608386805);
INSERT INTO "event_receipts" VALUES('01a2c569-fad2-71d9-8c95-146aa208777d','done','Email written to the maildir',1798608386836);
INSERT INTO "event_receipts" VALUES('01a2c569-fbc7-7001-a8f3-d853347c5c5f','done','Email written to the maildir',1798608387041);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798608385679);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798608385679);
INSERT INTO "event_subscriptions" VALUES('order.created',1798608385679);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798608385679);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798608385679);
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
INSERT INTO "notification_closings" VALUES('01a2c569-fad2-7000-824a-8320f861027b','01a2c569-fad2-71d9-8c95-146aa208777d');
CREATE TABLE notification_orders (
    order_id TEXT NOT NULL,
    kind TEXT NOT NULL,
    PRIMARY KEY (order_id, kind)
) WITHOUT ROWID;
INSERT INTO "notification_orders" VALUES('01a2c569-f8f2-7000-ae48-79208a140a20','order-created');
INSERT INTO "notification_orders" VALUES('01a2c569-f9e5-7000-b0cc-857ceb7c0926','order-created');
INSERT INTO "notification_orders" VALUES('01a2c569-fad2-7000-824a-8320f861027b','inventory-rejected');
INSERT INTO "notification_orders" VALUES('01a2c569-fad2-7000-824a-8320f861027b','order-created');
INSERT INTO "notification_orders" VALUES('01a2c569-fbc7-7000-8eed-410d5c191e14','order-created');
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-30T05:26:25.369Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-30T05:26:25.381Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-30T05:26:25.381Z');
INSERT INTO "schema_migrations" VALUES('notification-1','2026-12-30T05:26:25.384Z');
INSERT INTO "schema_migrations" VALUES('notification-2','2026-12-30T05:26:25.398Z');
INSERT INTO "schema_migrations" VALUES('notification-3','2026-12-30T05:26:25.398Z');
INSERT INTO "schema_migrations" VALUES('notification-4','2026-12-30T05:26:25.398Z');
INSERT INTO "schema_migrations" VALUES('notification-5','2026-12-30T05:26:25.399Z');
INSERT INTO "schema_migrations" VALUES('notification-6','2026-12-30T05:26:25.399Z');
INSERT INTO "schema_migrations" VALUES('notification-7','2026-12-30T05:26:25.400Z');
INSERT INTO "schema_migrations" VALUES('notification-8','2026-12-30T05:26:25.400Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-1','2026-12-30T05:26:25.399Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-2','2026-12-30T05:26:25.399Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-3','2026-12-30T05:26:25.400Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-30T05:26:25.382Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-30T05:26:25.382Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-30T05:26:25.381Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-30T05:26:25.383Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-30T05:26:25.381Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-30T05:26:25.383Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-30T05:26:25.383Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-30T05:26:25.382Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-30T05:26:25.383Z');
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('file',1798608386302,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
