BEGIN TRANSACTION;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('24be163284704e76990d48658091675891187b0ecd649aa670376132b41b9643','01a2c086-e59d-7000-b134-c82c96041ee0',0);
INSERT INTO "event_keys" VALUES('5daf6d272cbdc002713230cdb9064d44d9a7494b499f410a212ad0ee5b25c6ce','01a2c086-e589-7000-9a71-7e2edde88247',0);
INSERT INTO "event_keys" VALUES('6def467849aaf77fe437574c92876d250e4493d169a3a59ef8a5aee24659ffb4','01a2c086-e5be-7000-9e9b-63b4f083495d',0);
INSERT INTO "event_keys" VALUES('9ebe955712383dfdc5a2f2647291ec511733bb99a00236c290cdfd3e79208ab8','01a2c086-e5d4-7000-9f0e-43094c58179f',0);
INSERT INTO "event_keys" VALUES('d5901096c9e7ded212ee13d7a4700ef38f1c43aaae5b0476a7d89987558b61f7','01a2c086-e55a-7000-a365-599ff55e5b20',0);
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
INSERT INTO "events" VALUES('01a2c086-e545-7001-8478-03ed6e18e5ed',1798526395717,'order.created',2,'/order-service','01a2c086-e545-7000-86ae-676b83759207',NULL,'{"id":"01a2c086-e545-7000-86ae-676b83759207","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T06:39:55.717Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c086-e54f-7000-be45-f88ec49a5319',1798526395727,'order.created',2,'/order-service','01a2c086-e54e-7000-95de-470f5f5b7537',NULL,'{"id":"01a2c086-e54e-7000-95de-470f5f5b7537","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T06:39:55.727Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c086-e55a-7000-a365-599ff55e5b20',1798526395738,'payment.completed',1,'/order-service','01a2c086-e54e-7000-95de-470f5f5b7537',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2c086-e571-7001-b101-0981209428cb',1798526395761,'order.created',2,'/order-service','01a2c086-e571-7000-a201-b4dae1c80ef8',NULL,'{"id":"01a2c086-e571-7000-a201-b4dae1c80ef8","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T06:39:55.761Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c086-e589-7000-9a71-7e2edde88247',1798526395785,'payment.completed',1,'/order-service','01a2c086-e571-7000-a201-b4dae1c80ef8',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2c086-e59d-7000-b134-c82c96041ee0',1798526395805,'payment.completed',1,'/order-service','01a2c086-e571-7000-a201-b4dae1c80ef8',NULL,'{"amount":26.4}');
INSERT INTO "events" VALUES('01a2c086-e5b1-7001-9129-b4fed3f503d8',1798526395825,'order.created',2,'/order-service','01a2c086-e5b1-7000-9483-a0f18847212a',NULL,'{"id":"01a2c086-e5b1-7000-9483-a0f18847212a","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-29T06:39:55.825Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2c086-e5be-7000-9e9b-63b4f083495d',1798526395838,'payment.completed',1,'/order-service','01a2c086-e5b1-7000-9483-a0f18847212a',NULL,'{"amount":76.4}');
INSERT INTO "events" VALUES('01a2c086-e5d4-7000-9f0e-43094c58179f',1798526395860,'payment.refunded',1,'/order-service','01a2c086-e5b1-7000-9483-a0f18847212a',NULL,'{"amount":76.4}');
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
INSERT INTO "journey" VALUES('01a2c086-e545-7000-86ae-676b83759207','analytics','01a2c086-e545-7001-8478-03ed6e18e5ed',1,'done',3,'order.created',1798526395769,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2c086-e545-7000-86ae-676b83759207','inventory','01a2c086-e545-7001-8478-03ed6e18e5ed',1,'done',2,'order.created',1798526395761,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c086-e545-7000-86ae-676b83759207','loyalty','01a2c086-e545-7001-8478-03ed6e18e5ed',1,'done',1,'order.created',1798526395749,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2c086-e545-7000-86ae-676b83759207','notification','01a2c086-e545-7001-8478-03ed6e18e5ed',1,'done',4,'order.created',1798526395782,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c086-e54e-7000-95de-470f5f5b7537','analytics','01a2c086-e54f-7000-be45-f88ec49a5319',1,'done',4,'order.created',1798526395784,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c086-e54e-7000-95de-470f5f5b7537','inventory','01a2c086-e54f-7000-be45-f88ec49a5319',1,'done',3,'order.created',1798526395773,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c086-e54e-7000-95de-470f5f5b7537','loyalty','01a2c086-e54f-7000-be45-f88ec49a5319',1,'done',2,'order.created',1798526395765,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2c086-e54e-7000-95de-470f5f5b7537','notification','01a2c086-e54f-7000-be45-f88ec49a5319',1,'done',5,'order.created',1798526395794,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c086-e54e-7000-95de-470f5f5b7537','order-service','01a2c086-e55a-7000-a365-599ff55e5b20',1,'done',1,'payment.completed',1798526395738,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c086-e571-7000-a201-b4dae1c80ef8','analytics','01a2c086-e571-7001-b101-0981209428cb',1,'done',4,'order.created',1798526395803,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c086-e571-7000-a201-b4dae1c80ef8','inventory','01a2c086-e571-7001-b101-0981209428cb',1,'done',3,'order.created',1798526395797,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c086-e571-7000-a201-b4dae1c80ef8','loyalty','01a2c086-e571-7001-b101-0981209428cb',1,'done',6,'order.created',1798526395799,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2c086-e571-7000-a201-b4dae1c80ef8','notification','01a2c086-e571-7001-b101-0981209428cb',1,'done',5,'order.created',1798526395812,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c086-e571-7000-a201-b4dae1c80ef8','order-service','01a2c086-e589-7000-9a71-7e2edde88247',1,'done',1,'payment.completed',1798526395785,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c086-e571-7000-a201-b4dae1c80ef8','order-service','01a2c086-e59d-7000-b134-c82c96041ee0',1,'done',2,'payment.completed',1798526395805,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c086-e5b1-7000-9483-a0f18847212a','analytics','01a2c086-e5b1-7001-9129-b4fed3f503d8',1,'done',5,'order.created',1798526395856,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2c086-e5b1-7000-9483-a0f18847212a','inventory','01a2c086-e5b1-7001-9129-b4fed3f503d8',1,'done',4,'order.created',1798526395856,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2c086-e5b1-7000-9483-a0f18847212a','loyalty','01a2c086-e5b1-7001-9129-b4fed3f503d8',1,'done',3,'order.created',1798526395854,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2c086-e5b1-7000-9483-a0f18847212a','notification','01a2c086-e5b1-7001-9129-b4fed3f503d8',1,'done',6,'order.created',1798526395877,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2c086-e5b1-7000-9483-a0f18847212a','order-service','01a2c086-e5be-7000-9e9b-63b4f083495d',1,'done',1,'payment.completed',1798526395838,NULL,'Received');
INSERT INTO "journey" VALUES('01a2c086-e5b1-7000-9483-a0f18847212a','order-service','01a2c086-e5d4-7000-9f0e-43094c58179f',1,'done',2,'payment.refunded',1798526395860,NULL,'Received');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1798526395387);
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
INSERT INTO "orders" VALUES('01a2c086-e545-7000-86ae-676b83759207','reserved','01a2c086-e545-7001-8478-03ed6e18e5ed',2,1798526395717,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2c086-e54e-7000-95de-470f5f5b7537','reserved','01a2c086-e54f-7000-be45-f88ec49a5319',2,1798526395727,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,5000,NULL);
INSERT INTO "orders" VALUES('01a2c086-e571-7000-a201-b4dae1c80ef8','reserved','01a2c086-e571-7001-b101-0981209428cb',2,1798526395761,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2c086-e5b1-7000-9483-a0f18847212a','reserved','01a2c086-e5b1-7001-9129-b4fed3f503d8',2,1798526395825,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,7640);
CREATE TABLE outbox (
    event_id TEXT PRIMARY KEY,
    at_ms BIGINT NOT NULL,
    owner TEXT NOT NULL
, body_size BIGINT NOT NULL DEFAULT 0) WITHOUT ROWID;
CREATE TABLE possible_poison_messages (event_id TEXT PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE replays (service TEXT PRIMARY KEY, state TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE retention_horizons (kind TEXT PRIMARY KEY, before_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE schema_migrations (
    name TEXT PRIMARY KEY,
    applied_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%fZ', 'now'))
) WITHOUT ROWID;
INSERT INTO "schema_migrations" VALUES('event-log-1','2026-12-29T06:39:55.362Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2026-12-29T06:39:55.371Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2026-12-29T06:39:55.360Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2026-12-29T06:39:55.361Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2026-12-29T06:39:55.374Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2026-12-29T06:39:55.361Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2026-12-29T06:39:55.369Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2026-12-29T06:39:55.369Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2026-12-29T06:39:55.370Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2026-12-29T06:39:55.371Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2026-12-29T06:39:55.365Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-29T06:39:55.366Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2026-12-29T06:39:55.374Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-29T06:39:55.366Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-29T06:39:55.370Z');
INSERT INTO "schema_migrations" VALUES('services-1','2026-12-29T06:39:55.374Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.2.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2026-12-29T06:39:55.168Z"}',1798526395168);
INSERT INTO "services" VALUES('inventory','{"version":"1.2.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T06:39:55.222Z"}',1798526395222);
INSERT INTO "services" VALUES('loyalty','{"version":"1.2.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T06:39:55.115Z"}',1798526395115);
INSERT INTO "services" VALUES('notification','{"version":"1.2.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-29T06:39:55.261Z"}',1798526395261);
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
COMMIT;
