BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2c56a-59f9-7001-8309-9454377c4420','done','Waiting for the payment until 2026-12-30T05:27:51.129Z',1798608411164);
INSERT INTO "event_receipts" VALUES('01a2c56a-59f9-7fff-bfc2-6885b7aac407','done','Reserved',1798608411221);
INSERT INTO "event_receipts" VALUES('01a2c56a-5a05-7001-9ab4-399d5f344042','done','Waiting for the payment until 2026-12-30T05:27:51.141Z',1798608411181);
INSERT INTO "event_receipts" VALUES('01a2c56a-5a05-7fff-b75c-7b4754beb62e','done','Reserved',1798608411221);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('fulfillment.booking',1798608410418);
INSERT INTO "event_subscriptions" VALUES('fulfillment.check',1798608410418);
INSERT INTO "event_subscriptions" VALUES('fulfillment.deadline',1798608410418);
INSERT INTO "event_subscriptions" VALUES('fulfillment.shipment',1798608410418);
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798608410418);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798608410418);
INSERT INTO "event_subscriptions" VALUES('order.created',1798608410418);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798608410418);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798608410418);
INSERT INTO "event_subscriptions" VALUES('payment.completed',1798608410418);
INSERT INTO "event_subscriptions" VALUES('payment.refunded',1798608410418);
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
INSERT INTO "event_timers" VALUES('01a2c56b-4459-7040-98be-5e638816210e','fulfillment.deadline','01a2c56a-59f9-7000-8527-6e68a9895dcc',1,'01a2c56a-59f9-7000-8527-6e68a9895dcc',NULL,'{"dueAt":"2026-12-30T05:27:51.129Z","orderID":"01a2c56a-59f9-7000-8527-6e68a9895dcc"}',1798608471129,1798608471129);
INSERT INTO "event_timers" VALUES('01a2c56b-4465-7eec-8fa2-da39c3a2376b','fulfillment.deadline','01a2c56a-5a05-7000-a118-f07825c31f3a',1,'01a2c56a-5a05-7000-a118-f07825c31f3a',NULL,'{"dueAt":"2026-12-30T05:27:51.141Z","orderID":"01a2c56a-5a05-7000-a118-f07825c31f3a"}',1798608471141,1798608471141);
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
CREATE TABLE fulfillments (order_id TEXT PRIMARY KEY, is_reserved BIGINT NOT NULL DEFAULT 0,
    is_paid BIGINT NOT NULL DEFAULT 0, is_shipped BIGINT NOT NULL DEFAULT 0, ended_by TEXT, has_booking BIGINT NOT NULL DEFAULT 0, last_refund TEXT);
INSERT INTO "fulfillments" VALUES('01a2c56a-59f9-7000-8527-6e68a9895dcc',1,0,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2c56a-5a05-7000-a118-f07825c31f3a',1,0,0,NULL,0,NULL);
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-30T05:26:50.361Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-30T05:26:50.363Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-30T05:26:50.363Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-1','2026-12-30T05:26:50.367Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-2','2026-12-30T05:26:50.367Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-3','2026-12-30T05:26:50.368Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-30T05:26:50.364Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-30T05:26:50.364Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-30T05:26:50.363Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-30T05:26:50.366Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-30T05:26:50.363Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-30T05:26:50.366Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-30T05:26:50.366Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-30T05:26:50.365Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-30T05:26:50.365Z');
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
