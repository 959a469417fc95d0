BEGIN TRANSACTION;
CREATE TABLE ambiguous_payments (order_id TEXT PRIMARY KEY, at_ms BIGINT NOT NULL) WITHOUT ROWID;
CREATE TABLE event_keys (
    key TEXT PRIMARY KEY,
    event_id TEXT NOT NULL,
    is_erased BIGINT NOT NULL DEFAULT 0
) WITHOUT ROWID;
INSERT INTO "event_keys" VALUES('10eecd48a96a4dc6852a28b0833af9fdfecf03a4030fcff5603b90e021f0de01','01a2d76d-ec91-7000-ae53-b108a833b700',0);
INSERT INTO "event_keys" VALUES('25e80839dffac70456b0efd901c00956067b004cc994f5f527051cb0fc4efbad','01a2d76d-ec06-7000-8102-4f69f892a588',0);
INSERT INTO "event_keys" VALUES('7cf8ef8ff7aff3bd392165b4f5b7195aab11d028221a25a4dd9218a55245f6e8','01a2d76d-ec36-7000-b517-8322ef2859e3',0);
INSERT INTO "event_keys" VALUES('bfb1415b17841820efd041318b4e439f9af6070ca9099fe3408918c2e2ec92a1','01a2d76d-ec47-7000-849e-a4f0082079af',0);
INSERT INTO "event_keys" VALUES('dd2570fd4dad99e26d4a947937e1d82941a53e5237bb58320c15476331bdce23','01a2d76d-ec80-7000-bc43-5cf7945c4ddd',0);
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
INSERT INTO "events" VALUES('01a2d76d-ebeb-7000-959a-90b6f3371ddd',1798910634987,'order.created',2,'/order-service','01a2d76d-ebea-7000-b24e-a80c29028c59',NULL,'{"id":"01a2d76d-ebea-7000-b24e-a80c29028c59","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-02T17:23:54.987Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2d76d-ebf7-7001-a114-104668037538',1798910634999,'order.created',2,'/order-service','01a2d76d-ebf7-7000-891f-23a018c78b86',NULL,'{"id":"01a2d76d-ebf7-7000-891f-23a018c78b86","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-02T17:23:54.999Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2d76d-ec06-7000-8102-4f69f892a588',1798910635014,'payment.completed',1,'/order-service','01a2d76d-ebf7-7000-891f-23a018c78b86',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2d76d-ec1d-7001-add0-e1ef41e938da',1798910635037,'order.created',2,'/order-service','01a2d76d-ec1d-7000-b2c2-493b9e97edab',NULL,'{"id":"01a2d76d-ec1d-7000-b2c2-493b9e97edab","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-02T17:23:55.037Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2d76d-ec36-7000-b517-8322ef2859e3',1798910635062,'payment.completed',1,'/order-service','01a2d76d-ec1d-7000-b2c2-493b9e97edab',NULL,'{"amount":50}');
INSERT INTO "events" VALUES('01a2d76d-ec47-7000-849e-a4f0082079af',1798910635079,'payment.completed',1,'/order-service','01a2d76d-ec1d-7000-b2c2-493b9e97edab',NULL,'{"amount":26.4}');
INSERT INTO "events" VALUES('01a2d76d-ec5f-7000-8219-ee4007c7ea41',1798910635099,'order.created',2,'/order-service','01a2d76d-ec5b-7000-b110-b7c2a2ff009f',NULL,'{"id":"01a2d76d-ec5b-7000-b110-b7c2a2ff009f","shipping":3.9,"tax":1.5,"discount":2,"total":76.4,"currency":"GBP","created_at":"2027-01-02T17:23:55.099Z","customer_id":"K-9","items":[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}],"name":"Grace","email":"grace@customers.example","metadata":{"door":"blue"}}');
INSERT INTO "events" VALUES('01a2d76d-ec80-7000-bc43-5cf7945c4ddd',1798910635136,'payment.completed',1,'/order-service','01a2d76d-ec5b-7000-b110-b7c2a2ff009f',NULL,'{"amount":76.4}');
INSERT INTO "events" VALUES('01a2d76d-ec91-7000-ae53-b108a833b700',1798910635153,'payment.refunded',1,'/order-service','01a2d76d-ec5b-7000-b110-b7c2a2ff009f',NULL,'{"amount":76.4}');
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
INSERT INTO "journey" VALUES('01a2d76d-ebea-7000-b24e-a80c29028c59','analytics','01a2d76d-ebeb-7000-959a-90b6f3371ddd',1,'done',3,'order.created',1798910635041,NULL,'Counted: the user''s first order');
INSERT INTO "journey" VALUES('01a2d76d-ebea-7000-b24e-a80c29028c59','inventory','01a2d76d-ebeb-7000-959a-90b6f3371ddd',1,'done',2,'order.created',1798910635038,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2d76d-ebea-7000-b24e-a80c29028c59','loyalty','01a2d76d-ebeb-7000-959a-90b6f3371ddd',1,'done',1,'order.created',1798910635015,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2d76d-ebea-7000-b24e-a80c29028c59','notification','01a2d76d-ebeb-7000-959a-90b6f3371ddd',1,'done',4,'order.created',1798910635065,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d76d-ebf7-7000-891f-23a018c78b86','analytics','01a2d76d-ebf7-7001-a114-104668037538',1,'done',3,'order.created',1798910635053,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2d76d-ebf7-7000-891f-23a018c78b86','inventory','01a2d76d-ebf7-7001-a114-104668037538',1,'done',2,'order.created',1798910635045,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2d76d-ebf7-7000-891f-23a018c78b86','loyalty','01a2d76d-ebf7-7001-a114-104668037538',1,'done',4,'order.created',1798910635047,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2d76d-ebf7-7000-891f-23a018c78b86','notification','01a2d76d-ebf7-7001-a114-104668037538',1,'done',5,'order.created',1798910635081,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d76d-ebf7-7000-891f-23a018c78b86','order-service','01a2d76d-ec06-7000-8102-4f69f892a588',1,'done',1,'payment.completed',1798910635014,NULL,'Received');
INSERT INTO "journey" VALUES('01a2d76d-ec1d-7000-b2c2-493b9e97edab','analytics','01a2d76d-ec1d-7001-add0-e1ef41e938da',1,'done',4,'order.created',1798910635090,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2d76d-ec1d-7000-b2c2-493b9e97edab','inventory','01a2d76d-ec1d-7001-add0-e1ef41e938da',1,'done',5,'order.created',1798910635098,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2d76d-ec1d-7000-b2c2-493b9e97edab','loyalty','01a2d76d-ec1d-7001-add0-e1ef41e938da',1,'done',3,'order.created',1798910635088,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2d76d-ec1d-7000-b2c2-493b9e97edab','notification','01a2d76d-ec1d-7001-add0-e1ef41e938da',1,'done',6,'order.created',1798910635113,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d76d-ec1d-7000-b2c2-493b9e97edab','order-service','01a2d76d-ec36-7000-b517-8322ef2859e3',1,'done',1,'payment.completed',1798910635062,NULL,'Received');
INSERT INTO "journey" VALUES('01a2d76d-ec1d-7000-b2c2-493b9e97edab','order-service','01a2d76d-ec47-7000-849e-a4f0082079af',1,'done',2,'payment.completed',1798910635079,NULL,'Received');
INSERT INTO "journey" VALUES('01a2d76d-ec5b-7000-b110-b7c2a2ff009f','analytics','01a2d76d-ec5f-7000-8219-ee4007c7ea41',1,'done',4,'order.created',1798910635126,NULL,'Counted: a repeat order');
INSERT INTO "journey" VALUES('01a2d76d-ec5b-7000-b110-b7c2a2ff009f','inventory','01a2d76d-ec5f-7000-8219-ee4007c7ea41',1,'done',3,'order.created',1798910635127,NULL,'Reserved 6 units of 2 products');
INSERT INTO "journey" VALUES('01a2d76d-ec5b-7000-b110-b7c2a2ff009f','loyalty','01a2d76d-ec5f-7000-8219-ee4007c7ea41',1,'done',5,'order.created',1798910635127,NULL,'Points: +6');
INSERT INTO "journey" VALUES('01a2d76d-ec5b-7000-b110-b7c2a2ff009f','notification','01a2d76d-ec5f-7000-8219-ee4007c7ea41',1,'done',6,'order.created',1798910635167,NULL,'Email written to the maildir');
INSERT INTO "journey" VALUES('01a2d76d-ec5b-7000-b110-b7c2a2ff009f','order-service','01a2d76d-ec80-7000-bc43-5cf7945c4ddd',1,'done',1,'payment.completed',1798910635136,NULL,'Received');
INSERT INTO "journey" VALUES('01a2d76d-ec5b-7000-b110-b7c2a2ff009f','order-service','01a2d76d-ec91-7000-ae53-b108a833b700',1,'done',2,'payment.refunded',1798910635153,NULL,'Received');
CREATE TABLE last_start (at_ms BIGINT NOT NULL);
INSERT INTO "last_start" VALUES(1798910634616);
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
INSERT INTO "orders" VALUES('01a2d76d-ebea-7000-b24e-a80c29028c59','reserved','01a2d76d-ebeb-7000-959a-90b6f3371ddd',2,1798910634987,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,NULL,NULL);
INSERT INTO "orders" VALUES('01a2d76d-ebf7-7000-891f-23a018c78b86','reserved','01a2d76d-ebf7-7001-a114-104668037538',2,1798910634999,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,5000,NULL);
INSERT INTO "orders" VALUES('01a2d76d-ec1d-7000-b2c2-493b9e97edab','reserved','01a2d76d-ec1d-7001-add0-e1ef41e938da',2,1798910635037,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,NULL);
INSERT INTO "orders" VALUES('01a2d76d-ec5b-7000-b110-b7c2a2ff009f','reserved','01a2d76d-ec5f-7000-8219-ee4007c7ea41',2,1798910635099,'K-9',NULL,'GBP',390,150,200,7640,'Grace','grace@customers.example',NULL,NULL,NULL,NULL,'{"door":"blue"}','[{"sku":"10","name":"Desk Lamp","quantity":2,"price":24.5},{"sku":"12","quantity":4,"price":6}]',NULL,0,7640,7640);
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
INSERT INTO "schema_migrations" VALUES('event-log-1','2027-01-02T17:23:54.564Z');
INSERT INTO "schema_migrations" VALUES('event-types-1','2027-01-02T17:23:54.597Z');
INSERT INTO "schema_migrations" VALUES('job-outcomes-1','2027-01-02T17:23:54.608Z');
INSERT INTO "schema_migrations" VALUES('journey-1','2027-01-02T17:23:54.563Z');
INSERT INTO "schema_migrations" VALUES('journey-failures-1','2027-01-02T17:23:54.563Z');
INSERT INTO "schema_migrations" VALUES('journey-numbers-1','2027-01-02T17:23:54.604Z');
INSERT INTO "schema_migrations" VALUES('orders-1','2027-01-02T17:23:54.564Z');
INSERT INTO "schema_migrations" VALUES('orders-2','2027-01-02T17:23:54.589Z');
INSERT INTO "schema_migrations" VALUES('orders-3','2027-01-02T17:23:54.589Z');
INSERT INTO "schema_migrations" VALUES('orders-life-cycle-1','2027-01-02T17:23:54.596Z');
INSERT INTO "schema_migrations" VALUES('orders-reports-1','2027-01-02T17:23:54.601Z');
INSERT INTO "schema_migrations" VALUES('outbox-2','2027-01-02T17:23:54.585Z');
INSERT INTO "schema_migrations" VALUES('outbox-size-1','2027-01-02T17:23:54.586Z');
INSERT INTO "schema_migrations" VALUES('payments-1','2027-01-02T17:23:54.604Z');
INSERT INTO "schema_migrations" VALUES('payments-2','2027-01-02T17:23:54.605Z');
INSERT INTO "schema_migrations" VALUES('pending-erasures-1','2027-01-02T17:23:54.604Z');
INSERT INTO "schema_migrations" VALUES('poison-messages-1','2027-01-02T17:23:54.586Z');
INSERT INTO "schema_migrations" VALUES('retention-horizons-1','2027-01-02T17:23:54.596Z');
INSERT INTO "schema_migrations" VALUES('services-1','2027-01-02T17:23:54.604Z');
CREATE TABLE services (name TEXT PRIMARY KEY, record TEXT, at_ms BIGINT NOT NULL) WITHOUT ROWID;
INSERT INTO "services" VALUES('analytics','{"version":"1.9.0","types":["inventory.rejected","order.canceled","order.created"],"awaited":[],"has_timers":false,"has_erasure":true,"announced_at":"2027-01-02T17:23:54.302Z"}',1798910634302);
INSERT INTO "services" VALUES('inventory','{"version":"1.9.0","types":["order.canceled","order.created","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T17:23:54.288Z"}',1798910634288);
INSERT INTO "services" VALUES('loyalty','{"version":"1.9.0","types":["order.created"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T17:23:54.250Z"}',1798910634250);
INSERT INTO "services" VALUES('notification','{"version":"1.9.0","types":["inventory.rejected","order.canceled","order.created","order.reserved","order.shipped"],"awaited":[],"has_timers":false,"has_erasure":false,"announced_at":"2027-01-02T17:23:54.462Z"}',1798910634462);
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
