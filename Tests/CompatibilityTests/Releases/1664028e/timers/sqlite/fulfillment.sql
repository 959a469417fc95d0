BEGIN TRANSACTION;
CREATE TABLE database_id (one BIGINT NOT NULL PRIMARY KEY, id TEXT NOT NULL);
INSERT INTO "database_id" VALUES(1,'01a2f23b-d406-7000-8ebe-c7ea68bc302b');
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2f23b-d720-7001-828a-19b0e7258451','done','Waiting for the payment until 2027-01-07T22:19:57.696Z',1799360337753);
INSERT INTO "event_receipts" VALUES('01a2f23b-d720-7fff-83f0-b6a7eab5d2c8','done','Reserved',1799360337816);
INSERT INTO "event_receipts" VALUES('01a2f23b-d733-7001-8b0d-4f7b418baed6','done','Waiting for the payment until 2027-01-07T22:19:57.715Z',1799360337773);
INSERT INTO "event_receipts" VALUES('01a2f23b-d733-7fff-9e14-fd568df31725','done','Reserved',1799360337836);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('fulfillment.booking',1799360336926);
INSERT INTO "event_subscriptions" VALUES('fulfillment.check',1799360336926);
INSERT INTO "event_subscriptions" VALUES('fulfillment.deadline',1799360336926);
INSERT INTO "event_subscriptions" VALUES('fulfillment.shipment',1799360336926);
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1799360336926);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1799360336926);
INSERT INTO "event_subscriptions" VALUES('order.created',1799360336926);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1799360336926);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1799360336926);
INSERT INTO "event_subscriptions" VALUES('payment.completed',1799360336926);
INSERT INTO "event_subscriptions" VALUES('payment.refunded',1799360336926);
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
INSERT INTO "event_timers" VALUES('01a2f23c-c180-765b-99f3-7ad2379504f6','fulfillment.deadline','01a2f23b-d720-7000-8cfd-8b58ce2a0a1b',1,'01a2f23b-d720-7000-8cfd-8b58ce2a0a1b',NULL,'{"dueAt":"2027-01-07T22:19:57.696Z","orderID":"01a2f23b-d720-7000-8cfd-8b58ce2a0a1b"}',1799360397696,1799360397696);
INSERT INTO "event_timers" VALUES('01a2f23c-c193-763d-93f4-75a67936c0c4','fulfillment.deadline','01a2f23b-d733-7000-8b22-ad2e3a146cde',1,'01a2f23b-d733-7000-8b22-ad2e3a146cde',NULL,'{"dueAt":"2027-01-07T22:19:57.715Z","orderID":"01a2f23b-d733-7000-8b22-ad2e3a146cde"}',1799360397715,1799360397715);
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
INSERT INTO "fulfillments" VALUES('01a2f23b-d720-7000-8cfd-8b58ce2a0a1b',1,0,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2f23b-d733-7000-8b22-ad2e3a146cde',1,0,0,NULL,0,NULL);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('fulfillment.booking',1799360336956);
INSERT INTO "handler_leases" VALUES('fulfillment.check',1799360336956);
INSERT INTO "handler_leases" VALUES('fulfillment.deadline',1799360336956);
INSERT INTO "handler_leases" VALUES('fulfillment.shipment',1799360336956);
INSERT INTO "handler_leases" VALUES('inventory.rejected',1799360336956);
INSERT INTO "handler_leases" VALUES('order.canceled',1799360336956);
INSERT INTO "handler_leases" VALUES('order.created',1799360336956);
INSERT INTO "handler_leases" VALUES('order.reserved',1799360336957);
INSERT INTO "handler_leases" VALUES('order.shipped',1799360336957);
INSERT INTO "handler_leases" VALUES('payment.completed',1799360336957);
INSERT INTO "handler_leases" VALUES('payment.refunded',1799360336957);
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
INSERT INTO "schema_migrations" VALUES('database-id-1','2027-01-07T22:18:56.870Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-07T22:18:56.866Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-07T22:18:56.866Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-07T22:18:56.867Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-1','2027-01-07T22:18:56.869Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-2','2027-01-07T22:18:56.870Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-3','2027-01-07T22:18:56.870Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-07T22:18:56.869Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-07T22:18:56.867Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:18:56.868Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:18:56.867Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-07T22:18:56.868Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:18:56.867Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-07T22:18:56.869Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-07T22:18:56.869Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-07T22:18:56.869Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-07T22:18:56.868Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-07T22:18:56.868Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.booking',1799360336956);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.check',1799360336956);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.deadline',1799360336956);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.shipment',1799360336956);
INSERT INTO "service_leases" VALUES('fulfillment','inventory.rejected',1799360336956);
INSERT INTO "service_leases" VALUES('fulfillment','order.canceled',1799360336956);
INSERT INTO "service_leases" VALUES('fulfillment','order.created',1799360336956);
INSERT INTO "service_leases" VALUES('fulfillment','order.reserved',1799360336957);
INSERT INTO "service_leases" VALUES('fulfillment','order.shipped',1799360336957);
INSERT INTO "service_leases" VALUES('fulfillment','payment.completed',1799360336957);
INSERT INTO "service_leases" VALUES('fulfillment','payment.refunded',1799360336957);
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
