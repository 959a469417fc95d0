BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2bbaf-545c-7001-9e27-0e011033fe3b','done','Email written to the maildir',1798445159564);
INSERT INTO "event_receipts" VALUES('01a2bbaf-5533-7001-aa97-475fa88ee4e1','done','Email written to the maildir',1798445159765);
INSERT INTO "event_receipts" VALUES('01a2bbaf-5613-7001-9ef6-bdbbd8d11197','done','Email written to the maildir',1798445159987);
INSERT INTO "event_receipts" VALUES('01a2bbaf-5613-7224-9954-d56ccd7ea924','done','Email written to the maildir',1798445160017);
INSERT INTO "event_receipts" VALUES('01a2bbaf-56f7-7001-a2d2-69d9c4607372','done','Email written to the maildir',1798445160217);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798445159037);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798445159037);
INSERT INTO "event_subscriptions" VALUES('order.created',1798445159037);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798445159037);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798445159037);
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
INSERT INTO "notification_closings" VALUES('01a2bbaf-5613-7000-af87-fc9c9417a64f','01a2bbaf-5613-7224-9954-d56ccd7ea924');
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-28T08:05:58.860Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-28T08:05:58.861Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-28T08:05:58.861Z');
INSERT INTO "schema_migrations" VALUES('notification-1','2026-12-28T08:05:58.862Z');
INSERT INTO "schema_migrations" VALUES('notification-2','2026-12-28T08:05:58.863Z');
INSERT INTO "schema_migrations" VALUES('notification-3','2026-12-28T08:05:58.864Z');
INSERT INTO "schema_migrations" VALUES('notification-4','2026-12-28T08:05:58.864Z');
INSERT INTO "schema_migrations" VALUES('notification-5','2026-12-28T08:05:58.872Z');
INSERT INTO "schema_migrations" VALUES('notification-6','2026-12-28T08:05:58.872Z');
INSERT INTO "schema_migrations" VALUES('notification-7','2026-12-28T08:05:58.872Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-1','2026-12-28T08:05:58.864Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-2','2026-12-28T08:05:58.872Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-28T08:05:58.862Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-28T08:05:58.862Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-28T08:05:58.861Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-28T08:05:58.862Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-28T08:05:58.861Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-28T08:05:58.862Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-28T08:05:58.862Z');
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE INDEX event_timers_by_time ON event_timers (send_ms);
CREATE INDEX event_timers_by_subject ON event_timers (subject);
COMMIT;
