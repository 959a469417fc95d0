BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2e2b4-13b5-7000-93f1-1eb379f7b64f','done','Invoice 7',1799099782079);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('invoice.paid',1799099782945);
INSERT INTO "event_subscriptions" VALUES('invoice.requested',1799099781809);
INSERT INTO "event_subscriptions" VALUES('invoices.report',1799099782945);
INSERT INTO "event_subscriptions" VALUES('invoices.timer',1799099781809);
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
INSERT INTO "event_timers" VALUES('01ec4f9f-cbbd-760c-9d1c-b2315f555ba7','invoices.timer','remind-7',1,'march',NULL,'{"invoice":7}',2114459782077,2114459782077);
INSERT INTO "event_timers" VALUES('01a2e2b6-7ca0-70e3-948b-7a757ddcdec9','invoices.report','repeating timer at 2027-01-04T21:59:00.000Z',1,'',NULL,'{}',1799099940000,1799099940000);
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
INSERT INTO "handler_leases" VALUES('invoice.paid',1799099782948);
INSERT INTO "handler_leases" VALUES('invoice.requested',1799099782948);
INSERT INTO "handler_leases" VALUES('invoices.report',1799099782948);
INSERT INTO "handler_leases" VALUES('invoices.timer',1799099782948);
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-04T21:56:21.802Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-04T21:56:21.802Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-04T21:56:21.802Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-04T21:56:21.803Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-04T21:56:21.802Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-04T21:56:21.803Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-04T21:56:21.802Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-04T21:56:21.803Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-04T21:56:21.802Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-04T21:56:21.803Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-04T21:56:21.803Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-04T21:56:21.803Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-04T21:56:21.803Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-04T21:56:21.803Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('invoices','invoice.paid',1799099782948);
INSERT INTO "service_leases" VALUES('invoices','invoice.requested',1799099782948);
INSERT INTO "service_leases" VALUES('invoices','invoices.report',1799099782948);
INSERT INTO "service_leases" VALUES('invoices','invoices.timer',1799099782948);
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE shared_servers (
    name TEXT PRIMARY KEY,
    accepted_ms BIGINT NOT NULL,
    failing_ms BIGINT,
    refused TEXT NOT NULL
) WITHOUT ROWID;
INSERT INTO "shared_servers" VALUES('endpoint',1799099783187,NULL,'');
CREATE INDEX event_timers_by_subject ON event_timers (subject);
CREATE INDEX event_timers_by_type ON event_timers (type, send_ms);
COMMIT;
