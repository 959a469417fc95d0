BEGIN TRANSACTION;
CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO "database_id" VALUES(1,'01a2f23c-d481-7000-bd56-715da217d5f6');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2f23c-d71f-7000-a520-166631a6d593','done','Invoice 7',1799360403287);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('invoice.paid',1799360402596);
INSERT INTO "event_subscriptions" VALUES('invoice.requested',1799360402596);
INSERT INTO "event_subscriptions" VALUES('invoices.timer',1799360402596);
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
INSERT INTO "handler_leases" VALUES('invoice.paid',1799360402617);
INSERT INTO "handler_leases" VALUES('invoice.requested',1799360402617);
INSERT INTO "handler_leases" VALUES('invoices.timer',1799360402617);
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
INSERT INTO "job_types" VALUES('invoices','invoice.paid',1799360412584);
INSERT INTO "job_types" VALUES('invoices','invoice.requested',1799360412584);
INSERT INTO "job_types" VALUES('invoices','invoices.timer',1799360412584);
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
INSERT INTO "schema_migrations" VALUES('database-id-1','2027-01-07T22:20:02.539Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-07T22:20:02.529Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-07T22:20:02.530Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-07T22:20:02.530Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-07T22:20:02.538Z');
INSERT INTO "schema_migrations" VALUES('job-types-1','2027-01-07T22:20:02.538Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-07T22:20:02.531Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:20:02.532Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:20:02.531Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-07T22:20:02.537Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:20:02.531Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-07T22:20:02.538Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-07T22:20:02.538Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-07T22:20:02.538Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-07T22:20:02.532Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-07T22:20:02.537Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('invoices','invoice.paid',1799360402617);
INSERT INTO "service_leases" VALUES('invoices','invoice.requested',1799360402617);
INSERT INTO "service_leases" VALUES('invoices','invoices.timer',1799360402617);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('endpoint',1799360403274,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
