BEGIN TRANSACTION;
CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO "database_id" VALUES(1,'01a2f23b-7fc5-7000-9d2c-b5722fd8acf9');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2f23b-8211-7001-a261-b2dbb6228e31','done','Points: +2',1799360315938);
INSERT INTO "event_receipts" VALUES('01a2f23b-82ed-7001-ae34-9e3a44b7eca1','done','Points: +3',1799360316148);
INSERT INTO "event_receipts" VALUES('01a2f23b-83d2-7001-b6a6-f82f4ddab076','done','Points: +41',1799360316390);
INSERT INTO "event_receipts" VALUES('01a2f23b-84b0-7001-9172-cba2bd992c9a','done','Points: +1',1799360316598);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('order.created',1799360315343);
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
INSERT INTO "handler_leases" VALUES('order.created',1799360315380);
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
INSERT INTO "schema_migrations" VALUES('database-id-1','2027-01-07T22:18:35.316Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-07T22:18:35.301Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-07T22:18:35.302Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-07T22:18:35.302Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-07T22:18:35.313Z');
INSERT INTO "schema_migrations" VALUES('loyalty-1','2027-01-07T22:18:35.314Z');
INSERT INTO "schema_migrations" VALUES('loyalty-2','2027-01-07T22:18:35.316Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-07T22:18:35.303Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:18:35.303Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:18:35.303Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-07T22:18:35.312Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:18:35.303Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-07T22:18:35.313Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-07T22:18:35.313Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-07T22:18:35.313Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-07T22:18:35.304Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-07T22:18:35.304Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('loyalty','order.created',1799360315380);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
