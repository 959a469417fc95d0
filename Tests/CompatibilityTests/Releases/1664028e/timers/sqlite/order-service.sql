BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('df807153104158a8cd1c19b671043cf10398471be8f44e382857ae62be2c2ecb','01a2f23b-d939-7000-8647-69ce3a0fe47b',0);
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
INSERT INTO "events" VALUES('01a2f23b-d720-7001-828a-19b0e7258451',1799360337696,'order.created',2,'/order-service','01a2f23b-d720-7000-8cfd-8b58ce2a0a1b',NULL,'{"id":"01a2f23b-d720-7000-8cfd-8b58ce2a0a1b","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-07T22:18:57.696Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2f23b-d720-7fff-83f0-b6a7eab5d2c8',1799360337786,'order.reserved',1,'/order-service','01a2f23b-d720-7000-8cfd-8b58ce2a0a1b',NULL,'{"id":"01a2f23b-d720-7000-8cfd-8b58ce2a0a1b","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-07T22:18:57.696Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"},"order_id":"01a2f23b-d720-7000-8cfd-8b58ce2a0a1b","created_event_id":"01a2f23b-d720-7001-828a-19b0e7258451","reserved_at":"2027-01-07T22:18:57.786Z"}');
INSERT INTO "events" VALUES('01a2f23b-d733-7001-8b0d-4f7b418baed6',1799360337715,'order.created',2,'/order-service','01a2f23b-d733-7000-8b22-ad2e3a146cde',NULL,'{"id":"01a2f23b-d733-7000-8b22-ad2e3a146cde","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-07T22:18:57.715Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2f23b-d733-7fff-9e14-fd568df31725',1799360337802,'order.reserved',1,'/order-service','01a2f23b-d733-7000-8b22-ad2e3a146cde',NULL,'{"id":"01a2f23b-d733-7000-8b22-ad2e3a146cde","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-07T22:18:57.715Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"},"order_id":"01a2f23b-d733-7000-8b22-ad2e3a146cde","created_event_id":"01a2f23b-d733-7001-8b0d-4f7b418baed6","reserved_at":"2027-01-07T22:18:57.802Z"}');
INSERT INTO "events" VALUES('01a2f23b-d939-7000-8647-69ce3a0fe47b',1799360338233,'payment.completed',1,'/order-service','01a2f23b-d720-7000-8cfd-8b58ce2a0a1b',NULL,'{"amount":76.4}');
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
INSERT INTO "journey" VALUES('01a2f23b-d720-7000-8cfd-8b58ce2a0a1b','analytics','01a2f23b-d720-7001-828a-19b0e7258451',1,'done',4,'order.created',1799360337796,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2f23b-d720-7000-8cfd-8b58ce2a0a1b','fulfillment','01a2f23b-d720-7001-828a-19b0e7258451',1,'done',2,'order.created',1799360337757,NULL,'Waiting for the payment until 2027-01-07T22:19:57.696Z');
INSERT INTO "journey" VALUES('01a2f23b-d720-7000-8cfd-8b58ce2a0a1b','fulfillment','01a2f23b-d720-7fff-83f0-b6a7eab5d2c8',1,'done',5,'order.reserved',1799360337820,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23b-d720-7000-8cfd-8b58ce2a0a1b','inventory','01a2f23b-d720-7001-828a-19b0e7258451',1,'done',1,'order.created',1799360337758,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2f23b-d720-7000-8cfd-8b58ce2a0a1b','notification','01a2f23b-d720-7001-828a-19b0e7258451',1,'done',3,'order.created',1799360337774,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23b-d720-7000-8cfd-8b58ce2a0a1b','notification','01a2f23b-d720-7fff-83f0-b6a7eab5d2c8',1,'done',6,'order.reserved',1799360337820,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2f23b-d720-7000-8cfd-8b58ce2a0a1b','order-service','01a2f23b-d939-7000-8647-69ce3a0fe47b',1,'done',7,'payment.completed',1799360338233,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23b-d733-7000-8b22-ad2e3a146cde','analytics','01a2f23b-d733-7001-8b0d-4f7b418baed6',1,'done',4,'order.created',1799360337799,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2f23b-d733-7000-8b22-ad2e3a146cde','fulfillment','01a2f23b-d733-7001-8b0d-4f7b418baed6',1,'done',2,'order.created',1799360337781,NULL,'Waiting for the payment until 2027-01-07T22:19:57.715Z');
INSERT INTO "journey" VALUES('01a2f23b-d733-7000-8b22-ad2e3a146cde','fulfillment','01a2f23b-d733-7fff-9e14-fd568df31725',1,'done',5,'order.reserved',1799360337842,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2f23b-d733-7000-8b22-ad2e3a146cde','inventory','01a2f23b-d733-7001-8b0d-4f7b418baed6',1,'done',1,'order.created',1799360337783,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2f23b-d733-7000-8b22-ad2e3a146cde','notification','01a2f23b-d733-7001-8b0d-4f7b418baed6',1,'done',3,'order.created',1799360337803,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23b-d733-7000-8b22-ad2e3a146cde','notification','01a2f23b-d733-7fff-9e14-fd568df31725',1,'done',6,'order.reserved',1799360337845,NULL,'No message: the confirmation follows order.created');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1799360337369);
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
INSERT INTO "orders" VALUES('01a2f23b-d720-7000-8cfd-8b58ce2a0a1b','reserved','01a2f23b-d720-7001-828a-19b0e7258451',2,1799360337696,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23b-d733-7000-8b22-ad2e3a146cde','reserved','01a2f23b-d733-7001-8b0d-4f7b418baed6',2,1799360337715,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO "schema_migrations" VALUES('delayed-events-1','2027-01-07T22:18:57.340Z');
INSERT INTO "schema_migrations" VALUES('delayed-events-2','2027-01-07T22:18:57.340Z');
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-07T22:18:57.314Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-07T22:18:57.331Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-07T22:18:57.340Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-07T22:18:57.313Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-07T22:18:57.313Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-07T22:18:57.338Z');
INSERT INTO "schema_migrations" VALUES('order-parcels-1','2027-01-07T22:18:57.346Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-07T22:18:57.313Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-07T22:18:57.326Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-07T22:18:57.330Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-07T22:18:57.331Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-07T22:18:57.332Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-07T22:18:57.324Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:18:57.324Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-07T22:18:57.338Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-07T22:18:57.339Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-07T22:18:57.339Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:18:57.324Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:18:57.330Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-07T22:18:57.338Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"2.0.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-07T22:18:57.058Z"}',1799360337058);
INSERT INTO "services" VALUES('fulfillment','{"version":"2.0.0","types":["fulfillment.booking","fulfillment.check","fulfillment.deadline","fulfillment.shipment","inventory.rejected","order.canceled","order.created","order.reserved","order.shipped","payment.completed","payment.refunded"],"awaited":["order.reserved","payment.completed","payment.refunded"],"has_timers":true,"has_erasure":false,"announced_at":"2027-01-07T22:18:57.107Z"}',1799360337107);
INSERT INTO "services" VALUES('inventory','{"version":"2.0.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:18:57.126Z"}',1799360337126);
INSERT INTO "services" VALUES('notification','{"version":"2.0.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:18:57.315Z"}',1799360337315);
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
