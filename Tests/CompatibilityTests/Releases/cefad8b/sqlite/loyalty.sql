BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2bbaf-545c-7001-9e27-0e011033fe3b','done','Points: +2',1798445159535);
INSERT INTO "event_receipts" VALUES('01a2bbaf-5533-7001-aa97-475fa88ee4e1','done','Points: +3',1798445159746);
INSERT INTO "event_receipts" VALUES('01a2bbaf-5613-7001-9ef6-bdbbd8d11197','done','Points: +41',1798445159974);
INSERT INTO "event_receipts" VALUES('01a2bbaf-56f7-7001-a2d2-69d9c4607372','done','Points: +1',1798445160202);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('order.created',1798445158902);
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
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
CREATE TABLE points (user_id TEXT PRIMARY KEY, points BIGINT NOT NULL);
INSERT INTO "points" VALUES('1001',5);
INSERT INTO "points" VALUES('1002',41);
INSERT INTO "points" VALUES('7',1);
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-28T08:05:58.854Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-28T08:05:58.855Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-28T08:05:58.855Z');
INSERT INTO "schema_migrations" VALUES('loyalty-1','2026-12-28T08:05:58.869Z');
INSERT INTO "schema_migrations" VALUES('loyalty-2','2026-12-28T08:05:58.870Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-28T08:05:58.855Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-28T08:05:58.856Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-28T08:05:58.855Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-28T08:05:58.856Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-28T08:05:58.855Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-28T08:05:58.856Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-28T08:05:58.856Z');
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE INDEX event_timers_by_time ON event_timers (send_ms);
CREATE INDEX event_timers_by_subject ON event_timers (subject);
COMMIT;
