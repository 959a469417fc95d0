BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('22a01b94a2248abf6d8dde6e19ed5e8490d22f2b450dcb8b21ebb8200d4e2221','01a2d0ae-ff51-7000-a78e-97a66ae9e750',0);
INSERT INTO "event_keys" VALUES('6d5df5eff8b3c2afa30421e00d8e4dae746896152746f38eb7c0b5713e4134cc','01a2d0ae-ffee-7000-a0c7-170d99405d7e',0);
INSERT INTO "event_keys" VALUES('8a12e8095311a2360ac2ad0cc9dcad0350253137f3ad597102e560b12016c2e0','01a2d0ae-ffbb-7000-a160-1e69ee21fa00',0);
INSERT INTO "event_keys" VALUES('bf733f6778cd5fc6c21f8dcb1a35abcd09c03e2458492f5bbbfb0fb88c8019be','01a2d0ae-ff2a-7000-a736-72a6eb764f57',0);
INSERT INTO "event_keys" VALUES('f9d73e099a251dabcbbe1bb75b3a24829ec0a9cc3f4fe3105246430e0f705ab9','01a2d0ae-fee0-7000-a5a8-9a8450476e7a',0);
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
INSERT INTO "events" VALUES('01a2d0ae-fe84-7001-b398-7e87ccefff87',1798797459076,'order.created',2,'/order-service','01a2d0ae-fe84-7000-8887-75d461020682',NULL,'{"id":"01a2d0ae-fe84-7000-8887-75d461020682","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T09:57:39.076Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2d0ae-feb6-7000-93b8-5c741e80868c',1798797459126,'order.created',2,'/order-service','01a2d0ae-feb5-7000-84f8-736546d7cab4',NULL,'{"id":"01a2d0ae-feb5-7000-84f8-736546d7cab4","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T09:57:39.126Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2d0ae-fee0-7000-a5a8-9a8450476e7a',1798797459168,'payment.completed',1,'/order-service','01a2d0ae-feb5-7000-84f8-736546d7cab4',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2d0ae-ff08-7001-b044-42ea5c4e1831',1798797459208,'order.created',2,'/order-service','01a2d0ae-ff08-7000-9e5f-e7eccf0f6165',NULL,'{"id":"01a2d0ae-ff08-7000-9e5f-e7eccf0f6165","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T09:57:39.208Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2d0ae-ff2a-7000-a736-72a6eb764f57',1798797459242,'payment.completed',1,'/order-service','01a2d0ae-ff08-7000-9e5f-e7eccf0f6165',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2d0ae-ff51-7000-a78e-97a66ae9e750',1798797459281,'payment.completed',1,'/order-service','01a2d0ae-ff08-7000-9e5f-e7eccf0f6165',NULL,'{"amount":26.4}');
INSERT INTO "events" VALUES('01a2d0ae-ff92-7001-a46c-356485e798f3',1798797459346,'order.created',2,'/order-service','01a2d0ae-ff92-7000-8fb9-c143ee89cd11',NULL,'{"id":"01a2d0ae-ff92-7000-8fb9-c143ee89cd11","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T09:57:39.346Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2d0ae-ffbb-7000-a160-1e69ee21fa00',1798797459387,'payment.completed',1,'/order-service','01a2d0ae-ff92-7000-8fb9-c143ee89cd11',NULL,'{"amount":76.4}');
INSERT INTO "events" VALUES('01a2d0ae-ffee-7000-a0c7-170d99405d7e',1798797459438,'payment.refunded',1,'/order-service','01a2d0ae-ff92-7000-8fb9-c143ee89cd11',NULL,'{"amount":76.4}');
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
INSERT INTO "journey" VALUES('01a2d0ae-fe84-7000-8887-75d461020682','analytics','01a2d0ae-fe84-7001-b398-7e87ccefff87',1,'done',3,'order.created',1798797459205,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2d0ae-fe84-7000-8887-75d461020682','inventory','01a2d0ae-fe84-7001-b398-7e87ccefff87',1,'done',2,'order.created',1798797459139,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2d0ae-fe84-7000-8887-75d461020682','loyalty','01a2d0ae-fe84-7001-b398-7e87ccefff87',1,'done',1,'order.created',1798797459122,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2d0ae-fe84-7000-8887-75d461020682','notification','01a2d0ae-fe84-7001-b398-7e87ccefff87',1,'done',4,'order.created',1798797459244,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d0ae-feb5-7000-84f8-736546d7cab4','analytics','01a2d0ae-feb6-7000-93b8-5c741e80868c',1,'done',4,'order.created',1798797459209,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2d0ae-feb5-7000-84f8-736546d7cab4','inventory','01a2d0ae-feb6-7000-93b8-5c741e80868c',1,'done',3,'order.created',1798797459197,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2d0ae-feb5-7000-84f8-736546d7cab4','loyalty','01a2d0ae-feb6-7000-93b8-5c741e80868c',1,'done',2,'order.created',1798797459190,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2d0ae-feb5-7000-84f8-736546d7cab4','notification','01a2d0ae-feb6-7000-93b8-5c741e80868c',1,'done',5,'order.created',1798797459258,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d0ae-feb5-7000-84f8-736546d7cab4','order-service','01a2d0ae-fee0-7000-a5a8-9a8450476e7a',1,'done',1,'payment.completed',1798797459168,NULL,'Received');
INSERT INTO "journey" VALUES('01a2d0ae-ff08-7000-9e5f-e7eccf0f6165','analytics','01a2d0ae-ff08-7001-b044-42ea5c4e1831',1,'done',5,'order.created',1798797459295,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2d0ae-ff08-7000-9e5f-e7eccf0f6165','inventory','01a2d0ae-ff08-7001-b044-42ea5c4e1831',1,'done',4,'order.created',1798797459273,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2d0ae-ff08-7000-9e5f-e7eccf0f6165','loyalty','01a2d0ae-ff08-7001-b044-42ea5c4e1831',1,'done',3,'order.created',1798797459258,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2d0ae-ff08-7000-9e5f-e7eccf0f6165','notification','01a2d0ae-ff08-7001-b044-42ea5c4e1831',1,'done',6,'order.created',1798797459361,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d0ae-ff08-7000-9e5f-e7eccf0f6165','order-service','01a2d0ae-ff2a-7000-a736-72a6eb764f57',1,'done',1,'payment.completed',1798797459242,NULL,'Received');
INSERT INTO "journey" VALUES('01a2d0ae-ff08-7000-9e5f-e7eccf0f6165','order-service','01a2d0ae-ff51-7000-a78e-97a66ae9e750',1,'done',2,'payment.completed',1798797459281,NULL,'Received');
INSERT INTO "journey" VALUES('01a2d0ae-ff92-7000-8fb9-c143ee89cd11','analytics','01a2d0ae-ff92-7001-a46c-356485e798f3',1,'done',5,'order.created',1798797459401,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2d0ae-ff92-7000-8fb9-c143ee89cd11','inventory','01a2d0ae-ff92-7001-a46c-356485e798f3',1,'done',4,'order.created',1798797459395,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2d0ae-ff92-7000-8fb9-c143ee89cd11','loyalty','01a2d0ae-ff92-7001-a46c-356485e798f3',1,'done',2,'order.created',1798797459380,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2d0ae-ff92-7000-8fb9-c143ee89cd11','notification','01a2d0ae-ff92-7001-a46c-356485e798f3',1,'done',6,'order.created',1798797459422,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d0ae-ff92-7000-8fb9-c143ee89cd11','order-service','01a2d0ae-ffbb-7000-a160-1e69ee21fa00',1,'done',1,'payment.completed',1798797459387,NULL,'Received');
INSERT INTO "journey" VALUES('01a2d0ae-ff92-7000-8fb9-c143ee89cd11','order-service','01a2d0ae-ffee-7000-a0c7-170d99405d7e',1,'done',3,'payment.refunded',1798797459438,NULL,'Received');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1798797458412);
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
INSERT INTO "orders" VALUES('01a2d0ae-fe84-7000-8887-75d461020682','reserved','01a2d0ae-fe84-7001-b398-7e87ccefff87',2,1798797459076,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d0ae-feb5-7000-84f8-736546d7cab4','reserved','01a2d0ae-feb6-7000-93b8-5c741e80868c',2,1798797459126,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,5000,NULL);
INSERT INTO "orders" VALUES('01a2d0ae-ff08-7000-9e5f-e7eccf0f6165','reserved','01a2d0ae-ff08-7001-b044-42ea5c4e1831',2,1798797459208,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2d0ae-ff92-7000-8fb9-c143ee89cd11','reserved','01a2d0ae-ff92-7001-a46c-356485e798f3',2,1798797459346,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,7640);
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
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-01T09:57:38.354Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-01T09:57:38.383Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-01T09:57:38.397Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-01T09:57:38.352Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-01T09:57:38.353Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-01T09:57:38.389Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-01T09:57:38.353Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-01T09:57:38.373Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-01T09:57:38.373Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-01T09:57:38.374Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-01T09:57:38.383Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-01T09:57:38.362Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-01T09:57:38.370Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-01T09:57:38.388Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-01T09:57:38.389Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-01T09:57:38.389Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-01T09:57:38.362Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-01T09:57:38.373Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-01T09:57:38.388Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.7.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-01T09:57:37.697Z"}',1798797457697);
INSERT INTO "services" VALUES('inventory','{"version":"1.7.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T09:57:38.076Z"}',1798797458076);
INSERT INTO "services" VALUES('loyalty','{"version":"1.7.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T09:57:38.009Z"}',1798797458009);
INSERT INTO "services" VALUES('notification','{"version":"1.7.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T09:57:38.227Z"}',1798797458227);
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
