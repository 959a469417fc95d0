BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2e2b3-b07c-7001-b11b-1f5d07f71539','done','Waiting for the payment until 2027-01-04T21:56:56.668Z',1799099756678);
INSERT INTO "event_receipts" VALUES('01a2e2b3-b07c-7fff-8062-bb74d5813ff9','done','Reserved',1799099756706);
INSERT INTO "event_receipts" VALUES('01a2e2b3-b07f-7001-8711-1168afbc9106','done','Waiting for the payment until 2027-01-04T21:56:56.671Z',1799099756684);
INSERT INTO "event_receipts" VALUES('01a2e2b3-b07f-7fff-8e82-d58de6cb17af','done','Reserved',1799099756707);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('fulfillment.booking',1799099756297);
INSERT INTO "event_subscriptions" VALUES('fulfillment.check',1799099756297);
INSERT INTO "event_subscriptions" VALUES('fulfillment.deadline',1799099756297);
INSERT INTO "event_subscriptions" VALUES('fulfillment.shipment',1799099756297);
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1799099756297);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799099756297);
INSERT INTO "event_subscriptions" VALUES('order.created',1799099756297);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1799099756297);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1799099756297);
INSERT INTO "event_subscriptions" VALUES('payment.completed',1799099756297);
INSERT INTO "event_subscriptions" VALUES('payment.refunded',1799099756297);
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
INSERT INTO "event_timers" VALUES('01a2e2b4-9adc-77ae-a02f-211bae8facd1','fulfillment.deadline','01a2e2b3-b07c-7000-b7f5-a426dfecd837',1,'01a2e2b3-b07c-7000-b7f5-a426dfecd837',NULL,'{"dueAt":"2027-01-04T21:56:56.668Z","orderID":"01a2e2b3-b07c-7000-b7f5-a426dfecd837"}',1799099816668,1799099816668);
INSERT INTO "event_timers" VALUES('01a2e2b4-9adf-7f79-8f95-9442ca31fa15','fulfillment.deadline','01a2e2b3-b07f-7000-a636-7a66cf62ef30',1,'01a2e2b3-b07f-7000-a636-7a66cf62ef30',NULL,'{"dueAt":"2027-01-04T21:56:56.671Z","orderID":"01a2e2b3-b07f-7000-a636-7a66cf62ef30"}',1799099816671,1799099816671);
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
INSERT INTO "fulfillments" VALUES('01a2e2b3-b07c-7000-b7f5-a426dfecd837',1,0,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2e2b3-b07f-7000-a636-7a66cf62ef30',1,0,0,NULL,0,NULL);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('fulfillment.booking',1799099756305);
INSERT INTO "handler_leases" VALUES('fulfillment.check',1799099756305);
INSERT INTO "handler_leases" VALUES('fulfillment.deadline',1799099756305);
INSERT INTO "handler_leases" VALUES('fulfillment.shipment',1799099756305);
INSERT INTO "handler_leases" VALUES('inventory.rejected',1799099756305);
INSERT INTO "handler_leases" VALUES('order.canceled',1799099756305);
INSERT INTO "handler_leases" VALUES('order.created',1799099756305);
INSERT INTO "handler_leases" VALUES('order.reserved',1799099756305);
INSERT INTO "handler_leases" VALUES('order.shipped',1799099756305);
INSERT INTO "handler_leases" VALUES('payment.completed',1799099756305);
INSERT INTO "handler_leases" VALUES('payment.refunded',1799099756305);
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-04T21:55:56.288Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-04T21:55:56.289Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-04T21:55:56.289Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-1','2027-01-04T21:55:56.289Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-2','2027-01-04T21:55:56.290Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-3','2027-01-04T21:55:56.290Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-04T21:55:56.289Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-04T21:55:56.289Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-04T21:55:56.289Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-04T21:55:56.289Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-04T21:55:56.289Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-04T21:55:56.289Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-04T21:55:56.289Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-04T21:55:56.289Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-04T21:55:56.289Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-04T21:55:56.289Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-04T21:55:56.289Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.booking',1799099756305);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.check',1799099756305);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.deadline',1799099756305);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.shipment',1799099756305);
INSERT INTO "service_leases" VALUES('fulfillment','inventory.rejected',1799099756305);
INSERT INTO "service_leases" VALUES('fulfillment','order.canceled',1799099756305);
INSERT INTO "service_leases" VALUES('fulfillment','order.created',1799099756305);
INSERT INTO "service_leases" VALUES('fulfillment','order.reserved',1799099756305);
INSERT INTO "service_leases" VALUES('fulfillment','order.shipped',1799099756305);
INSERT INTO "service_leases" VALUES('fulfillment','payment.completed',1799099756305);
INSERT INTO "service_leases" VALUES('fulfillment','payment.refunded',1799099756305);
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
