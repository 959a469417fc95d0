BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2db5f-b463-7000-bb09-f082361d3bd2','done','Invoice 7',1798976812194);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('invoice.requested',1798976811280);
INSERT INTO "event_subscriptions" VALUES('invoices.timer',1798976811280);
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
INSERT INTO "event_timers" VALUES('01ec484b-6c93-7502-841e-9301b44512ed','invoices.timer','remind-7',1,'march',NULL,'{"invoice":7}',2114336812179,2114336812179);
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
INSERT INTO "handler_leases" VALUES('invoice.requested',1798976813386);
INSERT INTO "handler_leases" VALUES('invoices.timer',1798976813386);
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-03T11:46:51.225Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-03T11:46:51.230Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-03T11:46:51.231Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-03T11:46:51.238Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-03T11:46:51.233Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-03T11:46:51.234Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-03T11:46:51.232Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-03T11:46:51.236Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-03T11:46:51.231Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-03T11:46:51.240Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-03T11:46:51.237Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-03T11:46:51.236Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-03T11:46:51.235Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-03T11:46:51.235Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('invoices','invoice.requested',1798976813386);
INSERT INTO "service_leases" VALUES('invoices','invoices.timer',1798976813386);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('endpoint',1798976814124,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
