BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2b42d-8515-7001-a0e9-a1640cc6f386','done','Email written to the maildir',1798319211855);
INSERT INTO "event_receipts" VALUES('01a2b42d-8604-7001-b62c-f3fb145798e7','done','Email written to the maildir',1798319212079);
INSERT INTO "event_receipts" VALUES('01a2b42d-86e8-7001-b4a9-bfa6348fa50e','done','Email written to the maildir',1798319212317);
INSERT INTO "event_receipts" VALUES('01a2b42d-86e8-7a8d-b58c-711078fd2c73','done','Email written to the maildir',1798319212389);
INSERT INTO "event_receipts" VALUES('01a2b42d-87c1-7001-b5d3-1cbfddc19980','done','Email written to the maildir',1798319212518);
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
CREATE TABLE notification_claims (
    event_id TEXT PRIMARY KEY,
    expires_at BIGINT NOT NULL,
    attempts BIGINT NOT NULL
, order_id TEXT);
CREATE TABLE notification_closings (
    order_id TEXT PRIMARY KEY,
    event_id TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "notification_closings" VALUES('01a2b42d-86e8-7000-97fb-eef6e49b5bac','01a2b42d-86e8-7a8d-b58c-711078fd2c73');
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-26T21:06:51.265Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-26T21:06:51.294Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-26T21:06:51.294Z');
INSERT INTO "schema_migrations" VALUES('notification-1','2026-12-26T21:06:51.310Z');
INSERT INTO "schema_migrations" VALUES('notification-2','2026-12-26T21:06:51.312Z');
INSERT INTO "schema_migrations" VALUES('notification-3','2026-12-26T21:06:51.334Z');
INSERT INTO "schema_migrations" VALUES('notification-4','2026-12-26T21:06:51.335Z');
INSERT INTO "schema_migrations" VALUES('notification-retention-1','2026-12-26T21:06:51.335Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-26T21:06:51.309Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-26T21:06:51.310Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-26T21:06:51.294Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-26T21:06:51.294Z');
COMMIT;
