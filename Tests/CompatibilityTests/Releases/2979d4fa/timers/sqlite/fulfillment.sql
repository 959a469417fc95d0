BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2d76d-d0b9-7001-93e6-2f051a7fc1c8','done','Waiting for the payment until 2027-01-02T17:24:48.025Z',1798910628062);
INSERT INTO "event_receipts" VALUES('01a2d76d-d0b9-7fff-84a4-e10ee43bebc0','done','Reserved',1798910628119);
INSERT INTO "event_receipts" VALUES('01a2d76d-d0c6-7001-9a52-3b056507bed7','done','Waiting for the payment until 2027-01-02T17:24:48.038Z',1798910628084);
INSERT INTO "event_receipts" VALUES('01a2d76d-d0c6-7fff-8b95-dabf6c543500','done','Reserved',1798910628135);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('fulfillment.booking',1798910627062);
INSERT INTO "event_subscriptions" VALUES('fulfillment.check',1798910627062);
INSERT INTO "event_subscriptions" VALUES('fulfillment.deadline',1798910627062);
INSERT INTO "event_subscriptions" VALUES('fulfillment.shipment',1798910627062);
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798910627062);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798910627062);
INSERT INTO "event_subscriptions" VALUES('order.created',1798910627062);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798910627062);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798910627062);
INSERT INTO "event_subscriptions" VALUES('payment.completed',1798910627062);
INSERT INTO "event_subscriptions" VALUES('payment.refunded',1798910627062);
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
INSERT INTO "event_timers" VALUES('01a2d76e-bb19-7039-90a9-c461777612dd','fulfillment.deadline','01a2d76d-d0b9-7000-a53f-c5f98ca7f61e',1,'01a2d76d-d0b9-7000-a53f-c5f98ca7f61e',NULL,'{"dueAt":"2027-01-02T17:24:48.025Z","orderID":"01a2d76d-d0b9-7000-a53f-c5f98ca7f61e"}',1798910688025,1798910688025);
INSERT INTO "event_timers" VALUES('01a2d76e-bb26-7465-b083-fd5b3b1fce95','fulfillment.deadline','01a2d76d-d0c6-7000-a792-29cf62305344',1,'01a2d76d-d0c6-7000-a792-29cf62305344',NULL,'{"dueAt":"2027-01-02T17:24:48.038Z","orderID":"01a2d76d-d0c6-7000-a792-29cf62305344"}',1798910688038,1798910688038);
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
INSERT INTO "fulfillments" VALUES('01a2d76d-d0b9-7000-a53f-c5f98ca7f61e',1,0,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2d76d-d0c6-7000-a792-29cf62305344',1,0,0,NULL,0,NULL);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('fulfillment.booking',1798910627114);
INSERT INTO "handler_leases" VALUES('fulfillment.check',1798910627115);
INSERT INTO "handler_leases" VALUES('fulfillment.deadline',1798910627115);
INSERT INTO "handler_leases" VALUES('fulfillment.shipment',1798910627115);
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798910627115);
INSERT INTO "handler_leases" VALUES('order.canceled',1798910627115);
INSERT INTO "handler_leases" VALUES('order.created',1798910627115);
INSERT INTO "handler_leases" VALUES('order.reserved',1798910627115);
INSERT INTO "handler_leases" VALUES('order.shipped',1798910627115);
INSERT INTO "handler_leases" VALUES('payment.completed',1798910627115);
INSERT INTO "handler_leases" VALUES('payment.refunded',1798910627115);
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-02T17:23:46.933Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-02T17:23:46.934Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-02T17:23:46.934Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-1','2027-01-02T17:23:46.950Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-2','2027-01-02T17:23:46.950Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-3','2027-01-02T17:23:46.954Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-02T17:23:46.949Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-02T17:23:46.943Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-02T17:23:46.945Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-02T17:23:46.935Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-02T17:23:46.949Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-02T17:23:46.935Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-02T17:23:46.950Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-02T17:23:46.949Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-02T17:23:46.949Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-02T17:23:46.946Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-02T17:23:46.948Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.booking',1798910627115);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.check',1798910627115);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.deadline',1798910627115);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.shipment',1798910627115);
INSERT INTO "service_leases" VALUES('fulfillment','inventory.rejected',1798910627115);
INSERT INTO "service_leases" VALUES('fulfillment','order.canceled',1798910627115);
INSERT INTO "service_leases" VALUES('fulfillment','order.created',1798910627115);
INSERT INTO "service_leases" VALUES('fulfillment','order.reserved',1798910627115);
INSERT INTO "service_leases" VALUES('fulfillment','order.shipped',1798910627115);
INSERT INTO "service_leases" VALUES('fulfillment','payment.completed',1798910627115);
INSERT INTO "service_leases" VALUES('fulfillment','payment.refunded',1798910627115);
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
