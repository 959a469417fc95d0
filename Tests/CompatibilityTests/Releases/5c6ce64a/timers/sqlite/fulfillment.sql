BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2d0ae-d908-7000-bd34-da5bd2cf4592','done','Waiting for the payment until 2027-01-01T09:58:29.480Z',1798797449553);
INSERT INTO "event_receipts" VALUES('01a2d0ae-d908-7fff-adc7-d15b533c8bb9','done','Reserved',1798797449672);
INSERT INTO "event_receipts" VALUES('01a2d0ae-d92c-7001-8fda-b77ebeedf155','done','Waiting for the payment until 2027-01-01T09:58:29.516Z',1798797449575);
INSERT INTO "event_receipts" VALUES('01a2d0ae-d92c-7fff-833d-ca2693ace4f2','done','Reserved',1798797449672);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('fulfillment.booking',1798797447905);
INSERT INTO "event_subscriptions" VALUES('fulfillment.check',1798797447905);
INSERT INTO "event_subscriptions" VALUES('fulfillment.deadline',1798797447905);
INSERT INTO "event_subscriptions" VALUES('fulfillment.shipment',1798797447905);
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798797447905);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798797447905);
INSERT INTO "event_subscriptions" VALUES('order.created',1798797447905);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798797447905);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798797447905);
INSERT INTO "event_subscriptions" VALUES('payment.completed',1798797447905);
INSERT INTO "event_subscriptions" VALUES('payment.refunded',1798797447905);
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
INSERT INTO "event_timers" VALUES('01a2d0af-c368-7d01-9c74-e4a421161622','fulfillment.deadline','01a2d0ae-d907-7000-9664-9c0ff02f0fc7',1,'01a2d0ae-d907-7000-9664-9c0ff02f0fc7',NULL,'{"dueAt":"2027-01-01T09:58:29.480Z","orderID":"01a2d0ae-d907-7000-9664-9c0ff02f0fc7"}',1798797509480,1798797509480);
INSERT INTO "event_timers" VALUES('01a2d0af-c38c-7250-a2b8-9c175ed367ac','fulfillment.deadline','01a2d0ae-d92c-7000-a156-f02e3c312904',1,'01a2d0ae-d92c-7000-a156-f02e3c312904',NULL,'{"dueAt":"2027-01-01T09:58:29.516Z","orderID":"01a2d0ae-d92c-7000-a156-f02e3c312904"}',1798797509516,1798797509516);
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
INSERT INTO "fulfillments" VALUES('01a2d0ae-d907-7000-9664-9c0ff02f0fc7',1,0,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2d0ae-d92c-7000-a156-f02e3c312904',1,0,0,NULL,0,NULL);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('fulfillment.booking',1798797448002);
INSERT INTO "handler_leases" VALUES('fulfillment.check',1798797448002);
INSERT INTO "handler_leases" VALUES('fulfillment.deadline',1798797448002);
INSERT INTO "handler_leases" VALUES('fulfillment.shipment',1798797448002);
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798797448002);
INSERT INTO "handler_leases" VALUES('order.canceled',1798797448002);
INSERT INTO "handler_leases" VALUES('order.created',1798797448002);
INSERT INTO "handler_leases" VALUES('order.reserved',1798797448002);
INSERT INTO "handler_leases" VALUES('order.shipped',1798797448002);
INSERT INTO "handler_leases" VALUES('payment.completed',1798797448002);
INSERT INTO "handler_leases" VALUES('payment.refunded',1798797448002);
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-01T09:57:27.700Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-01T09:57:27.708Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-01T09:57:27.708Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-1','2027-01-01T09:57:27.717Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-2','2027-01-01T09:57:27.718Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-3','2027-01-01T09:57:27.720Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-01T09:57:27.717Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-01T09:57:27.709Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-01T09:57:27.710Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-01T09:57:27.709Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-01T09:57:27.716Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-01T09:57:27.708Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-01T09:57:27.717Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-01T09:57:27.716Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-01T09:57:27.716Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-01T09:57:27.715Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-01T09:57:27.715Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.booking',1798797448002);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.check',1798797448002);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.deadline',1798797448002);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.shipment',1798797448002);
INSERT INTO "service_leases" VALUES('fulfillment','inventory.rejected',1798797448002);
INSERT INTO "service_leases" VALUES('fulfillment','order.canceled',1798797448002);
INSERT INTO "service_leases" VALUES('fulfillment','order.created',1798797448002);
INSERT INTO "service_leases" VALUES('fulfillment','order.reserved',1798797448002);
INSERT INTO "service_leases" VALUES('fulfillment','order.shipped',1798797448002);
INSERT INTO "service_leases" VALUES('fulfillment','payment.completed',1798797448002);
INSERT INTO "service_leases" VALUES('fulfillment','payment.refunded',1798797448002);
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
