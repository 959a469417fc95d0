BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('df807153104158a8cd1c19b671043cf10398471be8f44e382857ae62be2c2ecb','01a2db5f-20c3-7000-83a6-aff63a2d0e40',0);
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
INSERT INTO "events" VALUES('01a2db5f-1e98-7000-8c13-2be69ec8898c',1798976773783,'order.created',2,'/order-service','01a2db5f-1e97-7000-9c44-c12eb81abb33',NULL,'{"id":"01a2db5f-1e97-7000-9c44-c12eb81abb33","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-03T11:46:13.783Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2db5f-1e98-7fff-a29d-e48e03842372',1798976773867,'order.reserved',1,'/order-service','01a2db5f-1e97-7000-9c44-c12eb81abb33',NULL,'{"id":"01a2db5f-1e97-7000-9c44-c12eb81abb33","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-03T11:46:13.783Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"},"order_id":"01a2db5f-1e97-7000-9c44-c12eb81abb33","created_event_id":"01a2db5f-1e98-7000-8c13-2be69ec8898c","reserved_at":"2027-01-03T11:46:13.867Z"}');
INSERT INTO "events" VALUES('01a2db5f-1ead-7001-a22c-8002abc4cc74',1798976773805,'order.created',2,'/order-service','01a2db5f-1ead-7000-a4f7-82d16850afc5',NULL,'{"id":"01a2db5f-1ead-7000-a4f7-82d16850afc5","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-03T11:46:13.805Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2db5f-1ead-7fff-aad3-46dd18234e01',1798976773868,'order.reserved',1,'/order-service','01a2db5f-1ead-7000-a4f7-82d16850afc5',NULL,'{"id":"01a2db5f-1ead-7000-a4f7-82d16850afc5","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-03T11:46:13.805Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"},"order_id":"01a2db5f-1ead-7000-a4f7-82d16850afc5","created_event_id":"01a2db5f-1ead-7001-a22c-8002abc4cc74","reserved_at":"2027-01-03T11:46:13.868Z"}');
INSERT INTO "events" VALUES('01a2db5f-20c3-7000-83a6-aff63a2d0e40',1798976774339,'payment.completed',1,'/order-service','01a2db5f-1e97-7000-9c44-c12eb81abb33',NULL,'{"amount":76.4}');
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
INSERT INTO "journey" VALUES('01a2db5f-1e97-7000-9c44-c12eb81abb33','analytics','01a2db5f-1e98-7000-8c13-2be69ec8898c',1,'done',3,'order.created',1798976773856,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2db5f-1e97-7000-9c44-c12eb81abb33','fulfillment','01a2db5f-1e98-7000-8c13-2be69ec8898c',1,'done',2,'order.created',1798976773839,NULL,'Waiting for the payment until 2027-01-03T11:47:13.783Z');
INSERT INTO "journey" VALUES('01a2db5f-1e97-7000-9c44-c12eb81abb33','fulfillment','01a2db5f-1e98-7fff-a29d-e48e03842372',1,'done',6,'order.reserved',1798976773894,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2db5f-1e97-7000-9c44-c12eb81abb33','inventory','01a2db5f-1e98-7000-8c13-2be69ec8898c',1,'done',1,'order.created',1798976773829,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2db5f-1e97-7000-9c44-c12eb81abb33','notification','01a2db5f-1e98-7000-8c13-2be69ec8898c',1,'done',4,'order.created',1798976773888,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2db5f-1e97-7000-9c44-c12eb81abb33','notification','01a2db5f-1e98-7fff-a29d-e48e03842372',1,'done',5,'order.reserved',1798976773897,NULL,'No message: the confirmation follows order.created');
INSERT INTO "journey" VALUES('01a2db5f-1e97-7000-9c44-c12eb81abb33','order-service','01a2db5f-20c3-7000-83a6-aff63a2d0e40',1,'done',7,'payment.completed',1798976774339,NULL,'Received');
INSERT INTO "journey" VALUES('01a2db5f-1ead-7000-a4f7-82d16850afc5','analytics','01a2db5f-1ead-7001-a22c-8002abc4cc74',1,'done',3,'order.created',1798976773860,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2db5f-1ead-7000-a4f7-82d16850afc5','fulfillment','01a2db5f-1ead-7001-a22c-8002abc4cc74',1,'done',2,'order.created',1798976773853,NULL,'Waiting for the payment until 2027-01-03T11:47:13.805Z');
INSERT INTO "journey" VALUES('01a2db5f-1ead-7000-a4f7-82d16850afc5','fulfillment','01a2db5f-1ead-7fff-aad3-46dd18234e01',1,'done',6,'order.reserved',1798976773894,NULL,'Reserved');
INSERT INTO "journey" VALUES('01a2db5f-1ead-7000-a4f7-82d16850afc5','inventory','01a2db5f-1ead-7001-a22c-8002abc4cc74',1,'done',1,'order.created',1798976773849,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2db5f-1ead-7000-a4f7-82d16850afc5','notification','01a2db5f-1ead-7001-a22c-8002abc4cc74',1,'done',4,'order.created',1798976773896,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2db5f-1ead-7000-a4f7-82d16850afc5','notification','01a2db5f-1ead-7fff-aad3-46dd18234e01',1,'done',5,'order.reserved',1798976773897,NULL,'No message: the confirmation follows order.created');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1798976773337);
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
INSERT INTO "orders" VALUES('01a2db5f-1e97-7000-9c44-c12eb81abb33','reserved','01a2db5f-1e98-7000-8c13-2be69ec8898c',2,1798976773783,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2db5f-1ead-7000-a4f7-82d16850afc5','reserved','01a2db5f-1ead-7001-a22c-8002abc4cc74',2,1798976773805,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,NULL,NULL);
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
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-03T11:46:13.308Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-03T11:46:13.321Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-03T11:46:13.329Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-03T11:46:13.307Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-03T11:46:13.307Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-03T11:46:13.326Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-03T11:46:13.308Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-03T11:46:13.318Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-03T11:46:13.318Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-03T11:46:13.320Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-03T11:46:13.322Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-03T11:46:13.313Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-03T11:46:13.314Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-03T11:46:13.326Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-03T11:46:13.328Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-03T11:46:13.327Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-03T11:46:13.313Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-03T11:46:13.318Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-03T11:46:13.326Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.10.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-03T11:46:13.034Z"}',1798976773034);
INSERT INTO "services" VALUES('fulfillment','{"version":"1.10.0","types":["fulfillment.booking","fulfillment.check","fulfillment.deadline","fulfillment.shipment","inventory.rejected","order.canceled","order.created","order.reserved","order.shipped","payment.completed","payment.refunded"],"awaited":["order.reserved","payment.completed","payment.refunded"],"has_timers":true,"has_erasure":false,"announced_at":"2027-01-03T11:46:13.000Z"}',1798976773000);
INSERT INTO "services" VALUES('inventory','{"version":"1.10.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-03T11:46:13.061Z"}',1798976773061);
INSERT INTO "services" VALUES('notification','{"version":"1.10.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-03T11:46:13.222Z"}',1798976773222);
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
