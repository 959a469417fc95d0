BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('543c225d9f7a6b9bf09caa6f02197163845cbdbe451a990d3d8503f14c1d8762','01a2f23c-8f5a-7000-9071-500f524d6afa',0);
INSERT INTO "event_keys" VALUES('569410b08405276a9b1795d3e829339b9d4726a47d38ee29add84f1826d71e78','01a2f23c-6d69-7000-a9e3-04d443efc9c6',1);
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
INSERT INTO "events" VALUES('01a2f23c-6d69-7000-a9e3-04d443efc9c6',1799360376169,'export.requested',1,'/order-service','march',NULL,'{"erased":true}');
INSERT INTO "events" VALUES('01a2f23c-8f5a-7000-9071-500f524d6afa',1799360384858,'export.requested',1,'/order-service','march',NULL,'{}');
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
INSERT INTO "job_outcomes" VALUES('01a2f23c-6d69-7000-a9e3-04d443efc9c6','webhooks',1,'retrying',1,'export.requested',1799360382267,1799363982267,'[erased]','march',1799360382318);
INSERT INTO "job_outcomes" VALUES('01a2f23c-6d69-7000-a9e3-04d443efc9c6','webhooks',2,'rejected',2,'export.requested',1799360384297,NULL,'Canceled by an operator','march',1799360384328);
INSERT INTO "job_outcomes" VALUES('01a2f23c-8f5a-7000-9071-500f524d6afa','webhooks',1,'rejected',1,'export.requested',1799360385536,NULL,'Canceled by an operator','march',1799360385568);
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
INSERT INTO "pending_erasures" VALUES('job 8989d334605b5fd67ed65df94691bd2f510eab63cf44696794b05b94a2f8d164 01a2f23c-6d69-7000-a9e3-04d443efc9c6',NULL,NULL);
INSERT INTO "pending_erasures" VALUES('receipt webhooks 01a2f23c-6d69-7000-a9e3-04d443efc9c6',NULL,NULL);
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('delayed-events-1','2027-01-07T22:19:35.688Z');
INSERT INTO "schema_migrations" VALUES('delayed-events-2','2027-01-07T22:19:35.688Z');
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-07T22:19:35.624Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-07T22:19:35.664Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-07T22:19:35.680Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-07T22:19:35.623Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-07T22:19:35.623Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-07T22:19:35.678Z');
INSERT INTO "schema_migrations" VALUES('order-parcels-1','2027-01-07T22:19:35.693Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-07T22:19:35.624Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-07T22:19:35.659Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-07T22:19:35.659Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-07T22:19:35.663Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-07T22:19:35.669Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-07T22:19:35.651Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:19:35.652Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-07T22:19:35.677Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-07T22:19:35.679Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-07T22:19:35.678Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:19:35.651Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:19:35.662Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-07T22:19:35.678Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"2.0.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-07T22:19:35.334Z"}',1799360375334);
INSERT INTO "services" VALUES('inventory','{"version":"2.0.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:19:35.615Z"}',1799360375615);
INSERT INTO "services" VALUES('webhooks','{"version":"2.0.0","types":["export.requested"],"awaited":["export.requested"],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:19:35.605Z"}',1799360375605);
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
