BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2c086-cef9-7001-aea2-a608d1f6d334','done','Waiting for the payment until 2026-12-29T06:40:50.009Z',1798526390037);
INSERT INTO "event_receipts" VALUES('01a2c086-cef9-7fff-9ab1-fa3fa5474367','done','Reserved',1798526390111);
INSERT INTO "event_receipts" VALUES('01a2c086-cf04-7001-b30c-d863a4c12778','done','Waiting for the payment until 2026-12-29T06:40:50.020Z',1798526390062);
INSERT INTO "event_receipts" VALUES('01a2c086-cf04-7fff-af5b-afd81fe76c8b','done','Reserved',1798526390128);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('fulfillment.booking',1798526389045);
INSERT INTO "event_subscriptions" VALUES('fulfillment.check',1798526389045);
INSERT INTO "event_subscriptions" VALUES('fulfillment.deadline',1798526389045);
INSERT INTO "event_subscriptions" VALUES('fulfillment.shipment',1798526389045);
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798526389045);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798526389045);
INSERT INTO "event_subscriptions" VALUES('order.created',1798526389045);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798526389045);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798526389045);
INSERT INTO "event_subscriptions" VALUES('payment.completed',1798526389045);
INSERT INTO "event_subscriptions" VALUES('payment.refunded',1798526389045);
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
INSERT INTO "event_timers" VALUES('01a2c087-b959-7150-91d5-0d6dfe5fb112','fulfillment.deadline','01a2c086-cef9-7000-971d-ccc3a3720950',1,'01a2c086-cef9-7000-971d-ccc3a3720950',NULL,'{"dueAt":"2026-12-29T06:40:50.009Z","orderID":"01a2c086-cef9-7000-971d-ccc3a3720950"}',1798526450009,1798526450009);
INSERT INTO "event_timers" VALUES('01a2c087-b964-7b19-a0eb-c30511d8f57b','fulfillment.deadline','01a2c086-cf04-7000-a9d7-2cebeeefb095',1,'01a2c086-cf04-7000-a9d7-2cebeeefb095',NULL,'{"dueAt":"2026-12-29T06:40:50.020Z","orderID":"01a2c086-cf04-7000-a9d7-2cebeeefb095"}',1798526450020,1798526450020);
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
INSERT INTO "fulfillments" VALUES('01a2c086-cef9-7000-971d-ccc3a3720950',1,0,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2c086-cf04-7000-a9d7-2cebeeefb095',1,0,0,NULL,0,NULL);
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-29T06:39:49.001Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-29T06:39:49.005Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-29T06:39:49.005Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-1','2026-12-29T06:39:49.010Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-2','2026-12-29T06:39:49.010Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-3','2026-12-29T06:39:49.011Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-29T06:39:49.006Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-29T06:39:49.007Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-29T06:39:49.006Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-29T06:39:49.008Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-29T06:39:49.005Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-29T06:39:49.009Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-29T06:39:49.009Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-29T06:39:49.008Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-29T06:39:49.008Z');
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
