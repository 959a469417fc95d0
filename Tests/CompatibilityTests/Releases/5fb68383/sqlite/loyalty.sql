BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2e2b3-74bf-7000-aea0-d3bc1f68c165','done','Points: +2',1799099741381);
INSERT INTO "event_receipts" VALUES('01a2e2b3-7592-7001-bfbd-f538876e51cc','done','Points: +3',1799099741589);
INSERT INTO "event_receipts" VALUES('01a2e2b3-7663-7001-9bb5-497bfe5f70e8','done','Points: +41',1799099741800);
INSERT INTO "event_receipts" VALUES('01a2e2b3-7738-7001-a2e4-ef23d3b9c539','done','Points: +1',1799099742014);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('order.created',1799099741034);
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
INSERT INTO "handler_leases" VALUES('order.created',1799099741039);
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-04T21:55:41.022Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-04T21:55:41.022Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-04T21:55:41.023Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-04T21:55:41.026Z');
INSERT INTO "schema_migrations" VALUES('loyalty-1','2027-01-04T21:55:41.026Z');
INSERT INTO "schema_migrations" VALUES('loyalty-2','2027-01-04T21:55:41.027Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-04T21:55:41.023Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-04T21:55:41.023Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-04T21:55:41.023Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-04T21:55:41.023Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-04T21:55:41.023Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-04T21:55:41.026Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-04T21:55:41.026Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-04T21:55:41.026Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-04T21:55:41.023Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-04T21:55:41.023Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('loyalty','order.created',1799099741039);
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
