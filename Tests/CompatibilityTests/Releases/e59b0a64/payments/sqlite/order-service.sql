BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('315b34617e96e3b7cb8f2f13fed8c6571e02433e2f4cef2724255312b131725a','01a2cbf0-1a33-7000-81f0-c45d1038836c',0);
INSERT INTO "event_keys" VALUES('aa94df5d61ee37019b1e878185966c08fd20082f2496c8b0c46e7e4cbf745bab','01a2cbf0-1a5f-7000-a5e9-40e02648fd82',0);
INSERT INTO "event_keys" VALUES('c92d18bafb44e11502974869b65dbec558409c62c75905fb00f659cde8f0a00b','01a2cbf0-19f3-7000-80b8-9a11527b6e28',0);
INSERT INTO "event_keys" VALUES('daac76b867c803794d772761273e6aa368d6b8dbfeb55b487a21ea1a04b380ac','01a2cbf0-19d9-7000-ad4b-8917ead42cb7',0);
INSERT INTO "event_keys" VALUES('f3b17efc5aca034b185dfde61a1e003beab3113cdfe5eaf9a514c56f0e853764','01a2cbf0-1958-7000-938c-1441ffc6f259',0);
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
INSERT INTO "events" VALUES('01a2cbf0-18de-7001-a178-be87b643fcfa',1798717839582,'order.created',2,'/order-service','01a2cbf0-18de-7000-8f57-067f964b165a',NULL,'{"id":"01a2cbf0-18de-7000-8f57-067f964b165a","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-31T11:50:39.582Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2cbf0-1908-7001-bffc-11ec264859da',1798717839624,'order.created',2,'/order-service','01a2cbf0-1908-7000-824a-378268cec34e',NULL,'{"id":"01a2cbf0-1908-7000-824a-378268cec34e","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-31T11:50:39.624Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2cbf0-1958-7000-938c-1441ffc6f259',1798717839704,'payment.completed',1,'/order-service','01a2cbf0-1908-7000-824a-378268cec34e',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2cbf0-19a8-7001-85b1-747e326bec4f',1798717839784,'order.created',2,'/order-service','01a2cbf0-19a8-7000-8723-25ba202c0388',NULL,'{"id":"01a2cbf0-19a8-7000-8723-25ba202c0388","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-31T11:50:39.784Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2cbf0-19d9-7000-ad4b-8917ead42cb7',1798717839833,'payment.completed',1,'/order-service','01a2cbf0-19a8-7000-8723-25ba202c0388',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2cbf0-19f3-7000-80b8-9a11527b6e28',1798717839859,'payment.completed',1,'/order-service','01a2cbf0-19a8-7000-8723-25ba202c0388',NULL,'{"amount":26.4}');
INSERT INTO "events" VALUES('01a2cbf0-1a19-7000-96df-4479cef1580c',1798717839897,'order.created',2,'/order-service','01a2cbf0-1a18-7000-b024-434b1d0e4ff7',NULL,'{"id":"01a2cbf0-1a18-7000-b024-434b1d0e4ff7","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2026-12-31T11:50:39.897Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2cbf0-1a33-7000-81f0-c45d1038836c',1798717839923,'payment.completed',1,'/order-service','01a2cbf0-1a18-7000-b024-434b1d0e4ff7',NULL,'{"amount":76.4}');
INSERT INTO "events" VALUES('01a2cbf0-1a5f-7000-a5e9-40e02648fd82',1798717839967,'payment.refunded',1,'/order-service','01a2cbf0-1a18-7000-b024-434b1d0e4ff7',NULL,'{"amount":76.4}');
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
INSERT INTO "journey" VALUES('01a2cbf0-18de-7000-8f57-067f964b165a','analytics','01a2cbf0-18de-7001-a178-be87b643fcfa',1,'done',3,'order.created',1798717839685,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2cbf0-18de-7000-8f57-067f964b165a','inventory','01a2cbf0-18de-7001-a178-be87b643fcfa',1,'done',2,'order.created',1798717839662,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2cbf0-18de-7000-8f57-067f964b165a','loyalty','01a2cbf0-18de-7001-a178-be87b643fcfa',1,'done',1,'order.created',1798717839655,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2cbf0-18de-7000-8f57-067f964b165a','notification','01a2cbf0-18de-7001-a178-be87b643fcfa',1,'done',4,'order.created',1798717839751,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2cbf0-1908-7000-824a-378268cec34e','analytics','01a2cbf0-1908-7001-bffc-11ec264859da',1,'done',2,'order.created',1798717839704,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2cbf0-1908-7000-824a-378268cec34e','inventory','01a2cbf0-1908-7001-bffc-11ec264859da',1,'done',4,'order.created',1798717839708,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2cbf0-1908-7000-824a-378268cec34e','loyalty','01a2cbf0-1908-7001-bffc-11ec264859da',1,'done',3,'order.created',1798717839705,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2cbf0-1908-7000-824a-378268cec34e','notification','01a2cbf0-1908-7001-bffc-11ec264859da',1,'done',5,'order.created',1798717839795,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2cbf0-1908-7000-824a-378268cec34e','order-service','01a2cbf0-1958-7000-938c-1441ffc6f259',1,'done',1,'payment.completed',1798717839704,NULL,'Received');
INSERT INTO "journey" VALUES('01a2cbf0-19a8-7000-8723-25ba202c0388','analytics','01a2cbf0-19a8-7001-85b1-747e326bec4f',1,'done',5,'order.created',1798717839837,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2cbf0-19a8-7000-8723-25ba202c0388','inventory','01a2cbf0-19a8-7001-85b1-747e326bec4f',1,'done',4,'order.created',1798717839829,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2cbf0-19a8-7000-8723-25ba202c0388','loyalty','01a2cbf0-19a8-7001-85b1-747e326bec4f',1,'done',3,'order.created',1798717839828,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2cbf0-19a8-7000-8723-25ba202c0388','notification','01a2cbf0-19a8-7001-85b1-747e326bec4f',1,'done',6,'order.created',1798717839885,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2cbf0-19a8-7000-8723-25ba202c0388','order-service','01a2cbf0-19d9-7000-ad4b-8917ead42cb7',1,'done',1,'payment.completed',1798717839833,NULL,'Received');
INSERT INTO "journey" VALUES('01a2cbf0-19a8-7000-8723-25ba202c0388','order-service','01a2cbf0-19f3-7000-80b8-9a11527b6e28',1,'done',2,'payment.completed',1798717839859,NULL,'Received');
INSERT INTO "journey" VALUES('01a2cbf0-1a18-7000-b024-434b1d0e4ff7','analytics','01a2cbf0-1a19-7000-96df-4479cef1580c',1,'done',5,'order.created',1798717839988,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2cbf0-1a18-7000-b024-434b1d0e4ff7','inventory','01a2cbf0-1a19-7000-96df-4479cef1580c',1,'done',3,'order.created',1798717839989,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2cbf0-1a18-7000-b024-434b1d0e4ff7','loyalty','01a2cbf0-1a19-7000-96df-4479cef1580c',1,'done',4,'order.created',1798717839993,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2cbf0-1a18-7000-b024-434b1d0e4ff7','notification','01a2cbf0-1a19-7000-96df-4479cef1580c',1,'done',6,'order.created',1798717840045,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2cbf0-1a18-7000-b024-434b1d0e4ff7','order-service','01a2cbf0-1a33-7000-81f0-c45d1038836c',1,'done',1,'payment.completed',1798717839923,NULL,'Received');
INSERT INTO "journey" VALUES('01a2cbf0-1a18-7000-b024-434b1d0e4ff7','order-service','01a2cbf0-1a5f-7000-a5e9-40e02648fd82',1,'done',2,'payment.refunded',1798717839967,NULL,'Received');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1798717839084);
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
INSERT INTO "orders" VALUES('01a2cbf0-18de-7000-8f57-067f964b165a','reserved','01a2cbf0-18de-7001-a178-be87b643fcfa',2,1798717839582,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2cbf0-1908-7000-824a-378268cec34e','reserved','01a2cbf0-1908-7001-bffc-11ec264859da',2,1798717839624,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,5000,NULL);
INSERT INTO "orders" VALUES('01a2cbf0-19a8-7000-8723-25ba202c0388','reserved','01a2cbf0-19a8-7001-85b1-747e326bec4f',2,1798717839784,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2cbf0-1a18-7000-b024-434b1d0e4ff7','reserved','01a2cbf0-1a19-7000-96df-4479cef1580c',2,1798717839897,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,7640);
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
INSERT INTO "schema_migrations" VALUES('event-log-1','2026-12-31T11:50:38.993Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2026-12-31T11:50:39.030Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2026-12-31T11:50:39.061Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2026-12-31T11:50:38.989Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2026-12-31T11:50:38.990Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2026-12-31T11:50:39.044Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2026-12-31T11:50:38.990Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2026-12-31T11:50:39.019Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2026-12-31T11:50:39.019Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2026-12-31T11:50:39.020Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2026-12-31T11:50:39.031Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2026-12-31T11:50:39.014Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2026-12-31T11:50:39.015Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2026-12-31T11:50:39.043Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2026-12-31T11:50:39.045Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2026-12-31T11:50:39.044Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2026-12-31T11:50:39.015Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2026-12-31T11:50:39.020Z');
INSERT INTO "schema_migrations" VALUES('services-1','2026-12-31T11:50:39.044Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.5.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2026-12-31T11:50:37.906Z"}',1798717837906);
INSERT INTO "services" VALUES('inventory','{"version":"1.5.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-31T11:50:37.954Z"}',1798717837954);
INSERT INTO "services" VALUES('loyalty','{"version":"1.5.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-31T11:50:37.876Z"}',1798717837876);
INSERT INTO "services" VALUES('notification','{"version":"1.5.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2026-12-31T11:50:38.783Z"}',1798717838783);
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
