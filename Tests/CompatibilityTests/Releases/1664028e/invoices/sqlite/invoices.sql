BEGIN TRANSACTION;
CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO "database_id" VALUES(1,'01a2f23c-aa51-7000-8c01-c01720109f5b');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2f23c-ad12-7000-863b-3493e2e0388d','done','Invoice 7',1799360392514);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('invoice.paid',1799360393963);
INSERT INTO "event_subscriptions" VALUES('invoice.requested',1799360391795);
INSERT INTO "event_subscriptions" VALUES('invoices.report',1799360393963);
INSERT INTO "event_subscriptions" VALUES('invoices.timer',1799360391795);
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
INSERT INTO "event_timers" VALUES('01ec5f28-653c-72d2-b970-5c2e23bf3d00','invoices.timer','remind-7',1,'march',NULL,'{"invoice":7}',2114720392508,2114720392508);
INSERT INTO "event_timers" VALUES('01a2f23e-9f40-72e3-b09d-e7ef241d8923','invoices.report','repeating timer at 2027-01-07T22:22:00.000Z',1,'',NULL,'{}',1799360520000,1799360520000);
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
INSERT INTO "handler_leases" VALUES('invoice.paid',1799360393986);
INSERT INTO "handler_leases" VALUES('invoice.requested',1799360393986);
INSERT INTO "handler_leases" VALUES('invoices.report',1799360393986);
INSERT INTO "handler_leases" VALUES('invoices.timer',1799360393986);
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
INSERT INTO "job_types" VALUES('invoices','invoice.paid',1799360403754);
INSERT INTO "job_types" VALUES('invoices','invoice.requested',1799360403754);
INSERT INTO "job_types" VALUES('invoices','invoices.report',1799360403754);
INSERT INTO "job_types" VALUES('invoices','invoices.timer',1799360403754);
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
INSERT INTO "schema_migrations" VALUES('database-id-1','2027-01-07T22:19:51.731Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-07T22:19:51.724Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-07T22:19:51.726Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-07T22:19:51.726Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-07T22:19:51.730Z');
INSERT INTO "schema_migrations" VALUES('job-types-1','2027-01-07T22:19:51.731Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-07T22:19:51.727Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:19:51.728Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:19:51.727Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-07T22:19:51.729Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:19:51.726Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-07T22:19:51.730Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-07T22:19:51.730Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-07T22:19:51.730Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-07T22:19:51.728Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-07T22:19:51.729Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('invoices','invoice.paid',1799360393986);
INSERT INTO "service_leases" VALUES('invoices','invoice.requested',1799360393986);
INSERT INTO "service_leases" VALUES('invoices','invoices.report',1799360393986);
INSERT INTO "service_leases" VALUES('invoices','invoices.timer',1799360393986);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('endpoint',1799360394681,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
