BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('10a43753e003495eb5f05ab93192d1fe4d18a7c9b517c6f41d77a7ff65b6fafa','01a2f23b-f7c9-7000-8bea-ac3ab751aab2',0);
INSERT INTO "event_keys" VALUES('6fe32352d67d09a9c9f00cd34830425c4c4b04815b6afe614b8f9d713e014f6d','01a2f23b-f817-7000-bbb8-ec5f02ee9084',0);
INSERT INTO "event_keys" VALUES('85a4f9edbba2f84e96aa4d6753ffc213615b37f0e6781916897e7576dac2c01c','01a2f23b-f756-7000-a5ab-83e30b1da497',0);
INSERT INTO "event_keys" VALUES('d30d2cd8820a76fe739ac9bc25a0f456287ef01350ae6ca5b55207c00935b4b3','01a2f23b-f7a5-7000-a76c-8913c5dcb760',0);
INSERT INTO "event_keys" VALUES('fe616d2c6cb0a54e9facb89543c607d7acd434c1fc63d086b225cb0d6b1e3f55','01a2f23b-f7f7-7000-b7b2-6d09171f4421',0);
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
INSERT INTO "events" VALUES('01a2f23b-f717-7001-9fb6-c002bd494bad',1799360345879,'order.created',2,'/order-service','01a2f23b-f717-7000-9b46-96e7058ae320',NULL,'{"id":"01a2f23b-f717-7000-9b46-96e7058ae320","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-07T22:19:05.879Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2f23b-f72f-7001-b47e-b7c34acb1e14',1799360345903,'order.created',2,'/order-service','01a2f23b-f72f-7000-959c-37c4bfb7a93e',NULL,'{"id":"01a2f23b-f72f-7000-959c-37c4bfb7a93e","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-07T22:19:05.903Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2f23b-f756-7000-a5ab-83e30b1da497',1799360345942,'payment.completed',1,'/order-service','01a2f23b-f72f-7000-959c-37c4bfb7a93e',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2f23b-f792-7001-90ab-ed3a4c7f9666',1799360346002,'order.created',2,'/order-service','01a2f23b-f792-7000-a15e-cc0cbbd9da56',NULL,'{"id":"01a2f23b-f792-7000-a15e-cc0cbbd9da56","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-07T22:19:06.002Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2f23b-f7a5-7000-a76c-8913c5dcb760',1799360346021,'payment.completed',1,'/order-service','01a2f23b-f792-7000-a15e-cc0cbbd9da56',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2f23b-f7c9-7000-8bea-ac3ab751aab2',1799360346057,'payment.completed',1,'/order-service','01a2f23b-f792-7000-a15e-cc0cbbd9da56',NULL,'{"amount":26.4}');
INSERT INTO "events" VALUES('01a2f23b-f7da-7001-8f0e-692852bb9183',1799360346074,'order.created',2,'/order-service','01a2f23b-f7da-7000-be11-52b405bc3afa',NULL,'{"id":"01a2f23b-f7da-7000-be11-52b405bc3afa","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-07T22:19:06.074Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2f23b-f7f7-7000-b7b2-6d09171f4421',1799360346103,'payment.completed',1,'/order-service','01a2f23b-f7da-7000-be11-52b405bc3afa',NULL,'{"amount":76.4}');
INSERT INTO "events" VALUES('01a2f23b-f817-7000-bbb8-ec5f02ee9084',1799360346135,'payment.refunded',1,'/order-service','01a2f23b-f7da-7000-be11-52b405bc3afa',NULL,'{"amount":76.4}');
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
INSERT INTO "journey" VALUES('01a2f23b-f717-7000-9b46-96e7058ae320','analytics','01a2f23b-f717-7001-9fb6-c002bd494bad',1,'done',3,'order.created',1799360345961,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2f23b-f717-7000-9b46-96e7058ae320','inventory','01a2f23b-f717-7001-9fb6-c002bd494bad',1,'done',2,'order.created',1799360345932,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2f23b-f717-7000-9b46-96e7058ae320','loyalty','01a2f23b-f717-7001-9fb6-c002bd494bad',1,'done',1,'order.created',1799360345929,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2f23b-f717-7000-9b46-96e7058ae320','notification','01a2f23b-f717-7001-9fb6-c002bd494bad',1,'done',4,'order.created',1799360346011,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23b-f72f-7000-959c-37c4bfb7a93e','analytics','01a2f23b-f72f-7001-b47e-b7c34acb1e14',1,'done',2,'order.created',1799360345973,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2f23b-f72f-7000-959c-37c4bfb7a93e','inventory','01a2f23b-f72f-7001-b47e-b7c34acb1e14',1,'done',3,'order.created',1799360345970,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2f23b-f72f-7000-959c-37c4bfb7a93e','loyalty','01a2f23b-f72f-7001-b47e-b7c34acb1e14',1,'done',4,'order.created',1799360345968,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2f23b-f72f-7000-959c-37c4bfb7a93e','notification','01a2f23b-f72f-7001-b47e-b7c34acb1e14',1,'done',5,'order.created',1799360346026,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23b-f72f-7000-959c-37c4bfb7a93e','order-service','01a2f23b-f756-7000-a5ab-83e30b1da497',1,'done',1,'payment.completed',1799360345942,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23b-f792-7000-a15e-cc0cbbd9da56','analytics','01a2f23b-f792-7001-90ab-ed3a4c7f9666',1,'done',4,'order.created',1799360346121,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2f23b-f792-7000-a15e-cc0cbbd9da56','inventory','01a2f23b-f792-7001-90ab-ed3a4c7f9666',1,'done',5,'order.created',1799360346130,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2f23b-f792-7000-a15e-cc0cbbd9da56','loyalty','01a2f23b-f792-7001-90ab-ed3a4c7f9666',1,'done',3,'order.created',1799360346116,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2f23b-f792-7000-a15e-cc0cbbd9da56','notification','01a2f23b-f792-7001-90ab-ed3a4c7f9666',1,'done',6,'order.created',1799360346184,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23b-f792-7000-a15e-cc0cbbd9da56','order-service','01a2f23b-f7a5-7000-a76c-8913c5dcb760',1,'done',1,'payment.completed',1799360346021,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23b-f792-7000-a15e-cc0cbbd9da56','order-service','01a2f23b-f7c9-7000-8bea-ac3ab751aab2',1,'done',2,'payment.completed',1799360346057,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23b-f7da-7000-be11-52b405bc3afa','analytics','01a2f23b-f7da-7001-8f0e-692852bb9183',1,'done',3,'order.created',1799360346183,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2f23b-f7da-7000-be11-52b405bc3afa','inventory','01a2f23b-f7da-7001-8f0e-692852bb9183',1,'done',4,'order.created',1799360346184,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2f23b-f7da-7000-be11-52b405bc3afa','loyalty','01a2f23b-f7da-7001-8f0e-692852bb9183',1,'done',5,'order.created',1799360346185,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2f23b-f7da-7000-be11-52b405bc3afa','notification','01a2f23b-f7da-7001-8f0e-692852bb9183',1,'done',6,'order.created',1799360346243,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2f23b-f7da-7000-be11-52b405bc3afa','order-service','01a2f23b-f7f7-7000-b7b2-6d09171f4421',1,'done',1,'payment.completed',1799360346103,NULL,'Received');
INSERT INTO "journey" VALUES('01a2f23b-f7da-7000-be11-52b405bc3afa','order-service','01a2f23b-f817-7000-bbb8-ec5f02ee9084',1,'done',2,'payment.refunded',1799360346135,NULL,'Received');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1799360345402);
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
INSERT INTO "orders" VALUES('01a2f23b-f717-7000-9b46-96e7058ae320','reserved','01a2f23b-f717-7001-9fb6-c002bd494bad',2,1799360345879,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23b-f72f-7000-959c-37c4bfb7a93e','reserved','01a2f23b-f72f-7001-b47e-b7c34acb1e14',2,1799360345903,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,5000,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23b-f792-7000-a15e-cc0cbbd9da56','reserved','01a2f23b-f792-7001-90ab-ed3a4c7f9666',2,1799360346002,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL,NULL,NULL,NULL);
INSERT INTO "orders" VALUES('01a2f23b-f7da-7000-be11-52b405bc3afa','reserved','01a2f23b-f7da-7001-8f0e-692852bb9183',2,1799360346074,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,7640,NULL,NULL,NULL);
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
INSERT INTO "schema_migrations" VALUES('delayed-events-1','2027-01-07T22:19:05.372Z');
INSERT INTO "schema_migrations" VALUES('delayed-events-2','2027-01-07T22:19:05.372Z');
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-07T22:19:05.326Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-07T22:19:05.365Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-07T22:19:05.371Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-07T22:19:05.325Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-07T22:19:05.326Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-07T22:19:05.370Z');
INSERT INTO "schema_migrations" VALUES('order-parcels-1','2027-01-07T22:19:05.377Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-07T22:19:05.326Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-07T22:19:05.344Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-07T22:19:05.344Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-07T22:19:05.363Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-07T22:19:05.365Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-07T22:19:05.341Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-07T22:19:05.342Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-07T22:19:05.370Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-07T22:19:05.371Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-07T22:19:05.370Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-07T22:19:05.342Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-07T22:19:05.344Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-07T22:19:05.370Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"2.0.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-07T22:19:04.933Z"}',1799360344933);
INSERT INTO "services" VALUES('inventory','{"version":"2.0.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:19:04.775Z"}',1799360344775);
INSERT INTO "services" VALUES('loyalty','{"version":"2.0.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:19:04.817Z"}',1799360344817);
INSERT INTO "services" VALUES('notification','{"version":"2.0.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-07T22:19:05.206Z"}',1799360345206);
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
