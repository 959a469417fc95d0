BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2bbaf-a235-7001-9bca-fe5525aa28e1','done','Waiting for the payment until 2026-12-28T08:07:19.445Z',1798445179479);
INSERT INTO "event_receipts" VALUES('01a2bbaf-a235-7fff-9663-6b7f5d9bc4a5','done','Reserved',1798445179528);
INSERT INTO "event_receipts" VALUES('01a2bbaf-a24a-7001-9814-22ff08d708a9','done','Waiting for the payment until 2026-12-28T08:07:19.466Z',1798445179491);
INSERT INTO "event_receipts" VALUES('01a2bbaf-a24a-7fff-875b-4da9aaae90a3','done','Reserved',1798445179528);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('fulfillment.booking',1798445178843);
INSERT INTO "event_subscriptions" VALUES('fulfillment.deadline',1798445178843);
INSERT INTO "event_subscriptions" VALUES('fulfillment.shipment',1798445178843);
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798445178843);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798445178843);
INSERT INTO "event_subscriptions" VALUES('order.created',1798445178843);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798445178843);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798445178843);
INSERT INTO "event_subscriptions" VALUES('payment.completed',1798445178843);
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
INSERT INTO "event_timers" VALUES('01a2bbb0-8c95-731e-9699-b414aa2ee9d3','fulfillment.deadline','01a2bbaf-a235-7000-b5bd-1d52c5db8ccc',1,'01a2bbaf-a235-7000-b5bd-1d52c5db8ccc',NULL,'{"orderID":"01a2bbaf-a235-7000-b5bd-1d52c5db8ccc"}',1798445239445,1798445239445);
INSERT INTO "event_timers" VALUES('01a2bbb0-8caa-7cc9-840c-b7bb2cdd6075','fulfillment.deadline','01a2bbaf-a24a-7000-9b75-ca41d6fa0e00',1,'01a2bbaf-a24a-7000-9b75-ca41d6fa0e00',NULL,'{"orderID":"01a2bbaf-a24a-7000-9b75-ca41d6fa0e00"}',1798445239466,1798445239466);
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
    is_paid BIGINT NOT NULL DEFAULT 0, is_shipped BIGINT NOT NULL DEFAULT 0, ended_by TEXT);
INSERT INTO "fulfillments" VALUES('01a2bbaf-a235-7000-b5bd-1d52c5db8ccc',1,0,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2bbaf-a24a-7000-9b75-ca41d6fa0e00',1,0,0,NULL);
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-28T08:06:18.801Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-28T08:06:18.801Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-28T08:06:18.801Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-1','2026-12-28T08:06:18.803Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-2','2026-12-28T08:06:18.803Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-28T08:06:18.802Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-28T08:06:18.802Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-28T08:06:18.802Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-28T08:06:18.802Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-28T08:06:18.802Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-28T08:06:18.802Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-28T08:06:18.802Z');
CREATE TABLE shared_rate_limits (name TEXT PRIMARY KEY, next_us BIGINT NOT NULL) WITHOUT ROWID;
CREATE INDEX event_timers_by_time ON event_timers (send_ms);
CREATE INDEX event_timers_by_subject ON event_timers (subject);
COMMIT;
