BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2d4a8-9d61-7001-bd74-ffd557df2b35','done','Waiting for the payment until 2027-01-02T04:30:09.857Z',1798864149936);
INSERT INTO "event_receipts" VALUES('01a2d4a8-9d61-7fff-8c96-e5de0ff971e7','done','Reserved',1798864150072);
INSERT INTO "event_receipts" VALUES('01a2d4a8-9d87-7001-b114-e0f85a635c33','done','Waiting for the payment until 2027-01-02T04:30:09.895Z',1798864149980);
INSERT INTO "event_receipts" VALUES('01a2d4a8-9d87-7fff-8a38-5464d724428f','done','Reserved',1798864150127);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('fulfillment.booking',1798864149096);
INSERT INTO "event_subscriptions" VALUES('fulfillment.check',1798864149096);
INSERT INTO "event_subscriptions" VALUES('fulfillment.deadline',1798864149096);
INSERT INTO "event_subscriptions" VALUES('fulfillment.shipment',1798864149096);
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798864149096);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798864149096);
INSERT INTO "event_subscriptions" VALUES('order.created',1798864149096);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798864149096);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798864149096);
INSERT INTO "event_subscriptions" VALUES('payment.completed',1798864149096);
INSERT INTO "event_subscriptions" VALUES('payment.refunded',1798864149096);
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
INSERT INTO "event_timers" VALUES('01a2d4a9-87c1-7df8-bbab-f457fc6ee082','fulfillment.deadline','01a2d4a8-9d61-7000-9f4a-984c56c2085e',1,'01a2d4a8-9d61-7000-9f4a-984c56c2085e',NULL,'{"dueAt":"2027-01-02T04:30:09.857Z","orderID":"01a2d4a8-9d61-7000-9f4a-984c56c2085e"}',1798864209857,1798864209857);
INSERT INTO "event_timers" VALUES('01a2d4a9-87e7-7e13-9860-3bf9356c87f0','fulfillment.deadline','01a2d4a8-9d87-7000-9d64-70d7af3f95d0',1,'01a2d4a8-9d87-7000-9d64-70d7af3f95d0',NULL,'{"dueAt":"2027-01-02T04:30:09.895Z","orderID":"01a2d4a8-9d87-7000-9d64-70d7af3f95d0"}',1798864209895,1798864209895);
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
INSERT INTO "fulfillments" VALUES('01a2d4a8-9d61-7000-9f4a-984c56c2085e',1,0,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2d4a8-9d87-7000-9d64-70d7af3f95d0',1,0,0,NULL,0,NULL);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('fulfillment.booking',1798864149137);
INSERT INTO "handler_leases" VALUES('fulfillment.check',1798864149137);
INSERT INTO "handler_leases" VALUES('fulfillment.deadline',1798864149137);
INSERT INTO "handler_leases" VALUES('fulfillment.shipment',1798864149137);
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798864149137);
INSERT INTO "handler_leases" VALUES('order.canceled',1798864149137);
INSERT INTO "handler_leases" VALUES('order.created',1798864149137);
INSERT INTO "handler_leases" VALUES('order.reserved',1798864149137);
INSERT INTO "handler_leases" VALUES('order.shipped',1798864149137);
INSERT INTO "handler_leases" VALUES('payment.completed',1798864149137);
INSERT INTO "handler_leases" VALUES('payment.refunded',1798864149137);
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-02T04:29:09.009Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-02T04:29:09.010Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-02T04:29:09.010Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-1','2027-01-02T04:29:09.023Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-2','2027-01-02T04:29:09.023Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-3','2027-01-02T04:29:09.028Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-02T04:29:09.022Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-02T04:29:09.011Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-02T04:29:09.011Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-02T04:29:09.010Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-02T04:29:09.021Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-02T04:29:09.010Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-02T04:29:09.022Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-02T04:29:09.021Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-02T04:29:09.021Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-02T04:29:09.012Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-02T04:29:09.012Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.booking',1798864149137);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.check',1798864149137);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.deadline',1798864149137);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.shipment',1798864149137);
INSERT INTO "service_leases" VALUES('fulfillment','inventory.rejected',1798864149137);
INSERT INTO "service_leases" VALUES('fulfillment','order.canceled',1798864149137);
INSERT INTO "service_leases" VALUES('fulfillment','order.created',1798864149137);
INSERT INTO "service_leases" VALUES('fulfillment','order.reserved',1798864149137);
INSERT INTO "service_leases" VALUES('fulfillment','order.shipped',1798864149137);
INSERT INTO "service_leases" VALUES('fulfillment','payment.completed',1798864149137);
INSERT INTO "service_leases" VALUES('fulfillment','payment.refunded',1798864149137);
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
