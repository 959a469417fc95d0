BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('36458758670b0747da529dfe97f3c0a28176047d5f12578aa15043023848c82a','01a2ce98-b620-7000-95d8-f3588d5e9689',0);
INSERT INTO "event_keys" VALUES('84314eed3e51c46b0e59996265bcf8c9f47cbb1fd7313fc4e720e6f07314ffa4','01a2ce98-b645-7000-81e8-a813118db51c',0);
INSERT INTO "event_keys" VALUES('8b5ef11113bf1165ca0801c8f7bcd1e6b1a20d59dfc2495870631e76fde99e67','01a2ce98-b546-7000-ac7c-a6a0e4ed9778',0);
INSERT INTO "event_keys" VALUES('a4b1d3080a48df8628768010168044be6352bcd292f84478378c482acb295dca','01a2ce98-b5c2-7000-a39a-1b9acebea7dc',0);
INSERT INTO "event_keys" VALUES('f7e0efc41c6bd9b481f0cfd80ed5e7b6db32468a566ceb0f7649bc09a5f4901b','01a2ce98-b5e8-7000-9535-14880e0d1524',0);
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
INSERT INTO "events" VALUES('01a2ce98-b4f8-7001-ab99-3cfb3b0308c4',1798762444024,'order.created',2,'/order-service','01a2ce98-b4f8-7000-bc91-a0c024245229',NULL,'{"id":"01a2ce98-b4f8-7000-bc91-a0c024245229","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T00:14:04.024Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2ce98-b513-7000-9a99-092e003db08c',1798762444051,'order.created',2,'/order-service','01a2ce98-b512-7000-90e7-55552ef3753a',NULL,'{"id":"01a2ce98-b512-7000-90e7-55552ef3753a","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T00:14:04.051Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2ce98-b546-7000-ac7c-a6a0e4ed9778',1798762444102,'payment.completed',1,'/order-service','01a2ce98-b512-7000-90e7-55552ef3753a',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2ce98-b584-7001-b598-8e4b2a675165',1798762444164,'order.created',2,'/order-service','01a2ce98-b584-7000-9cbd-ecd97d496f9d',NULL,'{"id":"01a2ce98-b584-7000-9cbd-ecd97d496f9d","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T00:14:04.164Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2ce98-b5c2-7000-a39a-1b9acebea7dc',1798762444226,'payment.completed',1,'/order-service','01a2ce98-b584-7000-9cbd-ecd97d496f9d',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2ce98-b5e8-7000-9535-14880e0d1524',1798762444264,'payment.completed',1,'/order-service','01a2ce98-b584-7000-9cbd-ecd97d496f9d',NULL,'{"amount":26.4}');
INSERT INTO "events" VALUES('01a2ce98-b609-7001-924f-e28bc131e8d4',1798762444297,'order.created',2,'/order-service','01a2ce98-b609-7000-b608-13b8a977455e',NULL,'{"id":"01a2ce98-b609-7000-b608-13b8a977455e","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-01T00:14:04.297Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2ce98-b620-7000-95d8-f3588d5e9689',1798762444320,'payment.completed',1,'/order-service','01a2ce98-b609-7000-b608-13b8a977455e',NULL,'{"amount":76.4}');
INSERT INTO "events" VALUES('01a2ce98-b645-7000-81e8-a813118db51c',1798762444357,'payment.refunded',1,'/order-service','01a2ce98-b609-7000-b608-13b8a977455e',NULL,'{"amount":76.4}');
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
INSERT INTO "journey" VALUES('01a2ce98-b4f8-7000-bc91-a0c024245229','analytics','01a2ce98-b4f8-7001-ab99-3cfb3b0308c4',1,'done',3,'order.created',1798762444122,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2ce98-b4f8-7000-bc91-a0c024245229','inventory','01a2ce98-b4f8-7001-ab99-3cfb3b0308c4',1,'done',2,'order.created',1798762444083,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2ce98-b4f8-7000-bc91-a0c024245229','loyalty','01a2ce98-b4f8-7001-ab99-3cfb3b0308c4',1,'done',1,'order.created',1798762444067,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2ce98-b4f8-7000-bc91-a0c024245229','notification','01a2ce98-b4f8-7001-ab99-3cfb3b0308c4',1,'done',4,'order.created',1798762444166,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2ce98-b512-7000-90e7-55552ef3753a','analytics','01a2ce98-b513-7000-9a99-092e003db08c',1,'done',4,'order.created',1798762444171,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2ce98-b512-7000-90e7-55552ef3753a','inventory','01a2ce98-b513-7000-9a99-092e003db08c',1,'done',3,'order.created',1798762444165,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2ce98-b512-7000-90e7-55552ef3753a','loyalty','01a2ce98-b513-7000-9a99-092e003db08c',1,'done',2,'order.created',1798762444167,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2ce98-b512-7000-90e7-55552ef3753a','notification','01a2ce98-b513-7000-9a99-092e003db08c',1,'done',5,'order.created',1798762444224,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2ce98-b512-7000-90e7-55552ef3753a','order-service','01a2ce98-b546-7000-ac7c-a6a0e4ed9778',1,'done',1,'payment.completed',1798762444102,NULL,'Received');
INSERT INTO "journey" VALUES('01a2ce98-b584-7000-9cbd-ecd97d496f9d','analytics','01a2ce98-b584-7001-b598-8e4b2a675165',1,'done',2,'order.created',1798762444225,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2ce98-b584-7000-9cbd-ecd97d496f9d','inventory','01a2ce98-b584-7001-b598-8e4b2a675165',1,'done',3,'order.created',1798762444224,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2ce98-b584-7000-9cbd-ecd97d496f9d','loyalty','01a2ce98-b584-7001-b598-8e4b2a675165',1,'done',5,'order.created',1798762444228,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2ce98-b584-7000-9cbd-ecd97d496f9d','notification','01a2ce98-b584-7001-b598-8e4b2a675165',1,'done',6,'order.created',1798762444282,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2ce98-b584-7000-9cbd-ecd97d496f9d','order-service','01a2ce98-b5c2-7000-a39a-1b9acebea7dc',1,'done',1,'payment.completed',1798762444226,NULL,'Received');
INSERT INTO "journey" VALUES('01a2ce98-b584-7000-9cbd-ecd97d496f9d','order-service','01a2ce98-b5e8-7000-9535-14880e0d1524',1,'done',4,'payment.completed',1798762444264,NULL,'Received');
INSERT INTO "journey" VALUES('01a2ce98-b609-7000-b608-13b8a977455e','analytics','01a2ce98-b609-7001-924f-e28bc131e8d4',1,'done',4,'order.created',1798762444324,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2ce98-b609-7000-b608-13b8a977455e','inventory','01a2ce98-b609-7001-924f-e28bc131e8d4',1,'done',5,'order.created',1798762444322,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2ce98-b609-7000-b608-13b8a977455e','loyalty','01a2ce98-b609-7001-924f-e28bc131e8d4',1,'done',3,'order.created',1798762444319,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2ce98-b609-7000-b608-13b8a977455e','notification','01a2ce98-b609-7001-924f-e28bc131e8d4',1,'done',6,'order.created',1798762444365,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2ce98-b609-7000-b608-13b8a977455e','order-service','01a2ce98-b620-7000-95d8-f3588d5e9689',1,'done',1,'payment.completed',1798762444320,NULL,'Received');
INSERT INTO "journey" VALUES('01a2ce98-b609-7000-b608-13b8a977455e','order-service','01a2ce98-b645-7000-81e8-a813118db51c',1,'done',2,'payment.refunded',1798762444357,NULL,'Received');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1798762443602);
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
INSERT INTO "orders" VALUES('01a2ce98-b4f8-7000-bc91-a0c024245229','reserved','01a2ce98-b4f8-7001-ab99-3cfb3b0308c4',2,1798762444024,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2ce98-b512-7000-90e7-55552ef3753a','reserved','01a2ce98-b513-7000-9a99-092e003db08c',2,1798762444051,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,5000,NULL);
INSERT INTO "orders" VALUES('01a2ce98-b584-7000-9cbd-ecd97d496f9d','reserved','01a2ce98-b584-7001-b598-8e4b2a675165',2,1798762444164,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2ce98-b609-7000-b608-13b8a977455e','reserved','01a2ce98-b609-7001-924f-e28bc131e8d4',2,1798762444297,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,7640);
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
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-01T00:14:03.541Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-01T00:14:03.570Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-01T00:14:03.580Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-01T00:14:03.538Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-01T00:14:03.539Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-01T00:14:03.578Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-01T00:14:03.540Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-01T00:14:03.563Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-01T00:14:03.563Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-01T00:14:03.568Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-01T00:14:03.571Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-01T00:14:03.556Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-01T00:14:03.557Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-01T00:14:03.575Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-01T00:14:03.579Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-01T00:14:03.578Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-01T00:14:03.557Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-01T00:14:03.563Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-01T00:14:03.575Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.6.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-01T00:14:03.051Z"}',1798762443051);
INSERT INTO "services" VALUES('inventory','{"version":"1.6.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T00:14:03.222Z"}',1798762443222);
INSERT INTO "services" VALUES('loyalty','{"version":"1.6.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T00:14:02.991Z"}',1798762442991);
INSERT INTO "services" VALUES('notification','{"version":"1.6.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-01T00:14:03.412Z"}',1798762443412);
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
