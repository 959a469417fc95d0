BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2db5f-1e98-7000-8c13-2be69ec8898c','done','Waiting for the payment until 2027-01-03T11:47:13.783Z',1798976773833);
INSERT INTO "event_receipts" VALUES('01a2db5f-1e98-7fff-a29d-e48e03842372','done','Reserved',1798976773885);
INSERT INTO "event_receipts" VALUES('01a2db5f-1ead-7001-a22c-8002abc4cc74','done','Waiting for the payment until 2027-01-03T11:47:13.805Z',1798976773850);
INSERT INTO "event_receipts" VALUES('01a2db5f-1ead-7fff-aad3-46dd18234e01','done','Reserved',1798976773888);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('fulfillment.booking',1798976772815);
INSERT INTO "event_subscriptions" VALUES('fulfillment.check',1798976772815);
INSERT INTO "event_subscriptions" VALUES('fulfillment.deadline',1798976772815);
INSERT INTO "event_subscriptions" VALUES('fulfillment.shipment',1798976772815);
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798976772815);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798976772815);
INSERT INTO "event_subscriptions" VALUES('order.created',1798976772815);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798976772815);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798976772815);
INSERT INTO "event_subscriptions" VALUES('payment.completed',1798976772815);
INSERT INTO "event_subscriptions" VALUES('payment.refunded',1798976772815);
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
INSERT INTO "event_timers" VALUES('01a2db60-08f7-765e-82ef-35e3e256245a','fulfillment.deadline','01a2db5f-1e97-7000-9c44-c12eb81abb33',1,'01a2db5f-1e97-7000-9c44-c12eb81abb33',NULL,'{"dueAt":"2027-01-03T11:47:13.783Z","orderID":"01a2db5f-1e97-7000-9c44-c12eb81abb33"}',1798976833783,1798976833783);
INSERT INTO "event_timers" VALUES('01a2db60-090d-7b1c-b16b-d13f3cc000bc','fulfillment.deadline','01a2db5f-1ead-7000-a4f7-82d16850afc5',1,'01a2db5f-1ead-7000-a4f7-82d16850afc5',NULL,'{"dueAt":"2027-01-03T11:47:13.805Z","orderID":"01a2db5f-1ead-7000-a4f7-82d16850afc5"}',1798976833805,1798976833805);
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
INSERT INTO "fulfillments" VALUES('01a2db5f-1e97-7000-9c44-c12eb81abb33',1,0,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2db5f-1ead-7000-a4f7-82d16850afc5',1,0,0,NULL,0,NULL);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('fulfillment.booking',1798976772848);
INSERT INTO "handler_leases" VALUES('fulfillment.check',1798976772848);
INSERT INTO "handler_leases" VALUES('fulfillment.deadline',1798976772848);
INSERT INTO "handler_leases" VALUES('fulfillment.shipment',1798976772854);
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798976772854);
INSERT INTO "handler_leases" VALUES('order.canceled',1798976772854);
INSERT INTO "handler_leases" VALUES('order.created',1798976772855);
INSERT INTO "handler_leases" VALUES('order.reserved',1798976772855);
INSERT INTO "handler_leases" VALUES('order.shipped',1798976772855);
INSERT INTO "handler_leases" VALUES('payment.completed',1798976772855);
INSERT INTO "handler_leases" VALUES('payment.refunded',1798976772855);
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-03T11:46:12.724Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-03T11:46:12.727Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-03T11:46:12.727Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-1','2027-01-03T11:46:12.742Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-2','2027-01-03T11:46:12.742Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-3','2027-01-03T11:46:12.744Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-03T11:46:12.738Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-03T11:46:12.729Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-03T11:46:12.734Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-03T11:46:12.728Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-03T11:46:12.736Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-03T11:46:12.728Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-03T11:46:12.742Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-03T11:46:12.737Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-03T11:46:12.737Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-03T11:46:12.735Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-03T11:46:12.736Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.booking',1798976772848);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.check',1798976772848);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.deadline',1798976772848);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.shipment',1798976772854);
INSERT INTO "service_leases" VALUES('fulfillment','inventory.rejected',1798976772854);
INSERT INTO "service_leases" VALUES('fulfillment','order.canceled',1798976772855);
INSERT INTO "service_leases" VALUES('fulfillment','order.created',1798976772855);
INSERT INTO "service_leases" VALUES('fulfillment','order.reserved',1798976772855);
INSERT INTO "service_leases" VALUES('fulfillment','order.shipped',1798976772855);
INSERT INTO "service_leases" VALUES('fulfillment','payment.completed',1798976772855);
INSERT INTO "service_leases" VALUES('fulfillment','payment.refunded',1798976772855);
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
