BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2dfce-7880-7001-bea5-79f851c8ad79','done','Waiting for the payment until 2027-01-04T08:27:20.160Z',1799051180174);
INSERT INTO "event_receipts" VALUES('01a2dfce-7880-7fff-a7d9-4f23c58d654b','done','Reserved',1799051180213);
INSERT INTO "event_receipts" VALUES('01a2dfce-7884-7001-b434-713b5fc16b02','done','Waiting for the payment until 2027-01-04T08:27:20.164Z',1799051180183);
INSERT INTO "event_receipts" VALUES('01a2dfce-7884-7fff-9795-d75e5abd44b0','done','Reserved',1799051180213);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('fulfillment.booking',1799051179793);
INSERT INTO "event_subscriptions" VALUES('fulfillment.check',1799051179793);
INSERT INTO "event_subscriptions" VALUES('fulfillment.deadline',1799051179793);
INSERT INTO "event_subscriptions" VALUES('fulfillment.shipment',1799051179793);
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1799051179793);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799051179793);
INSERT INTO "event_subscriptions" VALUES('order.created',1799051179793);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1799051179793);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1799051179793);
INSERT INTO "event_subscriptions" VALUES('payment.completed',1799051179793);
INSERT INTO "event_subscriptions" VALUES('payment.refunded',1799051179793);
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
INSERT INTO "event_timers" VALUES('01a2dfcf-62e0-7c52-9c5c-9e47d2eff45d','fulfillment.deadline','01a2dfce-7880-7000-a175-8bd807995268',1,'01a2dfce-7880-7000-a175-8bd807995268',NULL,'{"dueAt":"2027-01-04T08:27:20.160Z","orderID":"01a2dfce-7880-7000-a175-8bd807995268"}',1799051240160,1799051240160);
INSERT INTO "event_timers" VALUES('01a2dfcf-62e4-7402-a8df-399a8e8478ad','fulfillment.deadline','01a2dfce-7884-7000-a971-9ecdb50317fc',1,'01a2dfce-7884-7000-a971-9ecdb50317fc',NULL,'{"dueAt":"2027-01-04T08:27:20.164Z","orderID":"01a2dfce-7884-7000-a971-9ecdb50317fc"}',1799051240164,1799051240164);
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
INSERT INTO "fulfillments" VALUES('01a2dfce-7880-7000-a175-8bd807995268',1,0,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2dfce-7884-7000-a971-9ecdb50317fc',1,0,0,NULL,0,NULL);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('fulfillment.booking',1799051179808);
INSERT INTO "handler_leases" VALUES('fulfillment.check',1799051179808);
INSERT INTO "handler_leases" VALUES('fulfillment.deadline',1799051179808);
INSERT INTO "handler_leases" VALUES('fulfillment.shipment',1799051179808);
INSERT INTO "handler_leases" VALUES('inventory.rejected',1799051179808);
INSERT INTO "handler_leases" VALUES('order.canceled',1799051179808);
INSERT INTO "handler_leases" VALUES('order.created',1799051179808);
INSERT INTO "handler_leases" VALUES('order.reserved',1799051179808);
INSERT INTO "handler_leases" VALUES('order.shipped',1799051179808);
INSERT INTO "handler_leases" VALUES('payment.completed',1799051179808);
INSERT INTO "handler_leases" VALUES('payment.refunded',1799051179808);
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-04T08:26:19.734Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-04T08:26:19.735Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-04T08:26:19.735Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-1','2027-01-04T08:26:19.738Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-2','2027-01-04T08:26:19.738Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-3','2027-01-04T08:26:19.742Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-04T08:26:19.738Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-04T08:26:19.736Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-04T08:26:19.737Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-04T08:26:19.736Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-04T08:26:19.737Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-04T08:26:19.736Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-04T08:26:19.738Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-04T08:26:19.738Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-04T08:26:19.738Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-04T08:26:19.737Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-04T08:26:19.737Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.booking',1799051179808);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.check',1799051179808);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.deadline',1799051179808);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.shipment',1799051179808);
INSERT INTO "service_leases" VALUES('fulfillment','inventory.rejected',1799051179808);
INSERT INTO "service_leases" VALUES('fulfillment','order.canceled',1799051179808);
INSERT INTO "service_leases" VALUES('fulfillment','order.created',1799051179808);
INSERT INTO "service_leases" VALUES('fulfillment','order.reserved',1799051179808);
INSERT INTO "service_leases" VALUES('fulfillment','order.shipped',1799051179808);
INSERT INTO "service_leases" VALUES('fulfillment','payment.completed',1799051179808);
INSERT INTO "service_leases" VALUES('fulfillment','payment.refunded',1799051179808);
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
