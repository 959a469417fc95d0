BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('0eda95069eef2bf8c73fd65026aaaf2f1bb9edd3c7a29eb2efa7592ee47ba51c','01a2dfce-880f-7000-9ee8-b3d0fa600403',0);
INSERT INTO "event_keys" VALUES('29745946c113553d70722d346e34203d8ae3fbb5e62030463c3f16e744f72b78','01a2dfce-87e8-7000-8dc5-d20b2fb05bde',0);
INSERT INTO "event_keys" VALUES('42dc44572a60cd173cd63746210b42a5382f0b60e5f4574fb2853761694b234a','01a2dfce-87fe-7000-9753-a4768747b228',0);
INSERT INTO "event_keys" VALUES('8fb524e691de660c1b45e78b2defa9fba313b0aa72e0dcdd43627f624fb0df3f','01a2dfce-87f6-7000-a32b-24dc83d2fe2b',0);
INSERT INTO "event_keys" VALUES('d8f55e13410bb091e5e5ea4d85bc1b455ef647b301e5b49e828b493b076ef79d','01a2dfce-8816-7000-83e0-ea875ccfc449',0);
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
INSERT INTO "events" VALUES('01a2dfce-87d6-7001-8542-df891bb6c5bf',1799051184086,'order.created',2,'/order-service','01a2dfce-87d6-7000-8022-44d3712926c1',NULL,'{"id":"01a2dfce-87d6-7000-8022-44d3712926c1","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-04T08:26:24.086Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2dfce-87da-7001-99d0-5be4664decaf',1799051184090,'order.created',2,'/order-service','01a2dfce-87da-7000-a185-15c3650c8543',NULL,'{"id":"01a2dfce-87da-7000-a185-15c3650c8543","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-04T08:26:24.090Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2dfce-87e8-7000-8dc5-d20b2fb05bde',1799051184104,'payment.completed',1,'/order-service','01a2dfce-87da-7000-a185-15c3650c8543',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2dfce-87ee-7001-be1b-2144ce60118c',1799051184110,'order.created',2,'/order-service','01a2dfce-87ee-7000-9786-7dbe5a9f1dc0',NULL,'{"id":"01a2dfce-87ee-7000-9786-7dbe5a9f1dc0","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-04T08:26:24.110Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2dfce-87f6-7000-a32b-24dc83d2fe2b',1799051184118,'payment.completed',1,'/order-service','01a2dfce-87ee-7000-9786-7dbe5a9f1dc0',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2dfce-87fe-7000-9753-a4768747b228',1799051184126,'payment.completed',1,'/order-service','01a2dfce-87ee-7000-9786-7dbe5a9f1dc0',NULL,'{"amount":26.4}');
INSERT INTO "events" VALUES('01a2dfce-8805-7001-9cdb-8ab86104976d',1799051184133,'order.created',2,'/order-service','01a2dfce-8805-7000-a933-c90431538808',NULL,'{"id":"01a2dfce-8805-7000-a933-c90431538808","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-04T08:26:24.133Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2dfce-880f-7000-9ee8-b3d0fa600403',1799051184143,'payment.completed',1,'/order-service','01a2dfce-8805-7000-a933-c90431538808',NULL,'{"amount":76.4}');
INSERT INTO "events" VALUES('01a2dfce-8816-7000-83e0-ea875ccfc449',1799051184150,'payment.refunded',1,'/order-service','01a2dfce-8805-7000-a933-c90431538808',NULL,'{"amount":76.4}');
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
INSERT INTO "journey" VALUES('01a2dfce-87d6-7000-8022-44d3712926c1','analytics','01a2dfce-87d6-7001-8542-df891bb6c5bf',1,'done',2,'order.created',1799051184106,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2dfce-87d6-7000-8022-44d3712926c1','inventory','01a2dfce-87d6-7001-8542-df891bb6c5bf',1,'done',1,'order.created',1799051184100,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2dfce-87d6-7000-8022-44d3712926c1','loyalty','01a2dfce-87d6-7001-8542-df891bb6c5bf',1,'done',3,'order.created',1799051184104,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2dfce-87d6-7000-8022-44d3712926c1','notification','01a2dfce-87d6-7001-8542-df891bb6c5bf',1,'done',4,'order.created',1799051184116,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2dfce-87da-7000-a185-15c3650c8543','analytics','01a2dfce-87da-7001-99d0-5be4664decaf',1,'done',3,'order.created',1799051184117,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2dfce-87da-7000-a185-15c3650c8543','inventory','01a2dfce-87da-7001-99d0-5be4664decaf',1,'done',2,'order.created',1799051184119,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2dfce-87da-7000-a185-15c3650c8543','loyalty','01a2dfce-87da-7001-99d0-5be4664decaf',1,'done',4,'order.created',1799051184115,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2dfce-87da-7000-a185-15c3650c8543','notification','01a2dfce-87da-7001-99d0-5be4664decaf',1,'done',5,'order.created',1799051184132,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2dfce-87da-7000-a185-15c3650c8543','order-service','01a2dfce-87e8-7000-8dc5-d20b2fb05bde',1,'done',1,'payment.completed',1799051184104,NULL,'Received');
INSERT INTO "journey" VALUES('01a2dfce-87ee-7000-9786-7dbe5a9f1dc0','analytics','01a2dfce-87ee-7001-be1b-2144ce60118c',1,'done',5,'order.created',1799051184138,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2dfce-87ee-7000-9786-7dbe5a9f1dc0','inventory','01a2dfce-87ee-7001-be1b-2144ce60118c',1,'done',4,'order.created',1799051184132,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2dfce-87ee-7000-9786-7dbe5a9f1dc0','loyalty','01a2dfce-87ee-7001-be1b-2144ce60118c',1,'done',3,'order.created',1799051184127,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2dfce-87ee-7000-9786-7dbe5a9f1dc0','notification','01a2dfce-87ee-7001-be1b-2144ce60118c',1,'done',6,'order.created',1799051184151,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2dfce-87ee-7000-9786-7dbe5a9f1dc0','order-service','01a2dfce-87f6-7000-a32b-24dc83d2fe2b',1,'done',1,'payment.completed',1799051184118,NULL,'Received');
INSERT INTO "journey" VALUES('01a2dfce-87ee-7000-9786-7dbe5a9f1dc0','order-service','01a2dfce-87fe-7000-9753-a4768747b228',1,'done',2,'payment.completed',1799051184126,NULL,'Received');
INSERT INTO "journey" VALUES('01a2dfce-8805-7000-a933-c90431538808','analytics','01a2dfce-8805-7001-9cdb-8ab86104976d',1,'done',5,'order.created',1799051184149,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2dfce-8805-7000-a933-c90431538808','inventory','01a2dfce-8805-7001-9cdb-8ab86104976d',1,'done',3,'order.created',1799051184148,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2dfce-8805-7000-a933-c90431538808','loyalty','01a2dfce-8805-7001-9cdb-8ab86104976d',1,'done',4,'order.created',1799051184146,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2dfce-8805-7000-a933-c90431538808','notification','01a2dfce-8805-7001-9cdb-8ab86104976d',1,'done',6,'order.created',1799051184160,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2dfce-8805-7000-a933-c90431538808','order-service','01a2dfce-880f-7000-9ee8-b3d0fa600403',1,'done',1,'payment.completed',1799051184143,NULL,'Received');
INSERT INTO "journey" VALUES('01a2dfce-8805-7000-a933-c90431538808','order-service','01a2dfce-8816-7000-83e0-ea875ccfc449',1,'done',2,'payment.refunded',1799051184150,NULL,'Received');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1799051183871);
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
, is_erased BIGINT, is_tax_included BIGINT, paid_minor BIGINT, refunded_minor BIGINT);
INSERT INTO "orders" VALUES('01a2dfce-87d6-7000-8022-44d3712926c1','reserved','01a2dfce-87d6-7001-8542-df891bb6c5bf',2,1799051184086,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2dfce-87da-7000-a185-15c3650c8543','reserved','01a2dfce-87da-7001-99d0-5be4664decaf',2,1799051184090,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,5000,NULL);
INSERT INTO "orders" VALUES('01a2dfce-87ee-7000-9786-7dbe5a9f1dc0','reserved','01a2dfce-87ee-7001-be1b-2144ce60118c',2,1799051184110,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2dfce-8805-7000-a933-c90431538808','reserved','01a2dfce-8805-7001-9cdb-8ab86104976d',2,1799051184133,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,7640);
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
INSERT INTO "schema_migrations" VALUES('delayed-events-1','2027-01-04T08:26:23.864Z');
INSERT INTO "schema_migrations" VALUES('delayed-events-2','2027-01-04T08:26:23.864Z');
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-04T08:26:23.850Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-04T08:26:23.856Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-04T08:26:23.864Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-04T08:26:23.850Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-04T08:26:23.850Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-04T08:26:23.863Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-04T08:26:23.850Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-04T08:26:23.855Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-04T08:26:23.855Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-04T08:26:23.856Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-04T08:26:23.857Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-04T08:26:23.853Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-04T08:26:23.853Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-04T08:26:23.862Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-04T08:26:23.863Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-04T08:26:23.863Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-04T08:26:23.853Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-04T08:26:23.856Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-04T08:26:23.863Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.11.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-04T08:26:23.775Z"}',1799051183775);
INSERT INTO "services" VALUES('inventory','{"version":"1.11.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T08:26:23.800Z"}',1799051183800);
INSERT INTO "services" VALUES('loyalty','{"version":"1.11.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T08:26:23.804Z"}',1799051183804);
INSERT INTO "services" VALUES('notification','{"version":"1.11.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-04T08:26:23.842Z"}',1799051183842);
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
