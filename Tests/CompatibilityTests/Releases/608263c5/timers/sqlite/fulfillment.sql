BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2c91f-285e-7001-9b2e-780c96ef3ec7','done','Waiting for the payment until 2026-12-30T22:44:12.094Z',1798670592123);
INSERT INTO "event_receipts" VALUES('01a2c91f-285e-7fff-be03-4f8101cbf5d5','done','Reserved',1798670592230);
INSERT INTO "event_receipts" VALUES('01a2c91f-286b-7001-8ca2-879707509cea','done','Waiting for the payment until 2026-12-30T22:44:12.107Z',1798670592152);
INSERT INTO "event_receipts" VALUES('01a2c91f-286b-7fff-97e6-b8c196d287e4','done','Reserved',1798670592230);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('fulfillment.booking',1798670590703);
INSERT INTO "event_subscriptions" VALUES('fulfillment.check',1798670590703);
INSERT INTO "event_subscriptions" VALUES('fulfillment.deadline',1798670590703);
INSERT INTO "event_subscriptions" VALUES('fulfillment.shipment',1798670590703);
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798670590703);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798670590703);
INSERT INTO "event_subscriptions" VALUES('order.created',1798670590703);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798670590703);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798670590703);
INSERT INTO "event_subscriptions" VALUES('payment.completed',1798670590703);
INSERT INTO "event_subscriptions" VALUES('payment.refunded',1798670590703);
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
INSERT INTO "event_timers" VALUES('01a2c920-12be-790e-a574-b3f8d1e4f23d','fulfillment.deadline','01a2c91f-285e-7000-86c3-861fd35cd696',1,'01a2c91f-285e-7000-86c3-861fd35cd696',NULL,'{"dueAt":"2026-12-30T22:44:12.094Z","orderID":"01a2c91f-285e-7000-86c3-861fd35cd696"}',1798670652094,1798670652094);
INSERT INTO "event_timers" VALUES('01a2c920-12cb-7fc1-959e-40287d65d9a1','fulfillment.deadline','01a2c91f-286b-7000-8e2d-012840500ebf',1,'01a2c91f-286b-7000-8e2d-012840500ebf',NULL,'{"dueAt":"2026-12-30T22:44:12.107Z","orderID":"01a2c91f-286b-7000-8e2d-012840500ebf"}',1798670652107,1798670652107);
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
INSERT INTO "fulfillments" VALUES('01a2c91f-285e-7000-86c3-861fd35cd696',1,0,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2c91f-286b-7000-8e2d-012840500ebf',1,0,0,NULL,0,NULL);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('fulfillment.booking',1798670590734);
INSERT INTO "handler_leases" VALUES('fulfillment.check',1798670590734);
INSERT INTO "handler_leases" VALUES('fulfillment.deadline',1798670590734);
INSERT INTO "handler_leases" VALUES('fulfillment.shipment',1798670590734);
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798670590734);
INSERT INTO "handler_leases" VALUES('order.canceled',1798670590734);
INSERT INTO "handler_leases" VALUES('order.created',1798670590734);
INSERT INTO "handler_leases" VALUES('order.reserved',1798670590734);
INSERT INTO "handler_leases" VALUES('order.shipped',1798670590734);
INSERT INTO "handler_leases" VALUES('payment.completed',1798670590734);
INSERT INTO "handler_leases" VALUES('payment.refunded',1798670590734);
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-30T22:43:10.599Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-30T22:43:10.600Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-30T22:43:10.600Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-1','2026-12-30T22:43:10.622Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-2','2026-12-30T22:43:10.622Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-3','2026-12-30T22:43:10.623Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2026-12-30T22:43:10.614Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-30T22:43:10.601Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-30T22:43:10.611Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-30T22:43:10.601Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-30T22:43:10.613Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-30T22:43:10.600Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-30T22:43:10.613Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-30T22:43:10.613Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-30T22:43:10.612Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-30T22:43:10.612Z');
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
