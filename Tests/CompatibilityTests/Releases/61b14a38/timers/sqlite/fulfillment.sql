BEGIN TRANSACTION;
CREATE TABLE event_receipts (
    event_id TEXT PRIMARY KEY,
    state TEXT NOT NULL CHECK (state IN ('done', 'rejected')),
    detail TEXT,
    handled_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO "event_receipts" VALUES('01a2ce98-96c9-7001-8d1e-50f46a3bf84f','done','Waiting for the payment until 2027-01-01T00:14:56.297Z',1798762436341);
INSERT INTO "event_receipts" VALUES('01a2ce98-96c9-7fff-be6a-54724df85ce2','done','Reserved',1798762436432);
INSERT INTO "event_receipts" VALUES('01a2ce98-96de-7001-8e29-46704665c3f7','done','Waiting for the payment until 2027-01-01T00:14:56.318Z',1798762436388);
INSERT INTO "event_receipts" VALUES('01a2ce98-96de-7fff-b9b6-be95338dc5af','done','Reserved',1798762436490);
CREATE TABLE event_subscriptions (type TEXT PRIMARY KEY, since_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "event_subscriptions" VALUES('fulfillment.booking',1798762435386);
INSERT INTO "event_subscriptions" VALUES('fulfillment.check',1798762435386);
INSERT INTO "event_subscriptions" VALUES('fulfillment.deadline',1798762435386);
INSERT INTO "event_subscriptions" VALUES('fulfillment.shipment',1798762435386);
INSERT INTO "event_subscriptions" VALUES('inventory.rejected',1798762435386);
INSERT INTO "event_subscriptions" VALUES('order.canceled',1798762435386);
INSERT INTO "event_subscriptions" VALUES('order.created',1798762435386);
INSERT INTO "event_subscriptions" VALUES('order.reserved',1798762435386);
INSERT INTO "event_subscriptions" VALUES('order.shipped',1798762435386);
INSERT INTO "event_subscriptions" VALUES('payment.completed',1798762435386);
INSERT INTO "event_subscriptions" VALUES('payment.refunded',1798762435386);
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
INSERT INTO "event_timers" VALUES('01a2ce99-8129-74cf-b527-2ec3cf28101c','fulfillment.deadline','01a2ce98-96c9-7000-924b-59da8113dd8b',1,'01a2ce98-96c9-7000-924b-59da8113dd8b',NULL,'{"dueAt":"2027-01-01T00:14:56.297Z","orderID":"01a2ce98-96c9-7000-924b-59da8113dd8b"}',1798762496297,1798762496297);
INSERT INTO "event_timers" VALUES('01a2ce99-813e-7f41-bbac-cfa68dcb78f2','fulfillment.deadline','01a2ce98-96de-7000-a75d-b70d58ab156f',1,'01a2ce98-96de-7000-a75d-b70d58ab156f',NULL,'{"dueAt":"2027-01-01T00:14:56.318Z","orderID":"01a2ce98-96de-7000-a75d-b70d58ab156f"}',1798762496318,1798762496318);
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
INSERT INTO "fulfillments" VALUES('01a2ce98-96c9-7000-924b-59da8113dd8b',1,0,0,NULL,0,NULL);
INSERT INTO "fulfillments" VALUES('01a2ce98-96de-7000-a75d-b70d58ab156f',1,0,0,NULL,0,NULL);
CREATE TABLE handler_leases (type TEXT PRIMARY KEY, renewed_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "handler_leases" VALUES('fulfillment.booking',1798762435429);
INSERT INTO "handler_leases" VALUES('fulfillment.check',1798762435429);
INSERT INTO "handler_leases" VALUES('fulfillment.deadline',1798762435429);
INSERT INTO "handler_leases" VALUES('fulfillment.shipment',1798762435429);
INSERT INTO "handler_leases" VALUES('inventory.rejected',1798762435429);
INSERT INTO "handler_leases" VALUES('order.canceled',1798762435429);
INSERT INTO "handler_leases" VALUES('order.created',1798762435430);
INSERT INTO "handler_leases" VALUES('order.reserved',1798762435430);
INSERT INTO "handler_leases" VALUES('order.shipped',1798762435430);
INSERT INTO "handler_leases" VALUES('payment.completed',1798762435430);
INSERT INTO "handler_leases" VALUES('payment.refunded',1798762435430);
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
INSERT INTO "schema_migrations" VALUES('event-receipts-1','2027-01-01T00:13:55.253Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-2','2027-01-01T00:13:55.257Z');
INSERT INTO "schema_migrations" VALUES('event-receipts-3','2027-01-01T00:13:55.257Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-1','2027-01-01T00:13:55.280Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-2','2027-01-01T00:13:55.288Z');
INSERT INTO "schema_migrations" VALUES('fulfillment-3','2027-01-01T00:13:55.290Z');
INSERT INTO "schema_migrations" VALUES('handler-leases-1','2027-01-01T00:13:55.272Z');
INSERT INTO "schema_migrations" VALUES('outbox-1','2027-01-01T00:13:55.260Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-01T00:13:55.268Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-01T00:13:55.258Z');
INSERT INTO "schema_migrations" VALUES('rate-limits-1','2027-01-01T00:13:55.270Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-01T00:13:55.258Z');
INSERT INTO "schema_migrations" VALUES('service-leases-1','2027-01-01T00:13:55.279Z');
INSERT INTO "schema_migrations" VALUES('shared-servers-1','2027-01-01T00:13:55.271Z');
INSERT INTO "schema_migrations" VALUES('subscriptions-1','2027-01-01T00:13:55.271Z');
INSERT INTO "schema_migrations" VALUES('timers-1','2027-01-01T00:13:55.269Z');
INSERT INTO "schema_migrations" VALUES('timers-2','2027-01-01T00:13:55.270Z');
CREATE TABLE service_leases (
    service TEXT NOT NULL,
    type TEXT NOT NULL,
    renewed_ms BIGINT NOT NULL,
    PRIMARY KEY (service, type)
) WITHOUT ROWID;
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.booking',1798762435429);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.check',1798762435429);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.deadline',1798762435429);
INSERT INTO "service_leases" VALUES('fulfillment','fulfillment.shipment',1798762435429);
INSERT INTO "service_leases" VALUES('fulfillment','inventory.rejected',1798762435429);
INSERT INTO "service_leases" VALUES('fulfillment','order.canceled',1798762435430);
INSERT INTO "service_leases" VALUES('fulfillment','order.created',1798762435430);
INSERT INTO "service_leases" VALUES('fulfillment','order.reserved',1798762435430);
INSERT INTO "service_leases" VALUES('fulfillment','order.shipped',1798762435430);
INSERT INTO "service_leases" VALUES('fulfillment','payment.completed',1798762435430);
INSERT INTO "service_leases" VALUES('fulfillment','payment.refunded',1798762435430);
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
