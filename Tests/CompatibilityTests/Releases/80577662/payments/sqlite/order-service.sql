BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('273aca6190989d1adf1759eff6763e0fc996fdcfbc2d4e20900f3a73b01b2ec0','01a2d4a8-b32b-7000-bc0f-1043c8d3b6f9',0);
INSERT INTO "event_keys" VALUES('32c4a852b0afaa7cec8a332de3cef3abfdbc9a7f65aeefac0cbd9d39ecccb9a7','01a2d4a8-b318-7000-b455-61acc816f4f5',0);
INSERT INTO "event_keys" VALUES('524538b6440a2dd610077dcf4945eeeb56c024685c4c753218933b5cf0842160','01a2d4a8-b35b-7000-946f-578d914fb5ba',0);
INSERT INTO "event_keys" VALUES('7d3fabceaab4848e32b27f6958c491b63887a164621822a83c96bf38a81b4f93','01a2d4a8-b2ed-7000-a974-858971bbe915',0);
INSERT INTO "event_keys" VALUES('c59460ce17c05295feda66e683b040e6181c08049e3ea24ec64b11405ab8161e','01a2d4a8-b346-7000-a6c7-f68b62907ef4',0);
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
INSERT INTO "events" VALUES('01a2d4a8-b2d5-7001-a7a4-b4e81d490bb8',1798864155349,'order.created',2,'/order-service','01a2d4a8-b2d5-7000-a3f6-ba0b5a7016a9',NULL,'{"id":"01a2d4a8-b2d5-7000-a3f6-ba0b5a7016a9","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-02T04:29:15.349Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2d4a8-b2dd-7001-a761-6d2819370561',1798864155357,'order.created',2,'/order-service','01a2d4a8-b2dd-7000-81e1-53efd5ea2136',NULL,'{"id":"01a2d4a8-b2dd-7000-81e1-53efd5ea2136","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-02T04:29:15.357Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2d4a8-b2ed-7000-a974-858971bbe915',1798864155373,'payment.completed',1,'/order-service','01a2d4a8-b2dd-7000-81e1-53efd5ea2136',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2d4a8-b301-7001-90ca-054f94c989fe',1798864155393,'order.created',2,'/order-service','01a2d4a8-b301-7000-a273-664483e612a3',NULL,'{"id":"01a2d4a8-b301-7000-a273-664483e612a3","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-02T04:29:15.393Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2d4a8-b318-7000-b455-61acc816f4f5',1798864155416,'payment.completed',1,'/order-service','01a2d4a8-b301-7000-a273-664483e612a3',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2d4a8-b32b-7000-bc0f-1043c8d3b6f9',1798864155435,'payment.completed',1,'/order-service','01a2d4a8-b301-7000-a273-664483e612a3',NULL,'{"amount":26.4}');
INSERT INTO "events" VALUES('01a2d4a8-b33c-7001-9aff-9bb752bce65c',1798864155452,'order.created',2,'/order-service','01a2d4a8-b33c-7000-8f7e-2e76a492857a',NULL,'{"id":"01a2d4a8-b33c-7000-8f7e-2e76a492857a","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-02T04:29:15.452Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2d4a8-b346-7000-a6c7-f68b62907ef4',1798864155463,'payment.completed',1,'/order-service','01a2d4a8-b33c-7000-8f7e-2e76a492857a',NULL,'{"amount":76.4}');
INSERT INTO "events" VALUES('01a2d4a8-b35b-7000-946f-578d914fb5ba',1798864155483,'payment.refunded',1,'/order-service','01a2d4a8-b33c-7000-8f7e-2e76a492857a',NULL,'{"amount":76.4}');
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
INSERT INTO "journey" VALUES('01a2d4a8-b2d5-7000-a3f6-ba0b5a7016a9','analytics','01a2d4a8-b2d5-7001-a7a4-b4e81d490bb8',1,'done',3,'order.created',1798864155385,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2d4a8-b2d5-7000-a3f6-ba0b5a7016a9','inventory','01a2d4a8-b2d5-7001-a7a4-b4e81d490bb8',1,'done',2,'order.created',1798864155384,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2d4a8-b2d5-7000-a3f6-ba0b5a7016a9','loyalty','01a2d4a8-b2d5-7001-a7a4-b4e81d490bb8',1,'done',1,'order.created',1798864155379,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2d4a8-b2d5-7000-a3f6-ba0b5a7016a9','notification','01a2d4a8-b2d5-7001-a7a4-b4e81d490bb8',1,'done',4,'order.created',1798864155441,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d4a8-b2dd-7000-81e1-53efd5ea2136','analytics','01a2d4a8-b2dd-7001-a761-6d2819370561',1,'done',2,'order.created',1798864155408,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2d4a8-b2dd-7000-81e1-53efd5ea2136','inventory','01a2d4a8-b2dd-7001-a761-6d2819370561',1,'done',3,'order.created',1798864155409,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2d4a8-b2dd-7000-81e1-53efd5ea2136','loyalty','01a2d4a8-b2dd-7001-a761-6d2819370561',1,'done',4,'order.created',1798864155407,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2d4a8-b2dd-7000-81e1-53efd5ea2136','notification','01a2d4a8-b2dd-7001-a761-6d2819370561',1,'done',5,'order.created',1798864155446,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d4a8-b2dd-7000-81e1-53efd5ea2136','order-service','01a2d4a8-b2ed-7000-a974-858971bbe915',1,'done',1,'payment.completed',1798864155373,NULL,'Received');
INSERT INTO "journey" VALUES('01a2d4a8-b301-7000-a273-664483e612a3','analytics','01a2d4a8-b301-7001-90ca-054f94c989fe',1,'done',3,'order.created',1798864155426,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2d4a8-b301-7000-a273-664483e612a3','inventory','01a2d4a8-b301-7001-90ca-054f94c989fe',1,'done',5,'order.created',1798864155428,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2d4a8-b301-7000-a273-664483e612a3','loyalty','01a2d4a8-b301-7001-90ca-054f94c989fe',1,'done',4,'order.created',1798864155427,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2d4a8-b301-7000-a273-664483e612a3','notification','01a2d4a8-b301-7001-90ca-054f94c989fe',1,'done',6,'order.created',1798864155453,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d4a8-b301-7000-a273-664483e612a3','order-service','01a2d4a8-b318-7000-b455-61acc816f4f5',1,'done',1,'payment.completed',1798864155416,NULL,'Received');
INSERT INTO "journey" VALUES('01a2d4a8-b301-7000-a273-664483e612a3','order-service','01a2d4a8-b32b-7000-bc0f-1043c8d3b6f9',1,'done',2,'payment.completed',1798864155435,NULL,'Received');
INSERT INTO "journey" VALUES('01a2d4a8-b33c-7000-8f7e-2e76a492857a','analytics','01a2d4a8-b33c-7001-9aff-9bb752bce65c',1,'done',5,'order.created',1798864155476,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2d4a8-b33c-7000-8f7e-2e76a492857a','inventory','01a2d4a8-b33c-7001-9aff-9bb752bce65c',1,'done',4,'order.created',1798864155476,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2d4a8-b33c-7000-8f7e-2e76a492857a','loyalty','01a2d4a8-b33c-7001-9aff-9bb752bce65c',1,'done',3,'order.created',1798864155470,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2d4a8-b33c-7000-8f7e-2e76a492857a','notification','01a2d4a8-b33c-7001-9aff-9bb752bce65c',1,'done',6,'order.created',1798864155491,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d4a8-b33c-7000-8f7e-2e76a492857a','order-service','01a2d4a8-b346-7000-a6c7-f68b62907ef4',1,'done',1,'payment.completed',1798864155463,NULL,'Received');
INSERT INTO "journey" VALUES('01a2d4a8-b33c-7000-8f7e-2e76a492857a','order-service','01a2d4a8-b35b-7000-946f-578d914fb5ba',1,'done',2,'payment.refunded',1798864155483,NULL,'Received');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1798864155007);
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
INSERT INTO "orders" VALUES('01a2d4a8-b2d5-7000-a3f6-ba0b5a7016a9','reserved','01a2d4a8-b2d5-7001-a7a4-b4e81d490bb8',2,1798864155349,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d4a8-b2dd-7000-81e1-53efd5ea2136','reserved','01a2d4a8-b2dd-7001-a761-6d2819370561',2,1798864155357,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,5000,NULL);
INSERT INTO "orders" VALUES('01a2d4a8-b301-7000-a273-664483e612a3','reserved','01a2d4a8-b301-7001-90ca-054f94c989fe',2,1798864155393,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2d4a8-b33c-7000-8f7e-2e76a492857a','reserved','01a2d4a8-b33c-7001-9aff-9bb752bce65c',2,1798864155452,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,7640);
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
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-02T04:29:14.983Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-02T04:29:14.992Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-02T04:29:14.997Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-02T04:29:14.982Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-02T04:29:14.982Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-02T04:29:14.995Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-02T04:29:14.983Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-02T04:29:14.990Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-02T04:29:14.990Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-02T04:29:14.991Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-02T04:29:14.993Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-02T04:29:14.987Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-02T04:29:14.987Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-02T04:29:14.995Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-02T04:29:14.996Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-02T04:29:14.996Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-02T04:29:14.987Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-02T04:29:14.991Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-02T04:29:14.995Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.8.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-02T04:29:14.805Z"}',1798864154805);
INSERT INTO "services" VALUES('inventory','{"version":"1.8.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T04:29:14.833Z"}',1798864154833);
INSERT INTO "services" VALUES('loyalty','{"version":"1.8.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T04:29:14.717Z"}',1798864154717);
INSERT INTO "services" VALUES('notification','{"version":"1.8.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T04:29:14.941Z"}',1798864154941);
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
COMMIT;
