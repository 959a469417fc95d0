BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('3721af4fa4e5de087daeec9d588098201174d3886524f8caaa296514d12f0711','01a2f23c-4dd1-7000-9ad3-782c1031f074',0);
INSERT INTO "event_keys" VALUES('d6968d49d6a3d6a50f0d2279d455545ef02d079dd752cd0ff5a5fb21818852ae','01a2f23c-4ddd-7000-842a-f433fbe76887',0);
CREATE TABLE event_timers (
    id TEXT NOT NULL PRIMARY KEY,
    type TEXT NOT NULL,
    subject TEXT NOT NULL,
    traceparent TEXT,
    due_ms BIGINT,
    body TEXT NOT NULL
);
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
INSERT INTO "events" VALUES('01a2f23c-4dd1-7000-9ad3-782c1031f074',1799360368081,'export.requested',1,'/order-service','march',NULL,'{}');
INSERT INTO "events" VALUES('01a2f23c-4ddd-7000-842a-f433fbe76887',1799360368093,'import.requested',1,'/order-service','march',NULL,'{}');
CREATE TABLE expired_events (
    order_id TEXT NOT NULL,
    type TEXT NOT NULL,
    PRIMARY KEY (order_id, type)
) WITHOUT ROWID;
CREATE TABLE expired_payments (
    order_id TEXT NOT NULL,
    event_id TEXT NOT NULL,
    key TEXT,
    PRIMARY KEY (order_id, event_id)
) WITHOUT ROWID;
CREATE TABLE idempotency_keys (
    key TEXT PRIMARY KEY,
    order_id TEXT NOT NULL
, requested_currency TEXT) WITHOUT ROWID;
CREATE TABLE instances (
    id TEXT PRIMARY KEY,
    seen_ms BIGINT NOT NULL
) WITHOUT ROWID;
CREATE TABLE job_outcomes (
    event_id TEXT NOT NULL,
    service TEXT NOT NULL,
    attempt BIGINT NOT NULL,
    state TEXT NOT NULL,
    number BIGINT NOT NULL,
    event_type TEXT NOT NULL,
    at_ms BIGINT NOT NULL,
    next_ms BIGINT,
    detail TEXT,
    subject TEXT NOT NULL,
    arrived_ms BIGINT NOT NULL,
    PRIMARY KEY (event_id, service, attempt, state)
) WITHOUT ROWID;
INSERT INTO "job_outcomes" VALUES('01a2f23c-4dd1-7000-9ad3-782c1031f074','webhooks',1,'done',1,'export.requested',1799360368139,NULL,'Accepted by the endpoint','march',1799360368169);
INSERT INTO "job_outcomes" VALUES('01a2f23c-4ddd-7000-842a-f433fbe76887','webhooks',1,'done',1,'import.requested',1799360368157,NULL,'Accepted by the endpoint','march',1799360368169);
CREATE TABLE journey (
    order_id TEXT NOT NULL,
    service TEXT NOT NULL,
    event_id TEXT NOT NULL,
    attempt BIGINT NOT NULL,
    state TEXT NOT NULL,
    number BIGINT NOT NULL,
    event_type TEXT NOT NULL,
    at_ms BIGINT NOT NULL,
    next_ms BIGINT,
    detail TEXT,
    PRIMARY KEY (order_id, service, event_id, attempt, state)
) WITHOUT ROWID;
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(0);
CREATE TABLE orders (
    id TEXT NOT NULL PRIMARY KEY,
    status TEXT NOT NULL,
    event_id TEXT NOT NULL,
    event_version BIGINT NOT NULL,
    accepted_ms BIGINT NOT NULL,
    customer_id TEXT,
    reference TEXT,
    currency TEXT NOT NULL,
    shipping_minor BIGINT NOT NULL DEFAULT 0,
    tax_minor BIGINT NOT NULL DEFAULT 0,
    discount_minor BIGINT NOT NULL DEFAULT 0,
    total_minor BIGINT NOT NULL,
    name TEXT,
    email TEXT,
    phone TEXT,
    language TEXT,
    traceparent TEXT,
    status_reason TEXT,
    metadata TEXT,
    items TEXT NOT NULL
, is_erased BIGINT, is_tax_included BIGINT, paid_minor BIGINT, refunded_minor BIGINT, carrier TEXT, tracking_number TEXT, tracking_url TEXT);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
CREATE TABLE pending_erasures (order_id TEXT PRIMARY KEY, customer_id TEXT, email TEXT) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('delayed-events-1','2027-01-07T22:19:27.433Z');
INSERT INTO "schema_migrations" VALUES('delayed-events-2','2027-01-07T22:19:27.434Z');
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-07T22:19:27.411Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-07T22:19:27.422Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-07T22:19:27.433Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-07T22:19:27.410Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-07T22:19:27.410Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-07T22:19:27.426Z');
INSERT INTO "schema_migrations" VALUES('order-parcels-1','2027-01-07T22:19:27.436Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-07T22:19:27.411Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-07T22:19:27.419Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-07T22:19:27.419Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-07T22:19:27.420Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-07T22:19:27.422Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-07T22:19:27.415Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:19:27.415Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-07T22:19:27.425Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-07T22:19:27.426Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-07T22:19:27.426Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:19:27.415Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:19:27.419Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-07T22:19:27.426Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('webhooks','{"version":"2.0.0","types":["export.requested","import.requested"],"awaited":["export.requested","import.requested"],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:19:27.297Z"}',1799360367297);
CREATE TABLE unclear_amounts (
    order_id TEXT NOT NULL,
    event_id TEXT NOT NULL,
    type TEXT NOT NULL,
    reason TEXT NOT NULL,
    is_replaced BIGINT NOT NULL,
    PRIMARY KEY (order_id, event_id)
) WITHOUT ROWID;
CREATE TABLE uncounted_orders (order_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE INDEX journey_failures ON journey (order_id) WHERE state IN ('retrying', 'dead-lettered');
CREATE INDEX events_subject ON events (subject);
CREATE INDEX orders_status ON orders (status, id);
CREATE INDEX orders_customer ON orders (customer_id, id) WHERE customer_id IS NOT NULL;
CREATE INDEX orders_reference ON orders (reference, id) WHERE reference IS NOT NULL;
CREATE INDEX idempotency_keys_order ON idempotency_keys (order_id);
CREATE INDEX event_keys_event ON event_keys (event_id);
CREATE INDEX events_other_ids ON events (at_ms)
WHERE id NOT LIKE '________-____-7___-____-____________';
CREATE INDEX orders_accepted ON orders (accepted_ms, id);
CREATE INDEX orders_payment ON orders ((CASE WHEN COALESCE(paid_minor, 0) - COALESCE(refunded_minor, 0)
        > CASE WHEN status = 'canceled' OR status = 'rejected' THEN 0 ELSE total_minor END THEN 'refund_due'
    WHEN total_minor = 0 OR paid_minor - COALESCE(refunded_minor, 0) = total_minor THEN 'paid'
    WHEN paid_minor IS NULL THEN 'unpaid'
    WHEN refunded_minor >= paid_minor THEN 'refunded'
    ELSE 'partial' END), id) WHERE (paid_minor IS NOT NULL OR total_minor = 0);
CREATE INDEX orders_payment_status ON orders ((CASE WHEN COALESCE(paid_minor, 0) - COALESCE(refunded_minor, 0)
        > CASE WHEN status = 'canceled' OR status = 'rejected' THEN 0 ELSE total_minor END THEN 'refund_due'
    WHEN total_minor = 0 OR paid_minor - COALESCE(refunded_minor, 0) = total_minor THEN 'paid'
    WHEN paid_minor IS NULL THEN 'unpaid'
    WHEN refunded_minor >= paid_minor THEN 'refunded'
    ELSE 'partial' END), status, id) WHERE (paid_minor IS NOT NULL OR total_minor = 0);
CREATE INDEX journey_numbers ON journey (order_id, number) WHERE number > 32;
CREATE INDEX job_outcomes_arrived ON job_outcomes (arrived_ms);
CREATE INDEX job_outcomes_types ON job_outcomes (service, event_type, at_ms);
CREATE INDEX job_outcomes_retries ON job_outcomes (service, next_ms) WHERE state = 'retrying';
CREATE INDEX journey_retries ON journey (service, next_ms) WHERE state = 'retrying';
CREATE INDEX event_timers_due ON event_timers (due_ms, type);
CREATE INDEX event_timers_subject ON event_timers (subject, due_ms);
COMMIT;
