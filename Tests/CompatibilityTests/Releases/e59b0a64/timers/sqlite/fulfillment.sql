BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2cbef-eca6-7001-9904-46e8e90e46ec','done','Waiting for the payment until 2026-12-31T11:51:28.262Z',1798717828340);
INSERT INTO "event_receipts" VALUES('01a2cbef-eca6-7fff-bda4-b77e5ae46c9c','done','Reserved',1798717828432);
INSERT INTO "event_receipts" VALUES('01a2cbef-ecc7-7001-8b48-2e3c537a1dde','done','Waiting for the payment until 2026-12-31T11:51:28.295Z',1798717828370);
INSERT INTO "event_receipts" VALUES('01a2cbef-ecc7-7fff-b1ca-52db14f20cc7','done','Reserved',1798717828487);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('fulfillment.booking',1798717826242);
INSERT INTO "event_subscriptions" VALUES('fulfillment.check',1798717826242);
INSERT INTO "event_subscriptions" VALUES('fulfillment.deadline',1798717826242);
INSERT INTO "event_subscriptions" VALUES('fulfillment.shipment',1798717826242);
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798717826242);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798717826242);
INSERT INTO "event_subscriptions" VALUES('order.created',1798717826242);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798717826242);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798717826242);
INSERT INTO "event_subscriptions" VALUES('payment.completed',1798717826242);
INSERT INTO "event_subscriptions" VALUES('payment.refunded',1798717826242);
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
INSERT INTO "event_timers" VALUES('01a2cbf0-d706-76c1-8741-ddff0fa67b2d','fulfillment.deadline','01a2cbef-eca6-7000-bbc0-310f05620609',1,'01a2cbef-eca6-7000-bbc0-310f05620609',NULL,'{"dueAt":"2026-12-31T11:51:28.262Z","orderID":"01a2cbef-eca6-7000-bbc0-310f05620609"}',1798717888262,1798717888262);
INSERT INTO "event_timers" VALUES('01a2cbf0-d727-74c4-9253-07dc492d868b','fulfillment.deadline','01a2cbef-ecc7-7000-a75d-4f2844f85a8d',1,'01a2cbef-ecc7-7000-a75d-4f2844f85a8d',NULL,'{"dueAt":"2026-12-31T11:51:28.295Z","orderID":"01a2cbef-ecc7-7000-a75d-4f2844f85a8d"}',1798717888295,1798717888295);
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
INSERT INTO "fulfillments" VALUES('01a2cbef-eca6-7000-bbc0-310f05620609',1,0,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2cbef-ecc7-7000-a75d-4f2844f85a8d',1,0,0,NULL,0,NULL);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('fulfillment.booking',1798717826303);
INSERT INTO "handler_leases" VALUES('fulfillment.check',1798717826303);
INSERT INTO "handler_leases" VALUES('fulfillment.deadline',1798717826303);
INSERT INTO "handler_leases" VALUES('fulfillment.shipment',1798717826303);
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798717826303);
INSERT INTO "handler_leases" VALUES('order.canceled',1798717826303);
INSERT INTO "handler_leases" VALUES('order.created',1798717826303);
INSERT INTO "handler_leases" VALUES('order.reserved',1798717826303);
INSERT INTO "handler_leases" VALUES('order.shipped',1798717826303);
INSERT INTO "handler_leases" VALUES('payment.completed',1798717826303);
INSERT INTO "handler_leases" VALUES('payment.refunded',1798717826303);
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2026-12-31T11:50:26.071Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2026-12-31T11:50:26.086Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2026-12-31T11:50:26.087Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-1','2026-12-31T11:50:26.115Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-2','2026-12-31T11:50:26.115Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-3','2026-12-31T11:50:26.129Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2026-12-31T11:50:26.114Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2026-12-31T11:50:26.088Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-31T11:50:26.089Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-31T11:50:26.087Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2026-12-31T11:50:26.104Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-31T11:50:26.087Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2026-12-31T11:50:26.114Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2026-12-31T11:50:26.112Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2026-12-31T11:50:26.105Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2026-12-31T11:50:26.104Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2026-12-31T11:50:26.104Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.booking',1798717826303);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.check',1798717826303);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.deadline',1798717826303);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.shipment',1798717826303);
INSERT INTO "service_leases" VALUES('fulfillment','inventory.rejected',1798717826303);
INSERT INTO "service_leases" VALUES('fulfillment','order.canceled',1798717826303);
INSERT INTO "service_leases" VALUES('fulfillment','order.created',1798717826303);
INSERT INTO "service_leases" VALUES('fulfillment','order.reserved',1798717826303);
INSERT INTO "service_leases" VALUES('fulfillment','order.shipped',1798717826303);
INSERT INTO "service_leases" VALUES('fulfillment','payment.completed',1798717826303);
INSERT INTO "service_leases" VALUES('fulfillment','payment.refunded',1798717826303);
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
