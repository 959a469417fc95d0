BEGIN TRANSACTION;
CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO "database_id" VALUES(1,'01a2f23c-6970-7000-9767-6770df85eae8');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2f23c-6d69-7000-a9e3-04d443efc9c6','rejected','Canceled by an operator',1799360384279);
INSERT INTO "event_receipts" VALUES('01a2f23c-8f5a-7000-9071-500f524d6afa','rejected','Canceled by an operator',1799360385532);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('export.requested',1799360375186);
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
INSERT INTO "handler_leases" VALUES('export.requested',1799360375229);
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
CREATE TABLE job_types (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    until_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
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
INSERT INTO "schema_migrations" VALUES('database-id-1','2027-01-07T22:19:35.091Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-07T22:19:35.086Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-07T22:19:35.087Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-07T22:19:35.087Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-07T22:19:35.091Z');
INSERT INTO "schema_migrations" VALUES('job-types-1','2027-01-07T22:19:35.091Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-07T22:19:35.088Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:19:35.089Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:19:35.088Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-07T22:19:35.090Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:19:35.087Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-07T22:19:35.091Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-07T22:19:35.090Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-07T22:19:35.090Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-07T22:19:35.089Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-07T22:19:35.090Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('webhooks','export.requested',1799360375229);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('endpoint',0,1799360376204,'3398810180701257');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
