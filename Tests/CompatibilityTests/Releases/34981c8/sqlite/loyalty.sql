BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2b42d-8515-7001-a0e9-a1640cc6f386','done','Points: +2',1798319211826);
INSERT INTO "event_receipts" VALUES('01a2b42d-8604-7001-b62c-f3fb145798e7','done','Points: +3',1798319212051);
INSERT INTO "event_receipts" VALUES('01a2b42d-86e8-7001-b4a9-bfa6348fa50e','done','Points: +41',1798319212272);
INSERT INTO "event_receipts" VALUES('01a2b42d-87c1-7001-b5d3-1cbfddc19980','done','Points: +1',1798319212498);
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-26T21:06:51.196Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-26T21:06:51.200Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-26T21:06:51.200Z');
INSERT INTO "schema_migrations" VALUES('loyalty-1','2026-12-26T21:06:51.202Z');
INSERT INTO "schema_migrations" VALUES('loyalty-2','2026-12-26T21:06:51.203Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-26T21:06:51.201Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-26T21:06:51.201Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-26T21:06:51.200Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-26T21:06:51.200Z');
COMMIT;
